package dev.glomers.runner.cli.run;

import static dev.glomers.bench.hunt.Hunt.byName;

import dev.glomers.bench.explain.Signature;
import dev.glomers.bench.process.SearchBudget;
import dev.glomers.bench.session.output.TestStatus;
import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.BehaviourFile;
import dev.glomers.runner.archive.HuntFailure;
import dev.glomers.runner.archive.HuntManifest;
import dev.glomers.runner.archive.HuntManifest.HuntStop;
import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.archive.HuntScope;
import dev.glomers.runner.archive.HuntWriter;
import dev.glomers.runner.archive.InjectionFile;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.archive.RecordChanges;
import dev.glomers.runner.archive.ReplayRecord;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.archive.TestList;
import dev.glomers.runner.cli.common.BarLine;
import dev.glomers.runner.cli.common.CiOption;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.Home;
import dev.glomers.runner.cli.common.ProcessArguments;
import dev.glomers.runner.cli.common.ShutdownGuard;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.cli.machine.EngineChoice;
import dev.glomers.runner.cli.selection.ExperimentArgument;
import dev.glomers.runner.cli.selection.NodeDirectory;
import dev.glomers.runner.cli.summary.HuntScreen;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Experiment;
import dev.glomers.runner.experiment.IdleOptions;
import dev.glomers.runner.experiment.KnownFailuresReader;
import dev.glomers.runner.experiment.KnownFailuresReader.KnownEntry;
import dev.glomers.runner.experiment.NodeSetup;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.experiment.OwnNodes;
import dev.glomers.runner.report.ArchiveReport;
import dev.glomers.runner.report.hunt.HuntReport;
import dev.glomers.runner.run.CellTask;
import dev.glomers.runner.run.NodeBuilds;
import dev.glomers.runner.run.RunOptions;
import dev.glomers.runner.run.RunRecords;
import dev.glomers.runner.run.Timing;
import dev.glomers.runner.run.identity.PlannedRecords;
import dev.glomers.runner.search.hunt.ControlRun;
import dev.glomers.runner.search.hunt.FailureNames;
import dev.glomers.runner.search.hunt.FailureShrinker;
import dev.glomers.runner.search.hunt.HuntProgress;
import dev.glomers.runner.search.hunt.HuntRun;
import dev.glomers.runner.search.hunt.HuntRun.HuntPart;
import dev.glomers.runner.search.hunt.KnownFailures;
import dev.glomers.runner.search.hunt.PowerFailureLine;
import dev.glomers.runner.search.hunt.TestFailure;
import dev.glomers.runner.support.UserError;
import dev.glomers.runner.support.WriteCoverage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "hunt", description = """
                Search for rare bugs with many seeds, and shrink the failures.

                A hunt tests the configurations of an experiment with many seeds, on all cores, and keeps only the tests that
                fail. A configuration is one combination of the experiment's parameters. On the simulator, the hunt shrinks
                failures to scenarios, which are text files that script a few requests and faults. See
                docs/hunt.md.

                Each failure is reported once, by its signature. Those that are listed in `known-failures.yaml` beside
                the experiment do not count. For a built-in experiment, that file can be in the current directory.

                Ctrl-C stops the hunt, which then reports what it has found. --resume continues the hunt.
                """, footer = """
                glomers hunt my-experiment.yaml --seeds 200 --budget 60s
                glomers hunt my-experiment.yaml --budget 10m-cpu --until lost-element
                glomers hunt gossip-glomers --node ./my-node --only 3c
                """)
public final class HuntCommand extends SearchCommand {
    private static final Duration NOTICEABLE_WAIT = Duration.ofSeconds(5);

    @Mixin
    private HuntLimits limitFlags = new HuntLimits();

    @Option(
            names = "--hunt",
            paramLabel = "swarm|seeds",
            description = "Choose what the hunt varies. With `swarm` (swarm testing), most seeds also choose the"
                    + " conditions of their test, such as its length, and aim its faults. With `seeds`, all tests"
                    + " use the configuration's own settings. Default: `swarm`; for a single seed and on Maelstrom,"
                    + " `seeds`.")
    private @Nullable String method;

