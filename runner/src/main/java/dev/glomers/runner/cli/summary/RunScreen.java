package dev.glomers.runner.cli.summary;

import static dev.glomers.runner.support.TextTable.text;
import static java.util.stream.Collectors.toSet;

import dev.glomers.bench.check.evidence.BasisText;
import dev.glomers.bench.check.evidence.VerdictBasis;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.session.divergence.ComparisonText;
import dev.glomers.bench.support.Enumeration;
import dev.glomers.bench.support.ShellWords;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.Warning;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.CellWarning;
import dev.glomers.runner.archive.FileToRead;
import dev.glomers.runner.archive.Gist;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.archive.PackedCells;
import dev.glomers.runner.archive.ProgramFates;
import dev.glomers.runner.archive.ReplayRecord;
import dev.glomers.runner.archive.Reuse;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.cli.common.Terminal.Style;
import dev.glomers.runner.experiment.OwnNodes;
import dev.glomers.runner.report.FailedTests;
import dev.glomers.runner.report.RunConclusion;
import dev.glomers.runner.report.analysis.Variation;
import dev.glomers.runner.report.answer.Answer;
import dev.glomers.runner.report.command.NextStep;
import dev.glomers.runner.report.command.RerunCommands;
import dev.glomers.runner.report.command.TestHints;
import dev.glomers.runner.report.format.Axes;
import dev.glomers.runner.report.format.StatusMark;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The last screen of a run: its question, the answer, what has failed or is in doubt, and the verdict. */
public record RunScreen(Terminal terminal, Run run) {
    /** Of a screen of 25 lines, the command needs two to name the engine, and one for the path of the report. */
    private static final int LINES = 22;
    /** Warnings may push the screen beyond its size, but not the answer off it. */
    private static final int MIN_ANSWER_LINES = 10;

    /** A table of verdicts with so many rows is never cut: all challenges fit, and a second program for some. */
    private static final int MAX_UNCUT_ROWS = 24;

    private static final int MAX_EXPLAINED = 3;
    private static final int MAX_NAMED = 12;

    public void print(Optional<Diagnosis> diagnosis) {
        List<Answer> answers = comparisons();
        List<CellRecord> unexplained = unexplained(answers);
        List<String> question =
                terminal.linesOf(part -> part.title(run.manifest().question()));
        List<String> ending = terminal.linesOf(part -> new RunScreen(part, run).printEnding());
        int room = Math.max(MIN_ANSWER_LINES, LINES - question.size() - ending.size());
        List<String> answer = answers.isEmpty() ? tests(room) : findings(answers, room);
        int spare = room - answer.size();

        boolean isAnswerLast = isAnswerLast() || !answers.isEmpty();
        List<CellRecord> failed =
                unexplained.stream().filter(RunScreen::hasProblem).toList();
        if (isAnswerLast && !failed.isEmpty()) {
            terminal.println();
            printFailures(failed, diagnosis);
        }
        if (spare > 1 || isAnswerLast) {
            terminal.println();
        }
        question.forEach(terminal::println);
        answer.forEach(terminal::println);
        if (spare > (isAnswerLast ? 1 : 0)) {
            terminal.println();
        }
        if (!isAnswerLast) {
            printFailures(failed, diagnosis);
        }
        ending.forEach(terminal::println);
    }

    /** Prints every answer and the table of all tests, however many lines that takes. */
    public void printVerbose() {
        terminal.println();
        List<Answer> answers = Answer.of(Variation.of(run));
        if (!isAnswerLast()) {
            printAnswers(answers);
        }
        TestTable table = new TestTable(terminal, run);
        table.print(SummaryTable.MAX_ROWS, true);
        table.printMargins();
        terminal.println();
        if (isAnswerLast()) {
            printAnswers(answers);
        }
        CellGroup.of(run.cells()).forEach(this::printRemarks);
        FailedTests.of(run.cells()).stream()
                .filter(FailedTests::isExpected)
                .forEach(failed -> terminal.text(failed.label() + ": " + failed.words(), Style.DOUBTFUL));
        printStrictness();
        printLoad();
        FateLines.print(terminal, run);
        printReuse();
        basis(run).ifPresent(terminal::text);
        terminal.text(verdict(), style(ExitCode.of(run)));
    }

