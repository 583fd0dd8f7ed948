package dev.glomers.runner.cli.run;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.support.yaml.Location;
import dev.glomers.bench.support.yaml.Problem;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.RunClock;
import dev.glomers.runner.cli.common.GlomersCommand;
import dev.glomers.runner.cli.machine.EngineChoice;
import dev.glomers.runner.cli.selection.ExperimentArgument;
import dev.glomers.runner.engine.EmbeddedEngine;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Experiment;
import dev.glomers.runner.experiment.IdleOptions;
import dev.glomers.runner.run.ChallengeRaces;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.ParseResult;

/**
 * Names the keys, axes and flags of a run that have no effect. A flag that only says what to do if something happens, such
 * as {@code --retries}, is never idle.
 *
 * @param whole the experiment's cells, before flags select or change any
 * @param options those that flags set
 */
record IdleInput(GlomersCommand command, List<Cell> whole, Set<TestOption> options) {
    /** Prints the warnings, and returns the experiment with them, and with only the cells that the engine supports. */
    Experiment namedIn(Experiment selected, EngineChoice.Chosen chosen) {
        Experiment before = selected.only(chosen.supported().cells());
        Experiment named =
                IdleOptions.ofRun(before, whole, options, chosen.clock().clock() == RunClock.REAL);
        ParseResult line = command.spec().commandLine().getParseResult();
        for (Map.Entry<String, String> flag : idleFlags(before, chosen, line).entrySet()) {
            if (line.hasMatchedOption(flag.getKey())) {
                named = named.withWarning(IdleOptions.flagWarning(flag.getKey(), flag.getValue()));
            }
        }
        if (chosen.engine() instanceof EmbeddedEngine && !selected.memory().equals(Experiment.MemoryRequest.NONE)) {
            String file = selected.file().toString();
            named = named.withWarning(new Problem(
                    file, Location.WHOLE_FILE, "memory", "a key without effect", "", "it needs --engine maelstrom"));
        }
        ExperimentArgument.warnOfNew(named, before, command);
        return named;
    }

    /** Why flags would have no effect, whether they are given or not. */
    private Map<String, String> idleFlags(Experiment experiment, EngineChoice.Chosen chosen, ParseResult line) {
        List<Cell> cells = experiment.cells();
        Map<String, String> idle = new LinkedHashMap<>(chosen.idleFlags());
        if (cells.stream().allMatch(cell -> cell.seed().isPresent())) {
            idle.put("--seed", IdleOptions.FIXED_SEEDS);
        } else if (!chosen.engine().isSeeded() && !chosen.engine().isTraced()) {
            idle.put("--seed", "Maelstrom has no seed on the real clock");
        }
        if (whole.stream().allMatch(cell -> cell.quickOptions().isEmpty())) {
            idle.put("--quick", IdleOptions.SHORT_TESTS);
        }
        int repeats = line.matchedOptionValue("--repeats", Integer.MAX_VALUE);
        if (CellGroup.by(cells, cell -> cell.withoutRepetition().id()).values().stream()
                .allMatch(group -> group.size() > repeats)) {
            idle.put("--repeats", "it only adds repeats, and each configuration has more already");
        }
        if (!line.matchedOptionValue("--race-budget", "0").equals("0")
                && ChallengeRaces.chooseCells(experiment, chosen.engine()).isEmpty()) {
            idle.put("--race-budget", "no search for races follows these tests");
        }
        return idle;
    }
}