    @Option(names = "--no-shrink", description = "Do not shrink the failures to scenarios.")
    private boolean leavesFinds;

    @Option(
            names = "--shrink-budget",
            paramLabel = "TIME",
            description =
                    "Stop shrinking a failure after this time, such as `90s` or `2m-cpu`. Default: the time of 10 to 20 runs of its test, as for `glomers shrink`.")
    private @Nullable String shrinkBudget;

    @Mixin
    private ControlOption control = new ControlOption();

    @Mixin
    private ResumeOption resume = new ResumeOption();

    @Mixin
    private ShardOption shards = new ShardOption();

    @Mixin
    private CiOption ci = new CiOption();

    @Mixin
    private VerboseOption verbose = new VerboseOption();

    @Override
    public Terminal terminal() {
        return verbose.applyTo(super.terminal());
    }

    @Override
    protected ExitCode run() {
        ci.check();
        HuntRun.Limits limits = limitFlags.checked(jobs());
        boolean isMethod = method == null || byName().containsKey(method);
        UserError.require(isMethod, "--hunt", "\"" + method + "\"", "swarm or seeds");
        Optional<SearchBudget> unused = toShrink();
        node.buildWith(newBuilds());
        Experiment read = experimentArgument.read(this, node);
        KnownFailuresReader.Result known = KnownFailuresReader.of(read, knownFailures(read));
        ExperimentArgument.refuse(known.problems());
        OwnNodes own = node.in(read, selection, NodeDirectory.printer(terminal()));
        List<Cell> cells;
        try {
            cells = built(HuntRun.distinct(selection.of(own.experiment())), read.file());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ExitCode.INTERRUPTED;
        }
        Experiment experiment = IdleOptions.ofHunt(
                own.experiment().only(cells), own.experiment().cells());
        ExperimentArgument.warnOfNew(experiment, own.experiment(), this);
        try (EngineChoice.Chosen chosen = choose(experiment)) {
            terminal().title(experiment.question());
            own.leftOut(selection::picks).ifPresent(terminal()::text);
            if (control.isAlone()) {
                return control.runAlone(chosen.engine(), cells, terminal());
            }
            return shards.exitCode(hunt(experiment, chosen, limits, known.entries()));
        }
    }