    /** Prints only the comparison that the command line has asked for, and the verdict. */
    public void printComparison(Variation chosen) {
        terminal.title(run.manifest().question());
        printAnswers(Answer.of(chosen).stream()
                .filter(it -> chosen.requested().by().isEmpty()
                        || !it.summary().choice().by().isEmpty())
                .toList());
        printVerdict();
    }

    private void printAnswers(List<Answer> answers) {
        if (!answers.isEmpty()) {
            new FindingsText(terminal, answers, List.of()).printAll();
            advice(answers).forEach(terminal::println);
            terminal.println();
        }
    }

    /** Details must not push a comparison that the experiment has asked for off the screen. */
    private boolean isAnswerLast() {
        return run.manifest().plan().stream().anyMatch(planned -> planned.report() != null);
    }

    /** How to choose another comparison, unless the experiment names one, or its limits have already decided. */
    private List<String> advice(List<Answer> answers) {
        return terminal.linesOf(part -> answers.stream()
                .limit(1)
                .filter(first -> !first.summary().isChosen() && first.choice().isEmpty())
                .forEach(first -> {
                    part.text("To compare something else, add a line like this to the experiment:", Style.FAINT);
                    part.detail(first.key());
                }));
    }

    /** A solver with two programs for one challenge still asks for the verdict of each challenge, and for no comparison. */
    private List<Answer> comparisons() {
        List<Answer> answers = Answer.of(Variation.of(run));
        boolean hasComparison = answers.stream()
                .flatMap(answer -> answer.cells().stream())
                .anyMatch(cell -> !OwnNodes.isVariant(cell.parameters()));
        return hasComparison ? answers : List.of();
    }

    private List<String> findings(List<Answer> answers, int room) {
        List<String> advice = advice(answers);
        Set<String> covered = answers.stream()
                .flatMap(answer -> answer.cells().stream())
                .map(CellRecord::name)
                .collect(toSet());
        List<CellRecord> others = run.cells().stream()
                .filter(cell -> !covered.contains(cell.name()))
                .toList();
        // An empty line comes before the question.
        List<String> findings = new FindingsText(terminal, answers, others).lines(room - advice.size() - 1);
        return Stream.concat(findings.stream(), advice.stream()).toList();
    }

    /** Where no case varies anything, the answer is a row for each. */
    private List<String> tests(int room) {
        List<String> lines = new ArrayList<>();
        if (CellGroup.of(run.cells()).size() <= MAX_UNCUT_ROWS) {
            lines.addAll(terminal.linesOf(table(MAX_UNCUT_ROWS)));
        } else {
            int rows = room;
            while (rows > 0 && !addIfItFits(lines, room, table(rows))) {
                rows--;
            }
        }
        addIfItFits(lines, room, part -> new TestTable(part, run).printMargins());
        return lines;
    }

    private Consumer<Terminal> table(int rows) {
        return part -> new TestTable(part, run).print(rows, false);
    }

    private boolean addIfItFits(List<String> lines, int room, Consumer<Terminal> printer) {
        List<String> more = terminal.linesOf(printer);
        return lines.size() + more.size() <= room && lines.addAll(more);
    }

    /** A sweep must cross its limit to find it, so the tests beyond it are part of the answer, and no failures to look into. */
    private List<CellRecord> unexplained(List<Answer> answers) {
        return run.cells().stream()
                .filter(cell -> answers.stream().noneMatch(answer -> answer.explains(cell)))
                .toList();
    }

    /** Tells each cause once. The different kinds of failure get the full explanations. */
    private void printFailures(List<CellRecord> failed, Optional<Diagnosis> diagnosis) {
        List<String> programs = Axes.ofPrograms(failed);
        // One test stands for those of its case and program that ended alike.
        List<CellRecord> ofCases = CellGroup.by(
                        failed,
                        cell -> List.of(
                                cell.name(),
                                cell.status(),
                                cell.grade(),
                                cell.status() == CellStatus.VALID ? StatusMark.of(cell) : Axes.label(cell, programs)))
                .values()
                .stream()
                .map(alike -> alike.get(0))
                .toList();
        List<List<CellRecord>> causes = FailedTests.differentFirst(
                List.copyOf(CellGroup.by(ofCases, RunScreen::cause).values()), alike -> alike.get(0));
        int named = 0;
        for (List<CellRecord> alike : causes.subList(0, Math.min(MAX_NAMED, causes.size()))) {
            CellRecord cell = alike.stream()
                    .filter(it -> diagnosis
                            .filter(found -> found.cell().equals(it.id()))
                            .isPresent())
                    .findFirst()
                    .orElse(alike.get(0));
            Optional<Diagnosis> own = diagnosis.filter(found -> found.cell().equals(cell.id()));
            if (own.isPresent() || causes.indexOf(alike) < MAX_EXPLAINED) {
                printRemarks(cell);
            } else {
                terminal.remark(
                        shown(cell),
                        Style.BAD,
                        FileToRead.withoutLogs(cell.explanation()).split("\n", 2)[0]);
            }
            own.ifPresent(this::printDiagnosis);
            if (alike.size() > 1) {
                List<String> others = alike.stream()
                        .filter(it -> !it.equals(cell))
                        .map(RunScreen::shown)
                        .toList();
                terminal.detail(Enumeration.some(others, MAX_EXPLAINED) + (others.size() == 1 ? " fails" : " fail")
                        + " in the same way.");
            }
            named += alike.size();
        }
        SummaryTable.printMore(terminal, failed.size() - named, " that did not pass");
    }

