package dev.glomers.bench.input.workload;

import dev.glomers.bench.client.JsonEdn;
import dev.glomers.bench.client.RequestSpec;
import dev.glomers.bench.client.template.Template;
import dev.glomers.bench.support.EdnJson;
import dev.glomers.bench.support.yaml.Problems;
import dev.glomers.bench.support.yaml.YamlReader;
import dev.glomers.bench.workload.NamedWorkload;
import dev.glomers.wire.Json;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A workload for a script that makes up its HTTP requests while the simulation runs. They are sent with the setup, the
 * login, the cookies and the headers of an experiment.
 */
public final class HttpProbe {
    /** The op that sends the {@linkplain #prepare prepared} request. Its result is a map of the response's variables. */
    public static final String OP = "probe";

    /** The lines that the experiment's workload must have in place of its requests and its check. */
    public static final List<String> LINES = List.of(
            "check: idempotent",
            "requests:",
            "  " + OP + ":",
            "    value: $unique",
            "    http: GET /",
            "    ok: " + IntStream.rangeClosed(200, 599).boxed().toList(),
            "    reply: text",
            "    result: {status: $status, reply: $reply, headers: $headers, cookies: $cookies, html: $html}");

    private final Map<String, Object> captured = new TreeMap<>();
    private ObjectNode next = Json.object();

    private record Spec(Template template) implements RequestSpec {}

    /** @param text an experiment with {@link #LINES}, whose workload has no mistakes */
    public NamedWorkload workload(String name, String flag, String text, Path directory) {
        Definition written = new YamlReader(new Problems(flag))
                .read(text)
                .flatMap(root -> root.asMap("an experiment"))
                .flatMap(root -> root.get(WorkloadLoader.WORKLOAD))
                .flatMap(workload -> workload.asMap("a workload"))
                .flatMap(new DefinitionReader(directory)::read)
                .map(Definition.class::cast)
                .orElseThrow();
        List<String> variables = new ArrayList<>(List.of(Preparation.LOGIN));
        Stream.of(written.setUp(), written.login())
                .flatMap(preparation -> preparation.requests().stream())
                .flatMap(request -> request.captures().stream())
                .forEach(capture -> variables.add(capture.name()));
        Map<String, Request> requests = new LinkedHashMap<>(written.requests());
        requests.computeIfPresent(OP, (same, request) -> redirected(request, variables));
        return new Definition(
                        written.keys(),
                        written.setUp(),
                        written.login(),
                        requests,
                        written.checks(),
                        written.protocols(),
                        written.servers(),
                        written.functions(),
                        written.mocks(),
                        written.tolerance())
                .named(name, flag, text);
    }

    private Request redirected(Request request, List<String> variables) {
        RequestForm.Sent sent = RequestSender.sent(request);
        Template template = values -> {
            for (String name : variables) {
                captured.compute(name, (same, old) -> values.apply(new Template.Reference.Named(name, List.of())));
            }
            ObjectNode headers = EdnJson.of(sent.spec().template().fill(values))
                    .path(Template.HEADERS)
                    .asObject();
            next.path(Template.HEADERS).forEachEntry(headers::set);
            return JsonEdn.exactValue(next.deepCopy().set(Template.HEADERS, headers));
        };
        RequestForm form = new RequestForm.Sent(sent.protocol(), sent.number(), new Spec(template));
        return new Request(OP, request.value(), form, request.result(), request.usage());
    }

    /** @param target the path and the query, percent-encoded */
    public void prepare(String method, String target, JsonNode headers, Optional<JsonNode> body) {
        next = Json.object().put("method", method).put("path", target).set(Template.HEADERS, headers);
        body.ifPresent(each -> next.set("body", each));
    }

    /** What the setup and the login had captured when the last request was sent. */
    public Map<String, Object> captured() {
        return Collections.unmodifiableMap(captured);
    }
}
