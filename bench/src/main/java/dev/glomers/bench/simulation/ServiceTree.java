package dev.glomers.bench.simulation;

import dev.glomers.bench.input.compose.ComposeSystem;
import dev.glomers.bench.input.system.SystemDescription;
import dev.glomers.bench.input.system.SystemReader;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.support.RunScope;
import dev.glomers.bench.support.yaml.Location;
import dev.glomers.bench.support.yaml.Problem;
import dev.glomers.bench.support.yaml.Problems;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.workload.NamedWorkload;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Turns services that Java code has described into the tree of a YAML file, so that {@link SystemDescription} gives both
 * the same meaning and finds the same mistakes.
 */
final class ServiceTree {
    /** The name of the file that the tree would be in. Mistakes in other files are those of a Compose project. */
    private static final String FILE = "described in Java";
    /** The warnings that this run has printed. Each seed of a test describes its system again. */
    private static final RunScope.Key<Set<String>> PRINTED = RunScope.set();

    private final Problems problems = new Problems(FILE);
    /** The calls that have described the parts of the tree. The line of a part's location counts in this list. */
    private final List<CallSite> sites = new ArrayList<>();

    private ServiceTree() {}

    /**
     * Returns a role for each service, in the order in which they start.
     *
     * @throws IllegalArgumentException with all mistakes, and the calls that have made them
     */
    static List<Role> roles(List<SimulatedService> described, NamedWorkload workload) {
        ServiceTree tree = new ServiceTree();
        List<SimulatedService> plain =
                described.stream().map(SimulatedService::outsideCompose).toList();
        Yaml services = tree.services(plain, described.get(0).site());
        return tree.read(map(SystemReader.KEY, services), plain, workload);
    }

    /** Does the same for a Compose project, and prints the warnings about its files. */
    static List<Role> roles(ComposeProject project, NamedWorkload workload) {
        ServiceTree tree = new ServiceTree();
        CallSite site = project.settings().get(0).site();
        Yaml compose = tree.with(tree.emptyMap(site, ComposeSystem.KEY), project.settings());
        Yaml services = tree.with(tree.services(project.changes(), site), project.leftOut());
        Yaml.Mapping root = map(ComposeSystem.KEY, compose).over(map(SystemReader.KEY, services));
        return tree.read(root, project.changes(), workload);
    }

    private List<Role> read(Yaml.Mapping root, List<SimulatedService> described, NamedWorkload workload) {
        SystemDescription system = SystemDescription.of(Path.of(FILE), root).orElseThrow();
        described.forEach(service -> refuseJvmInImage(service, system));
        throwMistakes();
        List<Role> services = system.read(Map.of(), Optional.of(workload));
        throwMistakes();
        problems.warnings().stream()
                .map(this::message)
                .filter(PRINTED.current()::add)
                .forEach(warning -> System.err.println("Warning: " + warning));
        return services;
    }

    private void refuseJvmInImage(SimulatedService service, SystemDescription system) {
        boolean hasImage = system.services() instanceof Yaml.Mapping all
                && all.get(service.name()).orElse(null) instanceof Yaml.Mapping keys
                && SimulatedService.KEYS_OF_IMAGE.stream().anyMatch(keys::has);
        service.jvmCall()
                .filter(site -> hasImage)
                .ifPresent(site -> position(site, service.name())
                        .refuse(
                                "mainClass or jar in a service with an image, which lacks this JVM and its class path",
                                "",
                                "call withoutImage(), or start a program of the image with command"));
    }

    private void throwMistakes() {
        if (!problems.isEmpty()) {
            throw new IllegalArgumentException(
                    problems.inOrder().stream().map(this::message).collect(Collectors.joining("\n")));
        }
    }

    private Yaml.Mapping services(List<SimulatedService> services, CallSite site) {
        Yaml.Position whole = position(site, "");
        Map<String, Yaml.Entry> entries = new LinkedHashMap<>();
        for (SimulatedService service : services) {
            Yaml.Position key = position(service.site(), service.name());
            Yaml keys = with(emptyMap(service.site(), service.name()), service.settings());
            if (entries.putIfAbsent(service.name(), new Yaml.Entry(key, keys)) != null) {
                key.refuse("a second service with this name", "a name of its own", "");
            }
        }
        return new Yaml.Mapping(whole, entries);
    }

    private Yaml.Mapping with(Yaml.Mapping map, List<Setting> settings) {
        Yaml.Mapping changed = map;
        for (Setting setting : settings) {
            changed = with(changed, setting, 0);
        }
        return changed;
    }

    private Yaml.Mapping with(Yaml.Mapping map, Setting setting, int depth) {
        String key = setting.path().get(depth);
        String path = map.position().path().isEmpty() ? key : map.position().path() + "." + key;
        Yaml value;
        if (depth == setting.path().size() - 1) {
            value = value(setting.value(), setting.site(), path);
        } else {
            Yaml.Mapping inner =
                    map.get(key).orElse(null) instanceof Yaml.Mapping known ? known : emptyMap(setting.site(), path);
            value = with(inner, setting, depth + 1);
        }
        return new Yaml.Mapping(map.position(), Map.of(key, new Yaml.Entry(position(setting.site(), path), value)))
                .over(map);
    }

    private Yaml value(Object value, CallSite site, String path) {
        if (value instanceof Setting.JvmCommand command) {
            return value(command.words(), site, path);
        }
        if (value instanceof List<?> items) {
            return new Yaml.Sequence(
                    position(site, path),
                    items.stream().map(item -> value(item, site, path)).toList());
        }
        Yaml.Kind kind = value instanceof Number
                ? Yaml.Kind.NUMBER
                : value instanceof Boolean ? Yaml.Kind.BOOLEAN : Yaml.Kind.TEXT;
        return new Yaml.Scalar(position(site, path), value.toString(), kind);
    }

    private static Yaml.Mapping map(String key, Yaml value) {
        return new Yaml.Mapping(value.position(), Map.of(key, new Yaml.Entry(value.position(), value)));
    }

    private Yaml.Mapping emptyMap(CallSite site, String path) {
        return new Yaml.Mapping(position(site, path), Map.of());
    }

    /** Each position has a location of its own, because only one mistake is kept for each location. */
    private Yaml.Position position(CallSite site, String path) {
        sites.add(site);
        return new Yaml.Position(problems, new Location(sites.size(), 1), path);
    }

    private String message(Problem problem) {
        if (!problem.file().equals(FILE)) {
            return problem.toString();
        }
        String site = sites.get(problem.at().line() - 1).toString();
        return new Problem(site, Location.WHOLE_FILE, problem.key(), problem.found(), problem.expected(), problem.fix())
                .toString();
    }
}
