package dev.glomers.bench.input.system;

import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.process.image.Container;
import dev.glomers.bench.process.image.ContainerFiles;
import dev.glomers.bench.process.image.Image;
import dev.glomers.bench.process.image.ImageBuild;
import dev.glomers.bench.process.image.ImageConfig;
import dev.glomers.bench.process.image.ImageException;
import dev.glomers.bench.process.image.Images;
import dev.glomers.bench.process.image.PullPolicy;
import dev.glomers.bench.process.image.Volume;
import dev.glomers.bench.process.program.NodeVariables;
import dev.glomers.bench.support.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Reads the keys of a service that runs in a container image, with Docker's semantics. */
record ImageKeys(Image image, ImageConfig config, Path directory) {
    /** These keys need an image. */
    static final List<String> ONLY_WITH_IMAGE = List.of("entrypoint", "volumes", "pull");

    private static final String USABLE = "an image that can run here";

    static boolean areIn(Yaml.Mapping service) {
        return service.has("image") || service.has("build");
    }

    /** Finds or builds the image. As in Compose, {@code build} wins over {@code image}. Empty after a mistake. */
    static Optional<ImageKeys> read(Yaml.Mapping service, Path directory) {
        Yaml written = service.get("build").or(() -> service.get("image")).orElseThrow();
        try {
            Optional<Image> image =
                    service.has("build") ? built(written, directory) : named(written, pullPolicy(service), directory);
            return image.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new ImageKeys(image.get(), Images.configOf(image.get()), directory));
        } catch (ImageException e) {
            return written.refuse(e.found(), USABLE, e.fix());
        } catch (IOException | InvalidPathException e) {
            return written.refuse("an image that cannot be read: " + e.getMessage(), USABLE, "");
        }
    }

    /** The targets of the volumes that the image of a service declares. */
    static List<String> declaredVolumes(Yaml.Mapping service, Path directory) {
        Optional<ImageKeys> keys = areIn(service) ? read(service, directory) : Optional.empty();
        return keys.map(ImageKeys::declaredVolumes).orElse(List.of());
    }

    private List<String> declaredVolumes() {
        return config.volumes().stream()
                .flatMap(declared -> VolumeEntry.target("/" + declared).stream())
                .toList();
    }

    private static PullPolicy pullPolicy(Yaml.Mapping service) {
        // After a mistake, nothing is downloaded.
        return ServiceKeys.SERVICE
                .valueIn(service, "pull")
                .asParsed(PullPolicy.EXPECTED, PullPolicy::parse)
                .orElse(PullPolicy.NEVER);
    }

    private static Optional<Image> named(Yaml written, PullPolicy policy, Path directory) throws IOException {
        Optional<String> name = written.asText("the name of an image, or a path that ends with .tar");
        if (name.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                name.get().endsWith(".tar")
                        ? Images.inArchive(directory.resolve(name.get()).normalize())
                        : Images.inEngine(name.get(), policy));
    }

    private static Optional<Image> built(Yaml written, Path directory) throws IOException {
        Yaml.Mapping keys = written instanceof Yaml.Mapping map
                ? map
                : new Yaml.Mapping(written.position(), Map.of("context", new Yaml.Entry(written.position(), written)));
        keys.allowOnly(ServiceKeys.BUILD.names());
        Optional<Path> context = ServiceKeys.BUILD
                .valueIn(keys, "context")
                .asText("a directory")
                .map(text -> directory.resolve(text).normalize());
        Optional<String> file = ServiceKeys.BUILD.valueIn(keys, "dockerfile").asText("a path");
        if (context.isEmpty() || file.isEmpty()) {
            return Optional.empty();
        }
        Path dockerfile = context.get().resolve(file.get()).normalize();
        if (!Files.isRegularFile(dockerfile)) {
            return written.refuse(
                    "no file at " + dockerfile,
                    "a Dockerfile",
                    "the context is relative to the experiment's file, and the Dockerfile to the context");
        }
        SortedMap<String, String> arguments = new TreeMap<>();
        keys.entries("args", "a map from names to values")
                .forEach((name, entry) -> entry.value()
                        .asValue("a single value")
                        .ifPresent(value -> arguments.put(name, value.text().replace("$$", "$"))));
        return Optional.of(Images.built(
                new ImageBuild(context.get(), dockerfile, arguments, keys.text("target", "the name of a stage"))));
    }

    /** @param environment the service's own variables */
    Optional<Launch.AsProcess> launch(
            Yaml.Mapping service, SortedMap<String, String> environment, Optional<String> user) {
        List<String> command = command(service);
        if (command.isEmpty()) {
            return service.position()
                    .refuseWhole(
                            "no command in the service or its image", "a command", "add command: [program, argument]");
        }
        SortedMap<String, String> variables = new TreeMap<>();
        config.environment().forEach((name, value) -> variables.put(name, NodeVariables.literal(value)));
        variables.putAll(environment);
        String workingDirectory = service.get("cwd")
                .flatMap(cwd -> cwd.asParsed(
                        "an absolute path in the image",
                        text -> Optional.of(text).filter(path -> path.matches("/[^\\x00]*"))))
                .map(NodeVariables::ofService)
                .orElse(NodeVariables.literal(config.workingDirectory()));
        Container container = new Container(image, volumes(service));
        Launch.AsProcess launch =
                Launch.inImage(container, command).withNamedIn(directory).withDirectory(Path.of(workingDirectory));
        for (Map.Entry<String, String> variable : variables.entrySet()) {
            launch = launch.withVariable(variable.getKey(), variable.getValue());
        }
        String account = user.orElse(config.user());
        if (account.isEmpty()) {
            return Optional.of(launch);
        }
        try {
            if (Images.areUnpackedHere()) {
                new ContainerFiles(container).account(account);
            }
            return Optional.of(launch.withUser(account));
        } catch (IOException | IllegalArgumentException e) {
            return service.get("user")
                    .orElse(service)
                    .refuse("the user " + account + ", which the image lacks", "a user of the image, or a number", "");
        }
    }

    /**
     * The engine takes the image's command if the service has neither a word of a command nor one of an entrypoint. An
     * entrypoint of one empty word discards both those of the image.
     */
    List<String> command(Yaml.Mapping service) {
        List<String> entrypoint = words(service, "entrypoint");
        List<String> arguments = words(service, "command");
        List<String> command = new ArrayList<>();
        if (!service.has("entrypoint")) {
            config.entrypoint().forEach(word -> command.add(NodeVariables.literal(word)));
        } else {
            command.addAll(entrypoint);
        }
        if (command.equals(List.of(""))) {
            command.clear();
        }
        if (entrypoint.isEmpty() && arguments.isEmpty()) {
            config.command().forEach(word -> command.add(NodeVariables.literal(word)));
        }
        command.addAll(arguments);
        return command;
    }

    private static List<String> words(Yaml.Mapping service, String key) {
        return service.get(key)
                .filter(list ->
                        !(list instanceof Yaml.Sequence items && items.items().isEmpty()))
                .map(ServiceReader::words)
                .orElse(List.of());
    }

    private List<Volume> volumes(Yaml.Mapping service) {
        Map<String, Volume> byTarget = new TreeMap<>();
        declaredVolumes().forEach(target -> byTarget.put(target, Volume.Own.anonymous(target)));
        mountsOfVariables(service).forEach(volume -> byTarget.put(volume.target(), volume));
        Set<String> taken = new TreeSet<>();
        for (Yaml item : service.get("volumes")
                .map(list -> list.asList("a list of volumes"))
                .orElse(List.of())) {
            item.asText(VolumeEntry.FORM)
                    .flatMap(text -> VolumeEntry.read(item, text.replace("$$", "$"), directory))
                    .ifPresent(volume -> {
                        byTarget.put(volume.target(), volume);
                        if (!taken.add(volume.target())) {
                            item.refuse(
                                    "a second volume at " + volume.target(),
                                    "one for each target",
                                    "remove one of them");
                        }
                    });
        }
        return List.copyOf(byTarget.values());
    }

    /** A ready-made service shows its image the files that variables such as SCHEMA name. */
    private List<Volume> mountsOfVariables(Yaml.Mapping service) {
        List<Volume> mounts = new ArrayList<>();
        Map<String, Yaml.Entry> variables = service.entries("env", "a map from names to values");
        service.entries("mounted-variables", "a map")
                .forEach((name, target) -> Optional.ofNullable(variables.get(name))
                        .flatMap(variable -> file(variable.value()))
                        .ifPresent(file -> mounts.add(new Volume.OfUser(
                                file, target.value().asText("a path").orElseThrow(), true, false))));
        return mounts;
    }

    private Optional<Path> file(Yaml written) {
        return written.asParsed("a path", text -> Optional.of(text).filter(path -> path.indexOf(0) < 0))
                .map(text -> directory.resolve(text).normalize())
                .flatMap(file -> Files.isRegularFile(file)
                        ? Optional.of(file)
                        : written.refuse(
                                "no file at " + file, "a file", "a path is relative to the experiment's file"));
    }
}
