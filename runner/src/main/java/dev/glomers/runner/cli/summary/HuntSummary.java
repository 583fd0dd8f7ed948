package dev.glomers.runner.cli.summary;

import static dev.glomers.runner.support.TextTable.figure;
import static dev.glomers.runner.support.TextTable.text;

import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.BehaviourCurve;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.HuntFailure;
import dev.glomers.runner.archive.HuntManifest.HuntStop;
import dev.glomers.runner.archive.HuntManifest.KnownFailure;
import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.archive.ReplayRecord;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.cli.common.Terminal.Style;
import dev.glomers.runner.report.command.FailureHints;
import dev.glomers.runner.report.command.TestHints;
import dev.glomers.runner.run.Timing;
import dev.glomers.runner.support.TextTable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Prints the results of a hunt: the pass rates, the shrunk failures, and what to do next. */
public record HuntSummary(Terminal terminal) {
    private static final TextTable<HuntRecord.Tally> TABLE = new TextTable<>(
            text("cell", tally -> tally.cell().id()),
            figure("passed", tally -> tally.rate().ofTotal()),
            text("rate, 95 % interval", tally -> tally.rate().percentWithInterval()));

    public void print(HuntRecord hunt) {
        printRates(hunt);
        hunt.news().forEach(find -> printShrunk(find, hunt.findsFolder()));
        printResult(hunt);
    }

    public void printRates(HuntRecord hunt) {
        terminal.println();
        TABLE.lines(hunt.cells()).forEach(terminal::println);
    }

    public void printShrunk(HuntFailure find, Path finds) {
        HuntFailure.Small small = find.small();
        if (small == null && find.again() == null) {
            return;
        }
        terminal.println(terminal.styled(
                "↳ " + find.cell() + ", seed " + find.seed() + ": " + Terminal.printable(find.failure()), Style.BOLD));
        if (small != null) {
            Path scenario = finds.resolve(find.name() + ".txt");
            terminal.println("    Shrunk to " + small.size());
            if (small.preemptions() != null) {
                terminal.println("    " + Terminal.printable(small.preemptions()));
            }
            terminal.println("    " + TestHints.replay(scenario));
            terminal.println("    Look at it: " + finds.resolve(find.name() + (small.isDrawn() ? ".svg" : ".html")));
            if (find.status() == CellStatus.VALID) {
                terminal.println("    scenario: " + scenario + "   # in a case with the same expectations");
            } else if (!small.test().isEmpty()) {
                terminal.println(small.test().indent(4).stripTrailing());
            }
        }
        if (find.again() != null) {
            terminal.println("    " + find.repetition());
        }
        Path evidence = finds.resolve(find.name());
        if (Files.isDirectory(evidence.resolve("store"))) {
            terminal.println("    files of the test: " + evidence);
        } else if (Files.isDirectory(evidence)) {
            terminal.println("    the original test: " + TestHints.replay(evidence));
        }
    }

    public void printResult(HuntRecord hunt) {
        terminal.println();
        terminal.println("Tried: " + Plural.of(hunt.played(), "test") + " in "
                + Timing.show(Duration.ofMillis(hunt.spentMs())) + "; " + hunt.stopInWords() + ".");
        Optional<BehaviourCurve> curve = BehaviourCurve.of(hunt).filter(BehaviourCurve::showsATrend);
        curve.ifPresent(seen -> terminal.text("Behaviours: " + seen.describe()));
        List<HuntFailure> news = hunt.news();
        if (!news.isEmpty()) {
            terminal.println(terminal.styled("Found: " + Plural.of(news.size(), "failure") + ".", Style.BAD));
        } else if (hunt.played() == 0) {
            terminal.println(
                    terminal.styled("No test finished, so this hunt says nothing about the nodes.", Style.DOUBTFUL));
        } else {
            terminal.println(terminal.styled("Found: nothing new.", Style.GOOD));
        }
        news.forEach(find -> printFound(hunt, find));
        for (KnownFailure known : hunt.manifest().known()) {
            String what = Terminal.printable(known.failure());
            terminal.println(
                    switch (known.standing()) {
                        case FAILS -> "Known: " + what + ", since " + Terminal.printable(known.since()) + ".";
                        case NOT_MET -> "Known, but not seen this time: " + what + ".";
                        case PASSES ->
                            terminal.styled("Fixed: " + what + ".", Style.GOOD)
                                    + " Remove it from known-failures.yaml.";
                    });
        }
        terminal.text("Next: " + next(hunt, curve.filter(BehaviourCurve::isFlat).isPresent()));
    }

    private void printFound(HuntRecord hunt, HuntFailure find) {
        terminal.println("    " + find.cell() + ": " + Terminal.printable(find.failure()) + ", in "
                + Plural.of(hunt.count(find), "test")
                + (ReplayRecord.hasDiffered(find.replay()) ? "; its seed does not reproduce it" : ""));
        FailureHints.of(find, hunt.findsFolder())
                .forEach(hint -> terminal.println("      " + Terminal.printable(hint.toString())));
    }

    private static String next(HuntRecord hunt, boolean isRepeating) {
        if (hunt.news().stream().anyMatch(find -> ReplayRecord.hasDiffered(find.replay()))) {
            return "find out why a test differs between runs, by replacing \"test\" with \"test --twice\" in its command.";
        }
        if (!hunt.news().isEmpty()) {
            return "reproduce a failure with its command. If you can't fix it now, copy its entry from the report"
                    + " into known-failures.yaml.";
        }
        if (isRepeating) {
            return "try other faults, node counts or workloads. More seeds (--resume) can still find a rare bug.";
        }
        HuntStop stop = hunt.manifest().stop();
        return "continue with --resume"
                + (stop == HuntStop.ALL_TRIED
                        ? " and more --seeds."
                        : stop == HuntStop.OUT_OF_TIME ? " and a longer --budget." : ".");
    }
}
