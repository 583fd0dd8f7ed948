package dev.glomers.runner.cli.run;

import static dev.glomers.runner.support.TextTable.figure;
import static dev.glomers.runner.support.TextTable.text;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.DirectoryName;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.archive.RunSummary;
import dev.glomers.runner.archive.RunWriter;
import dev.glomers.runner.cli.common.BarLine;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.ProcessArguments;
import dev.glomers.runner.cli.common.ShutdownGuard;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.cli.machine.EngineChoice;
import dev.glomers.runner.cli.selection.ExperimentArgument;
import dev.glomers.runner.cli.selection.NodeDirectory;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Experiment;
import dev.glomers.runner.experiment.IdleOptions;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.experiment.NodeYaml;
import dev.glomers.runner.experiment.Tunable;
import dev.glomers.runner.report.Reports;
import dev.glomers.runner.report.analysis.TunedRun;
import dev.glomers.runner.run.ExperimentRun;
import dev.glomers.runner.run.NodeBuilds;
import dev.glomers.runner.run.RunEvent.CellEnded;
import dev.glomers.runner.run.RunOptions;
import dev.glomers.runner.run.TestPool;
import dev.glomers.runner.run.identity.KnownResults;
import dev.glomers.runner.search.tune.Tuning;
import dev.glomers.runner.support.TextTable;
import dev.glomers.runner.support.UserError;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "tune", description = """
                Search for the best parameters of a node.

                The command looks for the parameter values that minimize a metric while the node still meets all
                expectations. The experiment's key `tune` says which parameters may change, and in which ranges. The
                same seed finds the same values on any number of cores. See docs/experiments.md.
                """, footer = """
                glomers tune my-experiment.yaml --minimize msgs-per-op --trials 100
                """)
public final class TuneCommand extends SearchCommand {
    @Option(
            names = "--minimize",
            paramLabel = "METRIC",
            description = "Minimize this metric, which must be one where less is better." + DEFAULT)
    private String minimized = "msgs-per-op";

    @Option(
            names = "--trials",
            paramLabel = "N",
            description = "Try this many candidates, or sets of values, for each configuration." + DEFAULT)
    private int trials = 40;

    @Option(
            names = "--seeds",
            paramLabel = "N",
            description = "Test each candidate with up to this many seeds. A candidate is dropped at the first seed"
                    + " with which it misses an expectation."
                    + DEFAULT)
    private int seeds = 3;

    @Option(
            names = "--check",
            paramLabel = "N",
            description = "Verify the best candidates with this many new seeds." + DEFAULT)
    private int check = 10;

    @Option(names = "--seed", paramLabel = "N", description = "Set the seed of the search." + DEFAULT)
    private long seed = 0;

    @Mixin
    private FreshOption fresh = new FreshOption();

    private KnownResults known = KnownResults.NONE;

    @Override
    protected ExitCode run() {
        Metric cost = cost();
        UserError.require(trials > 0 && trials <= 100_000, "--trials", trials, "1 to 100000");
        UserError.require(seeds > 0 && seeds <= 100, "--seeds", seeds, "1 to 100");
        UserError.require(check > 0 && check <= 100, "--check", check, "1 to 100");
        UserError.require(seed >= 0 && seed <= Integer.MAX_VALUE, "--seed", seed, "0 to " + Integer.MAX_VALUE);
        OptionalInt jobs = jobs();
        known = fresh.in(archive.open());
        NodeBuilds builds = newBuilds();
        builds.reuse(known);
        node.buildWith(builds);
        Experiment own = node.in(experimentArgument.read(this, node), selection, NodeDirectory.printer(terminal()))
                .experiment();
        ExperimentArgument.warnOfNew(IdleOptions.in(own), own, this);
        List<Cell> cells = tunable(own);
        Experiment experiment = own.only(cells);
        List<Outcome> outcomes = new ArrayList<>();
        try (EngineChoice.Chosen chosen = choose(experiment)) {
            for (Cell cell : cells) {
                outcomes.add(tune(cell, configuration(cell, cells), cost, experiment, chosen, jobs));
            }
        } catch (InterruptedException e) {
            outcomes.add(Outcome.UNFINISHED);
        }
        return ExitCode.of(Outcome.worst(outcomes));
    }

    private Metric cost() {
        List<String> known = Arrays.stream(Metric.values())
                .filter(Metric::lessIsBetter)
                .map(Metric::label)
                .toList();
        return Metric.of(minimized)
                .filter(Metric::lessIsBetter)
                .orElseThrow(() -> UserError.badValue(
                        "--minimize",
                        "\"" + minimized + "\"",
                        "a metric of which less is better: " + String.join(", ", known)));
    }

    /** Cells that differ only in their seeds, or in what will be tuned, are one. */
    private List<Cell> tunable(Experiment experiment) {
        Map<Object, Cell> distinct = new LinkedHashMap<>();
        for (Cell cell : selection.of(experiment)) {
            Cell one = cell.withoutRepetition();
            if (!one.tunables().isEmpty() && !(one.node() instanceof NodeSpec.Missing)) {
                distinct.putIfAbsent(List.of(one.name(), fixed(one)), one);
            }
        }
        if (distinct.isEmpty()) {
            throw new UserError(experiment.file()
                    + ": tune: found no configuration with parameters to tune; expected a range or a list of values for each\n"
                    + "    add a line such as tune: {max-latency: {from: 50 ms, to: 2 s}}");
        }
        return List.copyOf(distinct.values());
    }