    private void printDiagnosis(Diagnosis found) {
        if (!found.cause().isEmpty()) {
            terminal.detail(found.cause());
        }
        if (!found.scenario().isEmpty()) {
            terminal.detail("The failure shrinks to:");
            ScenarioLines.print(terminal, Scenario.read(found.cell(), found.scenario()));
        }
    }

    /** Equal for tests with the same crash, and for those whose explanations begin alike but for their values and nodes. */
    private static List<?> cause(CellRecord cell) {
        if (cell.status() == CellStatus.CRASHED && FileToRead.isNamedIn(cell.explanation())) {
            return List.of(cell.grade(), FileToRead.beforeLogs(cell.explanation()));
        }
        // For a missed limit, the figures of each test are the news.
        return cell.status() == CellStatus.INVALID
                ? List.of(Axes.value(cell, "workload"), cell.grade(), gist(FailedTests.reason(cell)))
                : List.of(cell.id());
    }

    /** Each warning of a test that has passed appears once, whatever the room. */
    private void printEnding() {

        List<Map.Entry<CellRecord, String>> warnings = run.cells().stream()
                .filter(cell -> !hasProblem(cell))
                .flatMap(cell -> ownWarnings(cell).stream().map(text -> Map.entry(cell, text)))
                .toList();
        for (var alike : CellGroup.by(warnings, each -> gist(each.getValue())).values()) {
            CellRecord cell = alike.get(0).getKey();
            long tests =
                    alike.stream().map(each -> each.getKey().id()).distinct().count();
            terminal.remark(
                    tests == 1 ? shown(cell) + ": warning" : "warning in " + tests + " tests, such as",
                    Style.DOUBTFUL,
                    FileToRead.withPaths(
                            Archive.cellFolder(run.directory(), cell.id()),
                            alike.get(0).getValue()));
        }
        printStrictness();
        printLoad();
        if (run.manifest().argv().stream().anyMatch(word -> word.startsWith("--revision"))) {
            terminal.pasteable(
                    "To see at which commit it changed: ",
                    TestHints.forThisShell("glomers show " + ShellWords.quoted(run.directory()) + " --by run"));
        }
        FateLines.print(terminal, run);
        printReuse();
        printVerdict();
    }

    private void printReuse() {
        Reuse.of(run).sentences(ZonedDateTime.now(ZoneId.systemDefault())).ifPresent(terminal::text);
    }

    /** A warning is the same if it only names other nodes or numbers. */
    private static Gist gist(String warning) {
        return Gist.of(warning.replaceAll("\\bn\\d+((, | and )n\\d+)*( was| were)?", ""));
    }

    private void printVerdict() {
        boolean isSingle = run.cells().size() == 1;
        if (isSingle) {
            basis(run).ifPresent(terminal::text);
        }

        ExitCode outcome = ExitCode.of(run);
        List<VerdictBasis> bases = run.cells().stream()
                .map(CellRecord::basis)
                .filter(Objects::nonNull)
                .toList();
        // A test that has failed as expected does not record its faults, so the gaps are only those of the others.
        String gaps = isSingle || bases.isEmpty()
                ? ""
                : BasisText.notTested(bases, bases.size() == run.cells().size() ? "" : " in the valid tests");
        String summary = verdict()
                + RunConclusion.faultsThatMetNothing(run.cells())
                        .map(sentence -> " " + sentence)
                        .orElse("");
        String verdict = switch (outcome) {
            case MET -> (run.cells().stream().anyMatch(RunScreen::hasProblem) ? "" : "✓ ") + summary + gaps;
            case NOT_JUDGED -> "? " + summary;
            default -> "✗ " + summary;
        };
        terminal.text(verdict, style(outcome));
    }

