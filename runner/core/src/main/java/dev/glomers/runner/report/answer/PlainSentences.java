package dev.glomers.runner.report.answer;

import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.analysis.CaseSummary;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;

/** The sentences of findings that compare nothing. */
record PlainSentences(CaseSummary summary, List<Contest> contests, Metric metric) {
    /** What needs no statistics: that all tests agree, or that some prove a violation. */
    Optional<Statement> fact() {
        List<Double> values = new CellGroup(summary.cells()).figures(metric);
        if (values.size() > 1 && values.stream().distinct().count() == 1) {
            String tests = values.size() == summary.cells().size() ? "tests" : "tests that measured it";
            return Optional.of(Statement.plain("The %s is %s in %s %s."
                    .formatted(
                            metric.quantity(), Amounts.of(metric, values.get(0)), Amounts.all(values.size()), tests)));
        }
        DoubleSummaryStatistics found =
                values.stream().mapToDouble(it -> it).filter(it -> it > 0).summaryStatistics();
        if (!metric.countsViolations() || found.getCount() == 0) {
            return Optional.empty();
        }
        long others = values.size() - found.getCount();
        return Optional.of(Statement.plain("The %s is %s in %s%s."
                .formatted(
                        metric.quantity(),
                        Amounts.range(metric, found.getMin(), found.getMax()),
                        Plural.of(found.getCount(), "test"),
                        others == 0 ? "" : ", and 0 in " + Plural.of(others, "other"))));
    }

    /** The figures of these values of the axis. */
    Statement range(List<Integer> eligible) {
        List<Alternative> measured = contests.stream()
                .flatMap(contest -> eligible.stream().map(contest::at))
                .filter(tests -> tests.has(metric))
                .toList();
        if (measured.isEmpty()) {
            boolean isMeasured =
                    contests.stream().flatMap(it -> it.alternatives().stream()).anyMatch(it -> it.has(metric));
            return Statement.plain(
                    isMeasured
                            ? "Each design fails some tests, so none has the " + Amounts.best(metric) + "."
                            : "The " + metric.quantity()
                                    + " was not measured in any configuration whose tests are valid.");
        }
        DoubleSummaryStatistics means =
                measured.stream().mapToDouble(tests -> tests.mean(metric)).summaryStatistics();
        int first = measured.get(0).index();
        boolean hasOneOwner = summary.by().size() > 1 && measured.stream().allMatch(tests -> tests.index() == first);
        return Statement.plain("The %s %s %s%s."
                .formatted(
                        metric.quantity(),
                        means.getMin() == means.getMax() ? "is" : "ranges from",
                        Amounts.range(metric, means.getMin(), means.getMax()),
                        hasOneOwner ? " " + summary.by().where(first) : ""));
    }
}
