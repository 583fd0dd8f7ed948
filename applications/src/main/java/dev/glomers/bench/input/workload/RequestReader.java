package dev.glomers.bench.input.workload;

import dev.glomers.bench.client.ClientProtocol;
import dev.glomers.bench.client.RequestSource;
import dev.glomers.bench.client.RequestSpec;
import dev.glomers.bench.client.WorkloadKeys;
import dev.glomers.bench.client.WorkloadValues;
import dev.glomers.bench.client.http.HttpProtocol;
import dev.glomers.bench.client.template.Template;
import dev.glomers.bench.client.template.TemplateReader;
import dev.glomers.bench.client.template.ValuePath;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.workload.Servers;
import dev.glomers.bench.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the requests of one workload, and reports their mistakes. */
final class RequestReader {
    /** The variables that have one value during the whole test. */
    static final List<String> CONSTANTS = List.of(Template.NODES, Template.TOPOLOGY);

    static final int MAX_WEIGHT = 100;
    private static final String TIMEOUT = "timeout";

    private final Yaml.Mapping workload;
    private final ClientProtocol<?> usualProtocol;
    private final Duration usualTimeout;

    /** By the keys of the protocols. */
    private final Map<String, ProtocolRequests<?>> protocols = new LinkedHashMap<>();

    private final List<Servers.DatabaseName> databases = new ArrayList<>();

    RequestReader(Yaml.Mapping workload, ClientProtocol<?> usualProtocol) {
        this.workload = workload;
        this.usualProtocol = usualProtocol;
        this.usualTimeout = usualProtocol.keys().has(TIMEOUT)
                ? timeout(workload).orElse(Workload.DEFAULT_TIMEOUT)
                : Workload.DEFAULT_TIMEOUT;
    }

    /** The requests that have been read, by the keys of their protocols. */
    Map<String, ProtocolRequests<?>> protocols() {
        return protocols;
    }

    /** The servers that these requests name. */
    List<Servers.DatabaseName> databases() {
        return databases;
    }

    /** The protocol of a request that selects none. */
    ClientProtocol<?> usualProtocol() {
        return usualProtocol;
    }

    ClientProtocol<?> protocolOf(Yaml.Mapping request) {
        return usualProtocol instanceof HttpProtocol
                ? ClientProtocols.selectedBy(request).orElse(usualProtocol)
                : usualProtocol;
    }

    /**
     * Returns empty if the request has a mistake.
     *
     * @param variables the names of the variables that the request may use
     * @param requests the requests whose results are among these variables, as they are written
     */
    Optional<Request> read(
            String name,
            RequestSource.Purpose purpose,
            Yaml.Mapping map,
            Collection<String> variables,
            Map<String, Yaml> requests) {
        Template value = map.get("value")
                .map(new TemplateReader(Template.OF_OP, Map.of(), true)::read)
                .orElse(values -> null);
        Set<String> known = new LinkedHashSet<>(variables);
        boolean isOfRound = purpose == RequestSource.Purpose.ROUND;
        if (value.refersTo(Template.UNIQUE) && !isOfRound) {
            // The message must take the number from $value, since its own $unique would be a different one.
            known.remove(Template.UNIQUE);
        }
        boolean isReadOnly = WorkloadValues.isTrue(map, "read-only");
        Map<String, @Nullable Object> examples = examples(map, value, requests);
        if (isOfRound) {
            // A resource may well be called client or key.
            examples.keySet().retainAll(List.of(Template.UNIQUE, Template.VALUE));
        }
        TemplateReader reader = new TemplateReader(known, examples, isOfRound);
        ClientProtocol<?> protocol = protocolOf(map);
        Duration timeout = protocol.keys().has(TIMEOUT) ? timeout(map).orElse(usualTimeout) : usualTimeout;
        Optional<RequestForm.Sent> sent = protocols
                .computeIfAbsent(protocol.key(), key -> new ProtocolRequests<>(protocol))
                .read(new RequestSource(name, map, workload, reader, isReadOnly, purpose, timeout));
        if (sent.isEmpty()) {
            return Optional.empty();
        }
        RequestSpec spec = sent.get().spec();
        spec.service()
                .ifPresent(service -> databases.add(new Servers.DatabaseName(
                        service.text(), service.at(), service.position().path())));
        TemplateReader ofResponse = resultReader(reader, spec);
        Optional<Template> result = map.get("result").map(ofResponse::read);
        List<Capture> captures = new ArrayList<>();
        if (purpose == RequestSource.Purpose.PREPARATION || isOfRound) {
            map.entries(Capture.KEY, "a map from names to parts of the response, such as {id: $reply.id}")
                    .forEach((variable, entry) -> captures.add(Capture.read(variable, entry.value(), ofResponse)));
        }
        return Optional.of(new Request(name, value, sent.get(), result, usage(map, isReadOnly), List.copyOf(captures)));
    }

