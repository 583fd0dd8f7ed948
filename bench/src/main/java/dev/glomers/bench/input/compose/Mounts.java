package dev.glomers.bench.input.compose;

import dev.glomers.bench.support.yaml.Yaml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Translates the volumes, tmpfs mounts, secrets and configs of services into our key {@code volumes}. */
final class Mounts {
    private static final String VOLUMES = "volumes";

    private final Yaml.Mapping definitions;
    private final Support support;
    private final Notices notices;

    /** The first service that has mounted each volume. */
    private final Map<String, String> users = new TreeMap<>();

    Mounts(Yaml.Mapping definitions, Support support, Notices notices) {
        this.definitions = definitions;
        this.support = support;
        this.notices = notices;
    }

    /** Returns entries such as {@code SOURCE:TARGET:ro}. Of several mounts with one target, the last counts. */
    List<Yaml> of(String service, Yaml.Mapping keys) {
        Map<String, Supplier<Optional<Yaml>>> byTarget = new LinkedHashMap<>();
        for (Yaml.Mapping volume : maps(keys, VOLUMES)) {
            if (volume.has("invalid")) {
                volume.get("invalid").orElseThrow().refuse("TARGET, SOURCE:TARGET or SOURCE:TARGET:ro", "");
                continue;
            }
            volume.required(LongForms.TARGET, "a path in the container", "")
                    .flatMap(target -> Trees.path(target, Path.of("/")))
                    .map(Path::toString)
                    .ifPresent(target -> byTarget.put(
                            target,
                            () -> volume(service, volume, target).map(text -> Trees.text(volume.place(), text))));
        }
        for (Yaml.Scalar tmpfs : Trees.valuesAt(keys, "tmpfs")) {
            String target = tmpfs.text().split(":", 2)[0];
            notices.add(Notices.Reason.TMPFS, service + ":" + target);
            byTarget.put(target, () -> Optional.of(Trees.text(tmpfs.place(), target)));
        }
        addFiles(service, keys, "secrets", "/run/secrets/", byTarget);
        addFiles(service, keys, "configs", "/", byTarget);
        return byTarget.values().stream().flatMap(mount -> mount.get().stream()).toList();
    }

    private static List<Yaml.Mapping> maps(Yaml.Mapping keys, String key) {
        return Trees.itemsAt(keys, key).stream()
                .flatMap(item -> item.asMap("a string or a map").stream())
                .toList();
    }

    private Optional<String> volume(String service, Yaml.Mapping volume, String target) {
        support.check(VOLUMES, volume, service);
        support.check("volumes.bind", Trees.mapAt(volume, LongForms.BIND), service);
        support.check("volumes.volume", Trees.mapAt(volume, "volume"), service);
        Optional<String> source = Trees.textAt(volume, LongForms.SOURCE);
        String type = Trees.textAt(volume, LongForms.TYPE).orElse("volume");
        switch (type) {
            case LongForms.BIND -> {
                return volume.required(LongForms.SOURCE, "a path", "")
                        .flatMap(value -> Trees.path(value, Path.of("/")))
                        .flatMap(path -> bind(service, volume, path, target));
            }
            case "volume" ->
                source.ifPresent(name -> {
                    definition(VOLUMES, name, volume, service);
                    checkUnshared("the volume " + name, service, volume);
                });
            case "tmpfs" -> notices.add(Notices.Reason.TMPFS, service + ":" + target);
            default -> refuse(volume, "a mount of the type " + type, service);
        }
        return Optional.of(target);
    }

    private Optional<String> bind(String service, Yaml.Mapping volume, Path source, String target) {
        boolean isReadOnly = Trees.booleanAt(volume, "read_only").orElse(false);
        boolean isSpecial = Files.exists(source) && !Files.isRegularFile(source) && !Files.isDirectory(source);
        if (isSpecial || source.toString().matches(".*\\.sock|/(dev|proc|sys)?|/(dev|proc|sys)/.*")) {
            refuse(volume, "a mount of the host's " + source, service);
            return Optional.empty();
        }
        if (Files.exists(source)) {
            return Optional.of(source + ":" + target + (isReadOnly ? ":ro" : ""));
        }
        if (!Trees.booleanAt(Trees.mapAt(volume, LongForms.BIND), "create_host_path")
                .orElse(true)) {
            return volume.refuse("nothing at " + source, "a file or a directory", "create it, or correct the path");
        }
        // Compose would create the directory.
        notices.add(Notices.Reason.MISSING, service + ":" + target);
        checkUnshared("the new directory " + source, service, volume);
        return Optional.of(target);
    }

    private void checkUnshared(String what, String service, Yaml volume) {
        String first = users.computeIfAbsent(what, key -> service);
        if (!first.equals(service)) {
            volume.refuse(
                    what + ", which " + first + " also mounts, but nodes cannot share files",
                    "",
                    "if they need not, give " + service + " its own list of volumes below services in the experiment");
        }
    }

    /** Reports a named volume that the replicas of one service would share. */
    static void checkReplicas(String service, Yaml.Mapping keys) {
        for (Yaml.Mapping volume : maps(keys, VOLUMES)) {
            if (Trees.textAt(volume, LongForms.TYPE).orElse("volume").equals("volume")) {
                Trees.textAt(volume, LongForms.SOURCE)
                        .ifPresent(name -> volume.refuse(
                                "the volume " + name + " in a service with several nodes, but nodes cannot share files",
                                "",
                                "if they need not, give " + service
                                        + " its own list of volumes below services in the experiment"));
            }
        }
    }

    private static void refuse(Yaml volume, String found, String service) {
        volume.refuse(
                found + ", which is not supported",
                "",
                "below services in the experiment, give " + service + " its own list of volumes, or leave it out with "
                        + service + ": none");
    }

    private void addFiles(
            String service,
            Yaml.Mapping keys,
            String kind,
            String directory,
            Map<String, Supplier<Optional<Yaml>>> byTarget) {
        for (Yaml.Mapping grant : maps(keys, kind)) {
            support.check(kind, grant, service);
            grant.required(LongForms.SOURCE, "a name", "")
                    .flatMap(source -> source.asText("a name"))
                    .ifPresent(name -> {
                        String written = Trees.textAt(grant, LongForms.TARGET).orElse(name);
                        String target = written.startsWith("/") ? written : directory + written;
                        byTarget.put(
                                target,
                                () -> definition(kind, name, grant, service)
                                        .flatMap(definition -> Trees.get(definition, "file"))
                                        .flatMap(file -> file.asText("a path")
                                                .map(path -> Trees.text(file.place(), path + ":" + target + ":ro"))));
                    });
        }
    }

    private Optional<Yaml.Mapping> definition(String kind, String name, Yaml user, String service) {
        Yaml.Mapping all = Trees.mapAt(definitions, kind);
        if (!all.has(name)) {
            return user.refuse(name + ", which is not defined", "", "add it to the top-level key " + kind);
        }
        Yaml.Mapping definition = Trees.mapAt(all, name);
        support.check("file." + kind, definition, service);
        return Optional.of(definition);
    }
}
