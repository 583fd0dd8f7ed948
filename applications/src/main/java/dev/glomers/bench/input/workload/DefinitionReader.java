package dev.glomers.bench.input.workload;

import dev.glomers.bench.client.RequestSource;
import dev.glomers.bench.client.WorkloadKeys;
import dev.glomers.bench.client.WorkloadValues;
import dev.glomers.bench.client.database.Database;
import dev.glomers.bench.client.function.FunctionProtocol;
import dev.glomers.bench.client.http.HttpProtocol;
import dev.glomers.bench.client.http.mock.Mock;
import dev.glomers.bench.client.http.mock.MockReader;
import dev.glomers.bench.client.template.Template;
import dev.glomers.bench.support.Nearest;
import dev.glomers.bench.support.yaml.KeyTable;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.workload.Functions;
import dev.glomers.bench.workload.Servers;
import dev.glomers.bench.workload.Tolerance;
import dev.glomers.bench.workload.Tolerance.OnServerError;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;

/**
 * Reads the map {@code workload} of a YAML file, and reports its mistakes.
 *
 * @param directory the base of relative paths
 */
record DefinitionReader(Path directory) {
    private static final int MAX_REQUESTS = 500;
    private static final int MAX_VARIABLES = 5_000;
    private static final int MAX_KEYS = 1000;
    private static final String SERVER_ERRORS = "server-errors";
    private static final String REQUESTS = "the requests of clients, by name";

    /** Returns empty if the definition has a mistake. It reads on after a mistake, so as to report all of them. */
    Optional<WorkloadDefinition> read(Yaml.Mapping asWritten) {
        if (dollarSigns(asWritten) > MAX_VARIABLES) {
            return asWritten
                    .position()
                    .refuseWhole(
                            "more than " + MAX_VARIABLES + " dollar signs",
                            "at most " + MAX_VARIABLES + " variables",
                            "");
        }
        Yaml.Mapping workload = CheckShorthands.expand(asWritten);
        Optional<Yaml.Mapping> written = workload.required(
                        "requests", REQUESTS, "write requests: and below it the first one")
                .flatMap(value -> value.asMap(REQUESTS));
        boolean hasFunctions = callsFunctions(workload);
        boolean hasServers = !hasFunctions && written.isPresent() && hasRequestForServer(written.get());
        String table = hasFunctions ? "call-workload" : hasServers ? "http-workload" : "workload";
        workload.allowOnly(WorkloadKeys.table(table).names());
        RequestReader reader = new RequestReader(
                workload,
                hasFunctions ? ClientProtocols.FUNCTIONS : hasServers ? new HttpProtocol() : ClientProtocols.MESSAGES);

        PreparationReader preparations = new PreparationReader(workload, reader);
        Preparation setUp = preparations.readSetUp();
        Preparation login = preparations.readLogin();
        if (written.isPresent() && written.get().entries().size() > MAX_REQUESTS) {
            return written.get().refuse(written.get().entries().size() + " requests", "at most " + MAX_REQUESTS, "");
        }
        Optional<Integer> keys = workload.get("keys")
                .flatMap(count -> count.asNumber(1, MAX_KEYS))
                .map(Long::intValue);

        // By the rules of any other check, most requests of such a workload would be mistakes too.
        Optional<Yaml> misspelling = SerialReader.misspellingIn(workload);
        if (misspelling.isPresent()) {
            return misspelling.get().refuse("the name of a check", "did you mean serial?");
        }

        Map<String, Request> requests = new LinkedHashMap<>();
        Optional<SerialReader> serial = written.filter(all -> hasServers && SerialReader.isChosenBy(workload))
                .map(all -> new SerialReader(workload, all, reader));
        if (serial.isPresent()) {
            requests.putAll(serial.get().readRequests(preparations));
        } else if (written.isPresent()) {
            requests.putAll(readRequests(workload, written.get(), reader, preparations.captured()));
            checkOrder(written.get(), requests);
            checkRivals(written.get(), requests);
        }
        List<Mock> mocks = hasServers || hasFunctions ? MockReader.read(workload) : List.of();
        mocks.forEach(mock -> requests.put(mock.name(), Request.ofMockEffects(mock)));
        Optional<Servers> servers =
                hasServers ? Optional.of(readServers(workload, mocks, reader.databases())) : Optional.empty();
        Optional<Functions> functions = hasFunctions
                ? Optional.of(
                        new Functions(workload.text(ProgramDefinition.CLIENT, "the name of a service"), hosts(mocks)))
                : Optional.empty();

        Tolerance tolerance = readTolerance(workload, mocks);

        Optional<Yaml> check = workload.required("check", "the name of a check, such as check: set-full", "");
        if (check.isEmpty() || written.isEmpty()) {
            return Optional.empty();
        }
        Yaml.Mapping declared = withMocks(written.get(), workload);
        Optional<WorkloadChecks> checks = serial.isPresent()
                ? Optional.of(SerialReader.checks(requests.keySet()))
                : new CheckReader(directory, declared, requests, keys.isPresent()).read(check.get());
        if (checks.isEmpty() || requests.isEmpty()) {
            return Optional.empty();
        }
        Definition definition = new Definition(
                keys, setUp, login, requests, checks.get(), reader.protocols(), servers, functions, mocks, tolerance);
        return Optional.of(serial.isPresent() ? serial.get().define(definition) : definition);
    }

