package dev.glomers.bench.client.message;

import dev.glomers.bench.client.Client;
import dev.glomers.bench.client.ClientProtocol;
import dev.glomers.bench.client.JsonEdn;
import dev.glomers.bench.client.Mistakes;
import dev.glomers.bench.client.RequestSource;
import dev.glomers.bench.client.Response;
import dev.glomers.bench.client.Rpc;
import dev.glomers.bench.client.Schema;
import dev.glomers.bench.client.SchemaReader;
import dev.glomers.bench.client.Transport;
import dev.glomers.bench.client.WorkloadKeys;
import dev.glomers.bench.client.template.Template;
import dev.glomers.bench.support.Nearest;
import dev.glomers.bench.support.yaml.KeyTable;
import dev.glomers.bench.support.yaml.Yaml;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Requests that are Maelstrom's messages, which a process reads from STDIN. */
public final class MessageProtocol implements ClientProtocol<MessageRequest> {
    private static final String MESSAGE = "a map with the message's type, such as {type: add, element: $value}";
    private static final String TYPE = "type";

    @Override
    public String key() {
        return "send";
    }

    @Override
    public KeyTable keys() {
        return WorkloadKeys.table("request");
    }

    @Override
    public Optional<MessageRequest> read(RequestSource source) {
        Yaml.Mapping map = source.keys();
        Optional<Yaml.Mapping> send = map.required(key(), MESSAGE, "").flatMap(message -> message.asMap(MESSAGE));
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
        Template message = source.templates().read(send.get().without(TYPE));
        return Optional.of(
                new MessageRequest(message, reply(type.get(), map.get("reply"), codes(map)), source.timeout()));
    }

    private static Set<Long> codes(Yaml.Mapping request) {
        return request.get("definite-errors").stream()
                .flatMap(list -> list.asList("a list of error codes, such as [1001]").stream())
                .flatMap(code -> code.asNumber(0, Integer.MAX_VALUE).stream())
                .collect(Collectors.toCollection(LinkedHashSet::new));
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

    @Override
    public Function<Client, Transport<MessageRequest>> start(Mistakes mistakes) {
        return client -> (node, request, fields, done) -> client.messages()
                .call(
                        node,
                        request.rpc(),
                        fields.asObject(),
                        request.timeout().toNanos(),
                        reply -> done.accept(reply.map(body -> new Body(request.rpc(), body))));
    }

    private record Body(Rpc rpc, ObjectNode body) implements Response {
        @Override
        public @Nullable Object defaultResult(@Nullable Object sent, boolean isOneValue) {
            return Schema.result(rpc.reply(), body, sent);
        }

        @Override
        public void addVariables(Map<String, @Nullable Object> variables) {
            variables.put(Template.REPLY, JsonEdn.body(body));
        }
    }
}