    private static Optional<Duration> timeout(Yaml.Mapping map) {
        Optional<Yaml> written = map.get(TIMEOUT);
        Optional<Duration> timeout = written.flatMap(WorkloadValues::duration);
        return timeout.filter(Duration::isZero).isPresent() ? written.get().refuse("a time above 0", "") : timeout;
    }

    /** Whether a request is written in the protocol of a server, and not as one of Maelstrom's messages. */
    static boolean isForServer(Yaml.Mapping request) {
        return ClientProtocols.selectedBy(request).isPresent();
    }

    private static Request.Usage usage(Yaml.Mapping map, boolean isReadOnly) {
        long weight = WorkloadKeys.table("request")
                .valueIn(map, "weight")
                .asNumber(1, MAX_WEIGHT)
                .orElse(1L);
        boolean isTwice = WorkloadValues.isTrue(map, "twice");
        Optional<String> after = map.text("after", "the name of another request");
        Optional<String> with = map.text("with", "the name of a request");
        return new Request.Usage((int) weight, isTwice, after, with, atEnd(map), isReadOnly);
    }

    private static Request.AtEnd atEnd(Yaml.Mapping map) {
        String expected = "also or only: whether each client sends the request once more at the end, or only then";
        Optional<String> text = map.text("at-end", expected);
        if (text.isEmpty()) {
            return Request.AtEnd.NO;
        }
        if (!List.of("also", "only").contains(text.get())) {
            map.get("at-end").orElseThrow().refuse(expected, "");
        }
        return text.get().equals("only") ? Request.AtEnd.ONLY : Request.AtEnd.ALSO;
    }

    /** The structure of the variables that a request has before it is sent. */
    private Map<String, @Nullable Object> examples(Yaml.Mapping request, Template value, Map<String, Yaml> requests) {
        Map<String, @Nullable Object> examples = new LinkedHashMap<>();
        Template.OF_OP.forEach(name -> examples.put(name, TemplateReader.NUMBER));
        // The result of a request hides a variable with its name.
        requests.forEach((name, written) -> {
            boolean hasValue = CONSTANTS.contains(name)
                    || !(written instanceof Yaml.Mapping map)
                    || Stream.of("value", "reply", "result").anyMatch(map::has)
                    // In a protocol without schemas, the whole response is the result.
                    || !protocolOf(map).keys().has("reply");
            examples.put(name, hasValue ? ValuePath.Placeholder.UNKNOWN : ValuePath.Placeholder.NOTHING);
        });
        examples.put(Template.KEY, TemplateReader.NUMBER);
        examples.put(
                Template.VALUE,
                request.has("value") ? value.fill(reference -> TemplateReader.NUMBER) : ValuePath.Placeholder.NOTHING);
        return examples;
    }

    private static TemplateReader resultReader(TemplateReader ofRequest, RequestSpec spec) {
        List<String> all = new ArrayList<>(List.of(Template.VALUE, Template.KEY));
        all.addAll(Template.OF_OP);
        all.retainAll(ofRequest.names());
        all.addAll(0, spec.responseVariables().keySet());
        Map<String, @Nullable Object> examples = new LinkedHashMap<>(ofRequest.examples());
        examples.putAll(spec.responseVariables());
        return new TemplateReader(all, examples, false);
    }
}
