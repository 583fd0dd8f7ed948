package dev.glomers.bench.input.compose;

import dev.glomers.bench.support.yaml.Yaml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Translates one service of a Compose file into our keys, and puts the keys of the experiment over them. */
record ServiceTranslator(Sources sources, Support support, Notices notices, Relations relations, Mounts mounts) {
    private static final String IMAGE = "image";
    private static final String BUILD = "build";
    private static final String COMMAND = "command";
    private static final String ENV = "env";
    private static final String USE = "use";
    private static final String VOLUMES = "volumes";

    /** The Compose keys that mean nothing without the image. */
    private static final List<String> OF_IMAGE =
            List.of("entrypoint", "working_dir", "user", VOLUMES, "tmpfs", "secrets", "configs");

    /**
     * Returns our keys. A Compose key that the experiment replaces is not read, and so causes no error.
     *
     * @param written the Compose keys, without those that the experiment ignores
     * @param own the service's keys in the experiment
     */
    Yaml.Mapping translate(String name, Project.Service service, Yaml.Mapping written, Yaml.Mapping own) {
        support.check(Support.SERVICE, written, name);
        boolean hasNoImage = own.get(IMAGE).filter(ComposeSystem::isNone).isPresent();
        boolean runsOnMachine = hasNoImage || own.has(USE) && !own.has(IMAGE);
        Yaml.Mapping keys = runsOnMachine ? withoutImage(name, written, own) : written;
        Yaml.Mapping deploy = deploy(name, keys);
        Map<String, Supplier<Optional<Yaml>>> ours = new LinkedHashMap<>();
        if (!runsOnMachine && !own.has(IMAGE) && !own.has(BUILD)) {
            addImage(name, service, keys, ours);
        }
        ours.put(
                "entrypoint",
                () -> Trees.get(keys, "entrypoint").map(CommandWords::of).map(ServiceTranslator::literal));
        ours.put(COMMAND, () -> Trees.get(keys, COMMAND).map(CommandWords::of).map(ServiceTranslator::literal));
        ours.put("cwd", () -> nonEmpty(keys, "working_dir"));
        ours.put("user", () -> nonEmpty(keys, "user"));
        ours.put("count", () -> replicas(keys));
        ours.put("restart", () -> restart(name, keys, deploy));
        ours.put("after", () -> list(keys, relations.after(name)));
        ours.put("aliases", () -> list(keys, relations.aliases(name)));
        ours.put(VOLUMES, () -> list(keys, mounts.of(name, keys)).map(ServiceTranslator::literal));
        if (!own.has(USE)) {
            ours.put("ready", () -> ready(name, keys));
        }
        Yaml.Mapping result = hasNoImage ? own.without(IMAGE) : own;
        for (Map.Entry<String, Supplier<Optional<Yaml>>> key : ours.entrySet()) {
            Optional<Yaml> value =
                    own.has(key.getKey()) ? Optional.empty() : key.getValue().get();
            if (value.isPresent()) {
                result = Trees.with(result, key.getKey(), value.get());
            }
        }
        if (!own.has(VOLUMES)
                && result.get("count").filter(count -> !Trees.is(count, "1")).isPresent()) {
            Mounts.checkReplicas(name, keys);
        }
        Yaml.Mapping environment = Trees.mapAt(own, ENV).over(environment(name, service, keys));
        return new Yaml.Mapping(
                written.place(),
                (environment.entries().isEmpty() ? result : Trees.with(result, ENV, environment)).entries());
    }

    static Optional<Yaml> replicas(Yaml.Mapping keys) {
        return Trees.get(Trees.mapAt(keys, "deploy"), "replicas").or(() -> Trees.get(keys, "scale"));
    }

    private Yaml.Mapping withoutImage(String name, Yaml.Mapping keys, Yaml.Mapping own) {
        Predicate<String> isDropped = key -> OF_IMAGE.contains(key) || key.equals(COMMAND) && own.has(USE);
        keys.only(isDropped).entries().keySet().forEach(key -> notices.add(Notices.Reason.REPLACED, name + "." + key));
        return keys.only(isDropped.negate());
    }

    private void addImage(
            String name, Project.Service service, Yaml.Mapping keys, Map<String, Supplier<Optional<Yaml>>> ours) {
        if (Trees.get(keys, BUILD).isPresent()) {
            // Beside build, image is only the name of the result.
            ours.put(BUILD, () -> Optional.of(build(name, service, Trees.mapAt(keys, BUILD))));
        } else if (Trees.get(keys, IMAGE).isPresent()) {
            ours.put(IMAGE, () -> keys.get(IMAGE));
        } else {
            keys.place().refuseWhole("neither image nor build", "one of them", "");
        }
    }

    private Yaml build(String name, Project.Service service, Yaml.Mapping build) {
        support.check(BUILD, build, name);
        Yaml context = Trees.get(build, "context")
                .orElse(Trees.text(build.place(), service.directory().toString()));
        if (LongForms.isRemote(context)) {
            context.refuse(
                    "a remote build context, which is not supported",
                    "",
                    "build the image, and name it below services in the experiment");
        }
        Yaml.Mapping result = Trees.map("context", context)
                .over(build.only(key -> List.of("dockerfile", "target").contains(key)
                        && nonEmpty(build, key).isPresent()));
        Yaml.Mapping arguments = resolved(Trees.mapAt(build, "args"), service.variables());
        return arguments.entries().isEmpty() ? result : Trees.with(result, "args", literal(arguments));
    }

