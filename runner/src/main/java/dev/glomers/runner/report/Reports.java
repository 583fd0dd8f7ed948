package dev.glomers.runner.report;

import dev.glomers.runner.archive.AtomicFile;
import dev.glomers.runner.archive.CellDirectory;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.OutputFile;
import dev.glomers.runner.archive.Removal;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.report.analysis.EffectSummary;
import dev.glomers.runner.report.analysis.Variation;
import dev.glomers.runner.report.chart.CellCharts;
import dev.glomers.runner.report.chart.ChartData;
import dev.glomers.runner.report.chart.CurveCharts;
import dev.glomers.runner.report.chart.EffectPicture;
import dev.glomers.runner.report.chart.FaultTimelines;
import dev.glomers.runner.report.chart.Figure;
import dev.glomers.runner.report.chart.GrowthCharts;
import dev.glomers.runner.report.chart.TradeoffPicture;
import dev.glomers.runner.report.effects.EffectTable;
import dev.glomers.runner.report.format.Markdown;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Writes all reports of an archived run: HTML, Markdown, CSV tables and JUnit XML. This is the entry to the package.
 */
public final class Reports {
    /** The results of several people's nodes. */
    public static final String GRADES = "grades.csv";

    /** The directory with a page for each of these nodes. */
    public static final String NODE_PAGES = "nodes";

    private Reports() {}

    /**
     * Writes {@code report.html}, {@code report.md} with its pictures, and a {@code cell.html} for each cell. Runs with
     * repeats also get {@code groups.csv}, and runs whose conditions vary get {@code effects.csv}. Runs with
     * nodes of several people also get {@code grades.csv} and a page for each node. The same run always gives the same
     * bytes. Returns the HTML report.
     */
    public static Path write(Run run) {
        Path directory = run.directory();
        Variation variation = Variation.of(run);
        EffectSummary effects = EffectSummary.of(variation);
        List<Figure> besideSummary = Stream.of(
                        FaultTimelines.of(variation), EffectPicture.of(effects), CurveCharts.of(variation, effects))
                .flatMap(List::stream)
                .toList();
        Page page = Page.of(variation, effects, besideSummary, measurements(variation));
        List<Figure> measurements = new ArrayList<>(page.effectFigures());
        measurements.addAll(page.figures());
        write(directory, Figure.files(measurements));
        if (effects.hasTable()) {
            AtomicFile.write(directory.resolve(EffectTable.FILE), EffectTable.csv(run.manifest(), effects.variants()));
        }
        AtomicFile.write(directory.resolve("report.md"), Markdown.render("report.jte", page));
        CellPage.write(variation, run.cells().stream().filter(CellPage::has).toList());
        if (CellGroup.areRepeated(variation.groups())) {
            AtomicFile.write(directory.resolve("groups.csv"), CellGroup.table(run));
        }
        if (page.nodes() != null) {
            AtomicFile.write(directory.resolve(GRADES), page.nodes().csv());
            NodePage.write(run, page.nodes());
        }
        Path html = directory.resolve("report.html");
        AtomicFile.write(html, Assets.render("report.jte", page));
        return html;
    }

    /** Writes the page of a cell while others still run. */
    public static void writePage(Run run, String cellId) {
        List<CellRecord> cells =
                run.cells().stream().filter(it -> it.id().equals(cellId)).toList();
        CellPage.write(Variation.of(run), cells);
    }

    public static void writeJUnitXml(Run run, Path file) {
        OutputFile.write(file, JUnitXml.of(run));
    }

    /** Writes Markdown for a comment on a pull request. */
    public static void writeSummary(Run run, Path file) {
        Variation variation = Variation.of(run);
        Page page = Page.of(variation, EffectSummary.of(variation), List.of(), List.of());
        OutputFile.write(file, Markdown.render("summary.jte", page));
    }

    /** The figures that are not empty, in the order of the page. */
    private static List<Figure> measurements(Variation variation) {
        if (!variation.suitsCharts()) {
            return List.of();
        }
        ChartData chartData = ChartData.of(variation);
        if (chartData.tuned().isPresent()) {
            return TradeoffPicture.of(chartData);
        }
        CellCharts ofCells = new CellCharts(chartData);
        return Stream.of(
                        ofCells.margins(),
                        GrowthCharts.ofCases(chartData),
                        TradeoffPicture.of(chartData),
                        GrowthCharts.of(chartData),
                        ofCells.latencies(),
                        ofCells.availability(),
                        ofCells.spreads())
                .flatMap(List::stream)
                .toList();
    }

    /** Writes the files of these pictures, and deletes those of an earlier report that are no longer needed. */
    private static void write(Path directory, List<Figure.Picture> pictures) {
        CellDirectory.list(directory, "report-*.svg").stream()
                .filter(file -> pictures.stream().noneMatch(picture -> file.endsWith(picture.file())))
                .forEach(Removal::remove);
        pictures.forEach(picture -> AtomicFile.write(
                directory.resolve(picture.file()), picture.chart().file()));
    }
}
