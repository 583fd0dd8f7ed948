package dev.glomers.checkers.evidence;

import dev.glomers.checkers.ResultMap;
import dev.glomers.checkers.drawing.Markup;
import dev.glomers.checkers.drawing.TextWidth;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.kafka.LogError;
import dev.glomers.checkers.kafka.LogView;
import dev.glomers.checkers.kafka.LogView.Pass;
import dev.glomers.checkers.picture.Operation;
import dev.glomers.checkers.text.UnitFormat;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Draws a kafka log around its first errors, with a column for each offset, its message and sender, and a row for each
 * polling client.
 */
final class LogPicture {
    private static final int MAX_OFFSETS = 18;
    private static final int BEFORE = 3;
    private static final int ROWS = 16;
    private static final int SENTENCES = 4;
    private static final int MARGIN = 14;
    private static final int LEFT = 200;
    private static final int ROW = 26;
    private static final int BOX = 22;
    private static final double NARROWEST = 54;

    private final String title;
    private final LogView log;
    private final List<String> words;
    private final Map<@Nullable Object, String> marks = new LinkedHashMap<>();
    private final List<Long> offsets;
    private final List<Pass> passes;
    private final double width;
    private final int top;
    private final Markup svg = new Markup();

    /** @param errors at least one */
    LogPicture(String title, LogView log, List<LogError> errors) {
        this.title = title;
        this.log = log;
        Map<String, String> sentences = new LinkedHashMap<>();
        LogError.distinct(errors).forEach(error -> sentences.putIfAbsent(error.mark(), error.words(log)));
        errors.forEach(error -> error.messages().forEach(message -> marks.putIfAbsent(message, error.mark())));
        words = sentences.values().stream().limit(SENTENCES).toList();
        offsets = window();
        passes = log.passes().stream().filter(this::isNear).toList();
        width = offsets.stream()
                .mapToDouble(offset -> TextWidth.CODE.of(message(offset)) + 12)
                .reduce(NARROWEST, Math::max);
        top = 46 + words.size() * EvidenceStyle.LINE;
    }

    private List<Long> window() {
        int size = log.messages().size();
        int first = marks.keySet().stream()
                .flatMap(message -> log.offsets(message).stream())
                .min(Comparator.naturalOrder())
                .map(offset -> log.messages().headMap(offset).size())
                .orElse(size);
        int from = Math.max(0, Math.min(first, size - MAX_OFFSETS + BEFORE) - BEFORE);
        return log.messages().keySet().stream().skip(from).limit(MAX_OFFSETS).toList();
    }

    private boolean isNear(Pass pass) {
        return !offsets.isEmpty()
                && pass.polled().firstKey() <= offsets.get(offsets.size() - 1)
                && pass.polled().lastKey() >= offsets.get(0);
    }

    String svg() {
        int rows = Math.min(ROWS, passes.size());
        int height = top + (rows + 4) * ROW + EvidenceStyle.LINE + 2 * MARGIN;
        EvidenceStyle.head(svg, title, words);
        name(0, "offset");
        name(1, "message");
        name(2, "sent by process");
        for (int i = 0; i < offsets.size(); i++) {
            column(offsets.get(i), LEFT + i * width, LEFT + (i + 0.5) * width);
        }
        for (int i = 0; i < rows; i++) {
            pass(passes.get(i), i + 4);
        }
        int left = passes.size() - rows;
        String more = left > 0 ? ", " + UnitFormat.count(left) + " more are left out" : "";
        String legend = "Each row is a client that polled from left to right" + more + ". ✗: it skipped this message.";
        svg.text("q", MARGIN, height - MARGIN, legend);
        double right = Math.max(640, LEFT + offsets.size() * width + MARGIN);
        return svg.file(title + ": " + String.join(" ", words), right, height, EvidenceStyle.CSS);
    }

    private void name(int row, String name) {
        svg.text("q e", LEFT - 8, y(row) + 15, name);
    }

    private void column(long offset, double left, double middle) {
        svg.text("q m", middle, y(0) + 15, offset);
        Set<String> found = new LinkedHashSet<>();
        List<String> senders = new ArrayList<>();
        String tooltip = "";
        for (Object message : log.messages().getOrDefault(offset, Set.of())) {
            Optional.ofNullable(marks.get(message)).ifPresent(found::add);
            Optional<Op> sender = log.sender(message);
            senders.add(sender.map(op -> op.shownProcess() + (op.type() == OpType.OK ? "" : "?"))
                    .orElse("nobody"));
            tooltip = sender.map(op -> new Operation(op, Optional.empty()).title())
                    .orElse(tooltip);
        }
        svg.add("<g><title>$</title><rect class='$' ", tooltip, found.isEmpty() ? "state" : "bad");
        svg.add("x='$' y='$' width='$' height='$'/>", left + 1, y(1), width - 2, BOX);
        svg.add("<text class='m$' x='$' ", found.isEmpty() ? "" : " wrong", middle);
        svg.add("y='$'>$</text></g>\n", y(1) + 15, message(offset));
        svg.text("q m", middle, y(2) + 15, String.join(", ", senders));
        svg.text("wrong m", middle, y(3) + 13, String.join(" ", found));
    }

    private void pass(Pass pass, int row) {
        Op first = pass.first();
        name(row, "polled by " + first.shownProcess() + ", " + UnitFormat.seconds(first.timeNanos()));
        for (int i = 0; i < offsets.size(); i++) {
            long offset = offsets.get(i);
            double middle = LEFT + (i + 0.5) * width;
            if (pass.polled().containsKey(offset)) {
                String message = ResultMap.text(pass.polled().get(offset));
                svg.add("<rect class='ok' x='$' y='$' ", LEFT + i * width + 1, y(row));
                svg.add("width='$' height='$'/>", width - 2, BOX);
                svg.text("m", middle, y(row) + 15, message);
            } else if (offset > pass.polled().firstKey()
                    && offset < pass.polled().lastKey()) {
                svg.add("<text class='wrong m' x='$' y='$'>✗</text>\n", middle, y(row) + 15);
            }
        }
    }

    private String message(long offset) {
        return log.messages().getOrDefault(offset, Set.of()).stream()
                .map(ResultMap::text)
                .collect(Collectors.joining(" or "));
    }

    private int y(int row) {
        return top + row * ROW;
    }
}
