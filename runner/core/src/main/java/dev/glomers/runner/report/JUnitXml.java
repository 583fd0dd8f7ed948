package dev.glomers.runner.report;

import static java.util.stream.Collectors.joining;

import dev.glomers.bench.support.PrivatePaths;
import dev.glomers.checkers.drawing.Markup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.CellWarning;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.ProgramFates;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.programs.fate.ProgramFate;
import dev.glomers.runner.report.format.CheckedExpectation;
import dev.glomers.runner.report.format.StatusMark;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;

/**
 * A run in JUnit's XML format, which every CI can show. The experiment is a suite, and each cell is a test. A failed
 * test is a failure, or an error if it has no verdict. A test that did not run or has no node is skipped. Any other
 * that is undecided or unfinished is an error, since CI systems pass a suite with skipped tests.
 *
 * @see <a href="https://github.com/testmoapp/junitxml">the elements and attributes that tools read</a>
 */
public record JUnitXml(Run run, Markup xml) {

    static String of(Run run) {
        return new JUnitXml(run, new Markup()).write();
    }

    /** The numbers of the tests of a suite, and of those that have not passed. */
    public record Counts(long tests, long failures, long errors, long skipped) {}

    /** A whole file with one suite, which has these test cases. */
    public static String suite(RunManifest run, Counts counts, Duration spent, Markup cases) {
        Markup totals = new Markup()
                .add(" tests=\"$\" failures=\"$\" errors=\"$\"", counts.tests(), counts.failures(), counts.errors());
        Markup suite = new Markup()
                .raw("<?xml version=\"1.0\" encoding=\"UTF-8\"?>")
                .add("<testsuites$ time=\"$\">\n", totals, seconds(spent))
                .add("<testsuite name=\"$\"$", run.experiment(), totals)
                // The schema of Jenkins' xUnit plugin allows this count only on a single suite.
                .add(" skipped=\"$\" time=\"$\"", counts.skipped(), seconds(spent))
                .add(" timestamp=\"$\">\n<properties>", run.start())
                .add("<property name=\"question\" value=\"$\"/>", run.question())
                .add("<property name=\"engine\" value=\"$\"/>", run.engine())
                .add("<property name=\"harness\" value=\"$\"/></properties>\n", run.harness())
                .add("$</testsuite>\n</testsuites>\n", cases);
        return PrivatePaths.here().shorten(suite.toString());
    }

    private String write() {
        RunManifest manifest = run.manifest();
        Duration spent = run.cells().stream().map(CellRecord::duration).reduce(Duration.ZERO, Duration::plus);
        List<ProgramFate> broken = ProgramFates.of(run).brokenWithoutTest();
        run.cells().forEach(this::add);
        for (ProgramFate program : broken) {
            xml.add("<testcase classname=\"$\" name=\"$\" time=\"0\">", manifest.experiment(), program.title())
                    .add(
                            "<failure type=\"broken\" message=\"broken program\">$</failure></testcase>\n",
                            program.evidence());
        }
        int tests = run.cells().size() + broken.size();
        Counts counts = new Counts(tests, count("failure") + broken.size(), count("error"), count("skipped"));
        return suite(manifest, counts, spent, xml);
    }

    private long count(String result) {
        return run.cells().stream().filter(cell -> result(cell).equals(result)).count();
    }

    /** The name of the element for a cell's result; empty if it passed. */
    private static String result(CellRecord cell) {
        StatusMark mark = StatusMark.of(cell);
        return switch (cell.outcome()) {
            case PASSED -> "";
            case FAILED -> mark == StatusMark.BROKEN || mark == StatusMark.UNBUILT ? "error" : "failure";
            case UNDECIDED, UNFINISHED -> mark.isAbsent() ? "skipped" : "error";
        };
    }

    private void add(CellRecord cell) {
        xml.add("<testcase classname=\"$\" name=\"$\"", run.manifest().experiment(), cell.readableId())
                .add(" time=\"$\">", seconds(cell.duration()));
        String misses = cell.expectations().stream()
                .filter(expectation -> !expectation.met())
                .map(expectation -> CheckedExpectation.of(cell, expectation).describe())
                .collect(joining("; "));
        StatusMark mark = StatusMark.of(cell);
        String result = result(cell);
        if (result.equals("skipped")) {
            xml.add("<skipped message=\"$\"/>", mark.meaning());
        } else if (!result.isEmpty()) {
            boolean isOpen =
                    cell.status() == CellStatus.VALID && !cell.outcome().isDecided();
            String type = isOpen ? cell.outcome().label() : cell.status().label();
            String excuse =
                    cell.grade() == Grade.DISTURBED ? "not judged, because other programs kept the machine busy: " : "";
            xml.add("<$ type=\"$\" message=\"$\">", result, type, misses.isEmpty() ? type : excuse + misses)
                    .add("$</$>", cell.explanation(), result);
        }
        if (!cell.warnings().isEmpty()) {
            xml.add(
                    "<system-err>warning: $</system-err>",
                    String.join("\nwarning: ", CellWarning.texts(cell.warnings())));
        }
        xml.raw("</testcase>\n");
    }

    private static String seconds(Duration duration) {
        return BigDecimal.valueOf(duration.toMillis(), 3).toPlainString();
    }
}
