package dev.glomers.bench.client.http;

import dev.glomers.bench.support.EdnJson;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/**
 * One entry below {@code ok}, {@code refused} or {@code absent}: the responses that have this meaning.
 *
 * @param statuses empty for all 2xx statuses
 * @param body tests the parsed body
 * @param contains a string that the body must contain
 */
record ResponsePattern(
        Meaning meaning, List<Long> statuses, Optional<Predicate<JsonNode>> body, Optional<String> contains) {
    /** If patterns with a body and of several meanings match a response, the first meaning in this order applies. */
    public enum Meaning {
        REFUSED,
        ABSENT,
        OK
    }

    public boolean looksAtBody() {
        return body.isPresent() || contains.isPresent();
    }

    boolean matches(HttpMessage response, ResponseBody parsed) {
        long status = response.status();
        return (statuses.isEmpty() ? status / 100 == 2 : statuses.contains(status))
                && (contains.isEmpty() || response.body().contains(contains.get()))
                && (body.isEmpty() || body.get().test(parsed.isEmpty() ? EdnJson.of("") : parsed.json()));
    }
}
