package dev.glomers.runner.report.compare;

import dev.glomers.checkers.drawing.CellReference;
import dev.glomers.checkers.drawing.Chart;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.archive.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The data of {@code compare.jte}. */
public record ComparisonPage(ComparisonReport report, CellLinks links) {
    public record Link(String text, String address) {}

    public record RunLinks(String title, List<Link> links) {}

    /** What a dot opens. */
    public record Configuration(String anchor, String name, List<RunLinks> tests, List<Difference> rows) {}

    /** The scatter plots of the run at this index, as HTML; may be empty. */
    public String picture(int index) {
        RunComparison run = report.runs().get(index);
        Chart chart = Scatter.chart(Scatter.leading(run), cell -> new CellReference("#" + anchor(index, cell), index));
        return chart.html();
    }

    public List<Configuration> configurations(int index) {
        RunComparison run = report.runs().get(index);
        Map<String, List<JudgedMetric>> metrics = run.bySetting();
        List<Configuration> configurations = new ArrayList<>();
        for (CellComparison cell : run.cells()) {
            List<Difference> rows = new ArrayList<>(List.of(Difference.ofVerdict(run, cell)));
            metrics.getOrDefault(cell.cell(), List.of()).forEach(it -> rows.add(it.row()));
            List<RunLinks> tests = List.of(
                    tests(run.baseTitle(), run.base(), cell.base()), tests(run.runTitle(), run.run(), cell.other()));
            configurations.add(new Configuration(anchor(index, cell), cell.cell(), tests, rows));
        }
        return configurations;
    }

    private String anchor(int index, CellComparison cell) {
        return "tests-" + index + "-" + report.runs().get(index).cells().indexOf(cell);
    }

    private RunLinks tests(String title, Run run, CellGroup group) {
        List<Link> tests = new ArrayList<>();
        for (CellRecord test : group.cells()) {
            String sign = test.wasJudged() && test.outcome() == Outcome.FAILED ? "✗ " : "";
            tests.add(new Link(sign + "test " + (tests.size() + 1), links.to(run, test)));
        }
        return new RunLinks(title, tests);
    }

    /** The address of the index of runs; empty if there is none. */
    public String index() {
        return links.toFile(report.runs().get(0).run(), "../../index.html");
    }

    /** The files of both runs, as far as they exist. */
    public List<RunLinks> files(RunComparison run) {
        return List.of(files(run.baseTitle(), run.base()), files(run.runTitle(), run.run()));
    }

    private RunLinks files(String title, Run run) {
        Stream<Link> files = Stream.of(
                new Link("report", links.toFile(run, "report.html")),
                new Link("CSV", links.toFile(run, "cells.csv")),
                // runner/bin/verify-matrix saves it.
                new Link("comparison with the previous run", links.toFile(run, "comparison.html")));
        return new RunLinks(
                title, files.filter(link -> !link.address().isEmpty()).toList());
    }
}
