package dev.glomers.runner.experiment;

import dev.glomers.bench.input.SystemFile;
import dev.glomers.bench.input.system.SystemDescription;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultScopes;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.support.Nearest;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.workload.NamedWorkload;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The keys {@code compose}, {@code services} and {@code faults} of an experiment.
 *
 * @param nodeCounts the number of nodes for each combination of arguments and workload that has been checked
 */
record SystemKeys(Path file, SystemDescription description, Map<List<Object>, Integer> nodeCounts) {
    private static final int MAX_CHECKED_SERVICES = 50_000;

    static final String FAULTS = "faults";

    private static final String ALL = "all";

    /** Empty if the experiment has no services. */
    static Optional<SystemKeys> of(Path file, Yaml.Mapping root) {
        return SystemDescription.of(file, root)
                .map(description ->
                        new SystemKeys(file.toAbsolutePath().normalize(), description, new LinkedHashMap<>()));
    }

    Case.Node node() {
        Yaml.Scalar written = new Yaml.Scalar(description.services().position(), file.toString(), Yaml.Kind.TEXT);
        return new Case.Node(written, new NodeSpec.Services(new SystemFile(file), List.of()), new TreeMap<>());
    }

    /** Reports the mistakes that the services have with a cell's arguments, and sets the cell's number of nodes. */
    void check(
            Map<String, Yaml.Scalar> arguments,
            SortedMap<String, Yaml.Scalar> options,
            Optional<NamedWorkload> workload) {
        List<Object> variant = List.of(Map.copyOf(arguments), workload.map(NamedWorkload::flag));
        int count = nodeCounts.computeIfAbsent(variant, first -> countNodes(arguments, workload));
        Yaml.Scalar given = options.put(
                TestOption.NODE_COUNT.label(),
                new Yaml.Scalar(description.services().position(), Integer.toString(count), Yaml.Kind.NUMBER));
        if (given != null) {
            given.refuse("node-count beside services", "a count in each service", "remove it");
        }
    }

    private int countNodes(Map<String, Yaml.Scalar> arguments, Optional<NamedWorkload> workload) {
        if ((long) nodeCounts.size() * description.names().size() > MAX_CHECKED_SERVICES) {
            description
                    .services()
                    .position()
                    .refuseWhole(
                            "more than " + MAX_CHECKED_SERVICES + " services in all variants of the system",
                            "a matrix that can be run",
                            "remove values that change the services");
            return 1;
        }
        return Math.max(
                1,
                description.read(arguments, workload).stream()
                        .mapToInt(Role::count)
                        .sum());
    }

    /** The options {@code nemesis} and {@code nemesis-targets} for a map from faults to services and links. */
    static Map<String, Yaml.Scalar> faultOptions(Yaml faults, List<String> services) {
        List<String> labels = new ArrayList<>();
        Map<Fault, List<FaultScopes.Scope>> scopes = new EnumMap<>(Fault.class);
        faults.asEntries(ExperimentKeys.expected(FAULTS)).forEach((label, entry) -> {
            Fault fault = Fault.of(label).orElse(null);
            if (fault == null) {
                entry.key().refuseKey(Fault.labels(), Nearest.hint(label, Fault.labels()));
                return;
            }
            labels.add(label);
            if (!(entry.value() instanceof Yaml.Scalar scalar
                    && scalar.text().equals(ALL)
                    && !services.contains(ALL))) {
                List<Yaml> items = entry.value() instanceof Yaml.Sequence
                        ? entry.value().asList("a list of services or links")
                        : List.of(entry.value());
                items.forEach(item -> scope(fault, item, services)
                        .ifPresent(scope -> scopes.computeIfAbsent(fault, first -> new ArrayList<>())
                                .add(scope)));
            }
        });
        Map<String, Yaml.Scalar> options = new TreeMap<>();
        if (!labels.isEmpty()) {
            options.put(
                    TestOption.NEMESIS.label(),
                    new Yaml.Scalar(faults.position(), String.join(",", labels), Yaml.Kind.TEXT));
        }
        if (!scopes.isEmpty()) {
            String text = new FaultScopes(scopes).toString();
            options.put(TestOption.NEMESIS_TARGETS.label(), new Yaml.Scalar(faults.position(), text, Yaml.Kind.TEXT));
        }
        return options;
    }

    private static Optional<FaultScopes.Scope> scope(Fault fault, Yaml written, List<String> services) {
        if (!FaultScopes.isOfRoles(fault) || services.isEmpty()) {
            String why = services.isEmpty()
                    ? "the experiment has no services"
                    : fault.label() + " cannot be kept to some services";
            return written.refuse("all, since " + why, "");
        }
        Optional<FaultScopes.Scope> scope =
                written.asParsed("all, a service, or a link such as app -> db", FaultScopes.Scope::parse);
        for (String name : scope.map(FaultScopes.Scope::requiredRoles).orElse(List.of())) {
            if (!services.contains(name)) {
                return written.refuse(
                        "the unknown service " + name,
                        "one of " + String.join(", ", services),
                        Nearest.hint(name, services));
            }
        }
        if (scope.flatMap(FaultScopes.Scope::peer).isPresent() && !FaultScopes.isOfLinks(fault)) {
            return written.refuse(
                    "a link",
                    "a service, since " + fault.label() + " affects nodes",
                    "write " + scope.orElseThrow().role());
        }
        return scope;
    }

    List<String> names() {
        return description.names();
    }

    /** The Compose files as comments, which the archive keeps with the experiment. */
    String comment() {
        return description.sources().entrySet().stream()
                .map(source -> CaseScenario.comment("The file " + source.getKey(), source.getValue()))
                .collect(Collectors.joining());
    }
}
