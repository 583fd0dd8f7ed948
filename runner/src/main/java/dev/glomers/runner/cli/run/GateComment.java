package dev.glomers.runner.cli.run;

import dev.glomers.bench.support.PrivatePaths;
import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.report.compare.ComparisonReport;
import dev.glomers.runner.report.compare.Conclusion;
import dev.glomers.runner.report.compare.Difference;
import dev.glomers.runner.report.compare.RunComparison;
import dev.glomers.runner.report.format.Markdown;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The outcome of a gate as a short comment on a pull request, in Markdown. */
final class GateComment {
    private static final int MAX_ROWS = 10;

    private GateComment() {}

    static String heading(ExitCode outcome, String experiment, String headline) {
        String sign = outcome == ExitCode.MET ? "✓" : outcome == ExitCode.MISSED ? "✗" : "?";
        return "### " + sign + " " + Markdown.escape(experiment) + ": " + Markdown.escape(headline) + "\n";
    }

    /**
     * @param unmet says that the tests of the working tree do not pass
     * @param basis says what was compared
     */
    static String of(ComparisonReport report, ExitCode outcome, Optional<String> unmet, String basis) {
        RunComparison comparison = report.runs().get(0);
        Conclusion conclusion = report.conclusion(comparison);
        List<String> paragraphs = new ArrayList<>();
        String headline = unmet.map(sentence -> sentence + " ").orElse("") + conclusion.headline();
        paragraphs.add(heading(outcome, comparison.run().manifest().experiment(), headline));
        if (!comparison.differences().isEmpty()) {
            paragraphs.add(table(comparison.differences()));
        }
        Stream.concat(conclusion.findings().stream().limit(MAX_ROWS), Stream.of(comparison.unclear(), basis))
                .filter(sentence -> !sentence.isEmpty())
                .forEach(sentence -> paragraphs.add(Markdown.prose(sentence) + "\n"));
        return PrivatePaths.here().shorten(String.join("\n", paragraphs));
    }

    private static String table(List<Difference> differences) {
        StringBuilder table = new StringBuilder("| | what | where | base | now | ratio |\n|---|---|---|--:|--:|--:|\n");
        for (Difference row : differences.subList(0, Math.min(MAX_ROWS, differences.size()))) {
            table.append(
                    Stream.of(row.judgement().marked(), row.what(), row.where(), row.before(), row.after(), row.ratio())
                            .map(Markdown::escape)
                            .collect(Collectors.joining(" | ", "| ", " |\n")));
        }
        int hidden = differences.size() - MAX_ROWS;
        return table + (hidden > 0 ? "\nThe table leaves out " + Plural.of(hidden, "difference") + ".\n" : "");
    }
}