    private static SortedMap<String, String> fixed(Cell cell) {
        SortedMap<String, String> fixed = new TreeMap<>(cell.parameters());
        cell.tunables().forEach(tunable -> fixed.remove(tunable.name()));
        return fixed;
    }

    /** What distinguishes a cell from the others: {@code " in 3d with latency=10, node-count=5"}; may be empty. */
    private static String configuration(Cell cell, List<Cell> all) {
        List<Cell> ofCase =
                all.stream().filter(other -> other.name().equals(cell.name())).toList();
        List<String> values = new ArrayList<>();
        fixed(cell).forEach((name, value) -> {
            if (ofCase.stream()
                    .anyMatch(other -> !value.equals(other.parameters().get(name)))) {
                values.add(name + "=" + value);
            }
        });
        return (cell.name().isEmpty() ? "" : " in " + cell.name())
                + (values.isEmpty() ? "" : " with " + String.join(", ", values));
    }

    private Outcome tune(
            Cell cell,
            String configuration,
            Metric cost,
            Experiment experiment,
            EngineChoice.Chosen chosen,
            OptionalInt jobs)
            throws InterruptedException {
        String names = cell.tunables().stream().map(Tunable::name).collect(Collectors.joining(", "));
        String question = "Which " + names + " needs the least " + cost.label() + configuration + "?";
        terminal().title(question);
        terminal().text("Tests run on " + chosen.describe());
        BarLine line = new BarLine(terminal());
        TestPool tests = new TestPool(chosen.engine(), jobs, known);
        Tuning tuning = new Tuning(
                cell, cost, new Tuning.Plan(trials, seeds, check, seed), tests, line.counter(" in the search"));
        List<Cell> found = ShutdownGuard.during(tests::stop, () -> {
            try (tests) {
                return tuning.search();
            } catch (InterruptedException e) {
                line.clear();
                terminal().println("Stopped during the search. Run the same command again to start over.");
                throw e;
            }
        });
        line.clear();
        terminal().text("Tried " + tuning.describe() + ".");
        tests.reuse().sentences(ZonedDateTime.now(ZoneId.systemDefault())).ifPresent(terminal()::text);
        String name = experiment.name() + (cell.name().isEmpty() ? "" : "-" + cell.name()) + "-tune";
        Experiment settings = experiment.with(DirectoryName.of(name), question, found);
        return check(new NewRun(settings, null, chosen, 0, "", ProcessArguments.get()), cost, jobs, line);
    }

    private Outcome check(NewRun planned, Metric cost, OptionalInt jobs, BarLine line) {
        Runnable count = line.counter(" of the best candidates");
        RunWriter writer = archive.open().startRun(planned.manifest(archive.open()));
        ExperimentRun run = new ExperimentRun(
                planned.chosen().engine(),
                writer,
                0,
                new RunOptions().withJobs(jobs).reusing(known),
                event -> {
                    if (event instanceof CellEnded) {
                        count.run();
                    }
                },
                Clock.systemUTC());
        return ShutdownGuard.during(run::stop, () -> {
            try {
                writer.addProvenance(new TreeMap<>(Map.of(RunSummary.MINIMIZES, cost.label())));
                boolean isStopped = run.execute(planned.cells());
                line.clear();
                if (isStopped) {
                    String text = "Stopped during the check, so a candidate without results may be better.";
                    terminal().text(text, Terminal.Style.DOUBTFUL);
                }
                return print(TunedRun.of(Archive.read(writer.directory())).orElseThrow(), planned.cells());
            } finally {
                writer.release();
            }
        });
    }

    private Outcome print(TunedRun tuned, List<Cell> cells) {
        Terminal terminal = terminal();
        Path report = Reports.write(tuned.run());
        List<TextTable.Column<CellGroup>> columns = new ArrayList<>(List.of(
                text("candidate", setting -> Terminal.printable(tuned.name(setting))),
                figure("passed", setting -> setting.passRate().ofTotal())));
        tuned.metrics()
                .forEach(metric -> columns.add(figure(metric.label(), setting -> tuned.figure(setting, metric))));
        terminal.println();
        new TextTable<>(columns).lines(tuned.settings()).forEach(terminal::println);
        terminal.println();
        terminal.text(tuned.headline(), tuned.best().isPresent() ? Terminal.Style.GOOD : Terminal.Style.BAD);

        tuned.best().ifPresent(best -> {
            String id = best.cells().get(0).id();
            Cell first = cells.stream()
                    .filter(each -> each.id().equals(id))
                    .findFirst()
                    .orElseThrow();
            terminal.println("Write this into the experiment:");
            terminal.println("    " + NodeYaml.of(first.node()));
            terminal.println("Run one of its tests again:");
            terminal.println("    " + tuned.again(best));
        });
        archive.printReports(report, out());
        return tuned.outcome();
    }
}
