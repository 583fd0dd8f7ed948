package dev.glomers.checkers.picture;

import dev.glomers.checkers.drawing.MarkStyle;
import dev.glomers.checkers.drawing.Markup;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.checkers.text.WordTable;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Creates timeline.html, with a column for each thread and a box for each operation, from top to bottom in the order of
 * the history. An operation with an unknown outcome can still take effect later, so a thin line leads from its box to
 * the end.
 *
 * @see <a
 *     href="https://github.com/jepsen-io/jepsen/blob/main/jepsen/src/jepsen/checker/timeline.clj">jepsen.checker.timeline</a>
 */
public final class Timeline {
    private static final int ROW = 18;
    private static final int GAP = 2;
    private static final int ROWS_PER_TIME = 5;
    private static final int FEW_COLUMNS = 6;
    private static final int MORE_COLUMNS = 12;
    /** The maximal number of operations, as in Jepsen. */
    static final int LIMIT = 10_000;

    private final Scene scene;
    private final List<Operation> all;
    private final List<Operation> drawn;
    private final boolean hasNemesis;
    private final Markup html = new Markup();
    /** The number of rows: one for each op of the history. */
    private final int rows;

    private Timeline(Scene scene) {
        this.scene = scene;
        this.all = Operation.of(scene.history());
        this.drawn = all.subList(0, Math.min(LIMIT, all.size()));
        this.rows =
                1 + drawn.stream().mapToInt(each -> each.last().index()).max().orElse(0);
        this.hasNemesis = all.stream().anyMatch(each -> !each.invocation().isClient());
    }

    public static String html(Scene scene) {
        return new Timeline(scene).draw();
    }

    private String draw() {
        html.page(scene.name() + ": timeline", WordTable.text(Timeline.class, "timeline.css") + columnStyle());
        header();
        columnHeads();
        html.add("<div class='board'><div class='times' style='height:$px'>\n", rows * ROW);
        times();
        html.add("</div><div class='ops' style='width:calc($*var(--w));height:$px'>\n", columns(), rows * ROW);
        scene.faultIntervals().forEach(this::fault);
        drawn.forEach(this::operation);
        return html.raw("</div></div>\n</body></html>\n").toString();
    }

    private String columnStyle() {
        int width = columns() <= FEW_COLUMNS ? 190 : columns() <= MORE_COLUMNS ? 150 : 112;
        StringBuilder css = new StringBuilder(":root{--w:" + width + "px}");
        for (int i = 1; i < columns(); i++) {
            css.append(".c%s,.r%s{left:calc(%s*var(--w))}".formatted(i, i, i));
        }
        return css.append(".ops .o{margin-left:3px}\n").toString();
    }

    private void header() {
        html.add("<header><h1>$: timeline</h1><p>$</p>\n", scene.name(), scene.details());
        if (drawn.size() < all.size()) {
            String shown = UnitFormat.count(drawn.size()) + " of " + UnitFormat.count(all.size());
            html.add("<p class='left-out'>Only the first $ operations are shown.</p>\n", shown);
        }
        html.raw("<p class='key'><span class='o ok'>ok</span><span class='o info'>? info: may have taken place, even"
                + " later</span><span class='o fail'>✗ fail: did not take place</span><span class='o invoke'>… did"
                + " not end</span></p></header>\n");
    }

    private void columnHeads() {
        html.raw("<div class='head'><div class='corner'>Time</div>");
        if (hasNemesis) {
            html.raw("<div><b>nemesis</b></div>");
        }
        SortedMap<Integer, Set<Integer>> processes = new TreeMap<>();
        scene.clientOperations().stream()
                .map(each -> each.invocation().process())
                .forEach(process -> processes
                        .computeIfAbsent(process % scene.concurrency(), thread -> new LinkedHashSet<>())
                        .add(process));
        for (int thread = 0; thread < scene.concurrency(); thread++) {
            Set<Integer> known = processes.getOrDefault(thread, Set.of(thread));
            String names = (known.size() == 1 ? "process " : "processes ")
                    + known.stream().map(String::valueOf).collect(Collectors.joining(", "));
            String node = scene.node(thread).orElse("");
            html.add("<div title='$'><b>$</b>$</div>", names + (node.isEmpty() ? "" : " to " + node), node, names);
        }
        html.raw("</div>\n");
    }

    private void times() {
        for (int row = 0; row < Math.min(rows, scene.history().size()); row += ROWS_PER_TIME) {
            String time = UnitFormat.seconds(scene.history().ops().get(row).timeNanos());
            html.add("<i style='top:$px'>$</i>\n", row * ROW, time);
        }
    }

    private void fault(FaultInterval interval) {
        int top = interval.start().invocation().index() * ROW;
        int end = interval.stop().map(each -> each.last().index()).orElse(rows);
        int height = Math.min(rows, end) * ROW - top;
        if (height > 0) {
            html.add("<div class='fault' style='top:$px;height:$px;", top, height);
            String colour = MarkStyle.colourOfFault(interval.index());
            html.add("background:$' title='$'></div>\n", colour, interval.description());
        }
    }

    private void operation(Operation operation) {
        Op asked = operation.invocation();
        int column = column(asked);
        int top = asked.index() * ROW;
        int last = operation.last().index();
        int height = Math.max(1, last - asked.index()) * ROW - GAP;
        String kind = asked.isClient() ? operation.type().label() : "nemesis";
        html.add("<a class='o c$ $$' id='i$' href='#i$' ", column, kind, height < ROW ? " flat" : "", last, last);
        html.add("style='top:$px;height:$px' title='$'>", top, height, operation.title());
        html.raw(asked.isClient() ? sign(operation.type()) : "");
        html.text(operation.brief()).raw("</a>\n");
        boolean isOpen = asked.isClient() && (operation.type() == OpType.INFO || operation.type() == OpType.INVOKE);
        int below = rows * ROW - top - height;
        if (isOpen && below > 0) {
            html.add("<div class='rest r$' style='top:$px;height:$px'></div>\n", column, top + height, below);
        }
    }

    private static String sign(OpType type) {
        return switch (type) {
            case OK -> "";
            case FAIL -> "✗ ";
            case INFO -> "? ";
            case INVOKE -> "… ";
        };
    }

    private int columns() {
        return scene.concurrency() + (hasNemesis ? 1 : 0);
    }

    private int column(Op op) {
        return op.isClient() ? op.process() % scene.concurrency() + (hasNemesis ? 1 : 0) : 0;
    }
}
