package dev.glomers.bench.serial;

import dev.glomers.bench.nemesis.point.Point;
import dev.glomers.bench.nemesis.point.Points;
import dev.glomers.bench.nemesis.point.Statement;
import dev.glomers.checkers.text.Plural;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** What happens during the requests of a pair, as lines for the explanation of a failure. */
final class Steps {
    private static final int MAX_LINES = 26;

    private final List<Line> lines = new ArrayList<>();
    private final Map<String, Integer> connections = new TreeMap<>();

    /** @param importance the least important lines are left out of a long list */
    private record Line(String text, int importance) {}

    void add(String event) {
        lines.add(new Line(event, 2));
    }

    /** Nothing on the wire says which request a statement belongs to, so the line names its connection. */
    void add(Points.Passage passage) {
        Statement statement = passage.statement();
        if (passage.point().kind() == Point.Kind.REQUEST && !statement.isPing()) {
            connections.putIfAbsent(passage.connection(), connections.size() + 1);
            String text = "  %s → %s #%s: %s"
                    .formatted(
                            passage.node(),
                            passage.server(),
                            connections.get(passage.connection()),
                            statement.summary());
            lines.add(new Line(text, statement.mayWrite() ? 1 : 0));
        }
    }

    int count() {
        return lines.size();
    }

    List<String> lines() {
        List<Integer> shown = IntStream.range(0, lines.size())
                .boxed()
                .sorted(Comparator.comparing((Integer index) -> -lines.get(index).importance)
                        .thenComparing(this::distanceToWrite))
                .limit(MAX_LINES)
                .sorted()
                .toList();
        List<String> texts = new ArrayList<>(
                shown.stream().map(index -> lines.get(index).text).toList());
        if (shown.size() < lines.size()) {
            texts.add("(without " + Plural.of(lines.size() - shown.size(), "further statement") + ")");
        }
        return texts;
    }

    /** The read that a race makes stale usually comes shortly before a write. */
    private long distanceToWrite(int index) {
        return lines.subList(index, lines.size()).stream()
                .limit(MAX_LINES)
                .takeWhile(line -> line.importance == 0)
                .count();
    }
}
