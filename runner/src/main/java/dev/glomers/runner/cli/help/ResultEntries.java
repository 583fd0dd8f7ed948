package dev.glomers.runner.cli.help;

import static dev.glomers.runner.cli.help.Markup.item;
import static dev.glomers.runner.cli.help.Markup.paragraph;

import dev.glomers.checkers.text.Warning;
import dev.glomers.checkers.text.WordTable;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Labeled;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.archive.query.ArchiveIndex;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.help.HelpEntry.Section;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The entries of the names in results: metrics, outcomes, statuses, warnings, SQL tables and exit codes. */
public final class ResultEntries {
    private static final Section METRICS = new Section(Topic.METRICS, "metric", "metric", "Metrics");
    private static final Section STATUSES = new Section(Topic.STATUSES, "status", "status of a test", "Statuses");
    private static final Section OUTCOMES = new Section(Topic.STATUSES, "outcome", "outcome of a test", "Outcomes");
    private static final Section WARNINGS = new Section(Topic.WARNINGS, "warning", "warning", "Warnings");
    private static final Section TABLES = new Section(Topic.SQL, "sql", "table of glomers query", "SQL tables");
    private static final Section EXIT_CODES = new Section(Topic.EXIT_CODES, "exit-code", "exit code", "Exit codes");

    /** The comment above a view, and its name. */
    private static final Pattern VIEW = Pattern.compile("(?m)((?:^--.*\n)*)^create view (\\w+)");

    private ResultEntries() {}

    static List<HelpEntry> all() {
        List<HelpEntry> entries = new ArrayList<>();
        Stream.of(Metric.values()).forEach(metric -> entries.add(ofMetric(metric)));
        entries.addAll(described(STATUSES, "statuses.txt", CellStatus.values()));
        entries.addAll(described(OUTCOMES, "outcomes.txt", Outcome.values()));
        Map<String, String> warnings = WordTable.read(ResultEntries.class, "warnings.txt");
        Stream.of(Warning.Kind.values()).forEach(kind -> entries.add(ofWarning(kind, warnings)));
        VIEW.matcher(WordTable.text(ArchiveIndex.class, "views.sql"))
                .results()
                .forEach(view -> entries.add(ofView(view)));
        ExitCode.meanings().forEach((code, meaning) -> entries.add(EXIT_CODES.entry(code, meaning)));
        return entries;
    }

    public static String unit(Metric metric) {
        return metric.unit() == Metric.Unit.MILLIS ? "ms" : Names.of(metric.unit());
    }

    private static HelpEntry ofMetric(Metric metric) {
        String markdown = paragraph(metric.help())
                + item("Unit", unit(metric))
                + item("Better", metric.lessIsBetter() ? "less" : "more")
                + item("Name in reports", metric.words());
        String family = metric.label().split("\\.", -1)[0];
        return METRICS.entry(metric.label(), markdown)
                .withAliases(List.of(family, metric.words(), metric.label().replace("-per-", "/")));
    }

    private static List<HelpEntry> described(Section section, String resource, Labeled[] constants) {
        Map<String, String> texts = WordTable.read(ResultEntries.class, resource);
        return Stream.of(constants)
                .map(Labeled::label)
                .map(name -> section.entry(
                        name, Objects.requireNonNull(texts.get(name), resource + " needs a line for " + name)))
                .toList();
    }

    private static HelpEntry ofWarning(Warning.Kind kind, Map<String, String> texts) {
        String text = Objects.requireNonNull(texts.get(kind.label()), "warnings.txt needs a line for " + kind.label());
        String consequence = switch (kind.consequence()) {
            case FAILURE -> "The test fails.";
            case UNDECIDED -> "The test does not pass.";
            case REMARK -> "This changes no result.";
        };
        return WARNINGS.entry(kind.label(), text + " " + consequence);
    }

    private static HelpEntry ofView(MatchResult view) {
        String comment = view.group(1).replaceAll("(?m)^-- *", "").replaceAll("(?<=.)\n(?=[^-\n])", " ");
        return TABLES.entry(view.group(2), comment);
    }
}
