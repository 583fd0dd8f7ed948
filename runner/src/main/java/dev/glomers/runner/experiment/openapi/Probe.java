package dev.glomers.runner.experiment.openapi;

import dev.glomers.bench.simulation.SimulatedClient;
import dev.glomers.bench.support.EdnJson;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.wire.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/**
 * Sends single requests to the simulated service. Each endpoint is a request of a temporary workload, so that it has the
 * user's login, cookies and headers.
 */
record Probe(List<Endpoint> endpoints, SimulatedClient client) {
    private static final int MAX_QUOTED = 160;

    /** @param status 0 if there was no response, and then the text says why */
    record Response(int status, String text) {
        boolean isOk() {
            return status / 100 == 2;
        }

        JsonNode json() {
            try {
                return text.isBlank() ? Json.object() : Json.parse(text);
            } catch (IllegalArgumentException e) {
                return Json.object();
            }
        }

        /** Follows the name of a request. */
        @Override
        public String toString() {
            String line = text.strip().replaceAll("\\s+", " ");
            String quoted = line.length() > MAX_QUOTED ? line.substring(0, MAX_QUOTED) + "..." : line;
            return status == 0 ? "failed: " + quoted : "got status " + status + (quoted.isEmpty() ? "" : ": " + quoted);
        }
    }

    /** The keys of the workload whose clients can be probes. */
    static List<String> workload(List<Endpoint> endpoints) {
        List<String> lines = new ArrayList<>(List.of("check: idempotent", "requests:"));
        String statuses = IntStream.rangeClosed(200, 599).boxed().toList().toString();
        for (Endpoint endpoint : endpoints) {
            int index = endpoints.indexOf(endpoint);
            List<String> arguments = IntStream.range(0, endpoint.parameters().size())
                    .mapToObj(number -> "${value.path." + number + "}")
                    .toList();
            Map<String, Object> request = new LinkedHashMap<>();
            request.put(
                    "value", Map.of("path", arguments.stream().map(each -> "").toList(), "body", "", "name", ""));
            request.put("http", endpoint.line(arguments));
            request.put("headers", endpoint.headers("${value.name}"));
            if (!List.of("GET", "DELETE").contains(endpoint.method())) {
                request.put("send", "${value.body}");
            }
            request.put("reply", "text");
            request.put("result", List.of("${status}", "${reply}"));
            lines.add("  probe-" + index + ":");
            request.forEach((key, value) -> lines.add("    " + key + ": " + YamlText.flow(value)));
            lines.add("    ok: " + (index == 0 ? "&all " + statuses : "*all"));
        }
        return lines;
    }

    Response send(Endpoint endpoint, List<?> arguments) {
        return send(endpoint, arguments, Map.of(), "");
    }

    /** @param name the idempotency key, if the endpoint has one */
    Response send(Endpoint endpoint, List<?> arguments, Object body, String name) {
        Op op = client.call(
                "probe-" + endpoints.indexOf(endpoint), Map.of("path", arguments, "body", body, "name", name));
        if (op.type() != OpType.OK) {
            return new Response(0, error(op));
        }
        JsonNode result = EdnJson.of(op.value());
        return new Response(result.path(0).asInt(), result.path(1).asString(""));
    }

    static String error(Op op) {
        Object error = op.extra().get(Keyword.of("error"));
        return Edn.display(error instanceof List<?> parts && !parts.isEmpty() ? parts.get(parts.size() - 1) : error);
    }
}
