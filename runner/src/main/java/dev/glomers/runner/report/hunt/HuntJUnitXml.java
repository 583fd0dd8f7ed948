package dev.glomers.runner.report.hunt;

import dev.glomers.checkers.drawing.Markup;
import dev.glomers.runner.archive.HuntFailure;
import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.archive.HuntVerdict;
import dev.glomers.runner.archive.RunManifest;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** A hunt in JUnit's XML format. Each cell is a test: a failure if it has a new one, and an error if it has a gap. */
public final class HuntJUnitXml {
    private HuntJUnitXml() {}

    public static String of(HuntRecord hunt) {
        RunManifest run = hunt.manifest().run();
        HuntVerdict verdict = hunt.verdict();
        long failures = hunt.news().stream().map(HuntFailure::cell).distinct().count();
        int errors = verdict.gaps().values().stream().mapToInt(List::size).sum();
        Markup counts = new Markup()
                .add(" tests=\"$\" failures=\"$\" errors=\"$\"", hunt.cells().size(), failures, errors)
                .add(
                        " skipped=\"0\" time=\"$\"",
                        BigDecimal.valueOf(hunt.spentMs(), 3).toPlainString());
        Markup cases = new Markup();
        for (HuntRecord.Tally cell : hunt.cells()) {
            cases.add(
                    "<testcase classname=\"$\" name=\"$\">$</testcase>\n",
                    run.experiment(),
                    cell.cell().id(),
                    result(verdict, cell));
        }
        return new Markup()
                .raw("<?xml version=\"1.0\" encoding=\"UTF-8\"?>")
                .add("<testsuites$>\n<testsuite name=\"$\"$", counts, run.experiment(), counts)
                .add(" timestamp=\"$\">\n<properties>", run.start())
                .add("<property name=\"question\" value=\"$\"/>", run.question())
                .add("<property name=\"engine\" value=\"$\"/>", run.engine())
                .add("<property name=\"harness\" value=\"$\"/></properties>\n", run.harness())
                .add("$</testsuite>\n</testsuites>\n", cases)
                .toString();
    }

    /** A cell that has passed has at most its warnings. */
    private static Markup result(HuntVerdict verdict, HuntRecord.Tally cell) {
        Markup xml = new Markup();
        List<HuntFailure> news = verdict.newsOf(cell);
        if (!news.isEmpty()) {
            String names = news.stream().flatMap(find -> find.names().stream()).collect(Collectors.joining("; "));
            xml.add("<failure type=\"$\" message=\"$\">", news.get(0).failure(), names);
            news.forEach(find -> xml.add("Seed $: $\n", find.seed(), find.explanation()));
            xml.raw("</failure>");
        }
        verdict.gapOf(cell)
                .ifPresent(gap -> xml.add(
                        "<error type=\"not-decided\" message=\"$\">Next: $.</error>", gap.reason(), gap.advice()));
        List<String> warnings = new ArrayList<>(
                verdict.hunt().manifest().warnings().getOrDefault(cell.cell().id(), List.of()));
        HuntRecord.windDownWarning(List.of(cell)).ifPresent(warnings::add);
        return warnings.isEmpty()
                ? xml
                : xml.add("<system-err>warning: $</system-err>", String.join("\nwarning: ", warnings));
    }
}
