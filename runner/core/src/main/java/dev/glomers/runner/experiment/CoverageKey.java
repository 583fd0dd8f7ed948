package dev.glomers.runner.experiment;

import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.runner.support.WriteCoverage;
import dev.glomers.runner.support.WriteCoverage.Status;
import dev.glomers.runner.support.WriteCoverage.Write;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the key {@code coverage}, in which {@code init} lists the writing operations of an API. The user may since have added,
 * removed or skipped requests, so the list is held against the rest of the experiment.
 */
public final class CoverageKey {
    public static final String KEY = "coverage";

    private static final String OPERATIONS = "a list of operations, such as [POST /orders]";

    private final Yaml.Mapping keys;
    private final List<String> skipped;
    private final String basePath;

    /** The requests that are not read-only, by their names. Empty if the workload is in another file, or in the cases. */
    private final Optional<Map<String, Yaml.Mapping>> requests;

    private CoverageKey(Yaml.Mapping experiment, InitHints hints) {
        keys = new Yaml.Mapping(experiment.position(), ExperimentKeys.entries(experiment, KEY));
        keys.allowOnly(ExperimentKeys.COVERAGE.names());
        skipped = hints.skip().stream().map(Yaml.Scalar::text).toList();
        basePath = keys.text("base-path", "a path, such as /api").orElse("");
        requests = mapAt(experiment, "workload")
                .flatMap(workload -> mapAt(workload, "requests"))
                .map(CoverageKey::writingRequests);
    }

    /** Reports wrong values. An experiment without the key owes no operation. */
    public static WriteCoverage read(Yaml.Mapping experiment) {
        CoverageKey key = new CoverageKey(experiment, InitHints.read(experiment));
        List<Write> listed = key.listed();
        Map<String, List<Yaml.Mapping>> sent = key.requestsByOperation(listed);
        List<Write> writes = listed.stream()
                .map(write -> key.current(write, sent.getOrDefault(write.operation(), List.of())))
                .toList();
        if (writes.stream().noneMatch(write -> write.status() == Status.NOT_TESTED)) {
            return new WriteCoverage(writes, "", "");
        }
        String line = SkipLine.of(key.skipped, writes);
        return experiment.has("init")
                ? new WriteCoverage(
                        writes,
                        line,
                        key.skipped.isEmpty()
                                ? "within the experiment's key init"
                                : "in place of the experiment's skip")
                : new WriteCoverage(writes, "init: {" + line + "}", "at the end of the experiment");
    }

    private List<Write> listed() {
        List<Write> writes = new ArrayList<>();
        tested().keySet().forEach(operation -> writes.add(new Write(operation, Status.TESTED, "")));
        keys.get(Status.SKIPPED.label()).ifPresent(list -> writes.addAll(writesIn(list, Status.SKIPPED, "")));
        for (Status status : List.of(Status.EXEMPT, Status.NOT_TESTED)) {
            keys.entries(status.label(), "a map from causes to lists of operations")
                    .forEach((cause, entry) -> writes.addAll(writesIn(entry.value(), status, cause)));
        }
        return writes;
    }

    private Map<String, Yaml.Entry> tested() {
        return keys.entries(Status.TESTED.label(), "a map from operations to the names of requests");
    }

    private static List<Write> writesIn(Yaml list, Status status, String cause) {
        return list.asList(OPERATIONS).stream()
                .flatMap(item -> item.asText("an operation, such as POST /orders").stream())
                .map(operation -> new Write(operation, status, cause))
                .toList();
    }

    /** A request belongs to the operation that names it, or else to the one that has most of its path. */
    private Map<String, List<Yaml.Mapping>> requestsByOperation(List<Write> writes) {
        Map<String, String> named = new TreeMap<>();
        tested().forEach((operation, entry) ->
                entry.value().asText("the name of a request").ifPresent(name -> named.put(name, operation)));
        Map<String, List<Yaml.Mapping>> sent = new TreeMap<>();
        requests.orElse(Map.of())
                .forEach((name, request) -> Optional.ofNullable(named.get(name))
                        .or(() -> operationOf(request, writes))
                        .ifPresent(operation -> sent.computeIfAbsent(operation, first -> new ArrayList<>())
                                .add(request)));
        return sent;
    }

    private Optional<String> operationOf(Yaml.Mapping request, List<Write> writes) {
        String line = textAt(request, "http").split("\\?", 2)[0].replace(" " + basePath + "/", " /");
        return writes.stream()
                .map(Write::operation)
                .filter(operation ->
                        line.matches(literalsOf(operation).map(Pattern::quote).collect(Collectors.joining("[^/]+"))))
                .max(Comparator.comparingInt(operation ->
                        literalsOf(operation).mapToInt(String::length).sum()));
    }

    private static Stream<String> literalsOf(String operation) {
        return Stream.of(operation.split("\\{[^{}/]+}", -1));
    }

    private Write current(Write listed, List<Yaml.Mapping> sent) {
        String operation = listed.operation();
        boolean wasTested = listed.status() == Status.TESTED;
        if (listed.status() == Status.EXEMPT || wasTested && requests.isEmpty()) {
            return listed;
        }
        if (sent.stream().anyMatch(request -> !textAt(request, "weight").equals("0"))) {
            return new Write(operation, Status.TESTED, "");
        }
        boolean hasLostWeight = wasTested && !sent.isEmpty();
        if (hasLostWeight
                || skipped.stream().anyMatch(pattern -> new OperationPattern(pattern).matches(operation, basePath))) {
            return new Write(operation, Status.SKIPPED, "");
        }
        return wasTested ? new Write(operation, Status.NOT_TESTED, "the workload no longer has the request") : listed;
    }

    private static Map<String, Yaml.Mapping> writingRequests(Yaml.Mapping all) {
        Map<String, Yaml.Mapping> writing = new LinkedHashMap<>();
        for (String name : all.entries().keySet()) {
            mapAt(all, name)
                    .filter(request -> !textAt(request, "read-only").equals("true"))
                    .ifPresent(request -> writing.put(name, request));
        }
        return writing;
    }

    /** The reader of the workload reports its mistakes. */
    private static Optional<Yaml.Mapping> mapAt(Yaml.Mapping parent, String key) {
        return parent.get(key).filter(Yaml.Mapping.class::isInstance).map(Yaml.Mapping.class::cast);
    }

    private static String textAt(Yaml.Mapping parent, String key) {
        return parent.get(key).orElse(null) instanceof Yaml.Scalar scalar ? scalar.text() : "";
    }
}
