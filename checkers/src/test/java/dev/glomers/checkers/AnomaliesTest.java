package dev.glomers.checkers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.elle.ConsistencyModels;
import dev.glomers.checkers.elle.ElleKinds;
import dev.glomers.checkers.elle.ListAppendChecker;
import dev.glomers.checkers.elle.LongForkChecker;
import dev.glomers.checkers.elle.RwRegisterChecker;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpEdn;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.kafka.KafkaChecker;
import dev.glomers.checkers.linearizable.Linearizability;
import dev.glomers.checkers.linearizable.LinearizableRegisterChecker;
import dev.glomers.checkers.linearizable.Models;
import dev.glomers.checkers.picture.Finding;
import dev.glomers.checkers.stored.StoredResults;
import dev.glomers.checkers.workload.CounterBoundsChecker;
import dev.glomers.checkers.workload.CounterLimitsChecker;
import dev.glomers.checkers.workload.LastReadsChecker;
import dev.glomers.checkers.workload.RateLimitChecker;
import dev.glomers.checkers.workload.TransfersChecker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Every checker reports its anomalies as values. */
class AnomaliesTest {
    /**
     * The checker, the kind of its clearest anomaly, the keys of that anomaly, and an invalid history. The ops run one
     * after another, each in the process before its colon. An op ends with ok unless it has the suffix X (fail), and a
     * function with the suffix ! is a final read.
     */
    private static final String EXAMPLES = """
        set | lost-element | | 0:add 1; 0:read => []
        set | unexpected-value | | 0:read => [4]
        set-full | lost-element | | 0:add 1; 0:read => [1]; 0:read => []
        set-full | unexpected-value | | 0:add 1; 0:read => [1 2]
        set-full | duplicate-value | | 0:add 1; 0:read => [1 1]
        last-reads | lost-element | | 0:add 1; 0:read => []
        set-with-removal | lost-element | | 0:add 1; 0:read! => []
        set-with-removal | resurrected-element | | 0:add 1; 0:remove 1; 0:read! => [1]
        set-with-removal | divergence | | 0:add 1; 1:remove 1; 0:read! => [1]; 1:read! => []
        unique-ids | duplicate-id | | 0:generate => 7; 1:generate => 7
        echo | wrong-echo | | 0:echo "a" => {:echo "b"}
        counter | wrong-sum | | 0:add 2; 0:read! => 1
        counter | impossible-read | | 0:add 2; 0:read => 5; 0:read! => 2
        counter-reads | counter-too-low | | 0:add 2; 0:read => 1
        counter-bounds | counter-too-high | | 0:add 2; 0:read => 3
        queue | unexpected-value | | 0:dequeue => 1
        queue | duplicate-value | | 0:enqueue 1; 0:dequeue => 1; 1:dequeue => 1
        total-queue | lost-element | | 0:enqueue 1; 0:drain => []
        queue-once | duplicate-value | | 0:enqueue 1; 0:dequeue => 1; 1:drain => [1]
        queue-once | reordered-element | | 0:enqueue 1; 0:enqueue 2; 0:dequeue => 2; 0:dequeue => 1
        append-only | forked-log | | 0:append 1; 0:append 2; 0:read => [1]; 1:read => [2]
        append-only | reordered-element | | 0:append 1; 0:append 2; 0:read => [2 1]
        append-only | lost-element | | 0:append 1; 0:read! => []
        convergence | divergence | | 0:write 1; 1:write 2; 0:read! => 1; 1:read! => 2
        convergence | stale-read | | 0:write 1; 0:write 2; 0:read! => 1
        convergence | staleness-exceeded | | 0:write 1; 0:write 2; 1:read => 1; 0:read! => 2
        fresh | staleness-exceeded | | 0:write 1; 0:write 2; 1:read => 1
        fresh | unexpected-value | | 1:read => 7; 1:read => 8; 0:write 1; 1:read => 1
        none | nonempty-result | | 0:read => [1]
        counter-limits | counter-out-of-range | | 0:add 1; 0:add -2
        rate-limit | rate-exceeded | | 0:add 1; 0:add 1
        same | unmatched-element | | 0:request 1; 0:first => [1]; 0:second => []
        once | duplicate-effect | | 0:request 1; 0:effects => [1 1]
        once | lost-effect | | 0:request 1; 0:effects => []
        once | unexpected-effect | | 0:request 1 X; 0:effects => [1]
        idempotent | nonidempotent-response | | 0:twice => [1 2]
        lock | two-holders | | 0:acquire => 1; 1:acquire => 2
        lock | stale-fencing-token | | 0:acquire => 2; 0:release; 1:acquire => 1
        owner | two-owners | | 0:acquire [1 "a"]; 1:acquire [1 "b"]
        owner | lost-ownership | | 0:acquire [1 "a"]; 1:list => {}
        owner | phantom-owner | | 0:acquire [1 "a"] X; 1:list => {1 "a"}
        leader | two-leaders | | 0:leader => {:leader 1 :term 1}; 1:leader => {:leader 2 :term 1}
        bank | wrong-total | | 0:read => {0 5 1 6}
        bank | negative-value | | 0:read => {0 11 1 -1}
        bank | nil-balance | | 0:read => {0 10 1 nil}
        bank | unexpected-key | | 0:read => {0 5 7 5}
        transfers | wrong-balance | | 0:read => {"a" 5 "b" 5}; 0:transfer {"from" "a" "to" "b" "amount" 1}; 0:read! => {"a" 5 "b" 5}
        causal-reverse | causal-reverse | | 0:write 1; 0:write 2; 1:read => [2]
        long-fork | long-fork | | 0:txn [[:r 0 1] [:r 1 nil]]; 1:txn [[:r 0 nil] [:r 1 1]]
        list-append | G1a | 1 | 0:txn [[:append 1 1]] X; 1:txn [[:r 1 [1]]]
        list-append | G1c | 1 2 | 0:txn [[:append 1 1] [:r 2 [1]]]; 1:txn [[:append 2 1] [:r 1 [1]]]
        list-append | G-single-item-realtime | 1 | 0:txn [[:append 1 1]]; 1:txn [[:r 1 []]]; 2:txn [[:r 1 [1]]]
        list-append | incompatible-order | 1 | 0:txn [[:append 1 1]]; 0:txn [[:append 1 2]]; 1:txn [[:r 1 [1 2]]]; 1:txn [[:r 1 [2 1]]]
        sequential | G-single-item-process | 1 | 0:txn [[:append 1 1] [:append 2 1]]; 0:txn [[:r 1 []]]; 2:txn [[:r 1 [1]]]
        read-your-writes | missed-own-write | 1 | 0:txn [[:append 1 1]]; 0:txn [[:r 1 []]]
        monotonic-reads | nonmonotonic-read | 1 | 1:txn [[:append 1 1]]; 0:txn [[:r 1 [1]]]; 0:txn [[:r 1 []]]
        rw-register | internal | 1 | 0:txn [[:w 1 1]]; 0:txn [[:w 1 2] [:r 1 1]]
        kafka | inconsistent-offsets | "k" | 0:send [[:send "k" 1]] => [[:send "k" [0 1]]]; 0:send [[:send "k" 2]] => [[:send "k" [0 2]]]
        kafka | unsent | "k" | 0:poll [[:poll]] => [[:poll {"k" [[0 1]]}]]
        lin-kv | nonlinearizable | 3 | 0:write [3 1]; 0:write [3 2]; 1:read [3 nil] => [3 1]
        lin-kv | empty-read | 3 | 0:write [3 1]; 1:read [3 nil]
        fifo-queue | nonlinearizable | | 0:enqueue 1; 0:enqueue 2; 0:dequeue => 2
        keyed-set | lost-element | 8 | 0:add [7 1]; 0:read [7 nil] => [7 [1]]; 0:add [8 1]; 0:read [8 nil] => [8 []]
        stats | never-succeeded | | 0:write 1; 0:read X
        availability | low-availability | | 0:write 1; 0:read X
        """;

