package dev.glomers.bench.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.support.store.TestMap;
import dev.glomers.checkers.edn.Keyword;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class StoredOptionsTest {
    private static Optional<String> availability(Object value) {
        Map<Keyword, @Nullable Object> entries =
                Map.of(Keyword.of("workload"), Keyword.of("echo"), Keyword.of("availability"), value);
        return StoredOptions.of(new TestMap(Path.of("test.jepsen"), entries))
                .orElseThrow()
                .availability();
    }

    @Test
    void anAvailabilityIsANameOrANumber() {
        assertEquals(Optional.of("total"), availability(Keyword.of("total")));
        assertEquals(Optional.of("0.9"), availability(0.9));
        assertEquals(Optional.of("1"), availability(1L));
        assertEquals(Optional.empty(), availability(Keyword.of("some")));
        assertEquals(Optional.empty(), availability("0.9"));
        assertEquals(Optional.empty(), availability(1.5));
    }

    /** As a test.jepsen can hold it in some hundred bytes. */
    @Test
    void aListWithoutEndIsNoAvailability() {
        List<Object> list = List.of(1L);
        for (int i = 0; i < 64; i++) {
            list = List.of(list, list);
        }
        assertEquals(Optional.empty(), availability(list));
    }
}
