package dev.glomers.bench.picture;

import dev.glomers.bench.picture.Moment.Kind;
import dev.glomers.bench.picture.RepeatedRounds.Repeat;
import dev.glomers.bench.picture.Spacetime.Arrow;
import dev.glomers.bench.picture.Spacetime.Bar;
import dev.glomers.bench.picture.Spacetime.Down;
import dev.glomers.bench.sim.Packet;
import dev.glomers.checkers.drawing.Markup;
import dev.glomers.checkers.drawing.TextWidth;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.checkers.text.WordTable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Draws a run as a still picture: all of a small run for a README or a talk, and the beginning of a large one. */
final class SpacetimeSheet {
    static final int MAX_MESSAGES = 100;
    private static final int MAX_LANES = 12;
    private static final int ROW = 24;
    /** A row is labelled with the time of its first event, so its other events must not be much later. */
    private static final long MAX_ROW_NANOS = 100_000_000;

    private static final int LEFT = 76;
    private static final int WIDTH = 900;
    private static final int DETAILED_WIDTH = 1_300;
    private static final int WIDEST = 240;
    private static final TextWidth TEXT = new TextWidth(6.1);
    private static final TextWidth HEAD_TEXT = new TextWidth(7.8);
    private static final int LINE = 14;
    private static final int NARROWEST = 560;
    private static final double NARROWEST_LANE = 62;
    /** The arrow of a lost message ends so far before the line of its receiver. */
    private static final int LOST_GAP = 12;

    private static final int MAX_LINES = 4;
    private static final int VALUE = 80;
    private static final String STYLE = WordTable.text(SpacetimeSheet.class, "sheet.css");
    /** The limit with the messages of repeated rounds, which are not drawn. */
    private static final int MAX_IN_ROUNDS = 1_000;
    /** The number of rows after which a tall picture repeats the names of the lanes. */
    private static final int ROWS_PER_HEAD = 45;
    /** The minimal room for a label, even if its arrow is shorter. */
    private static final int SHORTEST = 50;

    private final Spacetime run;
    private final RepeatedRounds repeatedRounds;
    private final Markup svg = new Markup();
    private final Labels labels = new Labels(TEXT);
    private final double pitch;
    private int top;
    /** Whether the picture also has the nodes without events, and all details of a message in its tooltip. */
    private final boolean isDetailed;
    /** The column of each lane. Lanes without events have none. */
    private final Map<Integer, Integer> columns = new TreeMap<>();
    /** The row of each event, before repeated rounds are removed. */
    private final int[] rows;
    /** The texts of ops. They are drawn last, on top of the arrows of other clients. */
    private final Markup texts = new Markup();

    private SpacetimeSheet(Spacetime run, boolean isDetailed) {
        this.run = run;
        this.isDetailed = isDetailed;
        TreeSet<Integer> busy = new TreeSet<>();
        run.bars.forEach(bar -> busy.add(bar.lane()));
        run.arrows.forEach(arrow -> busy.addAll(List.of(arrow.src(), arrow.dest())));
        run.downs.forEach(outage -> busy.add(outage.lane()));
        run.notes.forEach(note -> busy.add(note.at().lane()));
        IntStream.range(0, run.participants.lanes().size())
                .filter(lane -> isDetailed || busy.contains(lane))
                .forEach(lane -> columns.put(lane, columns.size()));
        double room = ((isDetailed ? DETAILED_WIDTH : WIDTH) - LEFT) / (double) Math.max(1, columns.size());
        this.pitch = Math.max(NARROWEST_LANE, Math.min(WIDEST, room));
        this.rows = rows();
        this.repeatedRounds = new RepeatedRounds(run.arrows, rows);
    }

    /** Creates spacetime.svg. Empty if the run is too large. */
    static Optional<String> svg(Spacetime run) {
        if (run.arrows.size() > MAX_IN_ROUNDS) {
            return Optional.empty();
        }
        SpacetimeSheet sheet = new SpacetimeSheet(run, false);
        long messages = run.arrows.stream().filter(sheet::isShown).count();
        return messages <= MAX_MESSAGES && sheet.columns.size() <= MAX_LANES
                ? Optional.of(sheet.draw())
                : Optional.empty();
    }

