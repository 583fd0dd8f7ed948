package dev.glomers.bench.definition;

import dev.glomers.bench.client.Rpc;
import dev.glomers.bench.client.Schema;
import dev.glomers.bench.client.template.Template;
import dev.glomers.bench.client.template.ValuePath;
import dev.glomers.bench.text.Nearest;
import dev.glomers.bench.yaml.Yaml;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads one request of a workload, and reports its mistakes.
 *
 * @param http empty if the workload sends messages
 */
record RequestReader(Optional<HttpReader> http) {
    /** The variables that have one value during the whole test. */
    static final List<String> CONSTANTS = List.of(DefinedClient.NODES, DefinedClient.TOPOLOGY);

    private static final int MAX_WEIGHT = 100;
    private static final String MESSAGE = "a map with the message's type, such as {type: add, element: $value}";
    private static final String TYPE = "type";

    /** What a request sends, and in which form. */
    record Sent(Template message, RequestForm form) {}

    /**
     * Returns empty if the request has a mistake.
     *
     * @param variables the names of the variables that the request may use
     * @param requests the requests whose results are among these variables, as they are written
     */
    Optional<Request> read(String name, Yaml.Mapping map, Collection<String> variables, Map<String, Yaml> requests) {
        Template value = map.get("value")
                .map(new TemplateReader(Template.OF_OP, Map.of(), true)::read)
                .orElse(values -> null);
        Set<String> known = new LinkedHashSet<>(variables);
        if (value.refersTo(Template.UNIQUE)) {
            // The message must take the number from $value, since its own $unique would be a different one.
            known.remove(Template.UNIQUE);
        }
        boolean isReadOnly = isTrue(map, "read-only");
        TemplateReader reader = new TemplateReader(known, examples(map, value, requests), false);
        Optional<Sent> read = http.isPresent() ? http.get().read(map, reader, isReadOnly) : message(map, reader);
        if (read.isEmpty()) {
            return Optional.empty();
        }
        Sent sent = read.get();
        Optional<Template> result = map.get("result").map(resultReader(reader, sent)::read);
        return Optional.of(new Request(name, value, sent.message(), sent.form(), result, usage(map, isReadOnly)));
    }

    /** Whether a request is written in the protocol of a server, and not as one of Maelstrom's messages. */
    static boolean isForServer(Yaml.Mapping request) {
        return request.has(HttpReader.HTTP) || DatabaseReader.keysOf(request).isPresent();
    }

    private static Request.Usage usage(Yaml.Mapping map, boolean isReadOnly) {
        long weight = WorkloadKeys.REQUEST
                .valueIn(map, "weight")
                .asNumber(1, MAX_WEIGHT)
                .orElse(1L);
        boolean isTwice = isTrue(map, "twice");
        Optional<String> after = map.text("after", "the name of another request");
        return new Request.Usage((int) weight, isTwice, after, atEnd(map), isReadOnly);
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
    private static Map<String, @Nullable Object> examples(
            Yaml.Mapping request, Template value, Map<String, Yaml> requests) {
        Map<String, @Nullable Object> examples = new LinkedHashMap<>();
        Template.OF_OP.forEach(name -> examples.put(name, TemplateReader.NUMBER));
        // The result of a request hides a variable with its name.
        requests.forEach((name, written) -> {
            boolean hasValue = CONSTANTS.contains(name)
                    || !(written instanceof Yaml.Mapping map)
                    || Stream.of("value", "reply", "result", DatabaseReader.SQL, DatabaseReader.REDIS)
                            .anyMatch(map::has);
            examples.put(name, hasValue ? ValuePath.Placeholder.UNKNOWN : ValuePath.Placeholder.NOTHING);
        });
        examples.put(DefinedClient.KEY, TemplateReader.NUMBER);
        examples.put(
                DefinedClient.VALUE,
                request.has("value") ? value.fill(reference -> TemplateReader.NUMBER) : ValuePath.Placeholder.NOTHING);
        return examples;
    }

    private static Optional<Sent> message(Yaml.Mapping map, TemplateReader reader) {
        Optional<Yaml.Mapping> send = map.required("send", MESSAGE, "").flatMap(message -> message.asMap(MESSAGE));
        if (send.isEmpty()) {
            return Optional.empty();
        }
        Optional<String> misspelled = Nearest.to(TYPE, send.get().entries().keySet());
        String fix = misspelled.isPresent() ? "write type instead of " + misspelled.get() : "";
        Optional<String> type =
                send.get().required(TYPE, MESSAGE, fix).flatMap(text -> text.asText("the message's type, a string"));
        if (type.isEmpty()) {
            return Optional.empty();
        }
        Template message = reader.read(send.get().without(TYPE));
        Rpc rpc = reply(type.get(), map.get("reply"), codes(map));
        return Optional.of(new Sent(message, new RequestForm.AsMessage(rpc)));
    }

    private static TemplateReader resultReader(TemplateReader ofRequest, Sent sent) {
        List<String> all = new ArrayList<>(List.of(DefinedClient.VALUE, DefinedClient.KEY));
        all.addAll(Template.OF_OP);
        all.retainAll(ofRequest.names());
        boolean isHttp = sent.form() instanceof RequestForm.OverHttp;
        all.addAll(0, isHttp ? HttpReader.OF_REPLY : List.of(DefinedClient.REPLY));
        Map<String, @Nullable Object> examples = new LinkedHashMap<>(ofRequest.examples());
        if (isHttp) {
            examples.put(DefinedResponse.OfHttp.STATUS, TemplateReader.NUMBER);
        } else if (sent.form() instanceof RequestForm.AsMessage) {
            // Unlike the body of an HTTP response, a message can only have the fields of its schema.
            Map<String, Object> fields = new LinkedHashMap<>();
            sent.form().responseFields().keySet().forEach(name -> fields.put(name, ValuePath.Placeholder.UNKNOWN));
            List.of(TYPE, "in_reply_to", "msg_id").forEach(name -> fields.put(name, ValuePath.Placeholder.UNKNOWN));
            examples.put(DefinedClient.REPLY, fields);
        }
        return new TemplateReader(all, examples, false);
    }

    private static Set<Long> codes(Yaml.Mapping request) {
        return request.get("definite-errors").stream()
                .flatMap(list -> list.asList("a list of error codes, such as [1001]").stream())
                .flatMap(code -> code.asNumber(0, Integer.MAX_VALUE).stream())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    static boolean isTrue(Yaml.Mapping map, String key) {
        return map.get(key)
                .flatMap(it -> it.asParsed(
                        "true or false", text -> Optional.of(text).filter(List.of("true", "false")::contains)))
                .filter("true"::equals)
                .isPresent();
    }

    /** @param form if it is empty, the reply has no fields, and the request's type with {@code _ok} at the end */
    private static Rpc reply(String type, Optional<Yaml> form, Set<Long> definiteErrors) {
        String replyType = type + "_ok";
        Map<String, Schema> fields = new LinkedHashMap<>();
        Optional<Yaml.Mapping> map =
                form.flatMap(value -> value.asMap("a map of the response's fields, such as {value: int}"));
        if (map.isPresent()) {
            replyType = map.get().text("type", "the response's type, a string").orElse(replyType);
            fields.putAll(SchemaReader.fields(map.get().without("type")));
        }
        return new Rpc(type, replyType, fields, definiteErrors);
    }
}
