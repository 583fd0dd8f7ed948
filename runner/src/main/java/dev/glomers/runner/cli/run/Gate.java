package dev.glomers.runner.cli.run;

import static dev.glomers.bench.support.Copy.copy;
import static dev.glomers.bench.support.Copy.set;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.archive.OutputFile;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.RunWriter;
import dev.glomers.runner.cli.common.CiOption;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.ShutdownGuard;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.experiment.Experiment;
import dev.glomers.runner.report.compare.ComparisonReport;
import dev.glomers.runner.report.compare.ComparisonScreen;
import dev.glomers.runner.report.effects.ChangeRule;
import dev.glomers.runner.run.RunOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * {@code glomers run --against}: tests a base and the working tree with the same seeds, until their comparison is decided. It passes
 * only if the tests of the working tree pass, whatever the base does.
 */
final class Gate {
    /** The file of the archive that gets the comment, unless {@code --summary} names another one. */
    private static final String COMMENT = "comment.md";

    private final BaseRevision revision;
    private final double threshold;
    private final Archive archive;
    private final RunView view;

    private volatile @Nullable OpenRun started;
    private volatile boolean isStopped;

    Gate(BaseRevision revision, double threshold, Archive archive, RunView view) {
        this.revision = revision;
        this.threshold = threshold;
        this.archive = archive;
        this.view = view;
    }

    /** For a working tree that has the files of the base, whose ordinary run decides. */
    ExitCode judgeUnchanged(String experiment, Supplier<ExitCode> run) {
        String basis = "Nothing has changed since " + revision.describe();
        view.terminal().text(basis + ", so the tests run without a comparison.");
        ExitCode code = run.get();
        // The run has written its own summary.
        if (view.outputs().summary().isEmpty()) {
            String verdict = code == ExitCode.MET ? ", and the tests pass." : ", and not all tests pass.";
            write(GateComment.heading(code, experiment, basis + verdict));
        }
        return code;
    }

    /** @param planned the tests of the working tree */
    ExitCode judge(NewRun planned, RunOptions options) {
        List<String> growing = planned.origin().growing();
        // If one side is resumed alone, it has no comparison to decide.
        NewRun head = copy(planned, set(NewRun::origin).to(planned.origin().withGrowing(List.of())));
        BaseRun base = new BaseRun(atBase(head), options, archive, view.withoutEnd());
        Runnable stop = () -> {
            isStopped = true;
            base.stop();
            Optional.ofNullable(started).ifPresent(OpenRun::stop);
        };
        return ShutdownGuard.during(stop, () -> {
            try (base) {
                if (!base.begin()) {
                    base.finish();
                    view.terminal()
                            .text("The tests of the base have not ended, so nothing was compared. See "
                                    + base.run().directory());
                    return ExitCode.of(base.run()) == ExitCode.ENGINE_FAILED
                            ? ExitCode.ENGINE_FAILED
                            : ExitCode.NOT_JUDGED;
                }
                try (OpenRun changed = start(head, head.withRaceTests(options))) {
                    changed.begin(head.cells());
                    if (changed.canGoOn()) {
                        UntilDecided.repeat(
                                List.of(base, changed),
                                () -> undecided(compare(base.run(), changed.run()), growing),
                                ChangeRule.MOST_REPEATS);
                    }
                    base.finish();
                    return conclude(base.run(), changed.finish(archive), options);
                }
            }
        });
    }

    /** The run that {@code --revision} would make. */
    private NewRun atBase(NewRun head) {
        List<String> argv = new ArrayList<>(head.argv());
        argv.addAll(List.of("--revision", revision.commit()));
        ResolvedTests.Origin origin = new ResolvedTests.Origin(
                head.origin().hasOwnNodes(), "", List.of(), head.origin().faults(), List.of());
        Experiment tests = head.experiment().only(revision.testsAtBase());
        return new NewRun(tests, null, head.chosen(), head.seed(), "", argv, origin);
    }

    private OpenRun start(NewRun head, RunOptions options) {
        RunWriter writer = head.start(archive, head.manifest(archive), options, view.outputs());
        OpenRun run = new OpenRun(head, options, writer, view.withoutEnd());
        started = run;
        if (isStopped) {
            run.stop();
        }
        return run;
    }

    private ComparisonReport compare(Run base, Run head) {
        List<Metric> metrics = ComparisonReport.metricsOf(List.of(base, head));
        return ComparisonReport.of(base, "base", List.of(head), metrics, OptionalDouble.of(threshold));
    }

    private static List<CellGroup> undecided(ComparisonReport report, List<String> growing) {
        // One failure is enough, even if the base has escaped it only by chance.
        if (report.verdict() == ComparisonReport.Verdict.FAILED
                || report.runs().get(0).run().outcome() == Outcome.FAILED) {
            return List.of();
        }
        return UntilDecided.undecidedIn(report).stream()
                .filter(group -> growing.contains(group.name()))
                .toList();
    }

    private ExitCode conclude(Run base, OpenRun.Reported head, RunOptions options) {
        ComparisonReport report = compare(base, head.run());
        ExitCode code = exitCode(report, base, head.run());
        String basis = "The working tree was compared with " + revision.describe() + ", with "
                + UntilDecided.seeds(CellGroup.of(head.run().cells())) + ".";
        Terminal terminal = view.terminal().fitted();
        if (ExitCode.of(head.run()) == ExitCode.MET) {
            terminal.println("Report: " + head.report());
        } else {
            view.showEnd(head, options, Optional.empty());
        }
        terminal.println();
        List<String> lines = new ComparisonScreen(report, terminal.columns()).brief();
        Terminal.Style style = code == ExitCode.MET ? Terminal.Style.GOOD : Terminal.Style.BAD;
        Optional<String> unmet = unmetTests(base, head.run());
        unmet.ifPresent(sentence -> terminal.text(sentence, style));
        terminal.println(terminal.styled(Terminal.printable(lines.get(0)), style));
        lines.stream().skip(1).map(Terminal::printable).forEach(terminal::println);
        terminal.text(basis);

        CiOption.of(view.outputs().junit(), Optional.empty()).write(head.run());
        write(GateComment.of(report, code, unmet, basis));
        return code;
    }

    /** Says that the working tree does not pass, which a comparison hides if the base does not pass either. */
    private static Optional<String> unmetTests(Run base, Run head) {
        Outcome outcome = head.outcome();
        if (outcome == Outcome.PASSED) {
            return Optional.empty();
        }
        String found =
                outcome == Outcome.FAILED ? "The working tree fails its tests" : "The working tree has undecided tests";
        return Optional.of(found + (base.outcome() == outcome ? ", and so does the base." : "."));
    }

    private static ExitCode exitCode(ComparisonReport report, Run base, Run head) {
        ExitCode own = ExitCode.of(head);
        if (own == ExitCode.ENGINE_FAILED || ExitCode.of(base) == ExitCode.ENGINE_FAILED) {
            return ExitCode.ENGINE_FAILED;
        }
        return switch (report.verdict()) {
            case PASSED -> own;
            case FAILED -> ExitCode.MISSED;
            case UNDECIDED -> own == ExitCode.MISSED ? own : ExitCode.NOT_JUDGED;
        };
    }

    private void write(String comment) {
        Path file = view.outputs().summary().orElse(archive.folder().resolve(COMMENT));
        if (OutputFile.SUMMARY.mayWrite(file)) {
            archive.create();
            OutputFile.write(file, comment);
            view.terminal().println("Comment: " + file);
        } else {
            view.terminal().text(file + " has been edited, so it stays. Name a file for the comment with --summary.");
        }
    }
}