    private Yaml.Mapping deploy(String name, Yaml.Mapping keys) {
        Yaml.Mapping deploy = Trees.mapAt(keys, "deploy");
        Yaml.Mapping resources = Trees.mapAt(deploy, "resources");
        support.check("deploy", deploy, name);
        support.check("deploy.restart_policy", Trees.mapAt(deploy, "restart_policy"), name);
        support.check("deploy.resources", resources, name);
        support.check("deploy.resources.reservations", Trees.mapAt(resources, "reservations"), name);
        return deploy;
    }

    private Optional<Yaml> restart(String name, Yaml.Mapping keys, Yaml.Mapping deploy) {
        return Trees.get(Trees.mapAt(deploy, "restart_policy"), "condition")
                .or(() -> nonEmpty(keys, "restart"))
                .flatMap(value -> value.asParsed("no, always, on-failure or unless-stopped", text -> policy(name, text))
                        .map(policy -> Trees.text(value.place(), policy)));
    }

    private Optional<String> policy(String name, String text) {
        if (text.matches("on-failure:\\d+")) {
            notices.add(Notices.Reason.RETRIES, name + ".restart");
            return Optional.of("on-failure");
        }
        return switch (text) {
            case "no", "none" -> Optional.of("never");
            case "always", "unless-stopped", "any" -> Optional.of("always");
            case "on-failure" -> Optional.of(text);
            default -> Optional.empty();
        };
    }

    private Optional<Yaml> ready(String name, Yaml.Mapping keys) {
        Optional<Yaml> completion = relations.mustComplete(name);
        if (completion.isPresent()) {
            return Optional.of(
                    Trees.map("exits", new Yaml.Scalar(completion.get().place(), "true", Yaml.Kind.BOOLEAN)));
        }
        Yaml.Mapping check = Trees.mapAt(keys, "healthcheck");
        support.check("healthcheck", check, name);
        Optional<Yaml> ready = HealthCheck.ready(check).map(ServiceTranslator::literal);
        if (ready.isEmpty() && (!check.entries().isEmpty() || relations.mustBeHealthy(name))) {
            notices.add(Notices.Reason.NO_HEALTH_CHECK, name);
        }
        return ready;
    }

    private Yaml.Mapping environment(String name, Project.Service service, Yaml.Mapping keys) {
        Map<String, Yaml.Scalar> fromFiles = new LinkedHashMap<>();
        Map<String, String> texts = new TreeMap<>();
        for (Yaml item : Trees.itemsAt(keys, "env_file")) {
            item.asMap("a path").ifPresent(file -> {
                support.check("env_file", file, name);
                Map<String, Yaml.Scalar> values =
                        readEnvFile(file, service.variables().over(texts));
                fromFiles.putAll(values);
                texts.putAll(EnvFile.texts(values));
            });
        }
        Map<String, Yaml.Entry> entries = new LinkedHashMap<>();
        fromFiles.forEach((variable, value) -> entries.put(variable, new Yaml.Entry(value.place(), value)));
        Yaml.Mapping all = Trees.mapAt(keys, "environment").over(new Yaml.Mapping(keys.place(), entries));
        return (Yaml.Mapping) literal(resolved(all, service.variables()));
    }

    private Map<String, Yaml.Scalar> readEnvFile(Yaml.Mapping file, Variables variables) {
        Optional<Yaml> format = Trees.get(file, "format");
        format.filter(value -> !Trees.is(value, "raw")).ifPresent(value -> value.refuse("raw", ""));
        boolean isRequired = Trees.booleanAt(file, "required").orElse(true);
        return file.required("path", "a path", "")
                .flatMap(name -> Trees.path(name, Path.of("/"))
                        .filter(path -> isRequired || Files.exists(path))
                        .flatMap(path -> sources.variablesFile(path, name)
                                .map(text ->
                                        EnvFile.parse(text, sources.problemsOf(path), variables, format.isPresent()))))
                .orElse(Map.of());
    }

    /** A name without a value takes that of the project's variable, or is removed if there is none. */
    private static Yaml.Mapping resolved(Yaml.Mapping assignments, Variables variables) {
        Map<String, Yaml.Entry> entries = new LinkedHashMap<>();
        assignments.entries().forEach((name, entry) -> {
            if (Trees.isNull(entry.value())) {
                variables
                        .get(name, entry.key())
                        .ifPresent(value ->
                                entries.put(name, new Yaml.Entry(entry.key(), Trees.text(entry.key(), value))));
            } else {
                entries.put(name, entry);
            }
        });
        return new Yaml.Mapping(assignments.place(), entries);
    }

    /** Keeps a text such as {@code $NODE} from being taken for one of our variables. */
    private static Yaml literal(Yaml tree) {
        return Trees.withTexts(tree, scalar -> scalar.text().replace("$", "$$"));
    }

    private static Optional<Yaml> nonEmpty(Yaml.Mapping keys, String key) {
        return Trees.get(keys, key).filter(value -> !Trees.is(value, ""));
    }

    private static Optional<Yaml> list(Yaml.Mapping keys, List<Yaml> items) {
        return items.isEmpty() ? Optional.empty() : Optional.of(new Yaml.Sequence(keys.place(), items));
    }
}
