package dev.glomers.bench.input.compose;

import dev.glomers.bench.support.Nearest;
import dev.glomers.bench.support.yaml.Yaml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Loads Compose files: interpolates each, follows {@code extends} and {@code include}, and merges them. */
record ProjectLoader(Sources sources, Support support, Expansion expansion) {
    private static final String SERVICES = "services";
    private static final String EXTENDS = "extends";
    private static final String INCLUDE = "include";
    private static final String PROJECT_NAME = "COMPOSE_PROJECT_NAME";
    private static final int MAX_DEPTH = 20;

    /** A file, with the value that names it. */
    record Named(Path file, Yaml name) {
        static List<Named> all(List<Yaml> names, Path directory) {
            return names.stream()
                    .flatMap(name -> Trees.path(name, directory).map(file -> new Named(file, name)).stream())
                    .toList();
        }

        Path directory() {
            return Objects.requireNonNullElse(file.getParent(), file);
        }
    }

    /**
     * Loads at least one file. The directory of the first one is the base of the paths in all of them.
     *
     * @param including the files that include these
     */
    Project load(List<Named> files, Variables given, List<Path> including) {
        files.forEach(each -> expansion.addFile(each.name().place()));
        Named first = files.get(0);
        Path directory = first.directory();
        List<Yaml.Mapping> written = files.stream()
                .flatMap(each -> sources.composeFile(each.file(), each.name()).stream())
                .toList();
        Variables variables = variables(first, given, written);
        Yaml.Mapping merged = written.stream()
                .map(root -> resolved(root, directory, variables))
                .reduce(Merge::of)
                .map(Merge::finished)
                .orElse(Trees.emptyMap(first.name().place()));
        Map<String, Project.Service> services = new LinkedHashMap<>();
        Yaml.Mapping definitions = merged.without(SERVICES);
        List<Path> chain = Stream.concat(including.stream(), files.stream().map(Named::file))
                .toList();
        for (Yaml include : Trees.itemsAt(merged, INCLUDE)) {
            Optional<Project> other = included(include, directory, variables, chain);
            if (other.isPresent()) {
                other.get().services().forEach((name, service) -> add(services, name, service));
                definitions = Merge.of(other.get().definitions(), definitions);
            }
        }
        Trees.mapAt(merged, SERVICES)
                .entries()
                .forEach((name, entry) -> entry.value()
                        .asMap("a map of image, environment and so on")
                        .ifPresent(keys ->
                                add(services, name, new Project.Service(entry.key(), keys, directory, variables))));
        return new Project(services, definitions, variables);
    }

    private static void add(Map<String, Project.Service> services, String name, Project.Service service) {
        Project.Service earlier = services.putIfAbsent(name, service);
        if (earlier != null && !earlier.name().equals(service.name())) {
            service.name().refuse("a service that an included file also has", "a name of its own", "");
        }
    }

    private Optional<Project> included(Yaml include, Path directory, Variables variables, List<Path> chain) {
        List<Yaml> names = List.of(include);
        if (include instanceof Yaml.Mapping map) {
            support.check(INCLUDE, map);
            names = Trees.itemsAt(map, "path");
        }
        List<Named> files = Named.all(names, directory);
        if (files.isEmpty()) {
            return include.refuse("the path of a Compose file", "");
        }
        if (files.stream().anyMatch(each -> chain.contains(each.file()))) {
            return include.refuse("a file that includes itself", "files without a cycle", "");
        }
        if (chain.size() > MAX_DEPTH) {
            return include.refuse(
                    "more than " + MAX_DEPTH + " files that include each other", "at most " + MAX_DEPTH, "");
        }
        return Optional.of(load(files, variables, chain));
    }

    private Variables variables(Named first, Variables given, List<Yaml.Mapping> files) {
        Path directory = first.directory();
        Path dotEnv = directory.resolve(".env");
        Variables outer = given.over(Map.of("PWD", directory.toString()));
        Variables variables = Optional.of(dotEnv)
                .filter(Files::isRegularFile)
                .flatMap(file -> sources.variablesFile(file, first.name()))
                .map(text -> outer.over(EnvFile.texts(EnvFile.parse(text, sources.problemsOf(dotEnv), outer, false))))
                .orElse(outer);
        String name = files.stream()
                .flatMap(root -> Trees.get(root, "name").stream())
                .flatMap(value -> variables.interpolate(value).asValue("a name").stream())
                .map(Yaml.Scalar::text)
                .reduce((earlier, later) -> later)
                .orElse(String.valueOf(directory.getFileName()));
        return variables.over(
                Map.of(PROJECT_NAME, name.toLowerCase(Locale.ROOT).replaceAll("^[^a-z0-9]+|[^a-z0-9_-]", "")));
    }

    /** One file with the values of its variables, in its long form, and without {@code extends}. */
    private Yaml.Mapping resolved(Yaml.Mapping written, Path directory, Variables variables) {
        Yaml.Mapping root = (Yaml.Mapping) variables.interpolate(written.only(key -> !Support.isExtension(key)));
        support.check("file", root);
        LongForms forms = new LongForms(directory);
        root = LongForms.change(LongForms.change(root, "secrets", forms::ofFiles), "configs", forms::ofFiles);
        Yaml.Mapping services = Trees.mapAt(root, SERVICES);
        return Trees.with(
                root,
                SERVICES,
                Trees.withValues(services, service -> extended(service, services, directory, variables, 0)));
    }

    private Yaml extended(Yaml service, Yaml.Mapping siblings, Path directory, Variables variables, int depth) {
        return Merge.belowTag(service, value -> {
            if (!(value instanceof Yaml.Mapping written)) {
                return value;
            }
            expansion.addTree(written);
            Yaml.Mapping own = new LongForms(directory).ofService(written.without(EXTENDS));
            return Trees.get(written, EXTENDS)
                    .flatMap(reference -> base(reference, siblings, directory, variables, depth))
                    .map(base ->
                            new Yaml.Mapping(own.place(), Merge.of(base, own).entries()))
                    .orElse(own);
        });
    }

    private Optional<Yaml.Mapping> base(
            Yaml reference, Yaml.Mapping siblings, Path directory, Variables variables, int depth) {
        if (depth > MAX_DEPTH) {
            return reference.refuse(
                    "a service that extends itself, or more than " + MAX_DEPTH + " others in a chain",
                    "services without a cycle",
                    "");
        }
        Yaml.Mapping keys = reference instanceof Yaml.Mapping map ? map : Trees.map("service", reference);
        support.check(EXTENDS, keys);
        Optional<Named> file =
                Named.all(Trees.itemsAt(keys, "file"), directory).stream().findFirst();
        Optional<Yaml.Mapping> candidates = file.isEmpty()
                ? Optional.of(siblings)
                : sources.composeFile(file.get().file(), file.get().name())
                        .map(root -> (Yaml.Mapping) variables.interpolate(Trees.mapAt(root, SERVICES)));
        Optional<String> name = keys.required("service", "the name of a service", "")
                .flatMap(value -> value.asText("the name of a service"));
        if (candidates.isEmpty() || name.isEmpty()) {
            return Optional.empty();
        }
        Set<String> known = candidates.get().entries().keySet();
        return candidates
                .get()
                .get(name.get())
                .or(() -> reference.refuse(
                        "the unknown service " + name.get(),
                        "one of " + String.join(", ", known),
                        Nearest.hint(name.get(), known)))
                .map(base -> extended(
                        base, candidates.get(), file.map(Named::directory).orElse(directory), variables, depth + 1))
                .flatMap(base -> base.asMap("a map of image, environment and so on"))
                .map(Merge::finished);
    }
}
