package dev.glomers.runner.cli.run;

import dev.glomers.bench.support.Nearest;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.ShutdownGuard;
import dev.glomers.runner.cli.machine.EngineChoice;
import dev.glomers.runner.cli.selection.NodeDirectory;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Expectation;
import dev.glomers.runner.experiment.Experiment;
import dev.glomers.runner.experiment.Limit;
import dev.glomers.runner.experiment.NodeInGit;
import dev.glomers.runner.run.CellTask;
import dev.glomers.runner.run.TestPool;
import dev.glomers.runner.run.Timing;
import dev.glomers.runner.search.bisect.Bisection;
import dev.glomers.runner.search.bisect.Revisions;
import dev.glomers.runner.support.UserError;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "bisect", description = """
                Find the commit that broke your node.

                The command tests your node as it was at some of the commits between a good and a bad revision. It
                always uses the experiment as it is now, and does not change your working tree.

                If a configuration fails only with some seeds, each commit is tested with many seeds. Commits whose node cannot
                be built or started are skipped, and so are those whose tests are undecided. See docs/experiments.md.
                """, footer = """
                glomers bisect my-experiment.yaml --good v1.0
                glomers bisect gossip-glomers --node ./my-node --build make \\
                    --only 3d --good HEAD~20
                """)
public final class BisectCommand extends SearchCommand {
    /** These have no meaning for {@code run}, or another one. */
    private static final Set<String> OWN =
            Set.of("--good", "--bad", "--seeds", "--limit", "--only", "--cell", "--jobs");

    private static final Pattern LIMIT = Pattern.compile("\\s*([a-z0-9.-]+)\\s*([<>=].*)");

    @Option(
            names = "--good",
            paramLabel = "REVISION",
            description = "Start from this revision, whose node passes. Default: the revision of the newest run"
                    + " in the archive in which all tests passed.")
    private @Nullable String good;

    @Option(
            names = "--bad",
            paramLabel = "REVISION",
            description = "End at this later revision, whose node fails." + DEFAULT)
    private String bad = "HEAD";

    @Option(
            names = "--limit",
            paramLabel = "LIMIT",
            description = "Also count a revision as bad if it misses this limit, such as `'msgs-per-op < 26'`.")
    private @Nullable String limit;

    @Option(
            names = "--seeds",
            paramLabel = "N",
            description = "Test each revision with at most this many seeds." + DEFAULT)
    private int seeds = 100;

    @Mixin
    private FreshOption fresh = new FreshOption();

    @Override
    protected ExitCode run() throws InterruptedException {
        UserError.require(seeds > 0, "--seeds", seeds, "1 or more");
        OptionalInt jobs = jobs();
        Experiment read = experimentArgument.read(this, node);
        Experiment own =
                node.in(read, selection, NodeDirectory.printer(terminal())).experiment();
        List<Cell> picked = selection.of(own);
        Optional<Expectation> more = limit();
        List<String> rerun = new ArrayList<>(List.of("run", experimentArgument.written()));
        rerun.addAll(options(OWN));
        List<NodeInGit> nodes = picked.stream()
                .map(cell -> more.map(cell::expecting).orElse(cell))
                .flatMap(cell -> NodeInGit.of(cell, node.build()).stream())
                .toList();
        if (nodes.isEmpty()) {
            throw new UserError(read.file()
                    + ": found no node of yours in a git repository\n    expected one; name it with --node ./my-node");
        }
        Experiment experiment = own.only(nodes.stream().map(NodeInGit::cell).toList());
        Revisions revisions = Revisions.of(Optional.ofNullable(good), bad, experiment, nodes.get(0), archive.open());
        try (EngineChoice.Chosen chosen = choose(experiment)) {
            terminal().title(experiment.question());
            terminal().text("Tests run on " + chosen.describe());
            TestPool tests = new TestPool(chosen.engine(), jobs, fresh.in(archive.open()));
            BisectScreen screen = new BisectScreen(terminal(), revisions, realClockTest(experiment, chosen.engine()));
            Bisection bisection = new Bisection(nodes, revisions, tests, seeds, screen);
            return ShutdownGuard.during(tests::stop, () -> {
                try (tests) {
                    Bisection.Conclusion conclusion = bisection.run();
                    tests.reuse()
                            .sentences(ZonedDateTime.now(ZoneId.systemDefault()))
                            .ifPresent(terminal()::text);
                    return screen.finish(conclusion, rerun);
                } catch (InterruptedException e) {
                    terminal().println("Stopped.");
                    return ExitCode.of(Outcome.UNFINISHED);
                }
            });
        }
    }

    /** About how long one test takes; empty if all tests run in virtual time. */
    private static Optional<Duration> realClockTest(Experiment experiment, Engine engine) {
        List<Cell> cells = experiment.cells();
        return cells.stream().allMatch(cell -> CellTask.isRepeatable(cell, engine))
                ? Optional.empty()
                : Optional.of(Timing.estimate(cells.get(0), engine));
    }

    private Optional<Expectation> limit() {
        if (limit == null) {
            return Optional.empty();
        }
        Matcher form = LIMIT.matcher(limit);
        Optional<Metric> metric = form.matches() ? Metric.of(form.group(1)) : Optional.empty();
        Optional<Expectation> read =
                metric.flatMap(it -> Limit.parse(form.group(2), it).map(within -> new Expectation.Figure(it, within)));
        if (read.isEmpty()) {
            List<String> known =
                    Arrays.stream(Metric.values()).map(Metric::label).toList();
            String name = limit.strip().split("[\\s<>=]", 2)[0];
            throw new UserError("--limit: found \"" + limit
                    + "\"\n"
                    + "    expected a metric and its limit, such as 'msgs-per-op < 26' or 'stable-latency.max < 400"
                    + " ms'"
                    + (known.contains(name) ? "" : "; " + Nearest.hint(name, known)));
        }
        return read;
    }
}
