package dev.glomers.runner.archive.results;

import dev.glomers.bench.cli.screen.Abort;
import dev.glomers.bench.process.os.MachineLimits;
import dev.glomers.checkers.text.ControlCharacters;
import dev.glomers.checkers.text.Cut;
import dev.glomers.runner.archive.CellStatus;
import java.util.Optional;

/**
 * Why a harness could not bring a test to its end, or why its results are unusable.
 */
public record HarnessFailure(CellStatus status, String explanation, Blame blame) {
    private static final int MAX_REASON_LENGTH = 300;

    /** What the failure itself says about the nodes. */
    public enum Blame {
        /** A node has kept the harness from ending. */
        NODES,
        /** The machine has killed a process, which explains any trouble of the nodes. */
        MACHINE,
        /** The nodes are to blame if one of them has crashed, hung or been muted. */
        OPEN
    }

    public HarnessFailure(CellStatus status, String explanation) {
        this(status, explanation, Blame.OPEN);
    }

    /** @param hasHistory whether the last operation had completed */
    public static HarnessFailure of(Abort abort, boolean hasHistory) {
        String firstLine = abort.message().strip().lines().findFirst().orElse("");
        String reason = Cut.at(ControlCharacters.escaped(firstLine.strip()), MAX_REASON_LENGTH);
        return switch (abort.kind()) {
            case OUT_OF_MEMORY -> outOfHeap(hasHistory);
            case INVALID_TEST -> refusal(reason);
            default -> crash(abort.exitCode(), Optional.of(reason));
        };
    }

    public static HarnessFailure refusal(String reason) {
        return new HarnessFailure(CellStatus.CRASHED, "The engine refused its arguments: " + reason);
    }

    /** @param hasHistory whether the last operation had completed */
    public static HarnessFailure outOfHeap(boolean hasHistory) {
        String when = hasHistory ? "in its analysis" : "before the test had ended";
        return new HarnessFailure(
                CellStatus.OUT_OF_MEMORY,
                "The engine ran out of memory " + when + "; --harness-memory gives it a larger heap.");
    }

    /** @param reason the harness's own words, if it gave any */
    public static HarnessFailure crash(int exitCode, Optional<String> reason) {
        String crashed = "The engine crashed with exit code " + exitCode;
        return new HarnessFailure(
                CellStatus.CRASHED,
                reason.map(words -> MachineLimits.ofHarness(words).orElse(crashed + ": " + words))
                        .orElse(crashed + ", and did not say why; see console.txt"));
    }
}