    /** Creates messages.svg, of any size. */
    static String detailed(Spacetime run) {
        return new SpacetimeSheet(run, true).draw();
    }

    /**
     * An event joins the current row if it is close in time, its lane is free, and it receives no message of the row.
     * spacetime/layout.js does the same, with gaps.
     */
    private int[] rows() {
        Map<Moment, Moment> sentAt = new LinkedHashMap<>();
        run.arrows.forEach(arrow -> sentAt.put(arrow.to(), arrow.from()));
        int[] rowOf = new int[run.moments.size()];
        Map<Integer, Kind> taken = new TreeMap<>();
        int row = 0;
        long rowNanos = 0;
        for (Moment moment : run.moments) {
            int lane = moment.lane();
            Kind kind = moment.kind();
            Moment sent = sentAt.get(moment);
            boolean isAlone = taken.containsKey(Moment.EVERYWHERE) || lane == Moment.EVERYWHERE && !taken.isEmpty();
            // An op and its request can share a row, and so can the reply and the end of the op.
            boolean isCovered = taken.containsKey(lane) && !(isClient(lane) && areOne(taken.get(lane), kind));
            boolean isLate = !taken.isEmpty() && moment.timeNanos() - rowNanos > MAX_ROW_NANOS;
            if (isAlone || isCovered || isLate || sent != null && rowOf[sent.index()] == row) {
                row++;
                taken.clear();
            }
            if (taken.isEmpty()) {
                rowNanos = moment.timeNanos();
            }
            taken.put(lane, kind);
            rowOf[moment.index()] = row;
        }
        return rowOf;
    }

    private boolean isShown(Arrow arrow) {
        return !repeatedRounds.isLeftOut(rows[arrow.from().index()]);
    }

    private static boolean areOne(@Nullable Kind before, Kind kind) {
        return before == Kind.INVOKED && kind == Kind.SENT || before == Kind.RECEIVED && kind == Kind.COMPLETED;
    }

    private boolean isClient(int lane) {
        return lane != Moment.EVERYWHERE && run.participants.lanes().get(lane).kind() == Participants.Kind.CLIENT;
    }

    private int column(int lane) {
        return columns.getOrDefault(lane, 0);
    }

    private double x(int lane) {
        return LEFT + (column(lane) + 0.5) * pitch;
    }

    private double y(Moment moment) {
        int last = rows.length == 0 ? 0 : rows[rows.length - 1] + 1;
        int row = moment == Moment.NEVER ? last : rows[moment.index()];
        return top + repeatedRounds.shown(row) * (double) ROW;
    }

    private double right() {
        return LEFT + columns.size() * pitch;
    }

    private String draw() {
        List<String> words = words();
        top = 44 + 16 * words.size() + ROW;
        double bottom = y(Moment.NEVER) + ROW / 2.0;
        for (int line = 0; line < words.size(); line++) {
            svg.text(run.findings.isEmpty() ? "h" : "h x", 14, 24 + 16 * line, words.get(line));
        }
        shades();
        columns.keySet().forEach(lane -> lane(lane, bottom));
        heads(top);
        run.downs.forEach(this::outage);
        run.bars.forEach(this::bar);
        run.arrows.stream().filter(this::isShown).forEach(this::arrow);
        svg.add("$", texts);
        run.notes.forEach(note -> svg.text(
                "halo m b",
                x(note.at().lane()),
                y(note.at()) + 4,
                TEXT.cut(note.line().text(), 2 * pitch)));
        repeatedRounds.repeats().forEach(this::repeat);
        labels.placed()
                .forEach(label -> svg.text(label.isLeft() ? "halo e" : "halo", label.x(), label.y(), label.text()));
        times();
        for (double y = top + ROWS_PER_HEAD * ROW; y < bottom - ROW; y += ROWS_PER_HEAD * ROW) {
            heads(y);
        }
        return svg.file(String.join(" ", words), (int) Math.max(right() + 12, NARROWEST), bottom + 8, STYLE);
    }