    private static Tolerance readTolerance(Yaml.Mapping workload, List<Mock> mocks) {
        OnServerError meaning = WorkloadValues.oneOf(workload, SERVER_ERRORS, List.of("fail", "warn", "ignore"))
                .map(word -> OnServerError.valueOf(word.toUpperCase(Locale.ROOT)))
                .orElse(Tolerance.DEFAULT.onServerError());
        if (mocks.stream().anyMatch(mock -> !mock.response().sometimes().isEmpty())) {
            if (meaning == OnServerError.FAIL) {
                workload.key(SERVER_ERRORS)
                        .warn(
                                "no server error fails this test, since the faults of a mock can explain each",
                                "also run the workload without sometimes");
            }
            meaning = OnServerError.IGNORE;
        }
        return new Tolerance(workload.get("recovery-limit").flatMap(Yaml::asDuration), meaning);
    }

    private static Servers readServers(Yaml.Mapping workload, List<Mock> mocks, List<Servers.DatabaseName> databases) {
        Database.checkEntries(workload);
        KeyTable keys = WorkloadKeys.table("ready");
        Optional<Yaml> request = workload.get("ready");
        Yaml.Mapping ready = new Yaml.Mapping(workload.position(), Map.of());
        if (request.orElse(null) instanceof Yaml.Mapping full) {
            full.allowOnly(keys.names());
            ready = full;
            request = full.get(HttpProtocol.KEY);
        }
        return new Servers(
                HttpProtocol.port(workload),
                request.flatMap(HttpProtocol::request).map(Matcher::group),
                keys.valueIn(ready, "within").asDuration().orElse(Duration.ZERO),
                hosts(mocks),
                databases,
                SerialReader.isChosenBy(workload));
    }

    private static List<String> hosts(List<Mock> mocks) {
        return mocks.stream().map(Mock::server).distinct().toList();
    }

    static boolean callsFunctions(Yaml.Mapping workload) {
        return workload.get("requests").orElse(null) instanceof Yaml.Mapping requests
                && requests.entries().values().stream()
                        .anyMatch(entry -> entry.value() instanceof Yaml.Mapping map && map.has(FunctionProtocol.KEY));
    }

    /** The self-test fills in each variable thousands of times. */
    private static long dollarSigns(Yaml tree) {
        if (tree instanceof Yaml.Mapping map) {
            return map.entries().values().stream()
                    .mapToLong(entry -> dollarSigns(entry.value()))
                    .sum();
        }
        return tree instanceof Yaml.Sequence list
                ? list.items().stream().mapToLong(DefinitionReader::dollarSigns).sum()
                : ((Yaml.Scalar) tree)
                        .text()
                        .chars()
                        .filter(letter -> letter == '$')
                        .count();
    }

    private static boolean hasRequestForServer(Yaml.Mapping requests) {
        return requests.entries().values().stream()
                .anyMatch(entry -> entry.value() instanceof Yaml.Mapping map && RequestReader.isForServer(map));
    }

