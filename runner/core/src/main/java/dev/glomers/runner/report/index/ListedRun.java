package dev.glomers.runner.report.index;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.HarnessKind;
import dev.glomers.runner.archive.IfReadable;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.archive.ProgramFates;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.RunSummary;
import dev.glomers.runner.archive.RunTable;
import dev.glomers.runner.report.format.SafeText;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A run on the index.
 *
 * @param address of its directory, relative to the index and with a final slash
 * @param link to its report, or on a server to its directory; without either, it is empty
 */
public record ListedRun(Path directory, String address, String link, RunTable table) {

    public RunSummary summary() {
        return table.summary();
    }

    /** Divides the runs of an experiment by their nodes. */
    public static List<List<ListedRun>> byNode(List<ListedRun> runs) {
        return TestedNodes.divide(
                runs,
                run -> IfReadable.get(() -> TestedNodes.of(Archive.manifest(run.directory)))
                        .orElse(TestedNodes.UNKNOWN));
    }

    /** A short hash for each configuration that has run. Two runs can be compared if they share one. */
    public String configurationHashes() {
        return measurements().stream()
                .flatMap(run -> CellGroup.of(run.cells()).stream())
                .filter(group ->
                        group.cells().stream().anyMatch(test -> test.status().isStarted()))
                .map(group -> Integer.toUnsignedString(
                        (summary().experiment() + "/" + group.id()).hashCode(), Character.MAX_RADIX))
                .collect(Collectors.joining(" "));
    }

    /** The harness without its version. */
    public String harness() {
        return switch (HarnessKind.of(summary().harness())) {
            case SIMULATOR -> "the simulator";
            case MAELSTROM -> "Maelstrom";
            case UNKNOWN -> summary().harness();
        };
    }

    public boolean hasEngineOf(ListedRun other) {
        return summary().engine().equals(other.summary().engine()) && harness().equals(other.harness());
    }

    public boolean isComplete() {
        return summary().end() != null && table.count(Outcome.UNFINISHED) == 0;
    }

    /** Empty if the manifest is damaged. */
    Optional<Run> measurements() {
        return IfReadable.get(() -> table.measurements(directory));
    }

    public boolean isOnMaelstrom() {
        return HarnessKind.of(summary().harness()) == HarnessKind.MAELSTROM;
    }

    /** The sentence about a broken program, which fails the run whatever its tests say. */
    public Optional<String> brokenProgram() {
        return measurements()
                .flatMap(run -> IfReadable.get(() -> ProgramFates.of(run)))
                .flatMap(ProgramFates::failure)
                .map(SafeText::visible);
    }
}