    private static final Pattern OP = Pattern.compile("(\\d):([a-z]+)(!?) ?(.*?)(?: ?=> (.*?))?( ?X)?");
    private static final long NANOS_PER_OP = 10_000_000;

    private static Checker checker(String name) {
        return switch (name) {
            case "set" -> new SetChecker();
            case "set-full" -> SetFullChecker.of("add").strict();
            case "last-reads" -> new LastReadsChecker();
            case "set-with-removal" -> new SetWithRemovalChecker();
            case "unique-ids" -> new UniqueIdsChecker();
            case "echo" -> new EchoChecker();
            case "counter" -> new CounterChecker().strict();
            case "counter-reads" -> new CounterReadsChecker();
            case "counter-bounds" -> new CounterBoundsChecker(false);
            case "queue" -> new QueueChecker();
            case "total-queue" -> new TotalQueueChecker();
            case "queue-once" -> OnceQueueChecker.inOrder();
            case "append-only" -> new AppendOnlyChecker();
            case "convergence" -> new ConvergenceChecker(false, Optional.of(Duration.ZERO));
            case "fresh" -> new FreshReadsChecker(Duration.ZERO);
            case "none" -> new EmptyResultChecker();
            case "counter-limits" -> new CounterLimitsChecker(0, 0, 9);
            case "rate-limit" -> new RateLimitChecker(1, Duration.ofSeconds(1), true);
            case "same" -> new SameElementsChecker();
            case "once" -> new OnceChecker();
            case "idempotent" -> new IdempotentChecker();
            case "lock" -> new LockChecker();
            case "owner" -> new OwnerChecker();
            case "leader" -> new LeaderChecker();
            case "bank" -> BankChecker.of(List.of(0L, 1L), 10);
            case "transfers" -> new TransfersChecker();
            case "causal-reverse" -> new CausalReverseChecker();
            case "long-fork" -> LongForkChecker.of(2);
            case "list-append" -> ListAppendChecker.of(ConsistencyModels.DEFAULT);
            case "sequential", "read-your-writes", "monotonic-reads" -> ListAppendChecker.of(List.of(name));
            case "rw-register" -> RwRegisterChecker.of(ConsistencyModels.DEFAULT);
            case "kafka" -> new KafkaChecker().strict();
            case "lin-kv" -> LinearizableRegisterChecker.withDefaults().strict();
            case "fifo-queue" -> Linearizability.of(Models.fifoQueue());
            case "keyed-set" -> new IndependentChecker(new SetChecker());
            case "stats" -> new StatsChecker();
            case "availability" -> new AvailabilityChecker(new Availability.Total());
            default -> throw new IllegalArgumentException(name);
        };
    }

