package dev.glomers.runner.report;

import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.AtomicFile;
import dev.glomers.runner.archive.CellDirectory;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.DirectoryName;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.report.command.RerunCommands;
import dev.glomers.runner.report.format.Bound;
import dev.glomers.runner.report.format.CheckedExpectation;
import dev.glomers.runner.report.format.SafeText;
import dev.glomers.runner.report.format.StatusMark;
import dev.glomers.runner.support.LookalikeNames;
import dev.glomers.runner.support.statistics.PassRate;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** {@code nodes/<name>.html}, a page for the author of each node. It has no links, and does not name other nodes. */
public record NodePage(Run run, NodeTable.Row row, List<Part> parts) {
    private static final int MAX_NAME_LENGTH = 60;
    /**
     * Names that are used as file names without changes. They have no capital letters, which some file systems ignore.
     */
    private static final Pattern PLAIN =
            Pattern.compile("(?!.*-[0-9a-f]{8}$)[\\p{Ll}\\p{Lo}\\p{N}_][\\p{Ll}\\p{Lo}\\p{M}\\p{N}_-]{0,59}");

    private static final int MAX_REASONS = 6;

    /** Relative to the run's directory; different for each name. */
    static String href(String node) {
        boolean isPlain =
                PLAIN.matcher(node).matches() && LookalikeNames.of(node).equals(node);
        String name = isPlain ? node : slug(node, "\\p{L}\\p{M}\\p{N}") + "-" + DirectoryName.hash(node);
        return Reports.NODE_PAGES + "/"
                + (canBeFile(name) ? name : slug(node, "a-z0-9") + "-" + DirectoryName.hash(node)) + ".html";
    }

    private static String slug(String node, String allowed) {
        String safe = LookalikeNames.of(node)
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^_" + allowed + "]+", "-")
                .replaceAll("^-+|-+$", "");
        int length = Math.min(MAX_NAME_LENGTH, safe.codePointCount(0, safe.length()));
        return safe.isEmpty() ? "node" : safe.substring(0, safe.offsetByCodePoints(0, length));
    }

    /** False for letters that Java can't write in the user's locale. */
    private static boolean canBeFile(String name) {
        try {
            return !Path.of(name).toString().isEmpty();
        } catch (InvalidPathException e) {
            return false;
        }
    }

    static void write(Run run, NodeTable table) {
        CellDirectory.create(run.directory().resolve(Reports.NODE_PAGES));
        for (NodeTable.Row row : table.rows()) {
            AtomicFile.write(run.directory().resolve(row.page()), Assets.render("node.jte", of(run, table, row)));
        }
    }

    private static NodePage of(Run run, NodeTable table, NodeTable.Row row) {
        List<Part> parts = new ArrayList<>();
        Map<String, String> told = new HashMap<>();
        for (int i = 0; i < table.challenges().size(); i++) {
            int column = i;
            String challenge = table.challenges().get(i).name();
            ChallengeResult result = row.slots().get(i);
            result.telling().ifPresent(cell -> {
                List<Limit> limits = cell.expectations().stream()
                        // The outcome already has the verdict.
                        .filter(expectation -> Metric.of(expectation.metric()).isPresent())
                        .map(expectation -> limit(cell, expectation, table, row, column))
                        .toList();
                List<String> reasons = reasons(result, challenge, told);
                parts.add(new Part(challenge, cell, result, reasons, limits, table.rate(column)));
            });
        }
        return new NodePage(run, row, parts);
    }

    /**
     * A reason that an earlier challenge already has, such as the output of a build, becomes a reference to that
     * challenge.
     */
    private static List<String> reasons(ChallengeResult result, String challenge, Map<String, String> told) {
        List<String> reasons = new ArrayList<>();
        for (CellRecord cell : result.cells()) {
            List<String> all = new ArrayList<>(List.of(cell.explanation()));
            cell.otherWarnings().forEach(warning -> all.add("warning: " + warning.text()));
            for (String reason : all) {
                String before = told.putIfAbsent(reason, challenge);
                if (!reason.isEmpty() && reasons.size() < MAX_REASONS && !challenge.equals(before)) {
                    String text = SafeText.at(reason, CellPage.MAX_TEXT_LENGTH);
                    reasons.add(before == null ? text : "The same as in " + before + ".");
                }
            }
        }
        return reasons.stream().distinct().toList();
    }

    private static Limit limit(
            CellRecord cell, CellRecord.ExpectationResult expectation, NodeTable table, NodeTable.Row row, int column) {
        Optional<Bound> limit = Bound.of(expectation).filter(bound -> bound.value() > 0);
        Optional<String> rank = limit.flatMap(bound -> {
            List<Double> others = table.rows().stream()
                    .filter(other -> !other.node().equals(row.node()))
                    .flatMap(other -> other.slots().get(column).figure(bound.metric()).stream())
                    .toList();
            return row.slots()
                    .get(column)
                    .figure(bound.metric())
                    .filter(any -> !others.isEmpty())
                    .map(own -> rank(bound.metric(), own, others));
        });
        return new Limit(CheckedExpectation.of(cell, expectation), rank.orElse(""));
    }

    private static String rank(Metric metric, double own, List<Double> others) {
        long worse = others.stream()
                .filter(other -> metric.lessIsBetter() ? other > own : other < own)
                .count();
        return "Better than %s of %s.".formatted(UnitFormat.count(worse), Plural.of(others.size(), "other"));
    }

    /** How many challenges the node passed, in a sentence or two. */
    public String headline() {
        PassRate rate = row.rate();
        String headline = rate.isEmpty() ? "Nothing was judged" : rate.passes() + " of " + rate.total() + " passed";
        for (StatusMark mark :
                List.of(StatusMark.UNBUILT, StatusMark.DISTURBED, StatusMark.MISSING, StatusMark.ABSENT)) {
            int count = marks().getOrDefault(mark, 0);
            String what = mark == StatusMark.DISTURBED ? "not judged" : mark.meaning();
            headline += count == 0 ? "" : ", " + count + " " + what;
        }
        return headline + ".";
    }

    public Map<StatusMark, Integer> marks() {
        return StatusMark.count(parts.stream().map(Part::cell).toList());
    }

    public List<RerunCommands> replays(Part part) {
        return part.cell().status().isStarted()
                ? RerunCommands.of(part.cell(), run.manifest(), run.directory())
                : List.of();
    }

    /** A challenge: the cell with the worst result, why the node failed, and how many of all nodes passed. */
    public record Part(
            String name,
            CellRecord cell,
            ChallengeResult result,
            List<String> reasons,
            List<Limit> limits,
            PassRate all) {
        public StatusMark mark() {
            return StatusMark.of(cell);
        }
    }

    /** @param rank how the measurement compares with those of the other nodes, which stay anonymous; may be empty */
    public record Limit(CheckedExpectation held, String rank) {}
}
