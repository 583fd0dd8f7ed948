package dev.glomers.checkers.kafka;

import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.Checker;
import dev.glomers.checkers.Explained;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.EdnList;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.elle.CycleAnomalies;
import dev.glomers.checkers.elle.RealtimeOrder;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.text.Sentences;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks clients that append messages to logs and poll them. Logs must keep the messages, in one order, and return all
 * of them to clients that follow the log.
 *
 * <p>This is the checker of {@code jepsen.tests.kafka} of Jepsen 0.3.7, with the options of Maelstrom 0.2.4: logs are
 * assigned, not subscribed to, ops are not transactions, and the order of sends is not a dependency. Jepsen's
 * documentation explains the errors. Results have {@code :worst-realtime-lag} (in seconds), {@code :bad-error-types}
 * (those that make the history invalid), {@code :error-types}, {@code :info-txn-causes}, and an entry for each type of
 * error.
 *
 * <p>As in Jepsen, the verdict is unknown if a poll returns a message that was never sent, and the check throws if the
 * history has no op, or if all polls of a log are empty. It also throws for {@link MisrecordedValues}. See {@link
 * dev.glomers.checkers.CrashSafeChecker}.
 */
public record KafkaChecker(boolean isStrict, boolean isOfScenario) implements Checker {
    /** Errors that are allowed: the messages of other clients may come between a transaction's sends. */
    private static final List<Keyword> ALLOWED = List.of(
            ErrorType.INT_SEND_SKIP.keyword,
            Keyword.of("G0"),
            Keyword.of("G0-process"),
            Keyword.of("G0-realtime"),
            Keyword.of("PL-1-cycle-exists"),
            Keyword.of("strong-PL-1-cycle-exists"));

    private static final Keyword UNSENT = Keyword.of(KafkaKinds.UNSENT.storedName());
    private static final int MAX_UNSENT = 32;

    static final List<String> TXNS = List.of("send", "poll", "txn");

    private static final Keyword UNSEEN = Keyword.of(KafkaKinds.UNSEEN.storedName());
    private static final int MAX_SHOWN = 8;
    private static final Keyword STEPS = Keyword.of("steps");
    static final Keyword SEND = Keyword.of("send");

    public KafkaChecker() {
        this(false, false);
    }

    /**
     * Reports polls of messages that were never sent as invalid, where Jepsen's verdict is unknown. {@code :unsent} is then
     * the only error, with an entry {@code :key}, {@code :value}, {@code :reader} for each message.
     */
    @Override
    public KafkaChecker strict() {
        return new KafkaChecker(true, isOfScenario);
    }

    /** Allows {@code :unseen} messages if no client polled for them. Other tests end with polls of all logs. */
    @Override
    public KafkaChecker ofScenario() {
        return new KafkaChecker(isStrict, true);
    }

    @Override
    public Verdict check(History history) {
        if (history.clientOps().findAny().isEmpty()) {
            throw new IllegalArgumentException("expected a history with at least one op, found an empty one");
        }
        MisrecordedValues.first(history).ifPresent(KafkaChecker::refuseStale);
        Observations observations = Observations.of(history);
        if (!observations.unsent().isEmpty()) {
            return unsent(observations);
        }
        Map<Keyword, Object> errors = errors(observations);
        boolean mayBeUnseen = isOfScenario && !MessageErrors.wereSought(observations);
        List<Keyword> bad = errors.keySet().stream()
                .filter(type -> !ALLOWED.contains(type) && !(mayBeUnseen && type.equals(UNSEEN)))
                .toList();
        Map<Keyword, @Nullable Object> results = Edn.map(
                "worst-realtime-lag", RealtimeLag.worst(observations),
                "bad-error-types", EdnList.copyOf(bad),
                "error-types", EdnList.copyOf(errors.keySet()),
                "info-txn-causes", causes(history));
        results.putAll(errors);
        return bad.isEmpty() ? Verdict.of(true, results) : invalid(results, bad, history);
    }

    private static Verdict invalid(Map<Keyword, @Nullable Object> results, Collection<?> types, History history) {
        return Verdict.of(false, results).withAnomalies(KafkaAnomalies.of(types, results, history));
    }

