package dev.glomers.checkers.evidence;

import dev.glomers.checkers.ResultMap;
import dev.glomers.checkers.drawing.Markup;
import dev.glomers.checkers.drawing.TextWidth;
import dev.glomers.checkers.elle.TransactionAnomaly;
import dev.glomers.checkers.elle.TransactionAnomaly.Reason;
import dev.glomers.checkers.text.UnitFormat;
import java.util.ArrayList;
import java.util.List;

/**
 * Draws an anomaly: a row for each transaction, with its operations, and arrows with reasons to the transactions that
 * come later.
 */
final class AnomalyPicture {
    private static final int MARGIN = 14;
    private static final int TITLE = 66;
    private static final int ROW = 74;
    private static final int BOX = 24;
    private static final int PADDING = 7;
    private static final int FIRST = 150;
    private static final int NARROWEST = 640;

    private final TransactionAnomaly anomaly;
    private final double right;
    private final List<String> words;
    private final int top;
    private final Markup svg = new Markup();
    /** For each transaction, the left edges of its operations, followed by the right edge of the last one. */
    private final List<double[]> lefts = new ArrayList<>();

    AnomalyPicture(TransactionAnomaly anomaly) {
        this.anomaly = anomaly;
        double widest = NARROWEST;
        for (TransactionAnomaly.Txn txn : anomaly.txns()) {
            double[] positions = new double[txn.steps().size() + 1];
            positions[0] = FIRST;
            for (int i = 0; i < txn.steps().size(); i++) {
                positions[i + 1] = positions[i] + TextWidth.CODE.of(txn.text(i)) + 2 * PADDING;
            }
            lefts.add(positions);
            widest = Math.max(widest, positions[txn.steps().size()]);
        }
        for (int i = 0; i < anomaly.reasons().size(); i++) {
            Reason reason = anomaly.reasons().get(i);
            widest = Math.max(widest, label(i) + TextWidth.CODE.of(reason.kind() + ": " + reason.words()));
        }
        right = widest + MARGIN;
        words = TextWidth.PROSE.wrap(anomaly.words(), right - MARGIN);
        top = TITLE + words.size() * EvidenceStyle.LINE;
    }

    String svg() {
        EvidenceStyle.head(svg, anomaly.name(), words);
        for (int i = 0; i < anomaly.txns().size(); i++) {
            txn(i);
        }
        for (int i = 0; i < anomaly.reasons().size(); i++) {
            arrow(i);
        }
        int height = top + anomaly.txns().size() * ROW - (anomaly.isCycle() ? 0 : ROW - BOX) + MARGIN;
        String title = anomaly.name() + ": " + anomaly.words();
        return svg.file(title, right + 2 * MARGIN, height, EvidenceStyle.CSS);
    }

    private void txn(int position) {
        TransactionAnomaly.Txn txn = anomaly.txns().get(position);
        double[] positions = lefts.get(position);
        double y = y(position);
        String process = ResultMap.text(ResultMap.get(txn.op(), "process"));
        String time =
                ResultMap.get(txn.op(), "time") instanceof Long nanos && nanos >= 0 ? UnitFormat.seconds(nanos) : "";
        svg.add("<text x='$' y='$'><tspan class='tell'>T$</tspan>", MARGIN, y + 10, position + 1);
        svg.add("<tspan class='q'> process $</tspan></text>\n", process);
        svg.add("<text class='q' x='$' y='$'>$", MARGIN, y + 24, time);
        svg.add("$</text>\n", txn.type().equals("ok") ? "" : " " + txn.type());
        for (int i = 0; i < txn.steps().size(); i++) {
            svg.add("<rect class='$' x='$' y='$' ", txn.type(), positions[i], y);
            svg.add("width='$' height='$'/>", positions[i + 1] - positions[i], BOX);
            svg.add("<text class='m$' x='$' ", anomaly.isPart(position, i) ? " tell" : "", middle(position, i));
            svg.add("y='$'>$</text>\n", y + 16, txn.text(i));
        }
    }

    private void arrow(int position) {
        Reason reason = anomaly.reasons().get(position);
        int next = (position + 1) % anomaly.txns().size();
        double start = middle(position, reason.from());
        double end = middle(next, reason.to());
        double y = y(position) + BOX;
        boolean isBack = next <= position;
        svg.add("<path class='edge$' d='M$ $", reason.isOfData() ? "" : " order", start, y);
        if (isBack) {
            svg.add("V$H$", y + ROW / 2.0 - 8, right).add("V$H$V$'/>", top - 22, end, top - 6);
        } else {
            svg.add("L$ $'/>", end, y(next) - 6);
        }
        svg.add("<path class='tip' d='M$ $", end, y(next)).add("l-4-8h8z'/>\n");
        svg.add("<text x='$' y='$'>", label(position), y + ROW / 2.0 - (isBack ? 14 : 8));
        svg.add("<tspan class='tell'>$</tspan>: $</text>\n", reason.kind(), reason.words());
    }

    /** The position of the reason, beside the arrow. */
    private double label(int position) {
        Reason reason = anomaly.reasons().get(position);
        double start = middle(position, reason.from());
        boolean isBack = position == anomaly.txns().size() - 1;
        return 10 + (isBack ? start : Math.max(start, middle(position + 1, reason.to())));
    }

    /** The middle of an operation. For an arrow about the whole transaction, a position near the start of its row. */
    private double middle(int txn, int step) {
        double[] positions = lefts.get(txn);
        return step < 0 || step + 1 >= positions.length
                ? positions[0] + 12
                : (positions[step] + positions[step + 1]) / 2;
    }

    private double y(int position) {
        return top + position * ROW;
    }
}
