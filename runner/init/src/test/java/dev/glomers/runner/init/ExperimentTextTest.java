package dev.glomers.runner.init;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExperimentTextTest {
    private static ExperimentText experiment(String requests) {
        return ExperimentText.of("a.yaml", """
            compose: compose.yaml
            workload:
              # Mine.
              login: {http: POST /login}
              requests:
                %s
              setup:
              - {http: POST /users}
              check: convergence
            # Also mine.
            expectations: {ok-count: '>0', verdict: unknown}
            """.formatted(requests)).orElseThrow();
    }

    @Test
    void theUsersLinesStay() {
        assertEquals("""
            compose: compose.yaml
            workload:
              # Mine.
              login: {http: POST /login}
              setup:
              - {http: POST /users}
              requests: new
            # Also mine.
            expectations: {ok-count: '>0', verdict: unknown}
            """, experiment("placeholder: {}").with(List.of("requests: new")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "placeholder:\n      read-only: true\n      http: GET /health",
                "placeholder: { read-only: true }"
            })
    void thePlaceholderIsRecognizedInAnyLayout(String requests) {
        assertTrue(experiment(requests).isPending());
    }

    @ParameterizedTest
    @ValueSource(strings = {"placeholder: {read-only: true}\n    write: {http: PUT /}", "placeholder: {http: PUT /}"})
    void aRequestOfTheUsersIsNoPlaceholder(String requests) {
        assertFalse(experiment(requests).isPending());
    }
}
