package dev.glomers.runner.experiment;

import static dev.glomers.bench.support.Copy.copy;
import static dev.glomers.bench.support.Copy.set;

import dev.glomers.bench.support.yaml.Problem;
import dev.glomers.runner.support.WriteCoverage;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An experiment, ready to run. Its name is that of the archive's directory. The last axis of a matrix varies fastest.
 *
 * @param raceTests the value of the key {@code race-tests}, if the experiment has it
 * @param hasSubmissions whether {@code nodes} has the key {@code from}
 * @param casesWithoutRepeats the names of the cases that leave the number of their seeds to Glomers. Each of their configurations has one cell
 */
public record Experiment(
        String name,
        Path file,
        String source,
        String question,
        MemoryRequest memory,
        Optional<Boolean> raceTests,
        boolean hasSubmissions,
        WriteCoverage coverage,
        List<String> casesWithoutRepeats,
        List<Cell> cells,
        List<Problem> warnings) {
    /** The parameter that names the one of the experiment's {@code nodes} that runs in a cell. */
    public static final String NODE = Parameters.NODE;

    public Experiment only(List<Cell> some) {
        return copy(this, set(Experiment::cells).to(some));
    }

    public Experiment with(String newName, String newQuestion, List<Cell> some) {
        return copy(
                this,
                set(Experiment::name).to(newName),
                set(Experiment::question).to(newQuestion),
                set(Experiment::cells).to(some));
    }

    /** The same experiment with one more warning, the first in the list. */
    public Experiment withWarning(Problem warning) {
        List<Problem> all = Stream.concat(Stream.of(warning), warnings.stream()).toList();
        return copy(this, set(Experiment::warnings).to(all));
    }

    /**
     * The experiment's key {@code memory}, in MiB: the heap of the harness's JVM, and the limit for all nodes together.
     */
    public record MemoryRequest(Optional<Long> harness, Optional<Long> nodes) {
        public static final MemoryRequest NONE = new MemoryRequest(Optional.empty(), Optional.empty());
    }
}
