package dev.glomers.runner;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The core is built and tested without the modules that stand on it or beside it. See ARCHITECTURE.md. */
final class CoreAloneTest {
    private static final ClassLoader LOADER = CoreAloneTest.class.getClassLoader();

    @Test
    void itHasTheSimulator() {
        assertNotNull(LOADER.getResource("dev/glomers/bench/session/package-info.class"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"bench/serial", "bench/simulation", "runner/init", "runner/search"})
    void itLacksTheApplicationsAndAllAboveThem(String name) {
        assertNull(LOADER.getResource("dev/glomers/" + name + "/package-info.class"));
    }
}
