package dev.glomers.runner.report.hunt;

import dev.glomers.checkers.drawing.Markup;
import dev.glomers.runner.archive.HuntFailure;
import dev.glomers.runner.archive.HuntItem;
import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.report.JUnitXml;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A hunt in JUnit's XML format. Each item of its checklist is a test: a failure if it has failed, an error if it is a gap, and
 * skipped if it is known, or if a failure has left it untested. The item of a whole cell has the cell's name. */
public final class HuntJUnitXml {
    private HuntJUnitXml() {}

    public static String of(HuntRecord hunt) {
        RunManifest run = hunt.manifest().run();
        ChecklistText checklist = new ChecklistText(hunt);
        List<HuntItem> items = checklist.rows();
        Set<HuntItem> gaps = new HashSet<>(checklist.verdict().gaps());
        long failures = items.stream()
                .filter(item -> item.status() == HuntItem.Status.FAILED)
                .count();
        long notPassed = items.stream()
                .filter(item -> item.status() != HuntItem.Status.PASSED)
                .count();
        JUnitXml.Counts counts =
                new JUnitXml.Counts(items.size(), failures, gaps.size(), notPassed - failures - gaps.size());
        Markup cases = new Markup();
        for (HuntItem item : items) {
            cases.add(
                    "<testcase classname=\"$\" name=\"$\">$$</testcase>\n",
                    run.experiment(),
                    item.cell() + (item.standsForCell() ? "" : ": " + item.obligation()),
                    result(hunt, item, gaps.contains(item)),
                    warnings(hunt, item));
        }
        List<String> remarks = new ArrayList<>(List.of(checklist.counts()));
        checklist.control().ifPresent(control -> remarks.add(control.describe()));
        remarks.addAll(checklist.writes(Integer.MAX_VALUE));
        checklist.edit().ifPresent(edit -> remarks.add(edit.why() + "\n" + edit.line()));
        remarks.addAll(checklist.withoutEvidence());
        cases.add("<system-out>$</system-out>\n", String.join("\n", remarks));
        return JUnitXml.suite(run, counts, Duration.ofMillis(hunt.spentMs()), cases);
    }

    private static Markup result(HuntRecord hunt, HuntItem item, boolean isGap) {
        Markup xml = new Markup();
        if (isGap) {
            return xml.add("<error type=\"not-decided\" message=\"$\">Next: $.</error>", item.reason(), item.advice());
        }
        return switch (item.status()) {
            case PASSED -> xml;
            case KNOWN, NOT_TESTED ->
                xml.add("<skipped message=\"$: $\"/>", item.status().words(), item.reason());
            case FAILED -> failure(hunt, item);
        };
    }

    private static Markup failure(HuntRecord hunt, HuntItem item) {
        List<HuntFailure> finds = hunt.newsOf(item.cell()).stream()
                .filter(find -> item.standsForCell() || find.signatures().contains(item.reason()))
                .toList();
        Markup xml = new Markup()
                .add(
                        "<failure type=\"$\" message=\"$\">",
                        finds.isEmpty() ? item.reason() : finds.get(0).failure(),
                        item.reason());
        for (HuntFailure find : finds) {
            xml.add(
                    "Seed $: $\n",
                    find.seed(),
                    find.otherExplanations().getOrDefault(item.reason(), find.explanation()));
        }
        return xml.raw("</failure>");
    }

    private static Markup warnings(HuntRecord hunt, HuntItem item) {
        Markup xml = new Markup();
        if (!item.standsForCell()) {
            return xml;
        }
        List<String> warnings = new ArrayList<>(hunt.manifest().warnings().getOrDefault(item.cell(), List.of()));
        HuntRecord.windDownWarning(hunt.cells().stream()
                        .filter(tally -> tally.cell().id().equals(item.cell()))
                        .toList())
                .ifPresent(warnings::add);
        return warnings.isEmpty()
                ? xml
                : xml.add("<system-err>warning: $</system-err>", String.join("\nwarning: ", warnings));
    }
}
