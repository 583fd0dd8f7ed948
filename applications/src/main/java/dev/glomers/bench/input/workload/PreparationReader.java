package dev.glomers.bench.input.workload;

import dev.glomers.bench.client.ClientProtocol;
import dev.glomers.bench.client.RequestSource;
import dev.glomers.bench.client.WorkloadKeys;
import dev.glomers.bench.client.http.HttpProtocol;
import dev.glomers.bench.client.template.Template;
import dev.glomers.bench.support.Nearest;
import dev.glomers.bench.support.yaml.KeyTable;
import dev.glomers.bench.support.yaml.Yaml;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the {@code setup} and then the {@code login} of a workload, and reports their mistakes. */
final class PreparationReader {
    private static final int MAX_REQUESTS = 100;

    /** The variables that a request or its response can have anyway. */
    private static final List<String> RESERVED = List.of(
            "value",
            "key",
            "client",
            "process",
            "unique",
            "nodes",
            "topology",
            "login",
            "row",
            "reply",
            "status",
            "headers",
            "cookies",
            "html");

    private final Yaml.Mapping workload;
    private final RequestReader reader;
    private final Set<String> captured = new LinkedHashSet<>();

    PreparationReader(Yaml.Mapping workload, RequestReader reader) {
        this.workload = workload;
        this.reader = reader;
    }

    /** The names of the variables that the requests read so far capture. */
    Set<String> captured() {
        return captured;
    }

    Preparation readSetUp() {
        Yaml written = workload.get(Preparation.SETUP).orElse(null);
        boolean sendsMessages = reader.usualProtocol() == ClientProtocols.MESSAGES;
        if (written == null
                || !sendsMessages && !(written instanceof Yaml.Mapping single && !single.has(Capture.KEY))) {
            return readAll(Preparation.SETUP, RequestReader.CONSTANTS);
        }
        Optional<Request> request = written.asMap("a map of send and reply").flatMap(map -> {
            checkKeysOfSetUp(map);
            return reader.read(
                    Preparation.SETUP, RequestSource.Purpose.NODE_SETUP, map, RequestReader.CONSTANTS, Map.of());
        });
        return new Preparation(Preparation.SETUP, request.stream().toList(), true);
    }

    Preparation readLogin() {
        return readAll(Preparation.LOGIN, DefinitionReader.variablesFor(Set.of(), false));
    }

    /** Reads a list of requests, or a single one. Each can use what the earlier ones have captured. */
    private Preparation readAll(String key, Collection<String> variables) {
        Yaml written = workload.get(key).orElse(null);
        if (written == null) {
            return new Preparation(key, List.of(), false);
        }
        boolean isList = written instanceof Yaml.Sequence;
        String expected = "a map of http, send and capture";
        List<Yaml> items = isList ? written.asList("a list of requests") : List.of(written);
        if (items.size() > MAX_REQUESTS) {
            written.refuse(items.size() + " requests", "at most " + MAX_REQUESTS, "");
            return new Preparation(key, List.of(), false);
        }
        List<Request> requests = new ArrayList<>();
        OptionalInt loginAfter = OptionalInt.empty();
        for (int i = 0; i < items.size(); i++) {
            boolean isLogin =
                    items.get(i) instanceof Yaml.Scalar word && word.text().equals(Preparation.LOGIN);
            if (isLogin && isList && key.equals(Preparation.SETUP)) {
                if (!workload.has(Preparation.LOGIN) || loginAfter.isPresent()) {
                    items.get(i).refuse("a request", "a setup can log in once, if the workload has the key login");
                }
                loginAfter = OptionalInt.of(requests.size());
                continue;
            }
            Yaml.Mapping map = items.get(i)
                    .asMap(isList ? expected : expected + ", or a list of such maps")
                    .orElse(null);
            if (map == null) {
                continue;
            }
            if (isList) {
                ClientProtocol<?> protocol = reader.protocolOf(map);
                List<String> keys = protocol instanceof HttpProtocol
                        ? WorkloadKeys.table(key.equals(Preparation.LOGIN) ? "login" : "http-setup")
                                .names()
                        : withCapture(protocol.keys());
                map.allowOnly(
                        keys,
                        other -> List.of("name", "extract", "captures").contains(other)
                                ? "write capture: {NAME: $reply.FIELD} to give a value a name"
                                : "");
            } else if (key.equals(Preparation.LOGIN)) {
                warnOfIgnoredKeys(map, WorkloadKeys.table("login"));
            } else {
                checkKeysOfSetUp(map);
            }
            Set<String> known = new LinkedHashSet<>(variables);
            known.addAll(captured);
            if (loginAfter.isPresent()) {
                known.addAll(variablesOfLogin());
            }
            String name = isList ? key + "[" + i + "]" : key;
            reader.read(name, RequestSource.Purpose.PREPARATION, map, known, Map.of())
                    .ifPresent(requests::add);
            addCaptures(map);
        }
        return new Preparation(key, requests, false, loginAfter);
    }

    /** The variables that a client has once it has logged in. */
    private List<String> variablesOfLogin() {
        List<String> names = new ArrayList<>(Template.OF_OP);
        names.add(Preparation.LOGIN);
        Optional<Yaml> login = workload.get(Preparation.LOGIN);
        for (Yaml request : login.orElse(null) instanceof Yaml.Sequence list
                ? list.items()
                : login.stream().toList()) {
            if (request instanceof Yaml.Mapping map
                    && map.get(Capture.KEY).orElse(null) instanceof Yaml.Mapping captures) {
                names.addAll(captures.entries().keySet());
            }
        }
        return names;
    }

    void addCaptures(Yaml.Mapping request) {
        if (!(request.get(Capture.KEY).orElse(null) instanceof Yaml.Mapping captures)) {
            return;
        }
        for (String name : captures.entries().keySet()) {
            boolean isOfRequest = workload.get("requests").orElse(null) instanceof Yaml.Mapping all && all.has(name);
            if (isOfRequest || RESERVED.contains(name)) {
                captures.key(name)
                        .refuse("the name of " + (isOfRequest ? "a request" : "another variable"), "a new name", "");
            } else if (!name.matches("[A-Za-z]([\\w-]*\\w)?")) {
                captures.key(name).refuse("an unusable name", "letters, digits, - and _, beginning with a letter", "");
            } else {
                captured.add(name);
            }
        }
    }

    private void checkKeysOfSetUp(Yaml.Mapping map) {
        ClientProtocol<?> protocol = reader.protocolOf(map);
        List<String> keys = protocol == ClientProtocols.MESSAGES
                ? WorkloadKeys.table("setup").names()
                : withCapture(protocol.keys());
        map.allowOnly(keys);
        if (protocol instanceof HttpProtocol) {
            warnOfIgnoredKeys(map.only(keys::contains), WorkloadKeys.table("http-setup"));
        }
    }

    static List<String> withCapture(KeyTable table) {
        return Stream.concat(table.names().stream(), Stream.of(Capture.KEY)).toList();
    }

    /** Such a key is no mistake, because workloads that have one must keep working. */
    private static void warnOfIgnoredKeys(Yaml.Mapping request, KeyTable table) {
        request.entries().forEach((key, entry) -> {
            if (!table.has(key)) {
                String hint = Nearest.hint(key, table.names());
                entry.key().warn("a key that has no effect here", hint.isEmpty() ? "remove it" : hint);
            }
        });
    }
}
