package dev.glomers.checkers.linearizable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.Checker;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.ClientAssignment;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.HistoryFile;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What an explanation says about a random history is true, and is enough to prove that it is not linearizable. */
class ErrorExplanationTest {
    private static final int HISTORIES = 600;
    private static final long SECOND = 1_000_000_000;
    private static final ClientAssignment CLIENTS = new ClientAssignment(List.of("n0", "n1"), 3);
    private static final Pattern MENTION = Pattern.compile("process (\\d+) (.*?)(?:on|by) (n\\d) at (\\d+)\\.0000 s");
    private static final String FALLBACK = "no order of the ops";

    private enum Subject {
        REGISTER(Models.register(), ErrorExplanationTest::registerOp),
        CAS_REGISTER(Models.casRegister(), ErrorExplanationTest::registerOp),
        REGISTER_WITH_INITIAL_VALUE(InitialStates.startingAt(Models.register(), 1L), ErrorExplanationTest::registerOp),
        MUTEX(Models.mutex(), random -> new Action(random.nextInt(3) == 0 ? "release" : "acquire", null)),
        QUEUE(Models.fifoQueue(), random -> new Action(random.nextBoolean() ? "enqueue" : "dequeue", value(random))),
        SET(Models.set(), ErrorExplanationTest::setOp),
        MAP(Models.map(), ErrorExplanationTest::mapOp),
        MULTI_REGISTER(Models.multiRegister(), ErrorExplanationTest::transaction);

        @SuppressWarnings("ImmutableEnumChecker") // Models have no state.
        final Model<?, Action> model;

        @SuppressWarnings("ImmutableEnumChecker") // These functions have no state.
        final Function<SplittableRandom, Action> ops;

        Subject(Model<?, Action> model, Function<SplittableRandom, Action> ops) {
            this.model = model;
            this.ops = ops;
        }
    }

    private static long value(SplittableRandom random) {
        return random.nextLong(1, 4);
    }

    private static Action registerOp(SplittableRandom random) {
        return switch (random.nextInt(6)) {
            case 0, 1, 2 -> new Action("write", value(random));
            case 3 -> new Action("cas", List.of(value(random), value(random)));
            default -> new Action("read", random.nextInt(5) == 0 ? null : (Object) value(random));
        };
    }

    private static Action setOp(SplittableRandom random) {
        return random.nextInt(3) > 0
                ? new Action("add", value(random))
                : new Action(
                        "read",
                        LongStream.range(1, 4)
                                .filter(i -> random.nextBoolean())
                                .boxed()
                                .toList());
    }

    private static Action mapOp(SplittableRandom random) {
        long key = random.nextLong(2);
        return switch (random.nextInt(6)) {
            case 0, 1, 2 -> new Action("put", List.of(key, value(random)));
            case 3 -> new Action("remove", key);
            default -> new Action("get", random.nextInt(4) == 0 ? List.of(key) : List.of(key, value(random)));
        };
    }

    private static Action transaction(SplittableRandom random) {
        long key = random.nextLong(2);
        return new Action("txn", List.of(access(random, key), access(random, random.nextInt(20) == 0 ? key : 1 - key)));
    }

    private static List<Object> access(SplittableRandom random, long key) {
        return List.of(Keyword.of(random.nextInt(3) == 0 ? "read" : "write"), key, value(random));
    }

    /** Three clients make ops with arbitrary results. The time of an op, in seconds, is its index. */
    private static History random(Subject subject, long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<Op> ops = new ArrayList<>();
        Map<Integer, Op> running = new TreeMap<>();
        int[] processes = {0, 1, 2};
        while (ops.size() < 18) {
            int client = random.nextInt(processes.length);
            Op begun = running.remove(client);
            if (begun == null) {
                Action action = subject.ops.apply(random);
                running.put(client, add(ops, OpType.INVOKE, processes[client], action.f(), action.value()));
            } else {
                OpType type = List.of(OpType.INFO, OpType.FAIL, OpType.OK).get(Math.min(2, random.nextInt(9)));
                add(ops, type, begun.process(), begun.f(), begun.value());
                processes[client] += type == OpType.INFO ? processes.length : 0;
            }
        }
        return new History(ops).withClients(CLIENTS);
    }

