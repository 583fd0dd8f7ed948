package dev.glomers.checkers.evidence;

import dev.glomers.checkers.drawing.TextWidth;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.linearizable.LinearizabilityError;
import dev.glomers.checkers.linearizable.Linearizations.Step;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Computes the horizontal positions of the calls around an error, in the order of the history. Each call is wide enough
 * for its text, and for the moments at which it takes effect in the possible orders. Calls far from the error are not
 * shown.
 */
final class CallLayout {
    private static final double GAP = 14;
    private static final double BREAK = 34;
    private static final double PADDING = 9;
    private static final double NARROWEST_STATE = 24;

    private final LinearizabilityError object;
    final SortedSet<Integer> shown;
    final List<List<Moment>> orders;
    private final Map<Integer, Double> from = new LinkedHashMap<>();
    private final Map<Integer, Double> to = new LinkedHashMap<>();
    /** The positions at which calls are missing. */
    final List<Double> breaks = new ArrayList<>();

    private double end;

    /** The start or the end of a call. A call without a response ends after all others. */
    private record Edge(int call, boolean isEnd, int index) {}

    /** A call in one of the possible orders. It is not next if calls directly before it are not shown. */
    record Moment(int call, String state, String before, boolean isNext) {}

    /** @param depth how many of the last steps of each order to draw */
    CallLayout(LinearizabilityError object, double left, int depth) {
        this.object = object;
        this.shown = new TreeSet<>(object.witnesses());
        shown.add(object.refused());
        for (List<Step<String>> order : object.orders()) {
            int first = Math.max(0, order.size() - depth);
            order.stream().skip(first).forEach(step -> shown.add(step.call()));
        }
        this.orders = object.orders().stream().map(this::drawn).toList();
        arrange(left);
    }

    private List<Moment> drawn(List<Step<String>> order) {
        List<Moment> drawn = new ArrayList<>();
        String before = object.initial();
        boolean isNext = true;
        for (Step<String> step : order) {
            if (shown.contains(step.call())) {
                drawn.add(new Moment(step.call(), step.state(), before, isNext));
            }
            isNext = shown.contains(step.call());
            before = step.state();
        }
        return drawn;
    }

    private void arrange(double left) {
        List<Edge> edges = new ArrayList<>();
        for (int call = 0; call < object.calls().size(); call++) {
            LinearizabilityError.Done done = object.calls().get(call);
            edges.add(new Edge(call, false, done.invocation().index()));
            if (shown.contains(call)) {
                int last = done.completion().map(Op::index).orElse(Integer.MAX_VALUE);
                edges.add(new Edge(call, true, last));
            }
        }
        edges.sort(Comparator.comparing(Edge::index));
        end = left;
        boolean isBroken = false;
        for (Edge edge : edges) {
            if (!shown.contains(edge.call)) {
                isBroken = true;
                continue;
            }
            isBroken &= edge.index != Integer.MAX_VALUE;
            if (isBroken) {
                breaks.add(end + BREAK / 2);
            }
            end += isBroken ? BREAK : GAP;
            isBroken = false;
            if (edge.isEnd) {
                end = Math.max(end, endOf(edge.call));
            }
            (edge.isEnd ? to : from).put(edge.call, end);
        }
    }

    /** The leftmost possible position for the right edge of a call. */
    private double endOf(int call) {
        double text = TextWidth.CODE.of(object.calls().get(call).label());
        double minEnd = from(call) + text + 2 * PADDING + (call == object.refused() ? 2 * PADDING : 0);
        for (List<Moment> order : orders) {
            List<Double> moments = moments(order, call);
            minEnd = Math.max(minEnd, moments.isEmpty() ? 0 : moments.get(moments.size() - 1) + PADDING);
        }
        return minEnd;
    }

    /**
     * The moments at which calls take effect in an order, up to this one; empty if it is not there. The impossible call
     * comes last.
     */
    private List<Double> moments(List<Moment> order, int last) {
        List<Double> moments = new ArrayList<>();
        double next = 0;
        for (Moment each : order) {
            double moment = Math.max(from(each.call) + PADDING, next);
            moments.add(moment);
            next = moment + Math.max(NARROWEST_STATE, TextWidth.CODE.of(each.state) + PADDING);
            if (each.call == last) {
                return moments;
            }
        }
        moments.add(Math.max(from(last) + PADDING, next));
        return last == object.refused() ? moments : List.of();
    }

    /** The moments of all steps of an order, followed by that of the impossible call. */
    List<Double> moments(int order) {
        return moments(orders.get(order), object.refused());
    }

    double from(int call) {
        return from.getOrDefault(call, 0.0);
    }

    double to(int call) {
        return to.getOrDefault(call, 0.0);
    }

    double end() {
        return end;
    }
}
