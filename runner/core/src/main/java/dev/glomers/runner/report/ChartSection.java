package dev.glomers.runner.report;

import static java.util.Comparator.comparing;

import dev.glomers.checkers.drawing.Chart;
import dev.glomers.checkers.drawing.MarkStyle;
import dev.glomers.checkers.drawing.Panel;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.analysis.CaseSummary;
import dev.glomers.runner.report.analysis.Variation;
import dev.glomers.runner.report.answer.Answer;
import dev.glomers.runner.report.answer.AnswerTable;
import dev.glomers.runner.report.answer.CaseAnswer;
import dev.glomers.runner.report.chart.ChartData;
import dev.glomers.runner.report.chart.Colouring;
import dev.glomers.runner.report.chart.DotChart;
import dev.glomers.runner.report.chart.DotLayout;
import dev.glomers.runner.report.chart.Figure;
import dev.glomers.runner.report.format.Axes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The charts of one case that has axes, or those that all cases without axes share.
 *
 * @param heading empty if the run has no other section, and this one is not a single case
 * @param setups what each case adds to the set-up of the run, by its name
 * @param answer null if the section has no axes, or its tests are no experiment
 * @param colours the CSS colour of each design
 */
public record ChartSection(
        String heading,
        Map<String, String> setups,
        @Nullable Answer answer,
        Map<String, String> colours,
        Optional<Figure> tradeoff,
        List<Entry> entries) {
    private static final int SHARED_CHARTS = 3;

    /** Beyond so many rows, the table of all tests is easier to use, since it can filter. */
    private static final int MAX_LISTED = 200;

    /** A chart, and the name of its SVG file. */
    public record Entry(Metric metric, Chart chart, String file) {
        public String svg() {
            return chart.narrowFile();
        }
    }

    private record Content(Metric metric, List<CellRecord> cells) {}

    static List<ChartSection> of(Variation variation, Setup setup, CellAddresses addresses) {
        ChartData data = ChartData.of(variation.run(), addresses::of);
        List<ChartSection> sections = new ArrayList<>();
        Map<String, CaseAnswer> answers = new LinkedHashMap<>();
        CaseAnswer.of(variation).forEach(answer -> answers.put(answer.name(), answer));
        Map<String, Colouring> colourings = colourings(
                answers.values().stream().filter(CaseAnswer::hasDesigns).toList());
        List<CaseSummary> withoutAxes = new ArrayList<>();
        List<CaseSummary> cases = CaseSummary.of(variation).stream()
                .filter(it -> !started(it).isEmpty())
                // The cases that compare designs come first.
                .sorted(comparing(it -> !colourings.containsKey(it.name())))
                .toList();
        for (CaseSummary each : cases) {
            List<CellRecord> cells = started(each);
            CaseAnswer answer = answers.get(each.name());
            Colouring colouring = colourings.getOrDefault(each.name(), Colouring.NONE);
            DotLayout layout = DotLayout.of(cells, colouring);
            if (layout.axes().isEmpty()) {
                withoutAxes.add(each);
                continue;
            }
            List<Content> contents = metrics(each).stream()
                    .map(metric -> new Content(metric, cells))
                    .toList();
            String id = sections.isEmpty() ? "tradeoff" : "tradeoff-" + (sections.size() + 1);
            sections.add(new ChartSection(
                    each.name(),
                    setups(List.of(each), setup),
                    answer,
                    colouring.colours(),
                    answer == null ? Optional.empty() : answer.tradeoff(data, id, colouring),
                    draw(sections.size(), contents, layout, data)));
        }
        if (!withoutAxes.isEmpty()) {
            sections.add(new ChartSection(
                    sections.isEmpty() ? "" : "Other cases",
                    setups(withoutAxes, setup),
                    null,
                    Colouring.NONE.colours(),
                    Optional.empty(),
                    draw(sections.size(), shared(withoutAxes), DotLayout.OF_CASES, data)));
        }
        sections.removeIf(section -> section.entries().isEmpty());
        return sections;
    }

    /** A design has the same colour in all cases, as long as there are enough colours. */
    private static Map<String, Colouring> colourings(List<CaseAnswer> answers) {
        List<String> namesInRun = answers.stream()
                .flatMap(answer -> answer.names().stream())
                .distinct()
                .toList();
        Map<String, Colouring> byCase = new TreeMap<>();
        for (CaseAnswer answer : answers) {
            List<String> names = namesInRun.size() <= MarkStyle.MAX_ALTERNATIVES ? namesInRun : answer.names();
            boolean fits = names.size() <= MarkStyle.MAX_ALTERNATIVES;
            byCase.put(answer.name(), fits ? new Colouring(answer.compared(), names) : Colouring.NONE);
        }
        return byCase;
    }

    private static List<CellRecord> started(CaseSummary summary) {
        return summary.cells().stream()
                .filter(cell -> cell.status().isStarted())
                .toList();
    }

    /** What a case has lost or duplicated, if anything, and then the metrics that matter for its workload. */
    private static List<Metric> metrics(CaseSummary summary) {
        CellGroup all = new CellGroup(summary.cells());
        Stream<Metric> losses = DotChart.LOSSES.stream()
                .filter(metric -> all.figures(metric).stream().anyMatch(count -> count > 0));
        return Stream.concat(losses, summary.metrics().stream()).distinct().toList();
    }

    private static boolean has(CaseSummary summary, Metric metric) {
        return started(summary).stream().anyMatch(cell -> cell.metric(metric) != null);
    }

    /** Charts of losses, of the metrics that matter for most cases, and of as many more as it takes to show each case. */
    private static List<Content> shared(List<CaseSummary> cases) {
        List<Metric> votes =
                cases.stream().flatMap(each -> metrics(each).stream()).toList();
        List<Metric> ranked = votes.stream()
                .distinct()
                .sorted(comparing((Metric metric) -> !DotChart.LOSSES.contains(metric))

                        // Between cases, throughput mostly repeats their requested rates.
                        .thenComparing(metric -> metric == Metric.THROUGHPUT)
                        .thenComparingInt(metric -> -Collections.frequency(votes, metric)))
                .toList();
        List<Content> contents = new ArrayList<>();
        Set<String> shown = new HashSet<>();
        for (Metric metric : ranked) {
            // A latency that does not matter for a case may be the harness's own. A case without any
            // metric, such as one that crashed, still gets its row.
            boolean isLatency = metric.unit() == Metric.Unit.MILLIS && !metric.isUsuallyZero();
            List<CellRecord> cells = cases.stream()
                    .filter(each -> metrics(each).contains(metric)
                            || !isLatency && (has(each, metric) || metrics(each).isEmpty()))
                    .flatMap(each -> started(each).stream())
                    .toList();
            if (shown.addAll(cells.stream().map(CellRecord::id).toList()) || contents.size() < SHARED_CHARTS) {
                contents.add(new Content(metric, cells));
            }
        }
        return contents;
    }

    private static Map<String, String> setups(List<CaseSummary> cases, Setup setup) {
        Map<String, String> setups = new LinkedHashMap<>();
        for (CaseSummary each : cases) {
            CellGroup.by(each.cells(), cell -> Axes.labelWithCase(cell, List.of()))
                    .forEach((name, cells) -> setups.put(name, setup.ofCase(cells)));
        }
        setups.values().removeIf(String::isEmpty);
        return setups;
    }

    private static List<Entry> draw(int index, List<Content> contents, DotLayout layout, ChartData data) {
        return contents.stream()
                .map(content -> new Entry(
                        content.metric(),
                        DotChart.of(content.metric(), content.cells(), layout, data::link),
                        "report-%s-%s.svg".formatted(index + 1, content.metric().label())))
                .toList();
    }

    /** The table of all configurations; empty if the leading one has them all. */
    public Optional<AnswerTable> fullTable() {
        return Optional.ofNullable(answer)
                .map(it -> it.table(MAX_LISTED))
                .filter(table -> table.rows().size() > Answer.ROWS_ON_A_SCREEN
                        && !table.rows().get(0).block().isEmpty());
    }

    /** The set-up of the case in the heading. It is empty if the section has several cases. */
    public String ownSetup() {
        return setups.getOrDefault(heading, "");
    }

    public boolean listsSetups() {
        return !setups.isEmpty() && ownSetup().isEmpty();
    }

    /** The legend of all charts. */
    public String legendHtml() {
        List<Panel> panels = entries.stream()
                .flatMap(entry -> entry.chart().panels().stream())
                .toList();
        return Chart.of(heading, entries.get(0).chart().legend(), panels).legendHtml();
    }
}
