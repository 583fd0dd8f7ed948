package dev.glomers.runner.report.answer;

import static java.util.stream.Collectors.joining;

import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.analysis.CaseSummary;
import dev.glomers.runner.report.analysis.Dimension;
import dev.glomers.runner.report.effects.Sample;
import dev.glomers.runner.report.format.Numbers;
import dev.glomers.runner.report.format.StatusMark;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Arranges the figures of a finding as tables. */
record FindingTables(Finding finding) {
    AnswerTable ofSettings() {
        List<Contest> contests = finding.contests();
        List<String> values = finding.summary().by().labels();
        List<String> settings = contests.stream().map(Contest::label).toList();
        // Screens have more room for rows than for columns.
        boolean hasRowsOfValues = values.size() >= settings.size() || settings.size() <= AnswerTable.MAX_COLUMNS;
        List<AnswerTable.Row> rows = new ArrayList<>();
        for (String name : hasRowsOfValues ? values : settings) {
            int row = rows.size();
            List<Alternative> own = hasRowsOfValues
                    ? contests.stream().map(it -> it.alternatives().get(row)).toList()
                    : contests.get(row).alternatives();
            rows.add(new AnswerTable.Row(
                    name, markOfRow(own), own.stream().map(this::entry).toList()));
        }
        AnswerTable table = table(hasRowsOfValues ? settings : values, rows);
        return hasRowsOfValues ? withMeans(table) : table;
    }

    /** Adds the means that the sentence and the chart have, if they differ from the settings and there is room. */
    private AnswerTable withMeans(AnswerTable settings) {
        AnswerTable means = ofLines();
        int count = settings.subheadings().size();
        if (finding.statement().effect().isEmpty()
                || means.subheadings().size() >= count
                || count + means.subheadings().size() > AnswerTable.MAX_COLUMNS) {
            return settings;
        }
        Stream<String> names =
                means.subheadings().stream().map(line -> finding.lines().isEmpty() ? line : line + ", mean");
        List<AnswerTable.Row> rows = new ArrayList<>();
        for (AnswerTable.Row row : settings.rows()) {
            Stream<AnswerTable.Entry> added = means.rows().get(rows.size()).entries().stream();
            rows.add(new AnswerTable.Row(
                    row.name(),
                    row.mark(),
                    Stream.concat(row.entries().stream(), added).toList()));
        }
        return table(Stream.concat(settings.subheadings().stream(), names).toList(), rows);
    }

    AnswerTable ofLines() {
        List<AnswerTable.Row> rows = new ArrayList<>();
        List<List<Contest>> lines = finding.settingsOfLines();
        CaseSummary summary = finding.summary();
        for (Alternative value :
                Contest.of(summary.cells(), summary.by(), List.of()).alternatives()) {
            List<AnswerTable.Entry> entries = lines.stream()
                    .map(settings -> finding.mean(value.index(), settings)
                            .map(mean -> new AnswerTable.Entry(figure(mean, List.of()), StatusMark.GOOD, "", mean))
                            .orElse(AnswerTable.Entry.of(Numbers.NOTHING, StatusMark.GOOD)))
                    .toList();
            rows.add(new AnswerTable.Row(value.name(), StatusMark.ofAll(value.cells()), entries));
        }
        return table(
                finding.lines()
                        .map(Dimension::labels)
                        .orElse(List.of(finding.scale().isLogarithmic() ? "geometric mean" : "mean")),
                rows);
    }

    private AnswerTable table(List<String> columns, List<AnswerTable.Row> rows) {
        String legend = rows.stream()
                .flatMap(row -> Stream.concat(
                        Stream.of(row.mark()), row.entries().stream().map(AnswerTable.Entry::mark)))
                .filter(mark -> mark != StatusMark.GOOD)
                .distinct()
                .map(mark -> mark.sign() + " = "
                        + (mark == StatusMark.UNSURE ? "some tests have no verdict, and do not count" : mark.meaning())
                        + ".")
                .collect(joining(" "));
        return new AnswerTable(List.of(Numbers.nameWithUnit(finding.metric())), columns, rows, legend);
    }

    /** If only some entries fall short, their own marks say so. */
    private static StatusMark markOfRow(List<Alternative> row) {
        boolean isMixed = row.stream().anyMatch(Alternative::passes);
        return StatusMark.ofAll(row.stream()
                .filter(it -> !isMixed || !it.fallsShort())
                .flatMap(it -> it.cells().stream())
                .toList());
    }

    private AnswerTable.Entry entry(Alternative tests) {
        Metric metric = finding.metric();
        StatusMark mark = tests.mark(metric);
        if (tests.has(metric)) {
            double mean = tests.mean(finding.scale());
            return new AnswerTable.Entry(figure(mean, Numbers.limits(tests.cells(), metric)), mark, "", mean);
        }
        // What failed tests have measured is shown, but not compared.
        String value = Sample.meanOf(tests.cells(), metric)
                .map(mean -> figure(mean, List.of()))
                .orElse(mark == StatusMark.GOOD ? "n/a" : "");
        String failures = tests.failures() == 0
                ? ""
                : tests.failures() + "/" + tests.cells().size() + " not valid";
        return new AnswerTable.Entry(
                value,
                mark,
                failures,
                0,
                tests.cells().stream().filter(CellRecord::showsBrokenNodes).findFirst());
    }

    private String figure(double mean, List<Double> limits) {
        List<Double> boundaries = Stream.concat(Stream.of(0.0), limits.stream()).toList();
        return finding.metric().unit() == Metric.Unit.FRACTION
                ? Amounts.percent(mean, boundaries)
                : Numbers.figure(finding.metric(), mean, boundaries);
    }
}
