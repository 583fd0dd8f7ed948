package dev.glomers.checkers;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.picture.Finding;
import dev.glomers.checkers.picture.MissingValue;
import dev.glomers.checkers.text.RoundedNumbers;
import dev.glomers.checkers.text.Sentences;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes the anomalies of collections and of unique ids. A checker names the element, and the operations that prove
 * the anomaly are looked up in the history when somebody asks for them.
 */
public record ElementAnomalies(History history) {
    /** Elements that were known to be in the collection, and that all reads from some time on lack. */
    public List<Anomaly> lost(Collection<?> elements) {
        return each(SetChecker.LOST_ELEMENT, elements, this::describeLoss);
    }

    /** Elements that a read returned, although no client had added them. */
    public List<Anomaly> unexpected(Collection<?> elements) {
        return each(SetChecker.UNEXPECTED_VALUE, elements, this::describeUnexpected).stream()
                .map(anomaly -> anomaly.namingNode(history))
                .toList();
    }

    private Finding describeUnexpected(@Nullable Object element) {
        String words = OpText.value(element) + " was read, but nobody had added it" + (isSent(element) ? " yet." : ".");
        return new Finding(words, "", oks(op -> contains(op, element)));
    }

    private boolean isSent(@Nullable Object element) {
        return element != null
                && history.clientOps().anyMatch(op -> op.type() == OpType.INVOKE && element.equals(op.value()));
    }

    /** Elements that one read returned more than once. */
    public List<Anomaly> duplicated(Collection<?> elements) {
        return each(SetFullChecker.DUPLICATE_VALUE, elements, this::describeDuplicate);
    }

    /** @param counts how often each id was generated */
    public List<Anomaly> duplicatedIds(Map<?, ?> counts) {
        return counts.entrySet().stream()
                .limit(Anomaly.MAX_PER_KIND)
                .map(id ->
                        Anomaly.deferred(UniqueIdsChecker.DUPLICATE_ID, () -> describeId(id.getKey(), id.getValue())))
                .toList();
    }

    private static List<Anomaly> each(
            AnomalyKind kind, Collection<?> elements, Function<@Nullable Object, Finding> describe) {
        return elements.stream()
                .limit(Anomaly.MAX_PER_KIND)
                .map(element -> Anomaly.deferred(kind, () -> describe.apply(element)))
                .toList();
    }

    /** A finding about an acknowledged element that pictures can follow through the nodes. */
    public static Finding loss(String explanation, @Nullable Object element, Op acknowledgement, List<Op> ops) {
        Optional<MissingValue> missing = element == null
                ? Optional.empty()
                : Optional.of(new MissingValue(null, element, acknowledgement, Optional.empty()));
        return new Finding(explanation, "", ops, missing);
    }

    /** Names the first read from which on the element was missing, and the op that added the element. */
    private Finding describeLoss(@Nullable Object element) {
        // The response to an add may have another value, such as a position in a log.
        List<Op> adds =
                oks(op -> Objects.equals(history.invocation(op).orElse(op).value(), element));
        int added = adds.isEmpty() ? -1 : adds.get(0).index();
        Optional<Op> firstMiss = history.clientOps()
                .filter(op -> op.type() == OpType.OK && op.value() instanceof Collection<?>)
                .sorted(Comparator.comparing(history::began).reversed())
                .takeWhile(read -> history.began(read) >= added && !contains(read, element))
                .reduce((later, earlier) -> earlier)
                .or(() -> lastReadWithout(element));
        String known = adds.isEmpty() ? " had been read" : " was acknowledged" + OpText.at(adds.get(0));
        String lost = firstMiss
                .map(read -> ", but is missing in " + whatWasRead(read))
                .orElse(", and then lost");
        String explanation = OpText.value(element) + known + lost + ".";
        List<Op> ops = Stream.concat(firstMiss.stream(), adds.stream())
                .limit(Anomaly.MAX_OPS)
                .toList();
        return adds.isEmpty() ? new Finding(explanation, "", ops) : loss(explanation, element, adds.get(0), ops);
    }

    /** The final read of one node can lack an element that a later read of another node has. */
    private Optional<Op> lastReadWithout(@Nullable Object element) {
        return history.clientOps()
                .filter(op -> op.isOk("read") && op.value() instanceof Collection<?> && !contains(op, element))
                .max(Comparator.comparing(history::began));
    }

    private Finding describeDuplicate(@Nullable Object element) {
        List<Op> reads =
                oks(op -> op.value() instanceof Collection<?> read && Collections.frequency(read, element) > 1);
        String where =
                reads.isEmpty() ? " occurs more than once" : " is more than once in " + whatWasRead(reads.get(0));
        // An add that was applied twice has often timed out.
        Stream<Op> adds = history.clientOps()
                .filter(op -> op.type() == OpType.INVOKE && element != null && element.equals(op.value()))
                .map(add -> history.completion(add).orElse(add));
        return new Finding(
                OpText.value(element) + where + ".",
                "",
                Stream.concat(reads.stream().limit(1), adds)
                        .limit(Anomaly.MAX_OPS)
                        .toList());
    }

    private Finding describeId(@Nullable Object id, @Nullable Object count) {
        List<Op> ops = oks(op -> Objects.equals(op.value(), id));
        String receivers = ops.stream()
                .limit(2)
                .map(op -> "to process " + op.shownProcess() + OpText.at(op))
                .collect(Collectors.joining(", and "));
        List<String> nodes =
                ops.stream().flatMap(op -> history.node(op).stream()).distinct().toList();
        String cause = OpText.value(id) + " was given out " + Edn.write(count) + " times"
                + (receivers.isEmpty() ? "" : ": " + receivers);
        String hint = RoundedNumbers.hint(Collections.singletonList(id)).orElseGet(() -> hintForId(ops, nodes));
        return new Finding(Sentences.withHint(cause, hint).text(), "", ops);
    }

    /** The node's id helps only if no node gave out any id twice. */
    private String hintForId(List<Op> ops, List<String> nodes) {
        String hint = "put the node's own id into each id";
        if (nodes.isEmpty()) {
            boolean isOfSeveralProcesses =
                    ops.stream().map(Op::process).distinct().count() > 1;
            return isOfSeveralProcesses ? "if different nodes gave it out, " + hint : "";
        }
        List<Op> all = history.clientOps().filter(op -> op.type() == OpType.OK).toList();
        long distinct = all.stream()
                .map(op -> Arrays.asList(history.node(op), op.value()))
                .distinct()
                .count();
        return distinct == all.size() ? hint : "";
    }

    private static String whatWasRead(Op read) {
        return "what process " + read.shownProcess() + " read" + OpText.at(read);
    }

    private static boolean contains(Op read, @Nullable Object element) {
        return read.value() instanceof Collection<?> elements
                && elements.stream().anyMatch(each -> Objects.equals(each, element));
    }

    private List<Op> oks(Predicate<Op> isWanted) {
        return history.clientOps()
                .filter(op -> op.type() == OpType.OK && isWanted.test(op))
                .limit(Anomaly.MAX_OPS)
                .toList();
    }
}
