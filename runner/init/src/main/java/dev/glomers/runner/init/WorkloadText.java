package dev.glomers.runner.init;

import dev.glomers.runner.init.api.Login;
import dev.glomers.runner.init.api.Placeholder;
import dev.glomers.runner.init.api.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Writes the requests of a draft, with a paragraph for each resource. */
final class WorkloadText {
    private final Draft draft;
    private final List<Request> requests;
    private final Set<String> usedVariables = new TreeSet<>();

    WorkloadText(Draft draft) {
        this.draft = draft;
        this.requests = draft.workload();
        requests.forEach(request -> usedVariables.addAll(request.variables()));
    }

    /** The keys {@code check} and {@code requests}. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        Map<String, List<Request>> paragraphs = new LinkedHashMap<>();
        requests.stream()
                .sorted(Comparator.comparing(request -> request.isRead()))
                .forEach(request -> paragraphs
                        .computeIfAbsent(resource(request), same -> new ArrayList<>())
                        .add(request));
        for (List<Request> paragraph : paragraphs.values()) {
            if (!lines.isEmpty()) {
                lines.add("");
            }
            for (Request request : paragraph) {
                draft.variantKindOf(request).ifPresent(kind -> lines.add("# " + kind.comment));
                lines.addAll(YamlText.entry(YamlText.scalar(request.name()) + ":", keys(request)));
            }
        }
        List<String> keys = new ArrayList<>(List.of(
                "check: serial  # Two concurrent writes must end as one of their serial orders does.", "requests:"));
        keys.addAll(YamlText.indented(lines));
        return keys;
    }

    private static String resource(Request request) {
        String path = request.operation().path();
        return Words.literals(path).stream()
                .filter(Words::isPlural)
                .findFirst()
                .orElse(Words.noun(path.replaceFirst("}[^}]*$", "}")));
    }

    private Map<String, Object> keys(Request request) {
        Map<String, Object> keys = new LinkedHashMap<>();
        if (request.isRead()) {
            keys.put(Request.READ_ONLY, true);
        }
        if (draft.weightOf(request) != 1) {
            keys.put("weight", draft.weightOf(request));
        }
        keys.put("after", request.after().size() == 1 ? request.after().get(0) : request.after());
        keys.putAll(draft.asSent(request).keys());
        keys.putAll(request.handling());
        Map<String, Object> captures = draft.capturesOf(request);
        captures.keySet().retainAll(usedVariables);
        keys.put("capture", captures);
        keys.entrySet()
                .removeIf(key -> !key.getKey().equals(Request.BODY)
                        && List.of(List.of(), Map.of()).contains(key.getValue()));
        return keys;
    }

    /** The keys with which clients log in. */
    static List<String> of(Login login) {
        List<String> lines = new ArrayList<>(list("login", login.requests()));
        if (!login.headers().isEmpty()) {
            boolean isBasic = login.placeholders().contains(Placeholder.CREDENTIALS.name());
            lines.add("headers: " + YamlText.flow(login.headers())
                    + (isBasic ? "  # printf USER:PASSWORD | base64" : ""));
        }
        return lines;
    }

    /** A key with a list of requests; nothing if there are none. */
    static List<String> list(String key, List<Map<String, Object>> requests) {
        List<String> lines = new ArrayList<>(requests.isEmpty() ? List.of() : List.of(key + ":"));
        requests.forEach(request -> lines.addAll(YamlText.indented(YamlText.entry("-", request))));
        return lines;
    }
}