    private ExitCode hunt(
            Experiment experiment, EngineChoice.Chosen chosen, HuntRun.Limits limits, List<KnownEntry> entries) {
        Engine engine = chosen.engine();
        List<Cell> cells = experiment.cells();
        boolean isOnBench = engine.isBench();
        if (limits.isCpuBudget() && !isOnBench) {
            throw new UserError(
                    "--budget: found CPU time, which Glomers counts only on the simulator; expected wall time, such as 5m");
        }
        long from = limits.firstSeed();
        long seeds = limits.seeds();
        String how = method(isOnBench);
        checkNames(cells, limits.until(), entries);
        KnownFailures known = new KnownFailures(entries, cells, engine, how);
        ExperimentArgument.refuse(known.problems());
        RunManifest.Shard shard = shards.of(cells).orElse(null);
        RunManifest run =
                new NewRun(experiment, shard, chosen, from, "", ProcessArguments.get()).manifest(archive.open());
        TestList tests = PlannedRecords.listOf(experiment.source(), cells);
        Function<Path, RunRecords> records = hunt -> new RunRecords(hunt, run, engine, new RunOptions());
        HuntManifest planned = HuntManifest.begun(
                        run, how, seeds, limits.budget().toMillis())
                .withCpuBudget(limits.isCpuBudget())
                .withScope(new HuntScope(
                        experiment.coverage(), PowerFailureLine.of(ControlRun.candidates(cells, engine))));
        Optional<Path> unfinished = resume.choose(new ResumeOption.Candidates(
                "hunt",
                experiment.name(),
                archive.open().huntsOf(experiment.name()),
                archive.open()::hunt,
                directory -> !isDone(HuntRecord.manifest(directory), planned, limits),
                directory -> {
                    HuntManifest there = HuntRecord.manifest(directory);
                    RecordChanges changes = tests.changesSince(directory, there.run(), run, false);
                    there.differences(planned).forEach(changes::add);
                    return changes.isEmpty() ? records.apply(directory).changes(cells) : changes;
                }));
        RunManifest.Resumption resumption = new RunManifest.Resumption(run.start(), run.argv());
        HuntWriter writer = unfinished
                .map(hunt -> HuntWriter.resume(hunt, resumption, seeds, planned.budgetMs()))
                .orElseGet(() -> HuntWriter.start(archive.open(), planned));
        try {
            HuntPart part = shard == null ? HuntPart.WHOLE : new HuntPart(shard.index(), shard.count());
            Terminal terminal = terminal();
            Watcher watcher = new Watcher(writer, known, terminal);
            HuntRun huntRun = new HuntRun(engine, cells, limits, part, how, watcher);
            tests.writeIn(writer.directory(), writer.manifest().run());
            huntRun.recordIn(records.apply(writer.directory()));
            writer.writeChecklist(huntRun.checklist());
            terminal.text("Up to " + Plural.of(huntRun.maxTests(), "test") + ", seeds " + from + " to "
                    + (from + seeds - 1)
                    + (part.equals(HuntPart.WHOLE) ? "" : ", shard " + part.index() + "/" + part.count())
                    + ", for " + describeBudget(limits)
                    + ", on " + chosen.describe());
            if (!cells.stream().allMatch(cell -> CellTask.isRepeatable(cell, engine))) {
                terminal.text("Your nodes run on the real clock. There, a seed reproduces the requests and the faults,"
                        + " but not the timing. Each failure is tested again, to see how often it happens.");
            }
            if (unfinished.isPresent()) {
                HuntRecord.read(writer.directory()).finds().stream()
                        .filter(find -> find.known() != null && !known.stillAccepts(find))
                        .forEach(writer::remove);
                HuntRecord before = HuntRecord.read(writer.directory());
                huntRun.resume(before);
                terminal.text("Resuming " + writer.directory() + ", after " + Plural.of(before.testCount(), "test"));
            }
            FailureShrinker shrinker = new FailureShrinker(writer.finds(), toShrink(), watcher.line::show);
            return ShutdownGuard.during(
                    () -> {
                        huntRun.stop();
                        shrinker.stop();
                        control.stop();
                    },
                    () -> finish(huntRun, watcher, shrinker, engine, cells));
        } finally {
            writer.release();
        }
    }

    private static String describeBudget(HuntRun.Limits limits) {
        String time = Timing.show(limits.budget()) + (limits.isCpuBudget() ? " of CPU time" : "");
        return limits.finishesChecklist() ? time + " or as long as full coverage needs" : "at most " + time;
    }

    /** An entry with a wrong name accepts no failure, so it is no reason to refuse the hunt. */
    private void checkNames(List<Cell> cells, List<String> until, List<KnownEntry> entries) {
        if (until.isEmpty() && entries.isEmpty()) {
            return;
        }
        FailureNames names = new FailureNames(cells);
        for (String name : until) {
            names.check(name).ifPresent(mistake -> {
                UserError.require(!mistake.isCertain(), "--until", "\"" + name + "\"", mistake.expected());
                warn("--until: Glomers has no failure \"" + name
                        + "\", so the hunt stops at it only if your own checker reports it.");
            });
        }
        for (KnownEntry entry : entries) {
            if (cells.stream().anyMatch(cell -> cell.matches(entry.cell()))) {
                entry.failure()
                        .ifPresent(name -> names.check(name)
                                .filter(FailureNames.Mistake::isCertain)
                                .ifPresent(mistake -> warn(entry.location() + ": found \"" + name
                                        + "\", which accepts no failure of this hunt; expected "
                                        + mistake.expected())));
            }
        }
    }