    /** The picture's heading: the first finding, or the name of the run; and what the picture leaves out. */
    private List<String> words() {
        String text = run.findings.isEmpty()
                ? run.scene.name() + ": " + run.scene.details()
                : "✗ " + run.findings.get(0).words();
        List<String> lines = HEAD_TEXT.wrap(text, Math.max(right(), NARROWEST));
        return Stream.concat(lines.stream().limit(MAX_LINES), run.leftOut.stream())
                .toList();
    }

    private void shades() {
        run.shades.forEach(shade -> {
            svg.box("fault", LEFT - 4, y(shade.from()), right() - LEFT + 8, y(shade.to()) - y(shade.from()));
            String what = shade.fault().fault().name() + " " + shade.text();
            svg.text("halo", LEFT, y(shade.from()) + 4, TEXT.cut(what, right() - LEFT));
        });
    }

    private void lane(int index, double bottom) {
        svg.add("<path class='$' d='M$ $V$'/>", isNode(index) ? "node" : "lane", x(index), top - ROW / 2.0, bottom);
    }

    private void heads(double y) {
        for (int lane : columns.keySet()) {
            String style = (isNode(lane) ? "m b" : "m q") + (y == top ? "" : " halo");
            svg.text(
                    style,
                    x(lane),
                    y - ROW / 2.0 - 6,
                    run.participants.lanes().get(lane).title());
        }
    }

    private boolean isNode(int lane) {
        return run.participants.lanes().get(lane).kind() == Participants.Kind.NODE;
    }

    private void outage(Down outage) {
        double x = x(outage.lane());
        double from = y(outage.from());
        double to = y(outage.to());
        svg.add("<path class='gap' d='M$ $V$'/><path class='down' d='M$ $V$'/>", x, from, to, x, from, to);
        svg.add("<text class='halo x' x='$' y='$'>✕ $</text>\n", x + 6, from + 4, outage.what());
    }

    private void bar(Bar bar) {
        List<Op> blamed = run.findings.stream()
                .limit(1)
                .flatMap(finding -> finding.ops().stream())
                .toList();
        int index = blamed.indexOf(bar.operation().last());
        OpType type = bar.operation().type();
        String kind = type == OpType.INVOKE ? "none" : type.label();
        double x = x(bar.lane()) - half();
        double top = y(bar.from()) - ROW * 0.42;
        double height = y(bar.to()) + ROW * 0.42 - top;
        svg.add("<rect class='$$' x='$' y='$' ", kind, index < 0 ? "" : " blamed", x, top);
        svg.add("width='$' height='$' rx='3'/>", 2 * half(), height);
        double width = 2 * half() - 10;
        List<String> asked = TEXT.wrap(name(index) + EventText.asked(bar.operation(), VALUE), width);
        List<String> got = TEXT.wrap(end(bar), width);
        int room = (int) (height / LINE);
        int forGot = Math.min(got.size(), Math.max(1, room - asked.size()));
        text(kind, asked, Math.max(1, room - forGot), x + 6, top + LINE);
        text(kind, got, forGot, x + 6, top + height - 6 - (forGot - 1) * LINE);
    }

    /** The checker's name for an op of the first finding, such as T1, or else a mark. */
    private String name(int index) {
        if (index < 0) {
            return "";
        }
        boolean isNamed = run.findings.get(0).words().contains("T1");
        return isNamed ? "T" + (index + 1) + " " : index == 0 ? "✗ " : "• ";
    }

    private static String end(Bar bar) {
        String got = EventText.got(bar.operation(), VALUE);
        return switch (bar.operation().type()) {
            case OK -> got.isEmpty() ? "→ ok" : "→ " + got;
            case FAIL -> "✗ failed";
            case INFO -> "? unknown";
            case INVOKE -> "… did not end";
        };
    }

    /** @param max the number of lines for which there is room */
    private void text(String kind, List<String> lines, int max, double x, double y) {
        for (int i = 0; i < Math.min(max, lines.size()); i++) {
            String line = lines.get(i) + (i == max - 1 && max < lines.size() ? "…" : "");
            texts.text("halo on-" + kind, x, y + i * LINE, line);
            labels.keepClearOf(x, y + i * LINE, line);
        }
    }

