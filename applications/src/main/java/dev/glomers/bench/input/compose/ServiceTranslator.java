package dev.glomers.bench.input.compose;

import dev.glomers.bench.support.yaml.Yaml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Translates one service of a Compose file into our keys, and puts the keys of the experiment over them. */
record ServiceTranslator(
        Sources sources, Support support, Notices notices, Relations relations, ImageChoice images, Mounts mounts) {
    private static final String IMAGE = ImageChoice.IMAGE;
    private static final String COMMAND = "command";
    private static final String ENV = "env";
    private static final String USE = "use";
    private static final String VOLUMES = "volumes";

    /** The Compose keys that mean nothing without the image. */
    private static final List<String> OF_IMAGE =
            List.of("entrypoint", "working_dir", "user", VOLUMES, "volumes_from", "tmpfs", "secrets", "configs");

    /**
     * Returns our keys. A Compose key that the experiment replaces is not read, and so causes no error.
     *
     * @param service has no keys that the experiment ignores
     * @param own the service's keys in the experiment
     */
    Yaml.Mapping translate(String name, Project.Service service, Yaml.Mapping own) {
        Yaml.Mapping written = service.keys();
        support.check(Support.SERVICE, written, name);
        boolean runsOnMachine = runsOnMachine(own);
        Yaml.Mapping keys = runsOnMachine ? withoutImage(name, written, own) : written;
        Yaml.Mapping deploy = deploy(name, keys);
        Map<String, Supplier<Optional<Yaml>>> ours = new LinkedHashMap<>();
        ours.put(
                "entrypoint",
                () -> Trees.get(keys, "entrypoint").map(CommandWords::of).map(Trees::literal));
        ours.put(COMMAND, () -> Trees.get(keys, COMMAND).map(CommandWords::of).map(Trees::literal));
        ours.put("cwd", () -> Trees.nonEmpty(keys, "working_dir").map(Trees::literal));
        ours.put("user", () -> Trees.nonEmpty(keys, "user").map(ServiceTranslator::user));
        ours.put("count", () -> replicas(keys));
        ours.put("restart", () -> restart(name, keys, deploy));
        ours.put("after", () -> Optional.of(new Yaml.Sequence(keys.position(), relations.after(name))));
        ours.put("aliases", () -> list(keys, relations.aliases(name)));
        ours.put("stop-signal", () -> Trees.nonEmpty(keys, "stop_signal"));
        ours.put(
                "stop-grace-period",
                () -> GoDuration.at(keys, "stop_grace_period")
                        .map(time -> Trees.text(keys.key("stop_grace_period"), withUnit(time))));
        if (!runsOnMachine) {
            ours.put(
                    "init-process",
                    () -> Trees.booleanAt(keys, "init")
                            .map(isOn -> new Yaml.Scalar(keys.key("init"), isOn.toString(), Yaml.Kind.BOOLEAN)));
            ours.put(VOLUMES, () -> list(keys, mounts.volumes(name)).map(Trees::literal));
        }
        if (!own.has(USE)) {
            ours.put("ready", () -> ready(name, keys));
            ours.put(
                    "may-exit",
                    () -> mayBeJob(name, keys, own)
                            ? Optional.of(new Yaml.Scalar(keys.position(), "true", Yaml.Kind.BOOLEAN))
                            : Optional.empty());
        }
        Yaml.Mapping result = withImage(images, name, service, own);
        for (Map.Entry<String, Supplier<Optional<Yaml>>> key : ours.entrySet()) {
            Optional<Yaml> value =
                    own.has(key.getKey()) ? Optional.empty() : key.getValue().get();
            if (value.isPresent()) {
                result = Trees.with(result, key.getKey(), value.get());
            }
        }
        result = withEntries(result, ENV, environment(name, service, keys));
        result = withEntries(result, "files", (Yaml.Mapping) Trees.literal(mounts.texts(name, keys, sources)));
        return new Yaml.Mapping(written.position(), result.entries());
    }

    /** Compose does not mind an exit with 0. It is only a crash if the files show that the service is a server. */
    private boolean mayBeJob(String name, Yaml.Mapping keys, Yaml.Mapping own) {
        return !own.has("ready")
                && !relations.mustBeHealthy(name)
                && relations.mustComplete(name).isEmpty()
                && Stream.of("ports", "expose")
                        .allMatch(key -> Trees.itemsAt(keys, key).isEmpty())
                && HealthCheck.ready(Trees.mapAt(keys, "healthcheck"))
                        .filter(ready -> !ComposeSystem.isNone(ready))
                        .isEmpty()
                && Trees.textAt(keys, "restart")
                        .filter(List.of("always", "unless-stopped")::contains)
                        .isEmpty();
    }

    private static boolean runsOnMachine(Yaml.Mapping own) {
        return own.get(IMAGE).map(ComposeSystem::isNone).orElse(own.has(USE));
    }

    /** Returns the experiment's keys of a service, with those of the Compose file that say which image it runs in. */
    static Yaml.Mapping withImage(ImageChoice images, String name, Project.Service service, Yaml.Mapping own) {
        if (runsOnMachine(own)) {
            return own.without(IMAGE);
        }
        return own.has(IMAGE) || own.has(ImageChoice.BUILD) ? own : own.over(images.of(name, service));
    }

    /** Adds the entries that the experiment's map below this key lacks. */
    private static Yaml.Mapping withEntries(Yaml.Mapping own, String key, Yaml.Mapping entries) {
        Yaml.Mapping all = Trees.mapAt(own, key).over(entries);
        return all.entries().isEmpty() ? own : Trees.with(own, key, all);
    }

    /** Docker takes an empty part of {@code ${UID}:${GID}} for root, or for the user's own group. */
    private static Yaml user(Yaml written) {
        return Trees.withTexts(
                written, user -> user.text().replaceFirst("^:", "0:").replaceFirst(":$", ""));
    }

    private static String withUnit(Duration time) {
        return time.toMillisPart() == 0 ? time.toSeconds() + " s" : time.toMillis() + " ms";
    }

    static Optional<Yaml> replicas(Yaml.Mapping keys) {
        return Trees.get(Trees.mapAt(keys, "deploy"), "replicas").or(() -> Trees.get(keys, "scale"));
    }

    private Yaml.Mapping withoutImage(String name, Yaml.Mapping keys, Yaml.Mapping own) {
        Predicate<String> isDropped = key -> OF_IMAGE.contains(key) || key.equals(COMMAND) && own.has(USE);
        keys.only(isDropped).entries().keySet().forEach(key -> notices.add(Notices.Reason.REPLACED, name + "." + key));
        return keys.only(isDropped.negate());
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
                .or(() -> Trees.nonEmpty(keys, "restart"))
                .flatMap(value -> value.asParsed("no, always, on-failure or unless-stopped", text -> policy(name, text))
                        .map(policy -> Trees.text(value.position(), policy)));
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
                    Trees.map("exits", new Yaml.Scalar(completion.get().position(), "true", Yaml.Kind.BOOLEAN)));
        }
        Yaml.Mapping check = Trees.mapAt(keys, "healthcheck");
        support.check("healthcheck", check, name);
        Optional<Yaml> ready = HealthCheck.ready(check).map(Trees::literal);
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
        fromFiles.forEach((variable, value) -> entries.put(variable, new Yaml.Entry(value.position(), value)));
        Yaml.Mapping all = Trees.mapAt(keys, "environment").over(new Yaml.Mapping(keys.position(), entries));
        return (Yaml.Mapping) Trees.literal(service.variables().resolved(all));
    }

    private Map<String, Yaml.Scalar> readEnvFile(Yaml.Mapping file, Variables variables) {
        Optional<Yaml> format = Trees.get(file, "format");
        format.filter(value -> !Trees.is(value, "raw")).ifPresent(value -> value.refuse("raw", ""));
        boolean isRequired = Trees.booleanAt(file, "required").orElse(true);
        return file.required("path", "a path", "")
                .flatMap(name -> Trees.path(name, Path.of("/"))
                        .filter(path -> isRequired || Files.exists(path))
                        .map(path -> sources.variablesFile(path, name, variables, format.isPresent())))
                .orElse(Map.of());
    }

    private static Optional<Yaml> list(Yaml.Mapping keys, List<Yaml> items) {
        return items.isEmpty() ? Optional.empty() : Optional.of(new Yaml.Sequence(keys.position(), items));
    }
}
