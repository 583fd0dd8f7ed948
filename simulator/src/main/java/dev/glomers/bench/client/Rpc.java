package dev.glomers.bench.client;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.edn.Symbol;
import dev.glomers.wire.ErrorCode;
import dev.glomers.wire.RpcError;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A type of request, and the schema of its reply. Additional fields are an error, as in Maelstrom. */
public final class Rpc {
    private static final String MSG_ID = "msg_id";
    private static final String IN_REPLY_TO = "in_reply_to";

    private final String type;
    private final String replyType;
    private final Map<String, Schema> reply;
    private final Set<Long> definiteErrors;

    /** All fields of the reply. */
    private final Map<String, Schema> form;

    /**
     * @param reply the fields of the reply, without {@code type}, {@code in_reply_to} and {@code msg_id}
     * @param definiteErrors codes of errors after which the op has definitely failed, besides those of Maelstrom
     */
    public Rpc(String type, String replyType, Map<String, Schema> reply, Set<Long> definiteErrors) {
        this.type = type;
        this.replyType = replyType;
        this.reply = Collections.unmodifiableMap(new LinkedHashMap<>(reply));
        this.definiteErrors = Collections.unmodifiableSet(new LinkedHashSet<>(definiteErrors));
        Map<String, Schema> fields = new LinkedHashMap<>();
        fields.put("type", Schema.exactly(replyType));
        fields.putAll(reply);
        fields.put(MSG_ID, Schema.INT);
        fields.put(IN_REPLY_TO, Schema.INT);
        this.form = Collections.unmodifiableMap(fields);
    }

    /** A request whose reply has its type with {@code _ok} at the end. */
    public Rpc(String type, Map<String, Schema> reply) {
        this(type, type + "_ok", reply, Set.of());
    }

    /** A request whose reply has no fields. */
    public static Rpc of(String type) {
        return new Rpc(type, Map.of());
    }

    /** A request whose reply has one field. */
    public static Rpc of(String type, String field, Schema schema) {
        return new Rpc(type, Map.of(field, schema));
    }

    public String type() {
        return type;
    }

    public String replyType() {
        return replyType;
    }

    public Map<String, Schema> reply() {
        return reply;
    }

    /** What a node's reply means for the request. */
    Reply<ObjectNode> outcome(String node, ObjectNode sent, ObjectNode body) {
        if (body.path("type").asString("").equals("error")) {
            Cause error = new Cause.ErrorMessage(body);
            return isDefinite(body) ? new Reply.Failed<>(error) : new Reply.Indeterminate<>(error);
        }
        Optional<String> malformed = explainMalformed(node, sent, body);
        if (malformed.isPresent()) {
            return new Reply.Indeterminate<>(new Cause.MalformedMessage(malformed.get(), body));
        }
        return new Reply.Succeeded<>(body);
    }

    private boolean isDefinite(ObjectNode error) {
        if (!error.path("code").isIntegralNumber()) {
            return false;
        }
        long code = RpcError.of(error).code();
        return definiteErrors.contains(code)
                || ErrorCode.of(code).map(ErrorCode::definite).orElse(false);
    }

    /** Explains what is wrong with the body of a reply, in Maelstrom's words. Empty if it is correct. */
    public Optional<String> explainMalformed(String dest, ObjectNode request, ObjectNode body) {
        Map<Keyword, Object> problems = problems(form, body);
        if (problems.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("Malformed RPC response. Maelstrom sent node " + dest + " the following request:\n\n"
                + Edn.pretty(JsonEdn.body(request))
                + "\n\nAnd expected a response of the form:\n\n"
                + Edn.pretty(describe(form))
                + "\n\n... but instead received\n\n"
                + Edn.pretty(JsonEdn.body(body))
                + "\n\nThis is malformed because:\n\n"
                + Edn.pretty(problems)
                + "\n\nSee doc/protocol.md for more guidance.");
    }

    private static Map<Keyword, Object> problems(Map<String, Schema> form, ObjectNode body) {
        Map<Keyword, Object> problems = new LinkedHashMap<>();
        for (Map.Entry<String, Schema> field : form.entrySet()) {
            JsonNode value = body.get(field.getKey());
            if (value != null) {
                field.getValue().problem(value).ifPresent(problem -> problems.put(Keyword.of(field.getKey()), problem));
            } else if (!field.getKey().equals(MSG_ID)) {
                problems.put(Keyword.of(field.getKey()), Symbol.of("missing-required-key"));
            }
        }
        for (String field : body.propertyNames()) {
            if (!form.containsKey(field)) {
                problems.put(Keyword.of(field), Symbol.of("disallowed-key"));
            }
        }
        return problems;
    }

    private static Map<Object, Object> describe(Map<String, Schema> form) {
        Map<Object, Object> description = new LinkedHashMap<>();
        form.forEach((field, schema) -> description.put(
                field.equals(MSG_ID) ? Map.of(Keyword.of("k"), Keyword.of(MSG_ID)) : Keyword.of(field),
                schema.description()));
        return description;
    }
}
