package dev.glomers.runner.report;

import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CsvText;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.report.analysis.Parameter;
import dev.glomers.runner.report.analysis.Variation;
import dev.glomers.runner.report.format.Bound;
import dev.glomers.runner.report.format.Numbers;
import dev.glomers.runner.support.statistics.PassRate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The results of several people's nodes: a row for each node and a column for each challenge. */
public record NodeTable(List<Challenge> challenges, List<Row> rows) {
    /** Without it, Excel takes the text for Windows-1252. */
    private static final String BYTE_ORDER_MARK = "\ufeff";

    private static final List<String> OUR_COLUMNS = List.of("node", "passed", "judged");

    /** A case, or the parameters that distinguish a node's cells, with the metric of its first limit, if any. */
    public record Challenge(String name, @Nullable Metric metric) {}

    /** @param slots one for each challenge */
    public record Row(String node, List<ChallengeResult> slots) {
        /** How many of the judged challenges the node passed. */
        public PassRate rate() {
            return rateOf(slots);
        }

        public String page() {
            return NodePage.href(node);
        }
    }

    /** Empty if the run does not grade a class. */
    public static Optional<NodeTable> of(Run run) {
        return of(Variation.of(run));
    }

    static Optional<NodeTable> of(Variation variation) {
        return variation.isClass() ? ofAnyNodes(variation) : Optional.empty();
    }

    /** Also for designs, whose report shows no grades: scripts may read their {@code grades.csv}. */
    static Optional<NodeTable> ofAnyNodes(Variation variation) {
        return variation.nodes().map(node -> of(variation, node));
    }

    private static NodeTable of(Variation variation, Parameter node) {
        Map<String, String> questions = variation.questions();
        Function<CellRecord, String> question = cell -> questions.getOrDefault(cell.id(), cell.id());
        List<CellRecord> all = variation.cells();
        List<Challenge> challenges = new ArrayList<>();
        CellGroup.by(all, question).forEach((name, cells) -> challenges.add(new Challenge(name, limited(cells))));
        List<Row> rows = new ArrayList<>();
        CellGroup.by(all, node::of).forEach((name, cells) -> {
            Map<String, List<CellRecord>> own = CellGroup.by(cells, question);
            Stream<ChallengeResult> slots = challenges.stream()
                    .map(it -> new ChallengeResult(own.getOrDefault(it.name(), List.of()), it.metric()));
            rows.add(new Row(name, slots.toList()));
        });
        return new NodeTable(challenges, rows);
    }

    /** Ignores limits of 0, which have no measurement to show. */
    private static @Nullable Metric limited(List<CellRecord> cells) {
        return cells.stream()
                .flatMap(cell -> cell.expectations().stream())
                .flatMap(expectation -> Bound.of(expectation).stream())
                .filter(bound -> bound.value() > 0)
                .map(Bound::metric)
                .findFirst()
                .orElse(null);
    }

    /** How many of the judged nodes passed this challenge. */
    public PassRate rate(int column) {
        return rateOf(rows.stream().map(row -> row.slots().get(column)).toList());
    }

    private static PassRate rateOf(List<ChallengeResult> slots) {
        return new PassRate(
                (int) slots.stream().filter(ChallengeResult::isPassed).count(),
                (int) slots.stream().filter(slot -> !slot.rate().isEmpty()).count());
    }

    /** The nodes that passed all of their judged challenges, and have none that is still open. */
    public long perfect() {
        return rows.stream()
                .filter(row -> row.rate().isPerfect() && row.slots().stream().noneMatch(ChallengeResult::isOpen))
                .count();
    }

    /** {@code 4 of 30 nodes passed all that they handed in.} */
    public String headline() {
        return "%s of %s nodes passed all that they handed in."
                .formatted(UnitFormat.count(perfect()), UnitFormat.count(rows.size()));
    }

    /** The metric of each column: {@code 3d-efficient-I: msgs-per-op}. */
    public List<String> figures() {
        return challenges.stream()
                .filter(challenge -> challenge.metric() != null)
                .map(challenge ->
                        challenge.name() + ": " + Numbers.nameWithUnit(Objects.requireNonNull(challenge.metric())))
                .toList();
    }

    /** {@code grades.csv}: a row for each node, a column for each challenge, and the numbers of those that passed. */
    String csv() {
        List<Map<String, Object>> lines = new ArrayList<>();
        rows.forEach(row ->
                lines.add(line(row.node(), index -> row.slots().get(index).word(), row.rate())));
        List<PassRate> rates =
                IntStream.range(0, challenges.size()).mapToObj(this::rate).toList();
        int passed = rates.stream().mapToInt(PassRate::passes).sum();
        int judged = rates.stream().mapToInt(PassRate::total).sum();
        lines.add(line("all nodes", index -> rates.get(index).passes(), new PassRate(passed, judged)));
        return BYTE_ORDER_MARK + CsvText.table(lines);
    }

    private Map<String, Object> line(String node, IntFunction<Object> slot, PassRate all) {
        Map<String, Object> line = new LinkedHashMap<>();
        line.put("node", node);
        for (int index = 0; index < challenges.size(); index++) {
            String name = challenges.get(index).name();
            line.put(OUR_COLUMNS.contains(name) ? "challenge:" + name : name, slot.apply(index));
        }
        line.put("passed", all.passes());
        line.put("judged", all.total());
        return line;
    }
}
