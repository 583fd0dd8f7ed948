package dev.glomers.bench.input.compose;

import dev.glomers.bench.input.system.ComposeFiles;
import dev.glomers.bench.input.system.PublishedPort;
import dev.glomers.bench.input.system.SystemReader;
import dev.glomers.bench.support.Nearest;
import dev.glomers.bench.support.yaml.KeyTable;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.checkers.text.Secret;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The services of an experiment with the key {@code compose}.
 *
 * @param services a map from names to our keys of a service
 * @param ports the ports that these services publish
 * @param otherPorts those that they only expose or mention
 * @param sources what the archive keeps of each file that was read, by its path from the experiment
 * @param secrets the values from files of variables, and those of Compose secrets
 * @param unsupported what has been reported as not supported
 */
public record ComposeSystem(
        Yaml.Mapping services,
        List<PublishedPort> ports,
        List<PublishedPort> otherPorts,
        Map<String, String> sources,
        List<Secret> secrets,
        List<Unsupported> unsupported)
        implements ComposeFiles.Translation {
    public static final String KEY = ComposeFiles.KEY;

    /** The keys of the long form of {@link #KEY}. */
    public static final KeyTable KEYS = Objects.requireNonNull(
            KeyTable.readAll(ComposeSystem.class, "keys.txt").get(KEY));

    private static final String FILES = "files";

    /** As {@link ComposeFiles#read}. */
    public static ComposeSystem read(
            Yaml compose,
            Optional<Yaml> changes,
            Path directory,
            Map<String, String> shell,
            Function<Yaml.Mapping, List<String>> volumesOfImage) {
        try {
            return translate(compose, changes, directory, shell, volumesOfImage);
        } catch (Expansion.LimitExceeded e) {
            return none(compose);
        }
    }

    private static ComposeSystem none(Yaml compose) {
        return new ComposeSystem(
                Trees.emptyMap(compose.position()), List.of(), List.of(), Map.of(), List.of(), List.of());
    }

    private static ComposeSystem translate(
            Yaml compose,
            Optional<Yaml> changes,
            Path directory,
            Map<String, String> shell,
            Function<Yaml.Mapping, List<String>> volumesOfImage) {
        Yaml.Mapping options = compose instanceof Yaml.Mapping map ? map : Trees.map(FILES, compose);
        options.allowOnly(KEYS.names());
        List<ProjectLoader.Named> files = ProjectLoader.Named.all(Trees.itemsAt(options, FILES), directory);
        Yaml.Mapping own = changes.flatMap(map -> map.asMap("a map from names to services"))
                .orElse(Trees.emptyMap(compose.position()));
        if (files.isEmpty()) {
            compose.refuse("no file", "the path of a Compose file", "write compose: compose.yaml");
            return none(compose);
        }
        Notices notices = new Notices();
        Expansion expansion = new Expansion();
        Sources sources = new Sources(compose.position().problems(), directory, expansion);
        Support support = new Support(notices, Trees.valuesAt(options, "ignore"));
        Project project = new ProjectLoader(sources, support, expansion)
                .load(
                        files,
                        files.get(0).directory(),
                        ProjectLoader.Named.all(Trees.itemsAt(options, "env-files"), directory),
                        variables(options, shell, notices, expansion),
                        List.of());
        if (project.services().isEmpty()) {
            compose.position()
                    .refuseAsConsequence("no service in the Compose files", "a map with the key services", "");
        }

        Set<String> leftOut = new TreeSet<>();
        Map<String, Project.Service> chosen = choose(project, profiles(options, project), own, leftOut);
        if (!SystemReader.isFewEnough(chosen.size(), compose)) {
            return none(compose);
        }
        chosen.replaceAll((name, service) -> service.with(support.withoutIgnored(name, service.keys())));
        Relations relations = new Relations(chosen, own, leftOut, support, notices);
        ImageChoice images = new ImageChoice(project, support, notices);
        Function<String, List<String>> declaredVolumes = name -> Optional.ofNullable(chosen.get(name))
                .map(service -> ServiceTranslator.withImage(images, name, service, Trees.mapAt(own, name)))
                .map(volumesOfImage)
                .orElse(List.of());
        ServiceTranslator translator = new ServiceTranslator(
                sources,
                support,
                notices,
                relations,
                images,
                new Mounts(project, chosen, declaredVolumes, support, notices));
        Map<String, Yaml.Entry> services = new LinkedHashMap<>();
        List<PublishedPort> ports = new ArrayList<>();
        List<PublishedPort> otherPorts = new ArrayList<>();
        for (String name : relations.inStartOrder()) {
            Project.Service service = Objects.requireNonNull(chosen.get(name));
            services.put(
                    name, new Yaml.Entry(service.name(), translator.translate(name, service, Trees.mapAt(own, name))));
            ports.addAll(Ports.of(name, service.keys()));
            otherPorts.addAll(Ports.unpublished(name, service.keys()));
        }
        Yaml.Mapping added = own.only(name -> !project.services().containsKey(name) && !leftOut.contains(name));
        checkAdded(added, project);
        services.putAll(added.entries());
        notices.warnAt(compose.position());
        support.warnOfUnused();
        return new ComposeSystem(
                new Yaml.Mapping(own.position(), services),
                ports,
                otherPorts,
                sources.records(),
                sources.secrets(),
                support.unsupported());
    }

    static boolean isNone(Yaml value) {
        return Trees.is(value, "none");
    }

    private static Variables variables(
            Yaml.Mapping options, Map<String, String> shell, Notices notices, Expansion expansion) {
        Map<String, String> given = new TreeMap<>();
        Trees.mapAt(options, "variables")
                .entries()
                .forEach((name, entry) ->
                        entry.value().asValue("a single value").ifPresent(value -> given.put(name, value.text())));
        // Whoever sets a variable in the experiment does not expect the shell's value.
        Map<String, String> others = new TreeMap<>(shell);
        others.keySet().removeAll(given.keySet());
        others.remove("PWD");
        return new Variables(List.of(given), others, notices, expansion);
    }

    private static List<String> profiles(Yaml.Mapping options, Project project) {
        if (!options.has("profiles")) {
            return List.of(project.variables()
                    .get("COMPOSE_PROFILES", options.position())
                    .orElse("")
                    .split(" *, *", -1));
        }
        Set<String> known = new TreeSet<>(List.of("*"));
        project.services().values().forEach(service -> known.addAll(profilesOf(service)));
        List<Yaml.Scalar> wanted = Trees.valuesAt(options, "profiles");
        wanted.stream()
                .filter(profile -> !known.contains(profile.text()))
                .forEach(profile ->
                        profile.refuse("one of " + String.join(", ", known), Nearest.hint(profile.text(), known)));
        return wanted.stream().map(Yaml.Scalar::text).toList();
    }

    private static List<String> profilesOf(Project.Service service) {
        return Trees.valuesAt(service.keys(), "profiles").stream()
                .map(Yaml.Scalar::text)
                .toList();
    }

    /** Returns the services that take part, and collects those that are left out on purpose. */
    private static Map<String, Project.Service> choose(
            Project project, List<String> active, Yaml.Mapping own, Set<String> leftOut) {
        Map<String, Project.Service> chosen = new LinkedHashMap<>();
        project.services().forEach((name, service) -> {
            List<String> profiles = profilesOf(service);
            boolean hasNoReplicas = ServiceTranslator.replicas(service.keys())
                    .filter(count -> Trees.is(count, "0"))
                    .isPresent();
            if (own.get(name).filter(ComposeSystem::isNone).isPresent()
                    || hasNoReplicas && !Trees.mapAt(own, name).has("count")) {
                leftOut.add(name);
            } else if (profiles.isEmpty()
                    || own.has(name)
                    || active.contains("*")
                    || !Collections.disjoint(profiles, active)) {
                chosen.put(name, service);
            }
        });
        return chosen;
    }

    /** A service that does not say what to run is more likely a misspelled name than a new service. */
    private static void checkAdded(Yaml.Mapping added, Project project) {
        Set<String> known = project.services().keySet();
        added.entries().forEach((name, entry) -> {
            boolean runsSomething = entry.value() instanceof Yaml.Mapping keys
                    && Stream.of("image", "build", "command", "use").anyMatch(keys::has);
            if (!runsSomething && !known.isEmpty()) {
                entry.key()
                        .refuse(
                                "a service that the Compose file does not have",
                                "one of " + String.join(", ", known)
                                        + ", or a new service with image, build, command or use",
                                Nearest.hint(name, known));
            }
        });
    }
}
