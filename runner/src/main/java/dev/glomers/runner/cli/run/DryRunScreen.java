package dev.glomers.runner.cli.run;

import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.cli.machine.MachineChecks;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Mebibytes;
import dev.glomers.runner.experiment.NodeSetup;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.report.effects.ChangeRule;
import dev.glomers.runner.run.CellTask;
import dev.glomers.runner.run.CpuShare;
import dev.glomers.runner.run.RunOptions;
import dev.glomers.runner.run.Timing;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** What {@code glomers run --dry-run} prints: each test with its command, and how long they will take. */
record DryRunScreen(Terminal terminal, NewRun plan, RunOptions options, Path archive) {
    /** @param leftOut a sentence on the tests that the user's node does not get */
    void print(Optional<String> leftOut) {
        Engine engine = plan.chosen().engine();
        List<Cell> cells = plan.cells();
        OptionalInt jobs = options.jobs();
        cells.forEach(cell -> print(cell, engine));
        terminal.println();
        terminal.text(plan.part().describe(plan.chosen()));
        leftOut.ifPresent(terminal::text);
        for (NodeSetup node : NodeSetup.toBuild(cells)) {
            terminal.println(Terminal.printable("Before them, " + node.node() + " is built: "
                    + node.build().orElseThrow().describe() + " (in " + node.buildFolder() + ")"));
        }
        engine.memory()
                .ifPresent(limits -> terminal.println("Of the " + Mebibytes.show(limits.machine()) + " of memory, "
                        + MachineChecks.share(limits) + "."));
        List<Cell> real =
                cells.stream().filter(cell -> !CellTask.isVirtual(cell, engine)).toList();
        if (jobs.isPresent()) {
            int count = jobs.getAsInt();
            terminal.println("With --jobs, " + (count == 1 ? "one test runs" : count + " tests run") + " at a time.");
        } else if (engine.isTraced()) {
            terminal.println("In virtual time, each core runs one test at a time.");
        } else if (real.size() > 1) {
            terminal.println(CpuShare.describe(real, engine.cores(), engine.memory()));
        }
        terminal.println("About " + Timing.show(Timing.estimate(cells, engine, jobs)) + " in all.");
        if (plan.addsSeeds()) {
            terminal.text("Configurations that these tests leave undecided then get more seeds, up to "
                    + ChangeRule.MOST_REPEATS + " each. --repeats sets a fixed number.");
        }
        MachineChecks.warn(engine, cells, archive, terminal);
        printRaceSearches(cells);
    }

    private void printRaceSearches(List<Cell> cells) {
        long count = cells.stream()
                .map(Cell::id)
                .filter(options.raceTested()::contains)
                .count();
        if (count > 0) {
            String time = options.races()
                    .budget()
                    .map(budget -> "up to " + Timing.show(budget))
                    .orElse("about as long as its test, or a few seconds");
            terminal.text("If your node has threads, a search for races follows " + Plural.of(count, "test")
                    + ". Each search takes " + time + ". --race-budget 0 skips them.");
        }
    }

    private void print(Cell cell, Engine engine) {
        String id = terminal.styled(Terminal.printable(cell.planned().readableId()), Terminal.Style.BOLD) + "  ";
        if (cell.node() instanceof NodeSpec.Missing missing) {
            terminal.println(id + missing.status().label());
            terminal.println("    " + Terminal.printable(missing.why()));
        } else {
            terminal.println(id + "about " + Timing.show(Timing.estimate(cell, engine)));
            terminal.println("    " + (engine.isBench() ? "bench " : "maelstrom ")
                    + Terminal.command(engine.argv(CellTask.of(cell, plan.seed()))));
        }
    }
}
