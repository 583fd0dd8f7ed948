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
import java.util.TreeMap;
import java.util.stream.Stream;

/** Loads Compose files: interpolates each, follows {@code extends} and {@code include}, and merges them. */
record ProjectLoader(Sources sources, Support support, Expansion expansion) {
    private static final String SERVICES = "services";
    private static final String EXTENDS = "extends";
    private static final String INCLUDE = "include";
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
     * Loads at least one file.
     *
     * @param directory the base of the paths in all files
     * @param envFiles the files of variables. Without any, the directory's {@code .env} is read if it exists
     * @param including the files that include these
     */
    Project load(List<Named> files, Path directory, List<Named> envFiles, Variables given, List<Path> including) {
        files.forEach(each -> expansion.addFile(each.name().position()));
        Yaml first = files.get(0).name();
        List<Yaml.Mapping> written = files.stream()
                .flatMap(each -> sources.composeFile(each.file(), each.name()).stream())
                .toList();
        Path dotEnv = directory.resolve(".env");
        boolean usesDotEnv = envFiles.isEmpty() && Files.isRegularFile(dotEnv);
        Variables variables =
                variables(directory, usesDotEnv ? List.of(new Named(dotEnv, first)) : envFiles, given, written);
        List<Path> chain = Stream.concat(including.stream(), files.stream().map(Named::file))
                .toList();
        Map<String, Project.Service> includedServices = new LinkedHashMap<>();
        Yaml.Mapping merged = Trees.emptyMap(first.position());
        written.stream().skip(files.size()).forEach(document -> expansion.addFile(document.position()));
        for (Yaml.Mapping file : written) {
            Yaml.Mapping root = (Yaml.Mapping) variables.interpolate(file.only(key -> !Support.isExtension(key)));
            support.check("file", root);
            Yaml.Mapping included = Trees.emptyMap(root.position());
            for (Yaml include : Trees.itemsAt(root, INCLUDE)) {
                Optional<Project> other = included(include, directory, variables, chain);
                if (other.isPresent()) {
                    other.get().services().forEach(includedServices::putIfAbsent);
                    // Of two included files that have the same service, the first one has precedence.
                    included = Merge.of(other.get().root(), included);
                }
            }
            merged = Merge.of(merged, Merge.of(included, resolved(root, included, directory, variables)));
        }
        Yaml.Mapping root = Merge.finished(merged);
        return new Project(services(root, includedServices, directory, variables), root, directory, variables);
    }

    /** An included service comes first, and keeps the directory and the variables of its own project. */
    private static Map<String, Project.Service> services(
            Yaml.Mapping root, Map<String, Project.Service> included, Path directory, Variables variables) {
        Yaml.Mapping all = Trees.mapAt(root, SERVICES);
        Map<String, Project.Service> services = new LinkedHashMap<>(included);
        services.keySet().retainAll(all.entries().keySet());
        all.entries().forEach((name, entry) -> {
            Yaml.Mapping keys = entry.value()
                    .asMap("a map of image, environment and so on")
                    .orElse(Trees.emptyMap(entry.value().position()));
            Project.Service origin = included.get(name);
            services.put(
                    name,
                    origin == null ? new Project.Service(entry.key(), keys, directory, variables) : origin.with(keys));
        });
        return services;
    }

    private Optional<Project> included(Yaml include, Path directory, Variables variables, List<Path> chain) {
        Yaml.Mapping keys = include instanceof Yaml.Mapping map ? map : Trees.map("path", include);
        support.check(INCLUDE, keys);
        List<Named> files = Named.all(Trees.itemsAt(keys, "path"), directory);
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
        Path base = Trees.get(keys, "project_directory")
                .flatMap(value -> Trees.path(value, directory))
                .orElse(files.get(0).directory());
        return Optional.of(load(files, base, Named.all(Trees.itemsAt(keys, "env_file"), directory), variables, chain));
    }

    private Variables variables(Path directory, List<Named> envFiles, Variables given, List<Yaml.Mapping> files) {
        Map<String, String> fromFiles = new TreeMap<>();
        Variables variables = given.over(Map.of("PWD", directory.toString())).over(fromFiles);
        for (Named each : envFiles) {
            fromFiles.putAll(EnvFile.texts(sources.variablesFile(each.file(), each.name(), variables, false)));
        }
        String name = files.stream()
                .flatMap(root -> Trees.get(root, "name").stream())
                .flatMap(value -> variables.interpolate(value).asValue("a name").stream())
                .map(Yaml.Scalar::text)
                .reduce((earlier, later) -> later)
                .orElse(String.valueOf(directory.getFileName()));
        return variables.over(
                Map.of(Project.NAME_VARIABLE, name.toLowerCase(Locale.ROOT).replaceAll("^[^a-z0-9]+|[^a-z0-9_-]", "")));
    }

    /** One interpolated file in its long form, without {@code extends}. Its services can extend the included ones. */
    private Yaml.Mapping resolved(Yaml.Mapping file, Yaml.Mapping included, Path directory, Variables variables) {
        LongForms forms = new LongForms(directory);
        Yaml.Mapping root = file.without(INCLUDE);
        root = LongForms.change(LongForms.change(root, "secrets", forms::ofFiles), "configs", forms::ofFiles);
        Yaml.Mapping services = Trees.mapAt(root, SERVICES);
        Yaml.Mapping siblings = services.over(Trees.mapAt(included, SERVICES));
        return Trees.with(
                root,
                SERVICES,
                Trees.withValues(services, service -> extended(service, siblings, directory, variables, 0)));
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
                            new Yaml.Mapping(own.position(), Merge.of(base, own).entries()))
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
                : sources.composeFile(file.get().file(), file.get().name()).stream()
                        .findFirst()
                        .or(() -> reference.refuse("no service in " + file.get().file(), "a Compose file", ""))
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
