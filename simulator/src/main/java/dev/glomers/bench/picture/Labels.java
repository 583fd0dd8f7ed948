package dev.glomers.bench.picture;

import dev.glomers.checkers.drawing.TextWidth;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Puts texts beside the starts of arrows. Shortens them so that none covers another one. spacetime.js has the same
 * rules.
 */
final class Labels {
    private static final double GAP = 8;
    private static final double HEIGHT = 11;

    private final TextWidth textWidth;
    /** The texts that are drawn already, by height. */
    private final NavigableMap<Double, List<Label>> others = new TreeMap<>();

    private final List<Label> all = new ArrayList<>();

    /** @param x where the text starts, or where it ends if it is on the left of its arrow */
    record Label(double x, double y, boolean isLeft, String text) {}

    Labels(TextWidth textWidth) {
        this.textWidth = textWidth;
    }

    void keepClearOf(double x, double y, String text) {
        others.computeIfAbsent(y, each -> new ArrayList<>()).add(new Label(x, y, false, text));
    }

    void add(double x, double y, boolean isLeft, String text, double width) {
        double room = Math.min(width, textWidth.of(text));
        List<Label> near = others.subMap(y - HEIGHT, false, y + HEIGHT, false).values().stream()
                .flatMap(List::stream)
                .toList();
        for (Label other : near) {
            double left = other.x;
            double right = other.x + width(other);
            boolean isInWay = isLeft ? left < x && right > x - room : right > x && left < x + room;
            if (isInWay) {
                room = Math.min(room, (isLeft ? x - right : left - x) - GAP / 2);
            }
        }
        all.add(new Label(x, y, isLeft, textWidth.cut(text, room)));
    }

    /** The labels for which there is room, row by row. */
    List<Label> placed() {
        all.sort(Comparator.comparing(Label::y).thenComparing(Label::x));
        for (int i = 1; i < all.size(); i++) {
            Label one = all.get(i - 1);
            Label next = all.get(i);
            double room = next.x - one.x - GAP;
            if (one.y != next.y || one.isLeft && !next.isLeft) {
                continue;
            }
            if (one.isLeft) {
                all.set(i, with(next, room));
            } else if (!next.isLeft) {
                all.set(i - 1, with(one, room));
            } else if (width(one) + width(next) > room) {
                all.set(i - 1, with(one, Math.max(room / 2, room - width(next))));
                all.set(i, with(next, room - width(all.get(i - 1))));
            }
        }
        return all.stream().filter(label -> !label.text.isEmpty()).toList();
    }

    private double width(Label label) {
        return textWidth.of(label.text);
    }

    private Label with(Label label, double width) {
        return new Label(label.x, label.y, label.isLeft, textWidth.cut(label.text, width));
    }
}
