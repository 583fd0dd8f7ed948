package dev.glomers.checkers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.elle.ElleOptions;
import dev.glomers.checkers.elle.ElleOptions.Assumption;
import dev.glomers.checkers.elle.ListAppendChecker;
import dev.glomers.checkers.elle.LongForkChecker;
import dev.glomers.checkers.elle.RwRegisterChecker;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares our checkers with Jepsen 0.3.7 and Elle 0.2.2 on small random histories that these checked. */
@Tag("short")
class JepsenAgreementIT {
    private static final Keyword VALID = Keyword.of("valid?");
    private static final Keyword TYPES = Keyword.of("anomaly-types");
    private static final Keyword FORKS = Keyword.of("forks");

    private static List<Map<?, ?>> cases(String resource) throws IOException {
        List<Map<?, ?>> cases = new ArrayList<>();
        try (Reader reader = new InputStreamReader(
                Objects.requireNonNull(JepsenAgreementIT.class.getResourceAsStream(resource)),
                StandardCharsets.UTF_8)) {
            Edn.readAll(reader, resource).forEachRemaining(each -> cases.add((Map<?, ?>) Objects.requireNonNull(each)));
        }
        return cases;
    }

    @Test
    void generalCheckersHaveTheSameResultsAsJepsen() throws IOException {
        Map<Keyword, TreeSet<String>> verdicts = new TreeMap<>();
        for (Map<?, ?> judged : cases("/jepsen/checkers.edn")) {
            Map<?, ?> expected = (Map<?, ?>) get(judged, "results");
            assertEquals(comparable(expected), comparable(results(checker(judged), judged)), () -> Edn.pretty(judged));
            verdicts.computeIfAbsent((Keyword) get(judged, "checker"), name -> new TreeSet<>())
                    .add(Edn.write(expected.get(VALID)));
        }
        assertEquals(7, verdicts.size());
        verdicts.forEach(
                (checker, seen) -> assertTrue(seen.containsAll(List.of("false", "true")), checker + ": " + seen));
    }

    /**
     * For rw-register-options, Elle had two bugs fixed, as in newer versions: it confused what comes after a
     * transaction, and crashed if versions were in a cycle with the initial one.
     */
    @ParameterizedTest
    @ValueSource(strings = {"list-append", "rw-register", "rw-register-options"})
    void transactionsHaveTheSameAnomaliesAsInElle(String file) throws IOException {
        TreeSet<Keyword> seen = new TreeSet<>();
        List<Map<?, ?>> cases = new ArrayList<>(cases("/elle/" + file + ".edn"));
        // Elle looks for no anomaly of these, so every history satisfied them.
        cases.removeIf(judged -> !Collections.disjoint(names(judged, "models"), List.of("causal", "linearizable")));
        for (Map<?, ?> judged : cases) {
            ElleOptions options = options(judged);
            Checker checker =
                    file.equals("list-append") ? ListAppendChecker.of(options) : RwRegisterChecker.of(options);
            Map<?, ?> expected = (Map<?, ?>) get(judged, "results");
            Map<?, ?> ours = results(checker, judged);
            for (Keyword key : List.of(VALID, TYPES, Keyword.of("not"), Keyword.of("also-not"))) {
                assertEquals(expected.get(key), ours.get(key), () -> key + " of " + Edn.pretty(judged));
            }
            if (expected.get(TYPES) instanceof List<?> types) {
                types.forEach(type -> seen.add((Keyword) type));
            }
        }
        assertTrue(cases.size() > 50 && seen.size() > 10, cases.size() + " histories, with " + seen);
    }

    private static Checker checker(Map<?, ?> judged) {
        return switch (((Keyword) get(judged, "checker")).name()) {
            case "counter" -> new CounterReadsChecker();
            case "set" -> new SetChecker();
            case "queue" -> new QueueChecker();
            case "total-queue" -> new TotalQueueChecker();
            case "bank" -> {
                BankChecker bank = BankChecker.of(List.of(0L, 1L, 2L, 3L), 10);
                yield get(judged, "negative-balances?").equals(true) ? bank.withNegativeBalances() : bank;
            }
            case "long-fork" -> LongForkChecker.of(((Long) get(judged, "n")).intValue());
            default -> new CausalReverseChecker();
        };
    }

    private static ElleOptions options(Map<?, ?> judged) {
        ElleOptions options = ElleOptions.of(names(judged, "models")).withoutAnomalies(names(judged, "anomalies"));
        if (judged.containsKey(Keyword.of("on"))) {
            options = options.notAssuming(Assumption.WRITES_FOLLOW_READS);
            for (String name : names(judged, "on")) {
                options = options.assuming(
                        Assumption.valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_')));
            }
        }
        return options;
    }

    private static List<String> names(Map<?, ?> judged, String key) {
        return judged.get(Keyword.of(key)) instanceof List<?> names
                ? names.stream().map(name -> ((Keyword) name).name()).toList()
                : List.of();
    }

    private static Map<?, ?> results(Checker checker, Map<?, ?> judged) {
        // results.edn has ops as records, a Clojure shell prints them as maps.
        String text = Edn.write(checker.check(history(judged)).toEdn()).replace("#jepsen.history.Op", "");
        return (Map<?, ?>) Objects.requireNonNull(Edn.read(text));
    }

    /** Ops are {@code [type process f value]}, transactions have no f. */
    private static History history(Map<?, ?> judged) {
        List<Op> ops = new ArrayList<>();
        for (Object each : (List<?>) get(judged, "ops")) {
            List<?> op = (List<?>) each;
            OpType type = OpType.valueOf(((Keyword) op.get(0)).name().toUpperCase(Locale.ROOT));
            int process = ((Long) op.get(1)).intValue();
            String f = op.size() == 4 ? ((Keyword) op.get(2)).name() : "txn";
            ops.add(new Op(ops.size(), ops.size(), type, process, f, op.get(op.size() - 1), Map.of()));
        }
        return new History(ops);
    }

    private static Object get(Map<?, ?> map, String key) {
        return Objects.requireNonNull(map.get(Keyword.of(key)), key);
    }

    /** The results, without the order of multisets and tuples, which in Jepsen is that of a hash map. */
    private static Map<Object, @Nullable Object> comparable(Map<?, ?> results) {
        Map<Object, @Nullable Object> comparable = new LinkedHashMap<>(results);
        comparable.computeIfPresent(FORKS, (key, forks) -> {
            List<TreeSet<Long>> tuples = new ArrayList<>();
            ((List<?>) forks).forEach(tuple -> tuples.add(indices((List<?>) tuple)));
            return new LinkedHashSet<>(tuples);
        });
        for (String multiset : List.of("lost", "unexpected", "duplicated", "recovered", "final-queue")) {
            comparable.computeIfPresent(
                    Keyword.of(multiset),
                    (key, elements) -> elements instanceof List<?> list
                            ? list.stream().map(Edn::write).sorted().toList()
                            : elements);
        }
        return comparable;
    }

    private static TreeSet<Long> indices(List<?> ops) {
        TreeSet<Long> indices = new TreeSet<>();
        ops.forEach(op -> indices.add((Long) get((Map<?, ?>) op, "index")));
        return indices;
    }
}
