package dev.glomers.runner.report.chart;

import static java.util.Comparator.comparing;
import static java.util.Comparator.comparingInt;
import static java.util.stream.Collectors.joining;

import dev.glomers.checkers.drawing.Axis;
import dev.glomers.checkers.drawing.CellReference;
import dev.glomers.checkers.drawing.Chart;
import dev.glomers.checkers.drawing.MarkStyle;
import dev.glomers.checkers.drawing.Panel;
import dev.glomers.checkers.drawing.RowPanel;
import dev.glomers.checkers.drawing.RowPanel.Mark;
import dev.glomers.checkers.drawing.RowPanel.Row;
import dev.glomers.checkers.drawing.Scale;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.analysis.Parameter;
import dev.glomers.runner.report.format.Bound;
import dev.glomers.runner.report.format.StatusMark;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Pictures with a row for each group of cells, and a panel for each setting, or for each workload of named cases. */
final class CellRows {
    private static final int MAX_PANELS = 18;
    private static final int MAX_ROWS = 20;
    static final Chart.Entry PUBLISHED = new Chart.Entry(MarkStyle.PUBLISHED, "published by others");
    private static final Chart.Entry LIMIT = new Chart.Entry(MarkStyle.LIMIT, "limit");

    private final ChartData chartData;
    private final List<Chart.Entry> legend;
    private final List<CellGroup> groups;
    private final List<Metric> metrics;
    private final double max;
    private final boolean haveOwnLimits;
    private final Set<String> far = new LinkedHashSet<>();
    private final List<String> sentences = new ArrayList<>();

    /** The legend has the marks of the metrics, which are drawn with their limits and published results. */
    CellRows(
            ChartData chartData,
            List<Chart.Entry> legend,
            List<CellGroup> groups,
            List<Metric> metrics,
            ToDoubleFunction<CellGroup> most) {
        this.chartData = chartData;
        this.legend = legend;
        this.groups = groups;
        this.metrics = metrics;
        this.max = groups.stream().mapToDouble(most).max().orElse(0);
        Set<String> limits = new LinkedHashSet<>();
        groups.forEach(group -> limits.add(limitsInWords(group)));
        this.haveOwnLimits = groups.size() == 1 || limits.size() > 1;
        if (!haveOwnLimits) {
            limits.stream().filter(it -> !it.isEmpty()).forEach(it -> sentences.add("The limit of all is " + it + "."));
        }
    }

    /** Draws the rows on one scale. The title is for people who can't see the chart. File and caption may be empty. */
    Figure.Picture picture(
            String file,
            String heading,
            String title,
            String axis,
            Function<List<Double>, Scale> scale,
            Function<CellGroup, Row> row,
            String caption) {
        List<List<CellGroup>> parts = parts();
        List<List<Row>> rows = parts.stream()
                .map(part -> part.stream().limit(MAX_ROWS).map(row).toList())
                .toList();
        List<Row> all = rows.stream().flatMap(List::stream).toList();
        int left =
                parts.stream().mapToInt(it -> Math.max(0, it.size() - MAX_ROWS)).sum();
        if (left > 0) {
            sentences.add((left == 1 ? "1 more is" : UnitFormat.count(left) + " more are") + " in the table.");
        }
        boolean areSeveral = parts.size() > 1;
        Axis own = new Axis(axis, scale.apply(RowPanel.values(all)));
        Axis common = areSeveral ? new Axis("", own.scale()) : own;
        int room = RowPanel.room(all);
        List<Panel> panels = new ArrayList<>();
        for (int i = 0; i < parts.size(); i++) {
            String part = areSeveral ? part(parts.get(i).get(0)) : "";
            CellReference reference = chartData.focus().reference(ChartData.cells(parts.get(i)), "");
            panels.add(new RowPanel(part, common, rows.get(i), reference, room));
        }
        List<Chart.Entry> entries = new ArrayList<>(legend);
        entries.addAll(List.of(LIMIT, PUBLISHED));
        List<String> measurements = metrics.stream().map(Metric::label).toList();
        Chart chart = new Chart(title, entries, areSeveral ? own.title() : "", panels, measurements, true);
        String words = Figure.sentences(caption, String.join(" ", sentences), Bound.beyond(far));
        return new Figure.Picture(file, heading, chart, words);
    }

