package dev.glomers.bench.input.workload;

import dev.glomers.bench.client.RequestSource;
import dev.glomers.bench.client.WorkloadValues;
import dev.glomers.bench.client.http.HttpProtocol;
import dev.glomers.bench.client.template.Template;
import dev.glomers.bench.support.Nearest;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.workload.RoundClient;
import dev.glomers.checkers.serial.SerialChecker;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the requests of a workload with the check {@code serial}, and finds out which of them need which others. */
final class SerialReader {
    private static final String AFTER = "after";
    private static final String WEIGHT = "weight";
    private static final String KILLS = "kills";
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{?([\\w-]*\\w)");
    private static final List<String> OF_RANDOM_OPS = List.of("with", "twice", "at-end");

    private final Yaml.Mapping workload;
    private final Yaml.Mapping written;
    private final RequestReader reader;

    /** The request that gives each variable of a round its value. */
    private final Map<String, String> sources = new LinkedHashMap<>();

    private final Map<String, RoundClient.Outline> outlines = new LinkedHashMap<>();

    SerialReader(Yaml.Mapping workload, Yaml.Mapping requests, RequestReader reader) {
        this.workload = workload;
        this.written = requests;
        this.reader = reader;
    }

    private static @Nullable Yaml onlyCheck(Yaml.Mapping workload) {
        Yaml check = workload.get("check").orElse(null);
        return check instanceof Yaml.Sequence list && list.items().size() == 1
                ? list.items().get(0)
                : check;
    }

    static boolean isChosenBy(Yaml.Mapping workload) {
        Yaml check = onlyCheck(workload);
        return check instanceof Yaml.Scalar name && name.text().equals(SerialChecker.NAME)
                || check instanceof Yaml.Mapping map && map.entries().size() == 1 && map.has(SerialChecker.NAME);
    }

    /** The workload's only check, if its name is a slip for {@code serial}. */
    static Optional<Yaml> misspellingIn(Yaml.Mapping workload) {
        return Optional.ofNullable(onlyCheck(workload))
                .filter(check -> !isChosenBy(workload)
                        && check instanceof Yaml.Scalar name
                        && Nearest.to(name.text(), List.of(SerialChecker.NAME)).isPresent());
    }

    private Optional<Yaml.Mapping> options() {
        Optional<Yaml.Mapping> options = onlyCheck(workload) instanceof Yaml.Mapping check
                ? check.get(SerialChecker.NAME).flatMap(value -> value.asMap("options, such as {kills: false}"))
                : Optional.empty();
        options.ifPresent(map -> map.allowOnly(List.of(KILLS, SerialChecker.VOLATILE)));
        return options;
    }

    /** Leaves out the requests that have mistakes. */
    Map<String, Request> readRequests(PreparationReader preparations) {
        refuseKeys(workload, List.of("keys"));
        Map<String, Yaml.Mapping> maps = new LinkedHashMap<>();
        written.entries().forEach((name, entry) -> {
            sources.put(name, name);
            if (List.of(Template.UNIQUE, Template.VALUE).contains(name)) {
                entry.key().refuse("the name of a variable", "a new name", "");
            }
            entry.value().asMap("a map of http, send and so on").ifPresent(map -> maps.put(name, map));
        });
        maps.forEach((name, map) -> addCaptures(name, map, preparations));
        Set<String> variables = DefinitionReader.variablesFor(sources.keySet(), false);
        variables.addAll(preparations.captured());
        if (workload.has(Preparation.LOGIN)) {
            variables.add(Preparation.LOGIN);
        }
        Map<String, Request> requests = new LinkedHashMap<>();
        maps.forEach((name, map) -> read(name, map, variables).ifPresent(request -> {
            requests.put(name, request);
            outlines.put(name, outline(request, map));
        }));
        Set<String> acyclic = new TreeSet<>();
        outlines.keySet().forEach(name -> refuseCycles(name, new ArrayList<>(), acyclic));
        return requests;
    }

    /** The workload, whose requests now include the reads of mocks. */
    SerialDefinition define(Definition definition) {
        definition
                .mocks()
                .forEach(mock -> outlines.put(
                        mock.name(), new RoundClient.Outline(mock.name(), true, 1, List.of(), "", false, false)));
        Optional<Yaml.Mapping> options = options();
        return new SerialDefinition(
                definition,
                Collections.unmodifiableMap(outlines),
                options.filter(map -> map.has(KILLS))
                        .map(map -> WorkloadValues.isTrue(map, KILLS))
                        .orElse(true),
                requestsIn(
                        options.flatMap(map -> map.get(SerialChecker.VOLATILE)),
                        "the name of a request",
                        workload.has(Preparation.SETUP)));
    }

    static WorkloadChecks checks(Collection<String> requests) {
        return new WorkloadChecks(
                List.of(Check.of(SerialChecker.NAME, requests, options -> new SerialChecker())), List.of());
    }

    private void addCaptures(String request, Yaml.Mapping map, PreparationReader preparations) {
        if (map.get(Capture.KEY).orElse(null) instanceof Yaml.Mapping captures) {
            for (String name : captures.entries().keySet()) {
                if (preparations.captured().contains(name)) {
                    captures.key(name).refuse("a name that another request captures too", "a new name", "");
                }
                sources.putIfAbsent(name, request);
            }
        }
        preparations.addCaptures(map);
    }

    private static void refuseKeys(Yaml.Mapping map, List<String> keys) {
        keys.stream()
                .filter(map::has)
                .forEach(key -> map.key(key)
                        .refuse(
                                "a key for random ops",
                                "no " + key + ", since the check serial decides what is sent when",
                                "remove it"));
    }

    private Optional<Request> read(String name, Yaml.Mapping map, Set<String> variables) {
        refuseKeys(map, OF_RANDOM_OPS);
        map.allowOnly(PreparationReader.withCapture(reader.protocolOf(map).keys()), DefinitionReader::otherKey);
        Yaml.Mapping request = map.without(AFTER).without(WEIGHT);
        if (!map.has("reply")) {
            Yaml.Entry wholeBody =
                    new Yaml.Entry(map.position(), new Yaml.Scalar(map.position(), "$reply", Yaml.Kind.TEXT));
            request = request.over(new Yaml.Mapping(map.position(), Map.of("result", wholeBody)));
        }
        return reader.read(name, RequestSource.Purpose.ROUND, request, variables, Map.of());
    }

    private RoundClient.Outline outline(Request request, Yaml.Mapping map) {
        Template whole = Template.listOf(
                List.of(request.value(), RequestSender.sent(request).spec().template()));
        Set<String> needs = new TreeSet<>(requestsIn(map.get(AFTER), "the name of another request", false));
        for (Template.Reference reference : whole.references()) {
            if (reference instanceof Template.Reference.Named named && sources.containsKey(named.name())) {
                needs.add(sources.get(named.name()));
            }
        }
        String target = map.get(HttpProtocol.KEY).orElse(null) instanceof Yaml.Scalar line
                ? line.text().replaceAll("^\\S+ |\\?.*", "").replaceAll("\\$[^/]*", "*")
                : "";
        return new RoundClient.Outline(
                request.name(),
                request.isReadOnly(),
                map.get(WEIGHT)
                        .flatMap(weight -> weight.asNumber(0, RequestReader.MAX_WEIGHT))
                        .orElse(1L)
                        .intValue(),
                written.entries().keySet().stream().filter(needs::contains).toList(),
                target,
                hasFixedUrl(map),
                whole.refersTo(Template.UNIQUE)
                        || whole.references().stream().anyMatch(Template.Reference.Drawn.class::isInstance));
    }

    private boolean hasFixedUrl(Yaml.Mapping request) {
        return request.get(HttpProtocol.KEY).orElse(null) instanceof Yaml.Scalar line
                && VARIABLE.matcher(line.text())
                        .results()
                        .noneMatch(variable -> sources.containsKey(variable.group(1)));
    }

    /** Reads one name, or a list of names. */
    private List<String> requestsIn(Optional<Yaml> value, String expected, boolean allowsSetup) {
        List<String> names = new ArrayList<>();
        for (Yaml item : value.orElse(null) instanceof Yaml.Sequence list
                ? list.items()
                : value.stream().toList()) {
            item.asText(expected)
                    .flatMap(name -> written.has(name) || allowsSetup && name.equals(SerialChecker.SETUP)
                            ? Optional.of(name)
                            : item.<String>refuse(
                                    expected,
                                    Nearest.hint(name, written.entries().keySet())))
                    .ifPresent(names::add);
        }
        return names;
    }

    private void refuseCycles(String name, List<String> path, Set<String> visited) {
        RoundClient.Outline outline = outlines.get(name);
        if (path.contains(name)) {
            String cycle = String.join(" needs ", path.subList(path.indexOf(name), path.size())) + " needs " + name;
            written.key(name)
                    .refuse(
                            "a cycle: " + cycle,
                            "requests that can be sent in some order",
                            "remove a variable or an after");
        } else if (outline != null && visited.add(name)) {
            path.add(name);
            outline.needs().forEach(need -> refuseCycles(need, path, visited));
            path.remove(name);
        }
    }
}
