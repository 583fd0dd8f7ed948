package dev.glomers.runner.experiment.openapi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExperimentTextTest {
    private static final String PLACEHOLDER = "read: {http: GET /}";
    private static final String EXPERIMENT = """
            workload:
              # Mine.
              login: {http: POST /login}
              requests:
                read: {http: GET /}
              %s
              check: convergence
            # Also mine.
            options: {rate: 7}
            """;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "setup: {http: POST /users}",
                "setup: [{http: POST /users}]",
                "setup:\n  - {http: POST /users}",
                "setup:\n      - {http: POST /users}"
            })
    void theUsersLinesStayAndTheirSetupComesFirst(String setup) {
        String text = ExperimentText.of(EXPERIMENT.formatted(setup), PLACEHOLDER)
                .orElseThrow()
                .with(List.of("- {http: POST /folders}"), List.of("requests: new", "check: crud"));

        assertEquals("""
                workload:
                  # Mine.
                  login: {http: POST /login}
                  setup:
                    - {http: POST /users}
                    - login
                    - {http: POST /folders}
                  requests: new
                  check: crud
                # Also mine.
                options: {rate: 7}
                """, text);
    }

    @Test
    void anExperimentWithARequestOfTheUsersIsNotReplaced() {
        assertTrue(ExperimentText.of(EXPERIMENT.formatted("  write: {http: PUT /}"), PLACEHOLDER)
                .isEmpty());
    }
}
