package dev.glomers.runner.cli.summary;

import static dev.glomers.runner.support.TextTable.figure;
import static dev.glomers.runner.support.TextTable.text;

import dev.glomers.bench.input.SavedStores;
import dev.glomers.bench.process.program.Launchers;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.scenario.ScenarioException;
import dev.glomers.bench.session.divergence.ComparisonText;
import dev.glomers.bench.support.Enumeration;
import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.BehaviourCurve;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.HuntFailure;
import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.archive.ReplayRecord;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.cli.common.Terminal.Style;
import dev.glomers.runner.report.command.RerunCommands;
import dev.glomers.runner.report.command.TestHints;
import dev.glomers.runner.report.hunt.ChecklistText;
import dev.glomers.runner.report.hunt.HuntCaveat;
import dev.glomers.runner.report.hunt.HuntHeadline;
import dev.glomers.runner.report.hunt.InjectionSummary;
import dev.glomers.runner.run.Timing;
import dev.glomers.runner.support.TextTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The last screen of a hunt: each failure with its cause and its scenario, or else what a pass rests on. */
public record HuntScreen(Terminal terminal, HuntRecord hunt, boolean isVerbose) {
    /** What the screen of a pass has left for warnings. The first sentence of one takes two or three lines. */
    private static final int WARNING_LINES = 9;

    /** The arguments are what only the hunt itself knows, since the archive does not have it. */
    public void print(Map<String, List<String>> causesByName, List<String> moreWarnings) {
        ChecklistText checklist = new ChecklistText(hunt);
        terminal.println();
        if (isVerbose) {
            printRates();
        }
        // A bug often shows in many configurations, and one of them is enough to explain it.
        CellGroup.by(hunt.news(), find -> isVerbose ? find : find.signatures())
                .values()
                .forEach(alike -> printFailure(alike, causesByName));
        if (hunt.news().isEmpty()) {
            InjectionSummary.of(hunt)
                    .ifPresent(injections -> injections.describe().forEach(terminal::text));
        }
        if (hunt.news().isEmpty() || isVerbose) {
            checklist.ignoredFields(ChecklistText.MAX_NAMED).ifPresent(terminal::text);
            checklist
                    .control()
                    .ifPresent(control ->
                            terminal.text(control.describe(), control.isNoticed() ? Style.GOOD : Style.DOUBTFUL));
        }
        printCaveats(moreWarnings);
        if (isVerbose) {
            printTotals(checklist);
        }
        HuntHeadline headline = new HuntHeadline(hunt);
        terminal.text(headline.sign() + " " + headline.words(), RunScreen.style(ExitCode.of(hunt)));
        printNext();
    }

    private void printRates() {
        List<TextTable.Column<HuntRecord.Tally>> columns = new ArrayList<>(List.of(
                text("configuration", tally -> tally.cell().id()),
                figure("passed", tally -> tally.rate().ofTotal()),
                text("rate, 95 % interval", tally -> tally.rate().percentWithInterval())));
        if (hunt.cells().stream().anyMatch(tally -> hunt.countKnown(tally) > 0)) {
            columns.add(figure("only known failures", tally -> Integer.toString(hunt.countKnown(tally))));
        }
        if (hunt.evidence().testsWithoutEvidence() > 0) {
            columns.add(figure(
                    "inconclusive", tally -> Long.toString(tally.evidence().testsWithoutEvidence())));
        }
        if (hunt.evidence().ops() > 0) {
            columns.add(figure("ops that succeeded", tally -> tally.evidence().okShare()));
        }
        new TextTable<>(columns).lines(hunt.cells()).forEach(terminal::println);
        terminal.println();
    }

    private void printScenario(Path file) {
        try {
            ScenarioLines.print(terminal, Scenario.read(file));
        } catch (IOException | ScenarioException e) {
            terminal.detail("The scenario cannot be read: " + e.getMessage());
        }
    }

    private void printFailure(List<HuntFailure> alike, Map<String, List<String>> causesByName) {
        HuntFailure find = alike.get(0);
        terminal.text("✗ " + find.cell() + ": " + String.join("; ", find.names()), Style.BAD);
        terminal.remark("seed " + find.seed(), Style.BOLD, find.explanation());
        find.otherExplanations().forEach((signature, text) -> terminal.remark("also " + signature, Style.BOLD, text));
        if (ReplayRecord.hasDiffered(find.replay())) {
            terminal.detail(find.repetition() + " See " + ComparisonText.GUIDE + ".");
        }
        HuntFailure.Small small = find.small();
        if (small != null) {

            terminal.detail("Shrunk to " + small.size() + ":");
            printScenario(file(find, ".txt"));
            Optional.ofNullable(small.preemptions()).ifPresent(terminal::detail);
            causesByName.getOrDefault(find.name(), List.of()).stream()
                    .flatMap(String::lines)
                    .forEach(terminal::detail);
        }
        if (find.again() != null) {
            terminal.detail(find.repetition());
        }
        if (isVerbose) {
            printFiles(find);
        }
        if (alike.size() > 1) {
            List<String> others = alike.stream().skip(1).map(HuntFailure::cell).toList();
            terminal.detail(
                    "The same signature was found in " + Enumeration.some(others, ChecklistText.MAX_NAMED) + ".");
        }
        terminal.println();
    }

