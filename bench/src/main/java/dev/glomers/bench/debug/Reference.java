package dev.glomers.bench.debug;

import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.session.Isolation;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.picture.Finding;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Optional;

/**
 * A whole run of a test at which nobody has looked. It says where the moments are, and later replays are compared with
 * it.
 *
 * @param isolation the one that the test has turned out to need
 */
public record Reference(PreparedTest test, Optional<Isolation> isolation, Timeline timeline, TestResult result) {

    /** Runs a test, which must be in virtual time. */
    public static Reference of(PreparedTest test) throws InterruptedException {
        try (StoppableRun replay = new StoppableRun(test, Optional.empty())) {
            TestResult result = replay.finish();
            return new Reference(test, replay.isolation(), replay.timeline(), result);
        }
    }

    public History history() {
        return timeline.history();
    }

    public boolean isValid() {
        return result.isValid();
    }

    /** What is wrong, with the ops that show it. Empty for a valid test. */
    public Optional<Finding> finding() {
        return result.blamed().stream()
                .findFirst()
                .or(() -> result.explanations().stream().findFirst().map(first -> Finding.of(first.text())));
    }

    /** The time on the event loop that users see as 0. If the nodes never became ready, that is their start. */
    public long originNanos() {
        return timeline.originNanos().orElse(0);
    }

    /** Formats a time of the event loop on the axis of explanations, such as {@code 2.1003 s}. */
    public String show(long loopNanos) {
        BigDecimal seconds = BigDecimal.valueOf(loopNanos - originNanos(), 9).setScale(4, RoundingMode.HALF_UP);
        return seconds.stripTrailingZeros().toPlainString() + " s";
    }
}
