package dev.glomers.runner.report.hunt;

import dev.glomers.checkers.drawing.Axis;
import dev.glomers.checkers.drawing.Chart;
import dev.glomers.checkers.drawing.MarkStyle;
import dev.glomers.checkers.drawing.RowPanel;
import dev.glomers.checkers.drawing.Scale;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.AtomicFile;
import dev.glomers.runner.archive.BehaviourCurve;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.HuntManifest;
import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.report.Assets;
import dev.glomers.runner.report.chart.Figure;
import dev.glomers.runner.report.format.Markdown;
import dev.glomers.runner.report.format.Numbers;
import dev.glomers.runner.report.format.ProvenanceLines;
import dev.glomers.runner.report.format.SafeText;
import dev.glomers.runner.support.statistics.PassRate;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * {@code report.html} and {@code report.md} of a hunt, made from its files in the archive. Parts are null without an
 * earlier hunt, a test, or recorded behaviours and injections.
 */
public record HuntReport(
        HuntRecord hunt,
        @Nullable HuntNews news,
        List<ReportedFailure> finds,
        @Nullable Figure rates,
        @Nullable BehaviourCurve behaviours,
        @Nullable InjectionSummary injections) {

    private static final List<Chart.Entry> LEGEND = List.of(
            new Chart.Entry(MarkStyle.ofSeries(1, true), "tests that failed"),
            new Chart.Entry(MarkStyle.ofSeries(0, false), "no test failed"));

    private static HuntReport of(HuntRecord hunt, @Nullable HuntNews news) {
        return new HuntReport(
                hunt,
                news,
                hunt.finds().stream()
                        .map(find -> new ReportedFailure(hunt, find))
                        .toList(),
                rates(hunt),
                BehaviourCurve.of(hunt).orElse(null),
                InjectionSummary.of(hunt).orElse(null));
    }

    /** Writes them into the hunt's directory, with what changed since the previous hunt in the archive. */
    public static Path write(HuntRecord hunt, Archive archive) {
        HuntReport report = of(hunt, HuntNews.of(hunt, archive));
        AtomicFile.write(hunt.directory().resolve("report.md"), Markdown.render("hunt.jte", report));
        Path file = hunt.directory().resolve("report.html");
        AtomicFile.write(file, Assets.render("hunt.jte", report));
        return file;
    }

    /** Markdown without pictures and links, for a comment on a pull request. */
    public static String summary(HuntRecord hunt) {
        return Markdown.render("huntSummary.jte", of(hunt, null));
    }

    public List<HuntCaveat> caveats(int maxNamed) {
        return HuntCaveat.of(hunt, maxNamed);
    }

    /** The failure rate of each cell, with its 95 % interval. */
    private static @Nullable Figure rates(HuntRecord hunt) {
        List<RowPanel.Row> rows = new ArrayList<>();
        List<Double> measurements = new ArrayList<>();
        for (HuntRecord.Tally tally : hunt.cells()) {
            PassRate rate = tally.rate();
            if (!rate.isEmpty()) {
                PassRate failed = new PassRate(rate.total() - rate.passes(), rate.total());
                String tests = UnitFormat.count(failed.passes()) + " of " + UnitFormat.count(failed.total());
                String words = tests + " tests failed, " + failed.percentWithInterval()
                        + (tally.evidence().testsWithoutEvidence() == 0
                                ? ""
                                : ". " + tally.evidence().describe());
                double low = 100 * failed.interval().low();
                double high = 100 * failed.interval().high();
                measurements.add(high);
                RowPanel.Mark mark = new RowPanel.Mark(rate.hasFailures() ? 0 : 1, 100 * failed.fraction(), "", words);
                rows.add(new RowPanel.Row(tally.cell().id(), new RowPanel.Span(low, high, false), List.of(mark)));
            }
        }
        String title = "How often each configuration failed";
        RowPanel panel = RowPanel.of(new Axis("% of tests", Scale.over(measurements, false)), rows);
        String caption = CellRecord.DEFINITION + " The line is the 95 % confidence"
                + " interval of its failure rate. A hunt that stopped because it had found enough failures"
                + " overestimates the rate. Inconclusive tests do not count.";
        return rows.isEmpty() ? null : new Figure("rates", title, Chart.of(title, LEGEND, List.of(panel)), caption);
    }

    /** The picture of the behaviours, which must not be null. */
    public Figure growth() {
        return BehaviourPicture.of(Objects.requireNonNull(behaviours));
    }

    public ChecklistText checklist() {
        return new ChecklistText(hunt);
    }

    public List<String> warnings() {
        return hunt.describeWarnings().stream().map(SafeText::visible).toList();
    }

    /** The class of the headline's sign. */
    public String style() {
        return switch (hunt.verdict().outcome()) {
            case PASSED -> "good";
            case FAILED -> "bad";
            case UNDECIDED, UNFINISHED -> "absent";
        };
    }

    public String sign() {
        return new HuntHeadline(hunt).sign();
    }

    public String headline() {
        return new HuntHeadline(hunt).words();
    }

    public Map<String, String> provenance() {
        Map<String, String> facts = new LinkedHashMap<>();
        HuntManifest manifest = hunt.manifest();
        facts.put(
                "seeds",
                "%s to %s of each configuration".formatted(manifest.run().seed(), manifest.lastSeed()));
        facts.put("method", manifest.method());
        facts.put("time spent testing", Numbers.duration(Duration.ofMillis(hunt.spentMs())));
        ProvenanceLines.of(manifest.run()).forEach((fact, value) -> {
            if (!fact.equals("seed")) {
                facts.put(fact.equals("run") ? "hunt" : fact, value);
            }
        });
        return facts;
    }
}