    /** Prints only the first few of a group, because repetitions tend to fail in the same way. */
    private void printRemarks(CellGroup group) {
        List<CellRecord> remarkable = group.cells().stream()
                .filter(cell -> hasProblem(cell) || !ownWarnings(cell).isEmpty())
                .toList();
        remarkable.stream().limit(MAX_EXPLAINED).forEach(this::printRemarks);
        SummaryTable.printMore(terminal, remarkable.size() - MAX_EXPLAINED, " of " + group.id());
    }

    static String shown(CellRecord cell) {
        return Terminal.printable(cell.readableId());
    }

    private static boolean hasProblem(CellRecord cell) {
        boolean isSkipped = cell.grade() == Grade.NONE && !cell.status().isStarted();
        return cell.outcome() != Outcome.PASSED
                && !isSkipped
                && !cell.explanation().isEmpty();
    }

    private void printRemarks(CellRecord cell) {
        Path directory = Archive.cellFolder(run.directory(), cell.id());
        if (hasProblem(cell)) {
            Style style =
                    cell.grade() == Grade.MISSED && cell.outcome() != Outcome.UNDECIDED ? Style.BAD : Style.DOUBTFUL;
            terminal.remark(shown(cell), style, FileToRead.withPaths(directory, cell.explanation()));
            if (!FileToRead.isNamedIn(cell.explanation())) {
                FileToRead.in(directory, cell).ifPresent(file -> terminal.println("    read " + file));
            }
        }
        for (String warning : ownWarnings(cell)) {
            terminal.remark(shown(cell) + ": warning", Style.DOUBTFUL, FileToRead.withPaths(directory, warning));
        }
    }

    /** Without those about the machine, the workload and Maelstrom, which are printed once for all cells. */
    public static List<String> ownWarnings(CellRecord cell) {
        return cell.otherWarnings().stream()
                .filter(warning -> warning.kind() != Warning.Kind.BUSY_MACHINE)
                .filter(warning -> warning.kind() != Warning.Kind.WEAK_WORKLOAD)
                .filter(warning -> warning.kind() != Warning.Kind.STRICTER)
                .map(CellWarning::text)
                .toList();
    }

    /** Each reason appears once, with the tests to which it applies. */
    private void printStrictness() {
        List<Map.Entry<String, CellRecord>> reasons = run.cells().stream()
                .flatMap(cell -> cell.warnings(Warning.Kind.STRICTER).stream().map(text -> Map.entry(text, cell)))
                .toList();
        CellGroup.by(reasons, Map.Entry::getKey).forEach((text, alike) -> {
            List<String> tests =
                    alike.stream().map(each -> shown(each.getValue())).toList();
            terminal.remark(Enumeration.some(tests, MAX_EXPLAINED), Style.DOUBTFUL, text);
        });
    }

    private void printLoad() {
        // A crashed test has no latencies, and its explanation mentions the machine if that was the cause.
        long disturbed = count(cell -> cell.status() != CellStatus.CRASHED
                && !cell.warnings(Warning.Kind.BUSY_MACHINE).isEmpty());
        if (disturbed > 0) {
            String text = "the machine was busy with other things during %s of %s, so their latencies and rates may be"
                    + " worse than the nodes' own: run them again on a quiet machine; the report says by how much";
            terminal.remark(
                    "warning",
                    Style.DOUBTFUL,
                    text.formatted(disturbed, Plural.of(run.cells().size(), "test")));
        }
    }