    private static History history(String text) {
        List<Op> ops = new ArrayList<>();
        for (String each : text.split("; ", -1)) {
            Matcher op = OP.matcher(each);
            assertTrue(op.matches(), each);
            int process = Integer.parseInt(op.group(1));
            String f = op.group(2);
            Object argument = op.group(4).isEmpty() ? null : Edn.read(op.group(4));
            Object result = op.group(5) == null ? argument : Edn.read(op.group(5));
            Map<Keyword, @Nullable Object> extra = op.group(3).isEmpty() ? Edn.map() : Edn.map("final?", true);
            if (f.equals("twice")) {
                extra.put(Keyword.of("answers"), result);
            }
            OpType end = op.group(6) == null ? OpType.OK : OpType.FAIL;
            ops.add(new Op(ops.size(), ops.size() * NANOS_PER_OP, OpType.INVOKE, process, f, argument, extra));
            ops.add(new Op(ops.size(), ops.size() * NANOS_PER_OP, end, process, f, result, extra));
        }
        return new History(ops);
    }

    static Stream<Arguments> examples() {
        return EXAMPLES.lines().map(line -> Arguments.of((Object[]) line.split(" ?\\| ?", -1)));
    }

    @ParameterizedTest(name = "{0}: {1}")
    @MethodSource("examples")
    void anInvalidHistoryHasAnomaliesWithADeclaredKindOpsAndAnExplanation(
            String name, String kind, String keys, String ops) {
        History history = history(ops);

        List<Anomaly> anomalies = checker(name).check(history).anomalies();

        assertEquals(kind, anomalies.get(0).kind().name(), anomalies::toString);
        assertEquals(
                keys, anomalies.get(0).keys().stream().map(Edn::write).sorted().collect(Collectors.joining(" ")));
        for (Anomaly anomaly : anomalies) {

            assertTrue(anomaly.explanation().endsWith("."), anomaly::toString);
            assertTrue(history.ops().containsAll(anomaly.ops()), anomaly::toString);
            // Having no dependency between transactions is a property of the whole history.
            assertEquals(
                    anomaly.kind().equals(ElleKinds.EMPTY_TRANSACTION_GRAPH),
                    anomaly.ops().isEmpty(),
                    anomaly::toString);
        }
    }

