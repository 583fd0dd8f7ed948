package dev.glomers.runner.init;

import dev.glomers.bench.input.workload.HttpProbe;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** One start of the system, with a client that has the experiment's setup, login and headers. */
interface Connection {
    /** See {@link HttpProbe#send}. */
    HttpProbe.Answer send(JsonNode keys, JsonNode known, long unique, int choice);

    /** Repeats the experiment's login, if it has one, and returns its error. */
    Optional<String> logIn();

    /** What the experiment's own setup and login have captured. */
    Map<String, Object> captured();

    void sleep(Duration time);

    Instant now();

    int nodeCount();
}