    private Verdict unsent(Observations observations) {
        List<Message> messages = observations.unsent();
        String explanation =
                new UnsentMessage(messages.get(0), observations).advice().text();
        if (!isStrict) {
            return Verdict.unknown(Sentences.more(
                    explanation, "The verdict is unknown, as in Maelstrom, and invalid with the option strict."));
        }
        List<Map<Keyword, @Nullable Object>> shown = messages.stream()
                .limit(MAX_UNSENT)
                .map(message -> Edn.map(
                        "key", message.log.key,
                        "value", message.value,
                        "reader", FoundErrors.op(message.firstReader())))
                .toList();
        EdnList types = EdnList.of(UNSENT);
        Map<Keyword, @Nullable Object> results = Edn.map(
                "bad-error-types", types,
                "error-types", types,
                "unsent", Edn.map("count", messages.size(), "errs", EdnList.copyOf(shown)));
        results.put(Keyword.of(Explained.KEY), explanation);
        Op reader = Objects.requireNonNull(messages.get(0).firstReader()).op();
        return Verdict.of(false, results)
                .withAnomalies(List.of(Anomaly.of(KafkaKinds.UNSENT, explanation, List.of(reader))
                        .withKey(messages.get(0).log.key)));
    }

    private static void refuseStale(Op op) {
        throw new IllegalArgumentException(
                "expected the op's result, found its request " + Edn.write(op.value()) + " in the "
                        + op.f() + " at index " + op.shownIndex()
                        + ": Jepsen 0.3.0 to 0.3.5 (Maelstrom 0.2.2 and 0.2.3) wrote requests instead of results into"
                        + " history.edn; glomers check takes the results from the history.txt next to it, if there is"
                        + " one");
    }

    /** The errors of each type, by name. */
    private static Map<Keyword, Object> errors(Observations observations) {
        FoundErrors foundErrors = new FoundErrors();
        MessageErrors.findOffsetErrors(observations, foundErrors);
        new MessageOrder(foundErrors).find(observations);
        MessageErrors.findUncommitted(observations, foundErrors);
        MessageErrors.findLostWrites(observations, foundErrors);
        Map<Keyword, Object> errors = new TreeMap<>(foundErrors.toEdn());
        MessageErrors.findUnseen(observations).ifPresent(unseen -> errors.put(UNSEEN, unseen));
        errors.putAll(cycles(observations));
        return errors;
    }

    /** The distinct errors of indeterminate sends and polls. */
    private static EdnList causes(History history) {
        Set<@Nullable Object> causes = new LinkedHashSet<>();
        history.ops().stream()
                .filter(op -> op.type() == OpType.INFO && TXNS.contains(op.f()))
                .forEach(op -> causes.add(op.extra().get(Keyword.of("error"))));
        return EdnList.copyOf(causes);
    }

    /**
     * The cycles that Elle names, by anomaly: {@code {:count 2, :errs (...)}}. A send comes before the polls of its
     * messages, and an op that ended before the ops that began later. If ops only send or only poll, a cycle means that
     * a poll showed a message before it was sent.
     */
    static Map<Keyword, Object> cycles(Observations observations) {
        RealtimeOrder realtime =
                new RealtimeOrder(observations.history(), op -> op.isClient() && KafkaChecker.TXNS.contains(op.f()));
        Map<String, Object> anomalies =
                CycleAnomalies.in(observations.history(), List.of(new PolledSends(observations), realtime));
        Map<Keyword, Object> results = new TreeMap<>();
        anomalies.forEach((name, errors) -> {
            boolean areCycles = name.startsWith("G0") || name.startsWith("G1c");
            results.put(
                    Keyword.of(name),
                    Edn.map(
                            "count", errors instanceof List<?> list ? list.size() : 1,
                            "errs", errors instanceof List<?> list && areCycles ? shortest(list) : errors));
        });
        return results;
    }

    private static EdnList shortest(List<?> cycles) {
        return EdnList.copyOf(cycles.stream()
                .sorted(Comparator.comparing(KafkaChecker::length))
                .limit(MAX_SHOWN)
                .toList());
    }

    private static int length(Object cycle) {
        return cycle instanceof Map<?, ?> map && map.get(STEPS) instanceof List<?> steps ? steps.size() : 0;
    }
}
