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
    /** So many settings fit side by side with their mean. Screens have more room for rows than for columns. */
    private static final int FEW_SETTINGS = 3;

    AnswerTable ofSettings() {
        List<Contest> contests = finding.contests();
        Dimension by = finding.summary().by();
        boolean hasMean = finding.settings().size() > 1
                && by.indexes().stream()
                        .anyMatch(
                                value -> finding.mean(value, finding.settings()).isPresent());
        List<AnswerTable.Row> rows = new ArrayList<>();
        if (contests.size() > Math.max(FEW_SETTINGS, by.size())) {
            contests.forEach(setting -> rows.add(row(setting.label(), setting.alternatives(), Stream.empty())));
            if (hasMean) {
                rows.add(new AnswerTable.Row(
                        nameOfMean(),
                        StatusMark.GOOD,
                        by.indexes().stream().map(this::mean).toList()));
            }
            return table(by.labels(), rows);
        }
        for (int value : by.indexes()) {
            List<Alternative> own = contests.stream().map(it -> it.at(value)).toList();
            rows.add(row(by.labels().get(value), own, hasMean ? Stream.of(mean(value)) : Stream.empty()));
        }
        Stream<String> last = hasMean ? Stream.of(nameOfMean()) : Stream.empty();
        return table(Stream.concat(contests.stream().map(Contest::label), last).toList(), rows);
    }

    AnswerTable ofMeans() {
        CaseSummary summary = finding.summary();
        return table(
                List.of(
                        finding.settings().size() > 1
                                ? nameOfMean()
                                : finding.settings().get(0).label()),
                Contest.of(summary.cells(), summary.by(), List.of()).alternatives().stream()
                        .map(value -> new AnswerTable.Row(
                                value.name(), StatusMark.ofAll(value.cells()), List.of(mean(value.index()))))
                        .toList());
    }

    private String nameOfMean() {
        int compared = finding.settings().size();
        return Finding.MEAN + (compared < finding.contests().size() ? " of " + compared + " settings" : "");
    }

    private AnswerTable.Row row(String name, List<Alternative> configurations, Stream<AnswerTable.Entry> last) {
        return new AnswerTable.Row(
                name,
                markOfRow(configurations),
                Stream.concat(configurations.stream().map(this::entry), last).toList());
    }

    private AnswerTable.Entry mean(int value) {
        return finding.mean(value, finding.settings())
                .map(mean -> new AnswerTable.Entry(figure(mean, List.of()), StatusMark.GOOD, "", mean))
                .orElse(AnswerTable.Entry.of(Numbers.NOTHING, StatusMark.GOOD));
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
            double mean = tests.mean(metric);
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
                Double.NaN,
                tests.cells().stream().filter(CellRecord::showsBrokenNodes).findFirst());
    }

    private String figure(double mean, List<Double> limits) {
        List<Double> boundaries = Stream.concat(Stream.of(0.0), limits.stream()).toList();
        return finding.metric().unit() == Metric.Unit.FRACTION
                ? Amounts.percent(mean, boundaries)
                : Numbers.figure(finding.metric(), mean, boundaries);
    }
}
