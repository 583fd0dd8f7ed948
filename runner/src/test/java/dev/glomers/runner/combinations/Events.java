package dev.glomers.runner.combinations;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** What {@code glomers run --log-format json} has printed so far. */
record Events(List<JsonNode> all) {
    private static final ObjectMapper JSON = new ObjectMapper();

    static Events in(String output) throws IOException {
        List<JsonNode> all = new ArrayList<>();
        // The last line may still be incomplete.
        for (String line :
                output.substring(0, output.lastIndexOf('\n') + 1).lines().toList()) {
            if (line.startsWith("{")) {
                all.add(JSON.readTree(line));
            }
        }
        return new Events(all);
    }

    Stream<JsonNode> named(String name) {
        return all.stream().filter(event -> event.path("event").asString().equals(name));
    }

    long count(String name) {
        return named(name).count();
    }

    /** More than any count until the run has begun. */
    int planned() {
        return named("run-began")
                .mapToInt(event -> event.path("planned").asInt())
                .findFirst()
                .orElse(Integer.MAX_VALUE);
    }

    /** The number of tests that have a verdict, apart from their searches. */
    long verdicts() {
        Stream<JsonNode> ended = named("cell-ended")
                .filter(event -> !event.path("status").asString().equals("not-run"));
        return Stream.concat(ended, named("race-search-began"))
                .map(event -> event.path("cell"))
                .distinct()
                .count();
    }
}
