package dev.glomers.runner.cli.run;

import static dev.glomers.bench.support.Copy.copy;
import static dev.glomers.bench.support.Copy.set;

import dev.glomers.bench.input.OptionFlags;
import dev.glomers.bench.plan.OptionRules;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.PlayedFaults;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.cli.common.ArchiveOption;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Experiment;
import dev.glomers.runner.experiment.RecordedFaults;
import dev.glomers.runner.support.UserError;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** The flags of {@code glomers run} that give cells other faults than those of their seeds. */
final class FaultFlags {
    @Option(
            names = "--faults-from",
            paramLabel = "RUN",
            description = "On the simulator, give each test with a nemesis the faults and requests that it had in this"
                    + " run, such as one on Maelstrom. Tests that the run lacks get them from their seeds.")
    private @Nullable String source;

    /** Present once {@link #applyTo} has read the source. */
    private Optional<Played> played = Optional.empty();

    /**
     * The run whose faults the tests play.
     *
     * @param origin the name of the run in which they first took place
     */
    record Played(Path run, String origin) {}

    /** For a repeat that was made from another test, and so has the faults of that one. */
    static Cell withOwnFaults(Cell repeat, RecordedFaults recorded) {
        SortedMap<String, String> options = new TreeMap<>(repeat.options());
        options.remove(TestOption.NEMESIS_SCRIPT.label());
        return recorded.playedBy(copy(repeat, set(Cell::options).to(options)));
    }

    /** If a cell has played only faults, the commands that reproduce it have {@code --nemesis-script}. */
    Experiment applyTo(Experiment experiment, ArchiveOption archive, CommandSpec command) {
        List<Cell> cells = experiment.cells();
        String given = OptionFlags.written(command).get(TestOption.NEMESIS_SCRIPT);
        if (given != null) {
            UserError.require(source == null, PlayedFaults.FLAG, "--faults-from beside it", "one of them");
            return experiment.only(
                    cells.stream().map(cell -> scripted(cell, given)).toList());
        }
        if (source == null || cells.isEmpty()) {
            return experiment;
        }
        Run run = Archive.read(archive.run(source));
        RecordedFaults recorded = new RecordedFaults(run);
        UserError.require(
                cells.stream().anyMatch(recorded::has),
                "--faults-from",
                source + ", which has none of these tests",
                "a run of the same experiment");
        played = Optional.of(new Played(run.directory().toAbsolutePath(), PlayedFaults.origin(run.manifest())));
        return experiment.only(cells.stream().map(recorded::playedBy).toList());
    }

    private static Cell scripted(Cell cell, String text) {
        TestOption option = TestOption.NEMESIS_SCRIPT;
        OptionRules.mistake(option, text)
                .or(() -> OptionRules.conflict(
                        option, Map.of(option, text, TestOption.NEMESIS, cell.option(TestOption.NEMESIS))))
                .ifPresent(mistake -> {
                    throw new UserError("%s: found \"%s\"\n    expected %s\n    %s"
                            .formatted(PlayedFaults.FLAG, mistake.found(), mistake.expected(), mistake.fix()));
                });
        return RecordedFaults.withScript(cell, text);
    }

    /** Says how many of the cells play recorded faults and requests. Empty without {@code --faults-from}. */
    Optional<String> describe(List<Cell> cells) {
        long all = cells.stream().filter(RecordedFaults::hasNemesis).count();
        List<String> scripts = cells.stream()
                .map(cell -> cell.option(TestOption.NEMESIS_SCRIPT))
                .filter(script -> !script.isEmpty())
                .toList();
        long withRequests = scripts.stream().filter(PlayedFaults::hasRequests).count();
        return played.map(Played::origin)
                .map(name -> "The faults come from %s in %s of %s with a nemesis, and the requests in %s."
                        .formatted(name, scripts.size(), Plural.of(all, "test"), withRequests));
    }

    Optional<Played> played() {
        return played;
    }
}
