package dev.glomers.runner.report;

import static java.util.stream.Collectors.joining;

import dev.glomers.checkers.drawing.Chart;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.report.analysis.CaseSummary;
import dev.glomers.runner.report.analysis.TunedRun;
import dev.glomers.runner.report.analysis.Variation;
import dev.glomers.runner.report.answer.Answer;
import dev.glomers.runner.report.answer.EffectTable;
import dev.glomers.runner.report.answer.Finding;
import dev.glomers.runner.report.chart.ExplorerData;
import dev.glomers.runner.report.chart.FindingChart;
import dev.glomers.runner.report.format.Markdown;
import dev.glomers.runner.report.format.SafeText;
import dev.glomers.runner.report.format.StatusMark;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * {@code report.html}, which needs neither a network nor the run's directory. Parts that a run does not have are null.
 *
 * @param answers the first one leads the page
 * @param faultCaveat empty unless the faults limit the answers
 * @param effects the text of {@code effects.csv}; empty if the run has none
 */
public record Page(
        Variation variation,
        CellAddresses addresses,
        RunConclusion answer,
        String setup,
        List<Answer> answers,
        String faultCaveat,
        String effects,
        @Nullable NodeTable nodes) {
    private static final int MAX_CARDS = 60;

    static Page of(Variation variation, CellAddresses addresses) {
        Run run = variation.run();
        boolean isTuning = TunedRun.of(run).isPresent();
        return new Page(
                variation,
                addresses,
                RunConclusion.of(variation),
                new Setup(variation).ofRun(),
                Answer.of(variation),
                variation.isClass() ? "" : FaultSchedules.of(run).caveat(),
                CaseSummary.isMatrix(variation) && !isTuning ? EffectTable.csv(run) : "",
                NodeTable.of(variation).orElse(null));
    }

    /** The SVG files that {@code report.md} shows, by name. */
    Map<String, String> pictures() {
        Map<String, String> files = new TreeMap<>();
        findings()
                .forEach(finding -> files.put(chartFile(finding), chart(finding).file()));
        return files;
    }

    public List<Finding> findings() {
        return answers.stream().flatMap(it -> it.findings().stream()).toList();
    }

    public static Chart chart(Finding finding) {
        return new FindingChart(finding).draw();
    }

    public String chartFile(Finding finding) {
        return "report-" + key(finding) + ".svg";
    }

    public String anchor(Finding finding) {
        return "finding-" + key(finding);
    }

    /** The name under which a reader saves the figures of a finding, without its ending. */
    public static String csvName(Finding finding) {
        String name = finding.summary().name();
        return (name.isEmpty() ? "" : name + "-") + finding.metric().label();
    }

    public String anchorOfChoice(Answer withChoice) {
        return "choice-" + number(withChoice.name());
    }

    private String key(Finding finding) {
        return number(finding.summary().name()) + "-" + finding.metric().label();
    }

    private int number(String answerName) {
        return answers.stream().map(Answer::name).toList().indexOf(answerName) + 1;
    }

    /** A line of the list with which the report begins. */
    public record Entry(String anchor, String title, String sentence) {}

    /** The choices and the findings. Empty if there is only one, since that is at the top itself. */
    public List<Entry> contents() {
        List<Entry> entries = new ArrayList<>();
        for (Answer each : answers) {
            UnaryOperator<String> title = subject -> each.name().isEmpty() ? subject : each.name();
            each.choice()
                    .ifPresent(
                            it -> entries.add(new Entry(anchorOfChoice(each), title.apply("choice"), it.sentence())));
            each.findings()
                    .forEach(it -> entries.add(
                            new Entry(anchor(it), title.apply(it.metric().words()), it.sentence())));
        }
        return entries.size() > 1 ? entries : List.of();
    }

    /** Whether the explorer comes after the verdicts, because the run has measurements but no comparison. */
    public boolean hasOnlyExplorer() {
        return answers.isEmpty()
                && nodes == null
                && run().cells().stream()
                                .filter(cell -> !cell.metrics().isEmpty())
                                .count()
                        > 1;
    }

    public String explorerData() {
        return PageData.json(ExplorerData.of(variation, findings()));
    }

    /** The address at which the explorer shows what a finding does. */
    public static String explorerLink(Finding finding) {
        Map<String, String> choices = new LinkedHashMap<>();
        choices.put("case", finding.summary().name());
        choices.put("metric", finding.metric().label());
        choices.put("lines", "");
        choices.put("panels", "");
        choices.put("others", "mean");
        return choices.entrySet().stream()
                .map(it -> "&explorer." + it.getKey() + "=" + URLEncoder.encode(it.getValue(), StandardCharsets.UTF_8))
                .collect(joining("", "#explorer", ""));
    }

    public Run run() {
        return variation.run();
    }

    public RunWarnings warnings() {
        return RunWarnings.of(run());
    }

    public List<String> experimentWarnings() {
        return run().manifest().experimentWarnings().stream()
                .map(warning ->
                        SafeText.visible(warning.lines().map(String::strip).collect(joining(" "))))
                .toList();
    }

    /** The address of the cell's page, or of its position on this page. */
    public String link(CellRecord cell) {
        return addresses.of(cell);
    }

    public List<PublishedComparison> comparisons() {
        return !variation.isClass() && TunedRun.of(run()).isEmpty() ? PublishedComparison.of(run()) : List.of();
    }

    /** The tests without repeats that no answer covers. For many, their table is easier to read. */
    public List<CellRecord> cards() {
        Set<CellRecord> covered = new HashSet<>();
        answers.forEach(it -> covered.addAll(it.cells()));
        List<CellRecord> others = variation.groups().stream()
                .filter(group -> !group.isRepeated())
                .map(CellGroup::first)
                .filter(cell -> !covered.contains(cell))
                .toList();
        return others.size() <= MAX_CARDS ? others : List.of();
    }

    /** Whether the sentences of the answers already say what was missed. They speak only of limits. */
    public boolean areMissesInAnswer() {
        boolean hasOneAnswer = answers.stream().anyMatch(it -> it.name().isEmpty());
        return answer.misses().stream()
                .allMatch(miss -> (hasOneAnswer && miss.isJudgedLimit())
                        || answers.stream().anyMatch(it -> it.explains(miss.cell())));
    }

    public String setupOf(Answer comparison) {
        return comparison.name().isEmpty() ? "" : new Setup(variation).ofCase(comparison.cells());
    }

    /** JSON for the scripts, safe in a script element. */
    public String data() {
        return PageData.of(variation, addresses);
    }

    // For the reports in Markdown.

    /** The sign of a summary. Nodes that were not handed in are not wrong. */
    public String sign() {
        Set<StatusMark> marks = answer.marks().keySet();
        if (answer.mark() == StatusMark.BAD
                || !marks.stream().allMatch(mark -> mark.isAsExpected() || mark == StatusMark.MISSING)) {
            return StatusMark.BAD.sign();
        }
        return (marks.contains(StatusMark.EXPECTED) ? StatusMark.EXPECTED : StatusMark.GOOD).sign();
    }

    public String linked(CellRecord cell) {
        String label = Markdown.escape(variation.label(cell));
        return addresses.hasPage(cell) ? Markdown.linkToFile(label, CellPage.href(cell)) : label;
    }

    /** The signs that are on the page. */
    public String legend() {
        return answer.marks().keySet().stream()
                .map(mark -> mark.sign() + " " + mark.meaning())
                .collect(joining(", ", "", "."));
    }

    public boolean isRepeated() {
        return CellGroup.areRepeated(variation.groups());
    }

    /** The cells to list with their expectations: those of a run in which each case is a single test. */
    public List<CellRecord> cases() {
        List<CellRecord> cells = run().cells();
        return CellGroup.by(cells, CellRecord::name).size() == cells.size() ? cells : List.of();
    }
}