    /** The shrinker writes its first scenarios from these ops. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "counter-limits | [3, 1] | 0:add 4; 1:add 5; 0:add -4; 2:add 3 X; 3:add 5",
                "counter-limits | [2, 1] | 0:add 5; 1:add -3; 2:add -3",
                "lock | [1, 0] | 0:acquire => 2; 0:release; 1:acquire => 1",
                "owner | [1, 0] | 0:acquire [1 2] X; 1:list => {1 2}",
                "set-full | [2, 0] | 0:add 1; 1:add 2; 2:read => [1 1 2]"
            })
    void anAnomalyNamesTheOpsThatLedToIt(String name, String processes, String ops) {
        Anomaly anomaly = checker(name).check(history(ops)).anomalies().get(0);

        assertEquals(processes, anomaly.ops().stream().map(Op::process).toList().toString());
    }

    @Test
    void anExceededRateNamesAllRequestsOfItsPeriod() {
        Checker limit = new RateLimitChecker(2, Duration.ofMinutes(1), true);

        Anomaly anomaly = limit.check(history("0:add 1; 1:add 1; 2:add 1 X; 3:add 1"))
                .anomalies()
                .get(0);

        assertEquals(List.of(3, 0, 1), anomaly.ops().stream().map(Op::process).toList());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "set-full | VALID | 0:add 1; 0:read => [1]",
                "set-full | UNKNOWN | 0:add 1",
                "total-queue | VALID | 0:enqueue 1; 0:dequeue => 1; 0:dequeue => 1",
                "once | VALID | 0:request 1; 0:effects => [1]",
                "list-append | VALID | 0:txn [[:append 1 1]]; 1:txn [[:r 1 [1]]]",
                "lin-kv | VALID | 0:write [3 1]; 1:read [3 nil] => [3 1]",
                "availability | VALID | 0:write 1"
            })
    void aVerdictThatIsNotInvalidHasNoAnomalies(String name, Validity validity, String ops) {
        Verdict verdict = checker(name).check(history(ops));

        assertEquals(validity, verdict.validity());
        assertEquals(List.of(), verdict.anomalies());
    }

    @Test
    void aComposedVerdictHasWrongResponsesFirstAndNamesTheirParts() {
        History history = history("0:request 1; 0:effects => [1 1]; 0:refund X");

        Verdict verdict =
                Checks.all(new OnceChecker(), new Availability.Total()).check(history);

        assertEquals(
                List.of("workload duplicate-effect", "stats never-succeeded", "availability low-availability"),
                verdict.anomalies().stream()
                        .map(anomaly -> anomaly.part() + " " + anomaly.kind())
                        .toList());
    }

    @Test
    void aCheckerThatOnlyReturnsAMapGetsAnAnomalyWithTheOpsInThatMap() {
        History history = history("0:buy 7; 1:buy 7");
        Op second = history.ops().get(3);
        Checker own = ops -> Verdict.of(false, Edn.map("sold-twice", List.of(OpEdn.toTagged(second))));

        Anomaly anomaly = own.check(history).anomalies().get(0);

        assertEquals(AnomalyKind.UNNAMED, anomaly.kind());
        assertEquals(List.of(second), anomaly.ops());
        assertTrue(anomaly.explanation().contains(":sold-twice"), anomaly::toString);
    }

    @Test
    void aCheckerCanNameItsKindAndTheNameSurvivesInTheResults() {
        History history = history("0:buy 7; 1:buy 7");
        AnomalyKind kind = new AnomalyKind("double-sale", "A ticket was sold twice.");
        Verdict own =
                Verdict.invalid(kind, "Ticket 7 was sold twice.", history.ops().get(3));

        Verdict stored =
                StoredResults.verdict(Verdict.compose(Map.of("workload", own)).toEdn(), history);

        assertEquals(kind, own.anomalies().get(0).kind());
        assertEquals(own.anomalies().toString(), stored.anomalies().toString());
        assertEquals(own.anomalies().get(0).ops(), stored.anomalies().get(0).ops());
    }

    @Test
    void aDeferredExplanationIsComputedOnceAndOnlyOnDemand() {
        int[] calls = {0};
        Anomaly deferred = Anomaly.deferred(AnomalyKind.UNNAMED, () -> Finding.of("Call " + ++calls[0] + "."));
        Verdict verdict = Verdict.compose(
                Map.of("workload", Verdict.of(Validity.INVALID).withAnomalies(List.of(deferred.underKey(1L)))));

        assertEquals(0, calls[0]);
        assertEquals("Key 1: Call 1.", verdict.anomalies().get(0).explanation());
        assertEquals("Call 1.", deferred.explanation());
    }
}