    private String verdict() {
        List<CellRecord> cells = run.cells();
        long graded = count(cell -> cell.grade() != Grade.NONE);
        long met = run.met();
        long notRun = count(cell -> cell.status() == CellStatus.NOT_RUN);
        StringBuilder text = new StringBuilder();
        if (graded == 0) {
            text.append(notRun == cells.size() ? "No test was run" : "No test has expectations");
        } else {
            String all = graded == 2 ? "Both" : "All " + graded;
            text.append(graded == met && graded > 1 ? all : met + " of " + graded)
                    .append(graded == 1 ? " test" : " tests")
                    .append(notRun == 0 ? "" : " that ran")
                    .append(graded == 1 ? " meets its expectations" : " meet their expectations");
        }
        long disturbed = count(cell -> cell.grade() == Grade.DISTURBED);
        if (disturbed > 0) {
            text.append("; " + disturbed + (disturbed == 1 ? " was" : " were") + " disturbed and not judged")
                    .append(" (stop other programs and run it again, or count it as missed with --fail-disturbed)");
        }
        long undecided = count(cell -> cell.grade() == Grade.MISSED && cell.outcome() == Outcome.UNDECIDED);
        text.append(undecided == 0 ? "" : "; " + undecided + " undecided");
        long cutShort = run.count(Outcome.UNFINISHED) - notRun;
        text.append(cutShort == 0 ? "" : "; " + cutShort + " unfinished");
        text.append(notRun == 0 || notRun == cells.size() ? "" : "; " + notRun + " not run");
        for (CellStatus status : List.of(CellStatus.NOT_BUILT, CellStatus.NOT_HANDED_IN)) {
            long count = count(cell -> cell.status() == status);
            text.append(count == 0 ? "" : "; " + count + " " + status.label().replace('-', ' '));
        }
        return ProgramFates.of(run)
                        .failure()
                        .map(failure -> Terminal.printable(failure) + " ")
                        .orElse("") + text + ".";
    }

    private long count(Predicate<CellRecord> which) {
        return run.cells().stream().filter(which).count();
    }

    /** Prints the commands that complete the run, that try it on the plain Maelstrom, and that look into a failed cell, if it needs them. */
    public void printNextStep() {
        if (run.count(Outcome.UNFINISHED) > 0 && !PackedCells.areIn(run.directory())) {
            terminal.pasteable(
                    "To finish the run: ",
                    TestHints.forThisShell("glomers run --resume " + ShellWords.quoted(run.directory())));
        }
        printPlainMaelstrom();
        List<CellRecord> cells =
                run.cells().stream().anyMatch(RunScreen::hasProblem) ? unexplained(comparisons()) : run.cells();
        NextStep.afterRun(run, cells)
                .ifPresent(step -> terminal.pasteable("Next: ", TestHints.forThisShell(step.command())));
    }

    /** One command is enough, for the first test whose result may be another one there. */
    private void printPlainMaelstrom() {
        boolean hasLocalMaelstrom =
                !System.getenv().getOrDefault("MAELSTROM_HOME", "").isEmpty();
        run.cells().stream()
                .filter(cell -> cell.warnings().stream()
                        .anyMatch(warning -> warning.kind().mayDifferOnMaelstrom()))
                .flatMap(cell ->
                        RerunCommands.onPlainMaelstrom(cell, run.manifest(), run.directory(), hasLocalMaelstrom)
                                .stream())
                .findFirst()
                .ifPresent(
                        command -> terminal.pasteable(TestHints.ON_PLAIN_MAELSTROM, TestHints.forThisShell(command)));
    }

    /** Says how many cells had the same history in both of their runs. */
    public void printSecondRuns() {
        long twice = count(cell -> cell.replay() != null);
        long reproduced = twice - count(cell -> ReplayRecord.hasDiffered(cell.replay()));
        terminal.text(
                "Reproduced: " + reproduced + " of " + Plural.of(twice, "test") + " that ran twice."
                        + (reproduced == twice ? "" : " See " + ComparisonText.GUIDE + "."),
                reproduced == twice ? Style.GOOD : Style.BAD);
    }

    /** One line on what the valid verdicts of a run rest on. Empty if there are none. */
    public static Optional<String> basis(Run run) {
        List<CellRecord> valid =
                run.cells().stream().filter(cell -> cell.basis() != null).toList();
        if (valid.isEmpty()) {
            return Optional.empty();
        }
        if (valid.size() > 1) {
            List<VerdictBasis> all = valid.stream()
                    .map(cell -> Objects.requireNonNull(cell.basis()))
                    .toList();
            return Optional.of(Terminal.printable(BasisText.ofCells(all)));
        }
        String cell = run.cells().size() == 1 ? "" : shown(valid.get(0)) + " is valid. ";
        return Optional.of(cell + Terminal.printable(valid.get(0).basisInWords()));
    }

    static Style style(ExitCode outcome) {
        return outcome == ExitCode.MET ? Style.GOOD : outcome == ExitCode.NOT_JUDGED ? Style.DOUBTFUL : Style.BAD;
    }
}