    private static Op add(List<Op> ops, OpType type, int process, String f, @Nullable Object value) {
        Op op = new Op(ops.size(), ops.size() * SECOND, type, process, f, value, Map.of());
        ops.add(op);
        return op;
    }

    @ParameterizedTest
    @EnumSource
    void theOpsThatItNamesAreInTheHistoryAndProveTheError(Subject subject) {
        Checker checker = Linearizability.of(subject.model);
        int errors = 0;
        int proofs = 0;
        for (long seed = 0; seed < HISTORIES; seed++) {
            History history = random(subject, seed);
            for (Anomaly anomaly : checker.check(history).anomalies()) {
                String context = "seed " + seed + ": " + anomaly.explanation();
                assertMentionsAreTrue(anomaly, history, context);
                errors++;
                if (!anomaly.explanation().contains(FALLBACK)) {
                    proofs++;
                    assertTrue(isProof(subject.model, anomaly.ops(), history), context);
                }
            }
        }
        assertTrue(proofs > errors / 2 && errors > HISTORIES / 4, proofs + " proofs for " + errors + " errors");
    }

    private static void assertMentionsAreTrue(Anomaly anomaly, History history, String context) {
        Matcher mention = MENTION.matcher(anomaly.explanation().replaceFirst("by process (\\d+) had failed.*", ""));
        List<Op> mentioned = new ArrayList<>();
        while (mention.find()) {
            Op op = history.ops().get(Integer.parseInt(mention.group(4)));
            assertEquals(OpType.OK, op.type(), context);
            assertEquals(op.process(), Integer.parseInt(mention.group(1)), context);
            assertEquals(CLIENTS.nodeOfProcess(op.process()), mention.group(3), context);
            if (mention.group(2).startsWith("had ")) {
                assertTrue(op.index() < mentioned.get(0).index(), context);
            }
            mentioned.add(op);
        }
        assertEquals(anomaly.ops().get(0), mentioned.get(0), context);
        assertTrue(anomaly.ops().containsAll(mentioned), context);
        Matcher write = Pattern.compile("the (newer )?write of (\\d) by process \\d+ had been")
                .matcher(context);
        if (write.find()) {
            Op written = mentioned.get(1);
            assertTrue(Edn.write(written.value()).matches("(.* )?" + write.group(2) + "(].*)?"), context);
            assertTrue(written.index() < history.began(mentioned.get(0)), context);
        }
    }

