package dev.glomers.checkers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SetWithRemovalCheckerTest {
    private static final Map<Keyword, Object> IS_FINAL = Map.of(Keyword.of("final?"), true);

    private static Verdict check(String drawing) {
        return new SetWithRemovalChecker()
                .check(new History(HistoryNotation.history(drawing).ops().stream()
                        .map(op -> op.f().equals("final-read")
                                ? new Op(op.index(), 0, op.type(), op.process(), "read", op.value(), IS_FINAL)
                                : op)
                        .toList()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '\0',
            value = {
                "(-add 1-)  (-remove 1-)  (-add 1-)   ; ; [1] ; | ",
                "(-add 1-)                            ; ; []  ; | :lost (1)",
                "(-add 1-)  (-remove 1-)  (-add 1-)   ; ; []  ; | :lost (1)",
                "(-add 1-)  (-remove 1-X              ; ; []  ; | :lost (1)",
                "(-add 1-?                            ; ; []  ; | ",
                "(-add 1-)  (-remove 1-)              ; ; [1] ; | :returned (1)",
                // The removal may happen at any time, and may not happen at all.
                "(-add 1-)  (-remove 1-?              ; ; [1] ; | ",
                "(-remove 1-?  ; (-add 1-)              ; []  ; | ",
                // The other node may not have known of the addition when it removed the element.
                "(-add 1-)  ;              (-remove 1-) ; [1] ; | ",
                "(-add 1-)  ;              (-remove 1-) ; []  ; | ",
                "(-add 1-)  ; (-read => [1]-)  (-remove 1-) ; [1] ; | :returned (1)",
                // It has seen one of two additions, but which?
                "(-add 1-)     (-add 1-)  ; (-read => [1]-)  (-remove 1-) ; [1] ; | ",
                "(-add 1-)  (-read => []-)            ; (-remove 1-?    ; [1] ; | :returned (1)",
                "                                     ; ; [1] ;                       | :unexpected (1)",
                "(-add 1-X                            ; ; [1] ;                       | :unexpected (1)",
                "(-add 1-)  ; (-remove 1-)              ; [1] ; []                    | :disputed (1)",
            })
    void eachElementIsInItsPosition(String test, String error) {
        String[] parts = test.replaceAll("[()]", "|").split(";", -1);
        String end = " ".repeat(100) + "|-final-read => ";
        Verdict verdict = check("0: " + parts[0] + "\n1: " + " ".repeat(40) + parts[1] + "\n2: " + end
                + parts[2].strip() + "-|" + (parts[3].isBlank() ? "" : "\n3: " + end + parts[3].strip() + "-|"));
        assertEquals(error == null ? Validity.VALID : Validity.INVALID, verdict.validity(), verdict::explain);
        if (error != null) {
            assertTrue(Edn.write(verdict.toEdn()).contains(error), verdict::explain);
        }
    }

    @Test
    void withoutAFinalReadTheVerdictIsUnknown() {
        assertEquals(Validity.UNKNOWN, check("0: |-add 1-|  |-read => []-|").validity());
    }

    /** A node that keeps the ids of all additions and removals, so that it is obviously right. */
    private static final class Replica {
        private final Map<Integer, Long> added = new TreeMap<>();
        private final TreeSet<Integer> removed = new TreeSet<>();

        void apply(Op op) {
            if (op.f().equals("add")) {
                added.put(op.index(), (Long) op.value());
            } else if (op.f().equals("remove")) {
                added.forEach((id, element) -> {
                    if (element.equals(op.value())) {
                        removed.add(id);
                    }
                });
            }
        }

        void merge(Replica other) {
            added.putAll(other.added);
            removed.addAll(other.removed);
        }

        List<Long> elements() {
            TreeSet<Long> elements = new TreeSet<>();
            added.forEach((id, element) -> {
                if (!removed.contains(id)) {
                    elements.add(element);
                }
            });
            return List.copyOf(elements);
        }
    }

    /**
     * A test of three replicas with two clients each, with lost replies, and requests that are carried out much later.
     */
    private record Run(List<Op> ops, List<Long> end) {
        static Run of(Random random) {
            List<Replica> replicas = List.of(new Replica(), new Replica(), new Replica());
            List<Op> ops = new ArrayList<>();
            Map<Integer, Op> running = new TreeMap<>();
            Map<Op, Replica> late = new LinkedHashMap<>();
            int[] processes = {0, 1, 2, 3, 4, 5};
            int elements = 1 + random.nextInt(8);
            int gossip = 1 + random.nextInt(20);
            while (ops.size() < 80) {
                int client = random.nextInt(processes.length);
                Replica replica = replicas.get(client % 3);
                Op begun = running.remove(processes[client]);
                if (begun == null) {
                    String f = List.of("add", "remove", "read").get(random.nextInt(3));
                    Long element = f.equals("read") ? null : (Long) (long) random.nextInt(elements);
                    begun = new Op(ops.size(), 0, OpType.INVOKE, processes[client], f, element, Map.of());
                    running.put(processes[client], begun);
                    ops.add(begun);
                } else {
                    int luck = random.nextInt(20);
                    OpType type = luck == 0 ? OpType.INFO : luck == 1 ? OpType.FAIL : OpType.OK;
                    if (type == OpType.OK) {
                        replica.apply(begun);
                    } else if (type == OpType.INFO) {
                        late.put(begun, replica);
                        processes[client] += processes.length;
                    }
                    Object value = begun.f().equals("read") && type == OpType.OK ? replica.elements() : begun.value();
                    ops.add(new Op(ops.size(), 0, type, begun.process(), begun.f(), value, Map.of()));
                }
                if (random.nextInt(gossip) == 0) {
                    replica.merge(replicas.get(random.nextInt(3)));
                }
                late.entrySet().removeIf(each -> {
                    boolean isNow = random.nextInt(20) == 0;
                    if (isNow) {
                        each.getValue().apply(each.getKey());
                    }
                    return isNow;
                });
            }
            running.values().forEach(op -> replicas.get(op.process() % 3).apply(op));
            replicas.forEach(each -> replicas.forEach(each::merge));
            replicas.forEach(each -> replicas.forEach(each::merge));
            return new Run(ops, replicas.get(0).elements());
        }

        /** The verdict if all nodes show this at the end. */
        Verdict withEnd(List<Long> shown) {
            List<Op> all = new ArrayList<>(ops);
            for (int process = 1000; process < 1003; process++) {
                all.add(new Op(all.size(), 0, OpType.INVOKE, process, "read", null, IS_FINAL));
                all.add(new Op(all.size(), 0, OpType.OK, process, "read", shown, IS_FINAL));
            }
            return new SetWithRemovalChecker().check(new History(all));
        }
    }

    @Test
    void rightReplicasAreValidAndManyWrongEndsAreFound() {
        int lost = 0;
        int returned = 0;
        for (long seed = 0; seed < 2000; seed++) {
            Run run = Run.of(new Random(seed));
            Verdict verdict = run.withEnd(run.end);
            assertEquals(Validity.VALID, verdict.validity(), () -> verdict.explain() + run.ops);
            for (long element = 0; element < 8; element++) {
                List<Long> wrong = new ArrayList<>(run.end);
                if (!wrong.remove(element)) {
                    wrong.add(element);
                }
                String found = Edn.write(run.withEnd(wrong).toEdn());
                lost += found.contains(":lost (" + element + ")") ? 1 : 0;
                returned += found.contains(":returned (" + element + ")") ? 1 : 0;
            }
        }
        assertTrue(lost > 1000 && returned > 500, "lost " + lost + ", returned " + returned);
    }
}