    /** A row with these marks, and with the limits and published results of its cells. */
    Row row(CellGroup group, List<RowPanel.Span> spans, List<Mark> marks) {
        List<Mark> all = new ArrayList<>();
        for (Bound bound : bounds(group)) {
            if (bound.isFar(max)) {
                far.add((group.name().isEmpty() ? "" : group.name() + ": ") + bound.words());
            } else {
                int series = legend.size() + (bound.isPublished() ? 1 : 0);
                all.add(new Mark(series, bound.value(), who(bound.by()), bound.words()));
            }
        }
        all.addAll(marks);
        CellReference cells = chartData.focus().all(group.cells());
        return new Row(label(group), haveOwnLimits ? limitsInWords(group) : "", cells, spans, all);
    }

    private List<Bound> bounds(CellGroup group) {
        return chartData.bounds(List.of(group.first()), metrics);
    }

    /** The title of the panel for a group: the workload if cells are cases with names, else the setting. */
    private String part(CellGroup group) {
        CellRecord first = group.first();
        Stream<Parameter> settings = chartData.variation().settings().stream();
        return chartData.variation().named()
                ? first.parameters().getOrDefault("workload", "")
                : settings.map(it -> it.describe(it.of(first))).collect(joining(", "));
    }

    /**
     * The groups of each panel: of all panels if they fit, else of those whose settings differ least from the setting
     * in focus. Cases keep their order. Settings are sorted by their values, words before numbers, so that neighbours
     * are similar.
     */
    private List<List<CellGroup>> parts() {
        List<List<CellGroup>> all =
                new ArrayList<>(CellGroup.by(groups, this::part).values());
        if (!chartData.variation().named()) {
            Stream<Parameter> settings = chartData.variation().settings().stream();
            Comparator<CellRecord> order = Parameter.order(
                    settings.sorted(comparing(Parameter::numeric)).toList());
            all.sort(comparing(part -> part.get(0).first(), order));
        }
        if (all.size() <= MAX_PANELS) {
            return all;
        }
        List<List<CellGroup>> kept = all.stream()
                .sorted(comparingInt(
                        part -> chartData.focus().distance(part.get(0).first())))
                .limit(MAX_PANELS)
                .toList();
        String focus = chartData.focus().describe();
        sentences.add("The %s of %s settings that are nearest to %s."
                .formatted(UnitFormat.count(MAX_PANELS), UnitFormat.count(all.size()), focus));
        return all.stream().filter(kept::contains).toList();
    }

    /** The case's name or the value of the leading parameter, after the cells' sign if some are not good. */
    private String label(CellGroup group) {
        String label = group.name().isEmpty()
                ? chartData.leadingValueOf(group.first())
                : chartData.variation().groupLabel(group);
        StatusMark mark = StatusMark.ofAll(group.cells());
        String count =
                group.isRepeated() ? " (n=" + UnitFormat.count(group.cells().size()) + ")" : "";
        return (mark == StatusMark.GOOD ? "" : mark.sign() + " ") + label + count;
    }

    /** The author's name without the repository: {@code teivah} for {@code teivah/gossip-glomers}. */
    static String who(String by) {
        return by.split("/", 2)[0];
    }

    /** {@code p50 < 400 ms, max < 600 ms}. */
    private String limitsInWords(CellGroup group) {
        return bounds(group).stream()
                .filter(bound -> !bound.isPublished())
                .map(bound -> quantile(bound.metric()) + bound.text())
                .collect(joining(", "));
    }

    private static String quantile(Metric metric) {
        int dot = metric.label().indexOf('.');
        return dot < 0 ? "" : metric.label().substring(dot + 1) + " ";
    }
}