    /**
     * Whether the calls have an order if only the named ops must take effect. Each other op may take effect within its own
     * interval, or not at all. This tries all orders, and shares no code with the checker's search.
     */
    private static <S> boolean hasOrder(
            Model<S, Action> model, S state, List<Op> left, List<Op> named, History history) {
        if (left.stream().noneMatch(op -> isNamed(op, named, history))) {
            return true;
        }
        for (Op next : left) {
            List<Op> earlier = left.stream()
                    .filter(op -> history.end(op) == OpType.OK
                            && history.completion(op).orElseThrow().index() < next.index())
                    .toList();
            Optional<S> after = model.step(state, Action.of(next));
            if (after.isPresent() && earlier.stream().noneMatch(op -> isNamed(op, named, history))) {
                List<Op> rest = new ArrayList<>(left);
                rest.remove(next);
                rest.removeAll(earlier);
                if (hasOrder(model, after.get(), rest, named, history)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean isNamed(Op invocation, List<Op> named, History history) {
        return history.completion(invocation)
                .filter(op -> op.type() == OpType.OK && named.contains(op))
                .isPresent();
    }

    private static <S> boolean isProof(Model<S, Action> model, List<Op> named, History history) {
        List<Op> invocations = history.clientOps()
                .filter(op -> op.type() == OpType.INVOKE && history.end(op) != OpType.FAIL)
                .toList();
        return !hasOrder(model, model.initial(), invocations, named, history);
    }

    private static String explanation(Model<?, Action> model, String history) {
        return Linearizability.of(model)
                .check(HistoryFile.read(new StringReader(history), "history").withClients(CLIENTS))
                .anomalies()
                .get(0)
                .explanation();
    }

    private static final String LOST_WRITE = """
            {:time 10000000, :type :info, :process :nemesis, :f :pause, :value :one}
            {:time 10000000, :type :info, :process :nemesis, :f :pause, :value {"n1" :paused}}
            {:time 20000000, :type :info, :process :nemesis, :f :resume, :value :all}
            {:time 20000000, :type :info, :process :nemesis, :f :resume, :value {"n1" :resumed}}
            {:time 100000000, :type :info, :process :nemesis, :f :start-partition, :value nil}
            {:time 100000000, :type :info, :process :nemesis, :f :start-partition,
             :value [:isolated {"n0" #{"n1" "n2"}, "n1" #{"n0"}, "n2" #{"n0"}}]}
            {:time 200000000, :type :invoke, :process 0, :f :write, :value 1}
            {:time 300000000, :type :ok, :process 0, :f :write, :value 1}
            {:time 1000000000, :type :info, :process :nemesis, :f :kill, :value :one}
            {:time 1000000000, :type :info, :process :nemesis, :f :kill, :value {"n0" :killed}}
            {:time 2000000000, :type :info, :process :nemesis, :f :start, :value :all}
            {:time 2000000000, :type :info, :process :nemesis, :f :start, :value {"n0" :started, "n1" :running}}
            {:time 3000000000, :type :invoke, :process 1, :f :read, :value nil}
            {:time 3000000000, :type :ok, :process 1, :f :read, :value nil}
            {:time 4000000000, :type :info, :process :nemesis, :f :kill, :value :one}
            {:time 4000000000, :type :info, :process :nemesis, :f :kill, :value {"n1" :killed}}
            """;

    @Test
    void aLostWriteIsToldWithItsClientsItsNodesAndOnlyTheFaultsInBetween() {
        assertEquals(
                "Not linearizable: process 1 read nil on n1 at 3.0000 s, though the write of 1 by process 0 had been"
                        + " acknowledged by n0 at 0.3000 s. Faults in between: partition n0 | n1, n2 since 0.10 s;"
                        + " kill of n0 from 1.00 s to 2.00 s.",
                explanation(Models.register(), LOST_WRITE));
    }

    @Test
    void aFaultThatWaitsForASyncAndStrikesAfterTheReadIsNotNamed() {
        String history = """
                {:time 100000000, :type :info, :process :nemesis, :f :start-power-failure, :value [:one {:during-sync 2}]}
                {:time 200000000, :type :invoke, :process 0, :f :write, :value 1}
                {:time 300000000, :type :ok, :process 0, :f :write, :value 1}
                {:time 400000000, :type :invoke, :process 1, :f :read, :value nil}
                {:time 500000000, :type :ok, :process 1, :f :read, :value 2}
                {:time 900000000, :type :info, :process :nemesis, :f :start-power-failure, :value {"n0" :killed}}
                """;

        assertEquals(
                "Not linearizable: process 1 read 2 on n1 at 0.5000 s, though nobody had written 2 by then.",
                explanation(Models.register(), history));
    }

    @Test
    void theFinalStartOfATestWithoutAKillIsNoFault() {
        String history = """
                {:time 200000000, :type :invoke, :process 0, :f :write, :value 1}
                {:time 300000000, :type :ok, :process 0, :f :write, :value 1}
                {:time 2000000000, :type :info, :process :nemesis, :f :start, :value :all}
                {:time 2000000000, :type :info, :process :nemesis, :f :start, :value {"n0" :running}}
                {:time 3000000000, :type :invoke, :process 1, :f :read, :value nil}
                {:time 3000000000, :type :ok, :process 1, :f :read, :value nil}
                """;
        assertEquals(
                "Not linearizable: process 1 read nil on n1 at 3.0000 s, though the write of 1 by process 0 had been"
                        + " acknowledged by n0 at 0.3000 s.",
                explanation(Models.register(), history));
    }

    @Test
    void aFracturedReadNamesItsStaleKey() {
        String text = explanation(Models.multiRegister(), """
                {:type :invoke, :process 0, :f :txn, :value [[:w :x 1] [:w :y 1]]}
                {:type :ok, :process 0, :f :txn, :value [[:w :x 1] [:w :y 1]]}
                {:type :invoke, :process 0, :f :txn, :value [[:w :x 2] [:w :y 2]]}
                {:type :ok, :process 0, :f :txn, :value [[:w :x 2] [:w :y 2]]}
                {:type :invoke, :process 1, :f :txn, :value [[:r :x nil] [:r :y nil]]}
                {:type :ok, :process 1, :f :txn, :value [[:r :x 2] [:r :y 1]]}
                """);

        assertTrue(
                text.contains("read 1 from key :y on n1 at index 5, though the newer write of 2 by process 0"), text);
    }

    @Test
    void aValueThatItsOwnTransactionOverwroteIsNotSaidToBeUnwritten() {
        String text = explanation(Models.multiRegister(), """
                {:type :invoke, :process 0, :f :txn, :value [[:w :x 1] [:w :x 2]]}
                {:type :ok, :process 0, :f :txn, :value [[:w :x 1] [:w :x 2]]}
                {:type :invoke, :process 1, :f :txn, :value [[:r :x nil]]}
                {:type :ok, :process 1, :f :txn, :value [[:r :x 1]]}
                """);

        assertTrue(text.contains(FALLBACK), text);
    }

    @Test
    void theStateOfATextIsQuoted() {
        String text = explanation(Models.text(), """
                {:type :invoke, :process 0, :f :put, :value ""} {:type :ok, :process 0, :f :put, :value ""}
                {:type :invoke, :process 1, :f :get, :value nil} {:type :ok, :process 1, :f :get, :value "a"}
                """);

        assertTrue(text.endsWith("the state could have been \"\"."), text);
    }

    @Test
    void aCounterThatIsTooLowNamesItsLastAcknowledgedAdd() {
        String text = explanation(Models.counter(), """
                {:type :invoke, :process 0, :f :add, :value 1} {:type :ok, :process 0, :f :add, :value 1}
                {:type :invoke, :process 0, :f :add, :value 2} {:type :ok, :process 0, :f :add, :value 2}
                {:type :invoke, :process 1, :f :read, :value nil} {:type :ok, :process 1, :f :read, :value 1}
                """);

        assertTrue(text.endsWith("acknowledged by n0 at index 3, which made at least 3."), text);
    }

    @Test
    void theFunctionsOfAUsersModelAreNotTakenForThoseOfOurs() {
        Model<List<Object>, Action> forgetful = new Model<>() {
            @Override
            public List<Object> initial() {
                return List.of();
            }

            @Override
            public Optional<List<Object>> step(List<Object> state, Action action) {
                return action.f().equals("add") ? Optional.of(state) : Optional.empty();
            }
        };
        String text = explanation(forgetful, """
                {:type :invoke, :process 0, :f :add, :value 1} {:type :ok, :process 0, :f :add, :value 1}
                {:type :invoke, :process 0, :f :read, :value nil} {:type :ok, :process 0, :f :read, :value []}
                """);

        assertTrue(text.contains(FALLBACK), text);
        assertFalse(text.contains("acknowledged"), text);
    }
}