    /** Half the width of a bar. */
    private double half() {
        return pitch / 2 - 5;
    }

    private void arrow(Arrow arrow) {
        boolean isLost = arrow.to() == Moment.NEVER;
        int side = x(arrow.dest()) >= x(arrow.src()) ? 1 : -1;
        double fromX = x(arrow.src()) + (isClient(arrow.src()) ? side * half() : 0);
        double toX = x(arrow.dest()) - (isClient(arrow.dest()) ? side * half() : 0);
        double fromY = y(arrow.from());
        double toY = isLost ? fromY + ROW / 2.0 : y(arrow.to());
        toX -= isLost ? side * LOST_GAP : 0;
        String kind = isLost ? "lost" : kind(arrow);
        boolean isToItself = arrow.src() == arrow.dest();
        Markup way = isToItself
                ? new Markup().add("c40 0 40 $ 0 $", toY - fromY, toY - fromY)
                : new Markup().add("L$ $", toX, toY);
        Markup tooltip = isDetailed ? new Markup().add("<title>$</title>", details(arrow)) : new Markup();
        svg.add("<path class='a $' d='M$ $$'>$</path>", kind, fromX, fromY, way, tooltip);
        double angle = isToItself ? 180 : Math.toDegrees(StrictMath.atan2(toY - fromY, toX - fromX));
        String tip = isLost ? "M-4-4L4 4M-4 4L4-4" : "M0 0L-9-4V4z";
        svg.add("<path class='$' transform='translate($ $) ", isLost ? "cross" : "t " + kind, toX, toY);
        svg.add("rotate($)' d='$'/>", angle, tip);
        if (isClient(arrow.src()) && Math.abs(column(arrow.src()) - column(arrow.dest())) > 1) {
            // This label would cover another client's op, and the op of its own client has the same text.
            return;
        }
        double length = Math.max(Math.abs(toX - fromX), SHORTEST) - 12;
        String text = EventText.message(arrow.message().packet());
        labels.add(fromX + side * 6.0, fromY - 5, side < 0, text, length);
    }

    private String kind(Arrow arrow) {
        boolean isOfClient = isClient(arrow.src()) || isClient(arrow.dest());
        boolean isOfNodes = isNode(arrow.src()) && isNode(arrow.dest());
        String type = arrow.message().packet().type();
        return type.equals("error") ? "error" : isOfClient ? "client" : isOfNodes ? "" : "service";
    }

    private static String details(Arrow arrow) {
        Packet packet = arrow.message().packet();
        long sentNanos = arrow.from().timeNanos();
        long receivedNanos = arrow.to().timeNanos();
        String end = arrow.to() == Moment.NEVER
                ? "never received"
                : "received at " + UnitFormat.seconds(receivedNanos) + ", after "
                        + UnitFormat.millis(receivedNanos - sentNanos);
        return packet.src() + " → " + packet.dest() + "\n" + EventText.line(packet) + "\nsent at "
                + UnitFormat.seconds(sentNanos) + "\n" + end;
    }

    private void repeat(Repeat repeat) {
        long end = run.moments.stream()
                .filter(moment -> rows[moment.index()] < repeat.to())
                .mapToLong(Moment::timeNanos)
                .max()
                .orElse(0);
        double y = top + repeatedRounds.shown(repeat.from()) * (double) ROW;
        double middle = (LEFT + right()) / 2;
        svg.add("<path class='gap' d='M$ $H$'/>", LEFT - 4, y, right() + 4);
        svg.add("<text class='halo q m' x='$' y='$'>⋯ $ more rounds like this, ", middle, y + 4, repeat.times());
        svg.add("until $</text>\n", UnitFormat.millis(end));
    }

    private void times() {
        String last = "";
        int row = -1;
        for (Moment moment : run.moments) {
            String time = UnitFormat.millis(moment.timeNanos());
            if (rows[moment.index()] != row && !time.equals(last) && !repeatedRounds.isLeftOut(rows[moment.index()])) {
                last = time;
                row = rows[moment.index()];
                svg.text("q e", LEFT - 10, y(moment) + 4, time);
            }
        }
    }
}
