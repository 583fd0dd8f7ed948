package dev.glomers.checkers.warning;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.elle.StrictReads;
import dev.glomers.checkers.history.ClientAssignment;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.checkers.text.Warning;
import dev.glomers.checkers.text.Warning.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The warnings about a history that hold whichever checker judges it. {@link CheckerWarnings} has those that depend on
 * the checker.
 */
public final class HistoryWarnings {
    private static final int MAX_SHOWN = 120;
    /** One ok op in so many is few. */
    private static final int FEW = 20;

    private static final long LARGE_OFFSET = 10_000_000;

    private static final Pattern TIMEOUT = Pattern.compile("(?i)time.{0,2}out");

    private HistoryWarnings() {}

    public static List<Warning> of(History history) {
        List<Warning> warnings = new ArrayList<>(onResponses(history));
        UnsentValues.remark(history).ifPresent(text -> warnings.add(new Warning(Kind.UNCHECKED_ANOMALY, text)));
        onFewResults(history).ifPresent(warnings::add);
        return warnings;
    }

    /** The warnings that can fail a test, which even a search with thousands of tests needs. */
    public static List<Warning> onResponses(History history) {
        List<Warning> warnings = new ArrayList<>(onMalformedResponses(history));
        onLargeOffsets(history).ifPresent(warnings::add);
        return warnings;
    }

    /** Reports the responses and the errors that do not have the form which Maelstrom's protocol demands. */
    public static List<Warning> onMalformedResponses(History history) {
        return Stream.concat(MalformedReplies.of(history).stream(), ErrorReplies.withoutCode(history).stream())
                .map(text -> new Warning(Kind.MALFORMED_RESPONSE, text))
                .toList();
    }

    /** Jepsen's checker of logs fills a vector up to the largest offset of each key, and a vector's index is an int. */
    private static Optional<Warning> onLargeOffsets(History history) {
        long largest = history.clientOps()
                .filter(op -> op.isOk("send"))
                .mapToLong(op -> Edn.at(op.value(), 0, 2, 0) instanceof Long offset ? offset : 0)
                .max()
                .orElse(0);
        if (largest < LARGE_OFFSET) {
            return Optional.empty();
        }
        boolean isTooLarge = largest > Integer.MAX_VALUE;
        Sentences advice = new Sentences(
                "A send got the offset " + largest + ". Offsets may have gaps, but Maelstrom's checker needs time"
                        + " and memory in proportion to the largest one, and "
                        + (isTooLarge ? "cannot finish" : "may never finish"),
                "count the offsets of each key from 0, instead of taking them from a clock");
        return Optional.of(new Warning(isTooLarge ? Kind.BREAKS_MAELSTROM : Kind.LARGE_OFFSETS, "", advice));
    }

    /**
     * Reports nodes that stopped answering in a history without faults.
     *
     * @param nodes the nodes that serve clients. If they are unknown, there is only a report if all of them stopped
     */
    public static List<Warning> onSilence(History history, List<String> nodes, int concurrency) {
        int count = Math.max(1, nodes.size());
        long[] heard = new long[count];
        long[] unanswered = new long[count];
        ClientAssignment clients = new ClientAssignment(nodes, concurrency);
        long end = 0;
        for (Op op : history.nemesisOps().isEmpty() ? history.ops() : List.<Op>of()) {
            int node = nodes.isEmpty() ? 0 : nodes.indexOf(clients.nodeOfProcess(op.process()));
            end = Math.max(end, op.timeNanos());
            boolean isLate = op.type() == OpType.FAIL
                    && TIMEOUT.matcher(op.extra().toString()).find();
            if (op.type() == OpType.INVOKE) {
                unanswered[node]++;
            } else if (op.type() != OpType.INFO && !isLate) {
                heard[node] = op.timeNanos();
                unanswered[node] = 0;
            }
        }
        long whole = end;
        return IntStream.range(0, count)
                .filter(i -> unanswered[i] > 2 && heard[i] > 0 && heard[i] < whole - whole / FEW)
                .mapToObj(i -> (nodes.isEmpty() ? "The system" : "Node " + nodes.get(i))
                        + " gave no definite response after "
                        + UnitFormat.seconds(heard[i]) + " of " + UnitFormat.seconds(whole) + ", and the history"
                        + " records no fault: the verdict says nothing about the last " + Plural.of(unanswered[i], "op")
                        + ".")
                .map(text -> new Warning(Kind.UNANSWERED, text))
                .toList();
    }

    /** Warns if nearly no op was ok: a verdict on the others proves little. */
    public static Optional<Warning> onFewResults(History history) {
        long asked =
                history.clientOps().filter(op -> op.type() == OpType.INVOKE).count();
        long ok = history.clientOps().filter(op -> op.type() == OpType.OK).count();
        return ok == 0 || ok * FEW > asked
                ? Optional.empty()
                : Optional.of(new Warning(
                        Kind.FEW_RESULTS,
                        "Only " + ok + " of " + Plural.of(asked, "op")
                                + " succeeded, so the verdict says very little."));
    }

    /** Reports replies to transactions that have other steps than the request. */
    public static Optional<String> onMismatchedAnswers(History history) {
        List<Op> mismatched;
        try {
            mismatched = history.has("txn") ? StrictReads.mismatched(history) : List.of();
        } catch (IllegalArgumentException e) {
            // Not transactions over lists or registers: the checker reports that.
            return Optional.empty();
        }
        return mismatched.stream().findFirst().map(first -> {
            Object asked = history.invocation(first).map(Op::value).orElse(null);
            return mismatched.size() + (mismatched.size() == 1 ? " reply does" : " replies do")
                    + " not match the request, the first one at index " + first.shownIndex() + ": the request was "
                    + Edn.excerpt(asked, MAX_SHOWN) + ", and the response was " + Edn.excerpt(first.value(), MAX_SHOWN)
                    + ".";
        });
    }
}