    private void printTotals(ChecklistText checklist) {
        terminal.text(checklist.counts());
        String cpu = " and " + Timing.show(Duration.ofMillis(hunt.spentCpuMs())) + " of CPU time";
        terminal.text("Tried: " + Plural.of(hunt.testCount(), "test") + " in "
                + Timing.show(Duration.ofMillis(hunt.spentMs()))
                + (hunt.manifest().isCpuBudget() ? cpu : "") + ".");
        curve().ifPresent(seen -> terminal.text("Behaviours: " + seen.describe()));
    }

    private Optional<BehaviourCurve> curve() {
        return BehaviourCurve.of(hunt).filter(BehaviourCurve::showsATrend);
    }

    private void printCaveats(List<String> moreWarnings) {
        for (HuntCaveat caveat : HuntCaveat.of(hunt, isVerbose ? Integer.MAX_VALUE : ChecklistText.MAX_NAMED)) {
            if (caveat.isGap()) {
                terminal.text(caveat.text(), Style.DOUBTFUL);
            } else {
                terminal.text(caveat.text());
            }
            caveat.yaml().lines().forEach(terminal::println);
        }
        warningLines(moreWarnings.stream()).forEach(terminal::println);
        List<String> warnings = hunt.describeWarnings();
        List<String> whole = warningLines(warnings.stream());
        if (isVerbose || ExitCode.of(hunt) != ExitCode.MET || whole.size() <= WARNING_LINES) {
            whole.forEach(terminal::println);
        } else {
            warningLines(warnings.stream().limit(WARNING_LINES / 3).map(text -> text.split("\n", 2)[0]))
                    .forEach(terminal::println);
            terminal.println("  The report has " + Plural.of(warnings.size(), "warning") + " in full.");
        }
    }

    private List<String> warningLines(Stream<String> warnings) {
        return warnings.flatMap(text -> terminal.remarkLines("warning", Style.DOUBTFUL, text).stream())
                .toList();
    }

    private void printFiles(HuntFailure find) {
        terminal.detail("Found in "
                + (hunt.count(find) == 0 ? "an unfinished test" : Plural.of(hunt.count(find), "test")) + ".");
        if (find.small() != null) {
            terminal.detail("Look at it: " + fromHere(file(find, find.small().isDrawn() ? ".svg" : ".html")));
        }
        for (HuntFailure.Other other : find.others()) {
            terminal.detail("Also shrunk to " + other.size() + ": " + other.signature());
            terminal.detail("Its scenario: " + fromHere(file(find, find.endingOfOther(other) + ".txt")));
        }
        Path evidence = hunt.findsFolder().resolve(find.name());
        // If a plan stands for the test, the command that replays it is the better next step.
        if (Files.isDirectory(evidence.resolve("store")) && !Files.exists(evidence.resolve(SavedStores.PLAN))) {
            terminal.detail("files of the test: " + fromHere(evidence));
        }
        if (hunt.news().size() > 1) {
            terminal.pasteable("    ", TestHints.forThisShell(command(find)));
        }
    }

    /** The command that shows a failure again. A replay goes on to say how to debug it. */
    private String command(HuntFailure find) {
        if (find.status() == CellStatus.VALID || !hunt.manifest().run().engine().equals("embedded")) {
            return RerunCommands.of(hunt.manifest(), find, hunt.directory());
        }
        if (ReplayRecord.hasDiffered(find.replay())) {
            return RerunCommands.twice(hunt.manifest(), find, hunt.directory());
        }
        return TestHints.replay(file(find, find.small() == null ? ".json" : ".txt"));
    }

    private void printNext() {
        if (!hunt.news().isEmpty()) {
            terminal.pasteable(
                    "Next: ", TestHints.forThisShell(command(hunt.news().get(0))));
            return;
        }
        String more = curve().filter(BehaviourCurve::isFlat).isPresent()
                ? "try other faults, node counts or workloads. More seeds (--resume) can still find a rare bug."
                : hunt.verdict().howToContinue() + ".";
        terminal.text("Next: " + new ChecklistText(hunt).advice().orElse(more));
    }

    private static String fromHere(Path file) {
        return Launchers.argument(Path.of("").toAbsolutePath(), file);
    }

    private Path file(HuntFailure find, String ending) {
        return hunt.findsFolder().resolve(find.name() + ending);
    }
}