    private void warn(String text) {
        terminal().remark("warning", Terminal.Style.DOUBTFUL, text);
    }

    /** Whether these limits leave a hunt nothing to do. */
    private static boolean isDone(HuntManifest there, HuntManifest planned, HuntRun.Limits limits) {
        HuntManifest.HuntOutcome outcome = there.outcome();
        boolean goesOn = limits.finishesChecklist() && outcome != null && outcome.hasGaps();
        return there.stop() == HuntStop.ALL_TRIED && planned.seeds() <= there.seeds()
                || there.stop() == HuntStop.OUT_OF_TIME && planned.budgetMs() <= there.budgetMs() && !goesOn;
    }

    private Optional<SearchBudget> toShrink() {
        return Optional.ofNullable(shrinkBudget).map(time -> HuntLimits.budget("--shrink-budget", time));
    }

    private ExitCode finish(
            HuntRun huntRun, Watcher watcher, FailureShrinker shrinker, Engine engine, List<Cell> cells) {
        HuntWriter writer = watcher.writer;
        HuntStop stop = huntRun.execute().stop();
        writer.writeSpent(huntRun.spent());
        watcher.line.clear();
        HuntRecord hunt = HuntRecord.read(writer.directory());
        List<HuntFailure> whole = hunt.news().stream()
                .filter(find ->
                        find.small() == null && find.again() == null && !ReplayRecord.hasDiffered(find.replay()))
                .toList();
        if (!leavesFinds && engine.isBench() && stop != HuntStop.INTERRUPTED && !whole.isEmpty()) {
            // On Maelstrom, a test can't be reduced to a scenario.
            if (verbose.isOn()) {
                terminal()
                        .text("Shrinking each failure to a scenario, for " + shrinker.limit()
                                + " (--shrink-budget). Ctrl-C keeps the failures, and the smallest scenario so far.");
            }
            for (HuntFailure find : whole) {
                shrinker.shrink(find, huntRun.cell(find)).ifPresent(writer::write);
                watcher.line.clear();
            }
        }
        writer.writeEnd(Instant.now(), hunt.outcome(stop), watcher.known.standing());
        HuntRecord ended = HuntRecord.read(writer.directory());
        if (ended.verdict().outcome() == Outcome.PASSED && ended.testCount() > 0) {
            control.runAfter(ended, engine, cells, watcher.line);
        }
        huntRun.neverReached()
                .forEach(event -> terminal().text("Never reached in any test: " + event, Terminal.Style.DOUBTFUL));
        new HuntScreen(terminal(), ended, verbose.isOn()).print(shrinker.causes(), watcher.known.warnings(ended));
        terminal().println("Report: " + HuntReport.write(ended, archive.open()));
        Path index = ArchiveReport.update(archive.open());
        if (verbose.isOn()) {
            terminal().println("All runs: " + index);
        }
        ci.write(ended);
        return ExitCode.of(ended);
    }

    /** How the conditions of tests are chosen. A single seed usually repeats a reported test, so it varies nothing. */
    public String method(boolean isOnBench) {
        if (method != null) {
            UserError.require(
                    isOnBench || method.equals("seeds"), "--hunt", "\"" + method + "\"", "seeds, on Maelstrom");
            return method;
        }
        return limitFlags.seeds() == 1 || !isOnBench ? "seeds" : "swarm";
    }

    private static Path knownFailures(Experiment experiment) {
        Path here = Path.of(KnownFailuresReader.FILE);
        boolean isOurs = Home.find().experiments().ours().contains(experiment.file());
        return isOurs && Files.exists(here) ? here : experiment.file().resolveSibling(KnownFailuresReader.FILE);
    }

