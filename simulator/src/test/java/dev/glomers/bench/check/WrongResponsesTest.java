package dev.glomers.bench.check;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.HistoryFile;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever a node responds, the fault is the node's: no checker ends with a stack trace of its own. */
class WrongResponsesTest {
    private static final Path HISTORIES = Path.of("../checkers/src/test/resources/reference");
    private static final int OPS = 80;
    private static final int SEEDS = Integer.getInteger("glomers.seeds", 100);

    private static final List<@Nullable Object> ODD_VALUES = Arrays.asList(
            null, 0L, -1L, 2L, 9999L, Long.MAX_VALUE, Long.MIN_VALUE, 1.5, "1", true, List.of(), Map.of());

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kafka/ok",
                "txn-list-append/ok-strict",
                "txn-rw-register/ok",
                "lin-kv/ok",
                "g-set/ok",
                "pn-counter/ok",
                "unique-ids/ok"
            })
    void aDamagedResponseIsJudgedOrRefusedWithAReason(String name) throws IOException {
        List<Op> original = HistoryFile.read(HISTORIES.resolve(name).resolve("history.edn"))
                .ops()
                .subList(0, OPS);
        String workload = name.substring(0, name.indexOf('/'));
        for (int seed = 0; seed < SEEDS; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            History history = new History(original.stream()
                    .map(op -> op.type() == OpType.OK && random.nextInt(25) == 0
                            ? op.withValue(damaged(op.value(), random))
                            : op)
                    .toList());

            Verdict verdict = Checkers.of(workload, CheckOptions.DEFAULT).check(history);

            Object error = Edn.at(verdict.results(), "workload", "error");
            String context = "seed " + seed + ": " + Edn.excerpt(error, 600);
            assertNull(Edn.at(error, "trace"), context);
            assertDoesNotThrow(() -> verdict.anomalies().forEach(Anomaly::explanation), context);
        }
    }

    /** Changes one part of a value, most often an innermost one. */
    private static @Nullable Object damaged(@Nullable Object value, SplittableRandom random) {
        if (value instanceof Map<?, ?> map && !map.isEmpty()) {
            Map<@Nullable Object, @Nullable Object> changed = new LinkedHashMap<>(map);
            Object key = new ArrayList<>(map.keySet()).get(random.nextInt(map.size()));
            changed.put(key, damaged(map.get(key), random));
            return changed;
        }
        if (!(value instanceof Collection<?> all) || all.isEmpty()) {
            return ODD_VALUES.get(random.nextInt(ODD_VALUES.size()));
        }
        List<@Nullable Object> changed = new ArrayList<>(all);
        int position = random.nextInt(changed.size());
        switch (random.nextInt(12)) {
            case 0 -> Collections.reverse(changed);
            case 1 -> changed.remove(position);
            case 2 -> changed.add(changed.get(position));
            default -> changed.set(position, damaged(changed.get(position), random));
        }
        return changed;
    }
}
