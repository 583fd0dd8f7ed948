package dev.glomers.bench.input.workload;

import dev.glomers.bench.client.Schema;
import dev.glomers.bench.client.template.Template;
import dev.glomers.bench.client.template.Template.Reference;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.text.Sentences;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The fencing tokens of a lock. Only what the reply or the result calls {@code token} is one: a customer or a time is
 * not.
 *
 * @param paths where the results of each request that acquires a lock have the token; empty for none
 */
record FencingTokens(Map<String, Optional<List<String>>> paths, List<String> warnings, boolean isKeyed) {
    static final FencingTokens NONE = new FencingTokens(Map.of(), List.of(), false);

    private static final String TOKEN = "token";

    static FencingTokens of(Map<String, String> roles, Map<String, Request> requests, boolean isKeyed) {
        Map<String, Optional<List<String>>> paths = new TreeMap<>();
        List<String> warnings = new ArrayList<>();
        requests.forEach((name, request) -> {
            if ("acquire".equals(roles.get(name))) {
                Optional<List<String>> path = path(request);
                paths.put(name, path);
                request.form().responseFields().forEach((field, schema) -> {
                    if (path.isEmpty() && schema.equals(Schema.INT)) {
                        String cause = "The lock has no fencing tokens, though " + name + " returns " + field;
                        String fix = "if that is one, write result: {token: $reply." + field + "}";
                        warnings.add(Sentences.withHint(cause, fix).text());
                    }
                });
            }
        });
        return new FencingTokens(paths, warnings, isKeyed);
    }

    private static Optional<List<String>> path(Request request) {
        if (request.form() instanceof RequestForm.Reported) {
            return Optional.of(List.of(TOKEN));
        }
        Set<String> fields = request.form().responseFields().keySet();
        Object result = request.result().isPresent()
                ? request.result().get().fill(reference -> reference)
                : fields.size() == 1 ? new Reference.Named(Template.REPLY, List.copyOf(fields)) : fields;
        boolean isPart = result instanceof Map<?, ?> map && map.containsKey(Keyword.of(TOKEN))
                || result instanceof Set<?> names && names.contains(TOKEN);
        return new Reference.Named(Template.REPLY, List.of(TOKEN)).equals(result)
                ? Optional.of(List.of())
                : isPart ? Optional.of(List.of(TOKEN)) : Optional.empty();
    }

    /** Whether results have more than the token, or none. */
    boolean areHidden() {
        return !paths.values().stream().allMatch(Optional.of(List.of())::equals);
    }

    /** The op with the token as its only result. */
    Op seen(Op op) {
        Optional<List<String>> path = paths.get(op.f());
        if (path == null || op.type() != OpType.OK) {
            return op;
        }
        return op.withValue(RequestOrder.changed(
                isKeyed, op.value(), result -> path.isPresent() ? Template.part(result, path.get()) : null));
    }
}