    /** A revision is built in a temporary checkout, which the commands that reproduce failures would not find. */
    private List<Cell> built(List<Cell> cells, Path file) throws InterruptedException {
        requireNodes(cells, file);
        for (NodeSetup setup : NodeSetup.toBuild(cells)) {
            if (setup.build().flatMap(NodeSetup.NodeBuild::revision).isPresent()) {
                throw new UserError(file + ": nodes: found " + setup.node()
                        + " at a revision of Git, but a hunt needs a node whose files stay"
                        + "\n    check the revision out, build it, and use --node PATH");
            }
        }
        try (NodeBuilds builds = newBuilds()) {
            List<Cell> ready = builds.ready(cells);
            requireNodes(ready, file);
            return ready;
        }
    }

    private static void requireNodes(List<Cell> cells, Path file) {
        for (Cell cell : cells) {
            if (cell.node() instanceof NodeSpec.Missing missing) {
                throw new UserError(file + ": nodes: found no node for the configuration " + cell.id() + ": "
                        + missing.why() + "\n    pick other configurations with --only");
            }
        }
    }

    private static final class Watcher implements HuntRun.Watcher {
        private final HuntWriter writer;
        private final KnownFailures known;
        private final Terminal terminal;
        private final BarLine line;
        private HuntProgress progress = new HuntProgress(0, 0, Duration.ZERO);

        Watcher(HuntWriter writer, KnownFailures known, Terminal terminal) {
            this.writer = writer;
            this.known = known;
            this.terminal = terminal;
            this.line = new BarLine(terminal);
        }

        @Override
        public void predicts(HuntProgress latest) {
            progress = latest;
        }

        @Override
        public Optional<String> whyKnown(TestFailure test, Signature signature) {
            return known.reason(test, signature);
        }

        @Override
        public List<String> faultsOfKnown(TestFailure test) {
            return known.faultsOf(test);
        }

        @Override
        public Optional<Path> evidence(HuntFailure find) {
            return Optional.of(writer.finds().resolve(find.name()));
        }

        @Override
        public void found(HuntFailure find) {
            writer.write(find);
        }

        @Override
        public void failing(HuntFailure find) {
            line.clear();
            terminal.text("Seed " + find.seed() + " of " + find.cell() + " fails: " + find.signature());
        }

        @Override
        public void expects(long tests, Duration time) {
            if (time.compareTo(NOTICEABLE_WAIT) >= 0) {
                line.clear();
                terminal.text("Full coverage needs at least " + Plural.of(tests, "more test")
                        + ", which should take about " + Timing.show(time) + ".");
            }
        }

        @Override
        public void finishesChecklist(long testsLeft) {
            line.clear();
            terminal.text("The hunt goes on, since full coverage needs at least " + Plural.of(testsLeft, "more test")
                    + ", including any that is running. --budget sets a firm limit.");
        }

        @Override
        public void showed(BehaviourFile.Row behaviours) {
            writer.add(behaviours);
        }

        @Override
        public void warned(String cell, List<String> warnings) {
            writer.addWarnings(cell, warnings);
        }

        @Override
        public void injected(InjectionFile.Row injections) {
            writer.add(injections);
        }

        @Override
        public void running(long seed, TestStatus status, long tests, int failed) {
            line.show(counts(tests, failed) + "; seed " + seed + ": " + status.text());
        }

        private String counts(long tests, int failed) {
            WriteCoverage coverage = writer.manifest().scope().coverage();
            String untested = coverage.allowsPass()
                    ? ""
                    : ", "
                            + Plural.of(
                                    coverage.with(WriteCoverage.Status.NOT_TESTED)
                                            .size(),
                                    "write") + " not tested";
            return Plural.of(tests, "test") + ", " + failed + " failed, coverage " + progress.testedItems() + "/"
                    + progress.items() + untested + TimeLeft.clause(progress.timeLeft());
        }

        @Override
        public void waitsForFirstTest() {
            line.clear();
            terminal.text(
                    "The budget is spent, but no test has finished yet. The hunt ends after its first test, or at Ctrl-C.");
        }

        @Override
        public void cutOff(HuntRecord.TestRow test) {
            writer.addCutOff(test);
        }

        @Override
        public void ended(HuntRecord.TestRow test, long tests, int failed) {
            writer.add(test);
            line.show(counts(tests, failed));
        }
    }
}