    /** Leaves out the requests that have mistakes. */
    private static Map<String, Request> readRequests(
            Yaml.Mapping workload, Yaml.Mapping written, RequestReader reader, Set<String> captured) {
        List<String> usualKeys = reader.usualProtocol().keys().names();
        Map<String, Yaml> withResults = new LinkedHashMap<>();
        written.entries().forEach((name, entry) -> withResults.put(name, entry.value()));
        // The result of a login is that of its last request.
        workload.get(Preparation.LOGIN)
                .ifPresent(login -> withResults.put(
                        Preparation.LOGIN,
                        login instanceof Yaml.Sequence list && !list.items().isEmpty()
                                ? list.items().get(list.items().size() - 1)
                                : login));
        Set<String> variables = variablesFor(withResults.keySet(), workload.has("keys"));
        variables.addAll(captured);

        Map<String, Request> requests = new LinkedHashMap<>();
        written.entries().forEach((name, entry) -> {
            Optional<Yaml.Mapping> map = entry.value().asMap("a map of " + String.join(", ", usualKeys));
            if (map.isPresent()) {
                KeyTable keys = reader.protocolOf(map.get()).keys();
                map.get().allowOnly(keys.names(), key -> keys.has("send") ? otherKey(key) : "");
                reader.read(name, RequestSource.Purpose.OP, map.get(), variables, withResults)
                        .ifPresent(request -> requests.put(name, request));
            }
        });
        return requests;
    }

    /** What to write instead of a key that other tools have for a request. */
    static String otherKey(String key) {
        if (key.equals("definite-errors")) {
            return "write refused, with the statuses after which the request had no effect";
        }
        if (key.equals(Capture.KEY)) {
            return "write result, which other requests can use by the name of this one";
        }
        if (List.of("body", "data", "json").contains(key)) {
            return "write send instead of " + key;
        }
        return key.matches("(?i)get|head|post|put|patch|delete|url|path") ? "write http: " + HttpProtocol.EXAMPLE : "";
    }

    static Set<String> variablesFor(Set<String> requests, boolean isKeyed) {
        Set<String> names = new LinkedHashSet<>(List.of(Template.VALUE));
        if (isKeyed) {
            names.add(Template.KEY);
        }
        names.addAll(Template.OF_OP);
        names.addAll(RequestReader.CONSTANTS);
        names.addAll(requests);
        return names;
    }

    /** Adds the requests that the mocks answer to those of clients, since checks can refer to both by name. */
    private static Yaml.Mapping withMocks(Yaml.Mapping requests, Yaml.Mapping workload) {
        if (!(workload.get(MockReader.MOCKS).orElse(null) instanceof Yaml.Mapping servers)) {
            return requests;
        }
        Yaml.Mapping all = requests;
        for (Yaml.Entry server : servers.entries().values()) {
            if (server.value() instanceof Yaml.Mapping mocked) {
                mocked.entries().keySet().stream()
                        .filter(requests::has)
                        .forEach(name -> mocked.key(name).refuse("the name of a request", "another name", ""));
                all = all.over(mocked);
            }
        }
        return all;
    }

    private static void checkRivals(Yaml.Mapping written, Map<String, Request> requests) {
        List<String> usual = written.entries().keySet().stream()
                .filter(name ->
                        !requests.containsKey(name) || requests.get(name).isUsual())
                .toList();
        for (Request request : requests.values()) {
            request.with().ifPresent(rival -> {
                Yaml.Mapping entry = (Yaml.Mapping) written.get(request.name()).orElseThrow();
                if (!request.isUsual()) {
                    entry.key("with").refuse("with", "no with beside after or at-end: only", "");
                } else if (!usual.contains(rival)) {
                    entry.get("with")
                            .orElseThrow()
                            .refuse(
                                    "a request without after and at-end: only, which is one of "
                                            + String.join(", ", usual),
                                    Nearest.hint(rival, usual));
                }
            });
        }
    }

    private static void checkOrder(Yaml.Mapping written, Map<String, Request> requests) {
        for (Request request : requests.values()) {
            List<String> others = new ArrayList<>(written.entries().keySet());
            others.remove(request.name());
            String before = request.after().orElse(null);
            if (before != null && !others.contains(before)) {
                Yaml.Mapping entry = (Yaml.Mapping) written.get(request.name()).orElseThrow();
                entry.get("after")
                        .orElseThrow()
                        .refuse("another request: " + String.join(", ", others), Nearest.hint(before, others));
            }
        }
        if (!requests.isEmpty() && requests.values().stream().noneMatch(Request::isUsual)) {
            written.refuse("a request without after and at-end: only, to begin with", "");
        }
    }
}
