package dev.glomers.bench.process.tracer;

import dev.glomers.bench.process.image.ImageHandover;
import dev.glomers.bench.process.os.OwnedDirectories;
import dev.glomers.bench.process.os.ProcessOwner;
import dev.glomers.bench.process.program.InheritedVariables;
import dev.glomers.bench.process.program.Launchers;
import dev.glomers.bench.process.program.SearchPath;
import dev.glomers.bench.support.Consoles;
import dev.glomers.bench.support.NodeHost;
import dev.glomers.bench.support.store.TemporaryLocation;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The container to which a {@link Handover} moves a command on macOS, since the tracer needs Linux. The
 * container has the user's directories at the same paths, and writes into them as the user. The image only provides the
 * tracer, Java and interpreters: this version of Glomers runs, whichever the image has.
 */
public record LinuxContainer(String image, String id) {
    public static final String IMAGE = "glomers";
    /** The tracer of the image. */
    public static final String TRACER = "/opt/glomers/tracer/build/virtual-time";

    /** Starts the newest Java of the image, and gives it to the nodes too, since the Mac's JDK may have compiled them. */
    private static final String NEWEST_JAVA = """
            for java in /usr/lib/jvm/java-[0-9][0-9]-*/bin/java; do [ ! -x "$java" ] || PATH=${java%/*}:$PATH; done
            exec java "$@"
            """;

    private static final Path HOME = Path.of(System.getProperty("user.home"));
    private static final String BUILD = Launchers.shell(List.of(Launchers.GLOMERS)) + " image build --languages";

    /** Empty if no Docker answers, or if it has no such image. */
    public static Optional<LinuxContainer> of(String image) {
        return docker("image", "inspect", "--format", "{{.Id}}", image).map(id -> new LinuxContainer(image, id));
    }

    /** The output of a command. Empty if there is no Docker, or if it fails. */
    private static Optional<String> docker(String... arguments) {
        List<String> command = new ArrayList<>(List.of("docker"));
        Collections.addAll(command, arguments);
        try {
            Process docker = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            String output = new String(docker.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            return docker.onExit().join().exitValue() == 0 ? Optional.of(output) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Why there is no virtual time if {@link #of} found nothing, with the fix. */
    public static String whyNot(String image) {
        return "needs Linux: start Docker, and build the image " + image + " once, with " + BUILD;
    }

    /**
     * Prepares a program of ours. The inputs are what it needs besides Glomers, the user's home, the current directory
     * and the temporary one.
     */
    ProcessBuilder java(NodeInputs inputs, String javaOption, Class<?> main, List<String> arguments)
            throws IOException {
        Path here = Path.of("").toAbsolutePath();
        List<String> command = new ArrayList<>(List.of("docker", "run", "--rm", "--interactive", "--init"));
        if (Consoles.isTerminal()) {
            command.add("--tty");
        }
        command.addAll(List.of("--label", ProcessOwner.LABEL + "=" + ProcessOwner.self()));
        command.addAll(List.of("--security-opt", "seccomp=" + seccompProfile()));
        command.addAll(environment(System.getenv()));
        command.addAll(List.of("--user", owner(HOME), "--workdir", here.toString()));

        List<Path> all = filesToMount(inputs);
        boolean hasImages = !inputs.images().isEmpty();
        if (hasImages) {
            all.addAll(ImageHandover.filesFor(inputs.images()));
            command.addAll(volumesForImages(folders(all)));
        }
        folders(all).forEach(directory -> command.add(mount(directory, directory.toString())));

        // shell: the script is constant
        command.addAll(List.of("--entrypoint", "/bin/sh", id, "-c", NEWEST_JAVA, "java"));
        command.addAll(List.of("-XX:+UseParallelGC", "-XX:MaxRAMPercentage=50", "-Xlog:disable", javaOption));
        command.add("-D" + SearchPath.INSTALL_ADVICE_PROPERTY + "=add it to the image " + image
                + ", as docs/experiments.md shows; for Python, Ruby, Node.js, Elixir and Erlang, run " + BUILD);
        command.addAll(Launchers.properties());
        command.add("-D" + Launchers.TRACER_PROPERTY + "=" + TRACER);
        if (hasImages) {
            command.add(ImageHandover.javaOption());
        }
        String joined = classPath().stream().map(Path::toString).collect(Collectors.joining(":"));
        command.addAll(List.of("-cp", joined, main.getName()));
        command.addAll(arguments);
        return new ProcessBuilder(command);
    }

    /** Why the container may not have started, as a further sentence. Empty if every engine shares all that it needs. */
    static String unsharedDirectories(NodeInputs inputs) {
        return folders(filesToMount(inputs)).stream()
                .filter(directory -> !NodeHost.here().shares(directory))
                .findFirst()
                .map(directory -> ". It needs " + directory
                        + ", which is outside your home directory; move it there, or let Docker share it")
                .orElse("");
    }

    private static List<Path> filesToMount(NodeInputs inputs) {
        List<Path> all = new ArrayList<>(List.of(HOME, Path.of("").toAbsolutePath(), TemporaryLocation.directory()));
        Launchers.home().ifPresent(all::add);
        all.addAll(classPath());
        inputs.programs().stream().map(LinuxContainer::nameOf).forEach(program -> all.add(Path.of(program)));
        all.addAll(inputs.files());
        return all;
    }

    private static List<Path> classPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(entry -> Path.of(entry).toAbsolutePath())
                .toList();
    }

    /** Passes the user's variables, which Compose files and nodes may read. Docker looks up their values itself. */
    static List<String> environment(Map<String, String> variables) {
        // The image has its own archive, which would disappear with the container.
        List<String> options = new ArrayList<>(List.of("--env=GLOMERS_RESULTS=results"));
        // The user types advice on macOS, which does not have the image's Maelstrom.
        options.add("--env=MAELSTROM_HOME=");
        for (String name : new TreeSet<>(variables.keySet())) {
            boolean leadsElsewhere = name.endsWith("PATH") && !isShared(variables.getOrDefault(name, ""));
            if (InheritedVariables.isPortable(name) && !leadsElsewhere) {
                options.add("--env=" + name);
            }
        }
        return options;
    }

    /** Whether the container has each directory of a search path, such as {@code PYTHONPATH}. */
    private static boolean isShared(String searchPath) {
        return Stream.of(searchPath.split(":", -1))
                .allMatch(entry -> !entry.startsWith("/") || (entry + "/").startsWith(HOME + "/"));
    }

    /**
     * Neither an unpacked image nor a node's changes to it can be on the container's own overlayfs. Docker deletes the
     * volume at /tmp with the container, and keeps the one with the images.
     */
    private static List<String> volumesForImages(Set<Path> shared) {
        List<String> options = new ArrayList<>();
        if (!shared.contains(Path.of("/tmp"))) {
            options.add("--mount=type=volume,target=/tmp");
        }
        if (!shared.contains(Path.of(ImageHandover.VOLUME))) {
            String name = "glomers-images-" + owner(HOME).split(":", 2)[0];
            options.add("--mount=type=volume,source=" + name + ",target=" + ImageHandover.VOLUME);
        }
        return options;
    }

    /** A file with what the tracer may do: Docker's default forbids nodes to have namespaces. */
    private static Path seccompProfile() {
        try (InputStream profile = Objects.requireNonNull(LinuxContainer.class.getResourceAsStream("seccomp.json"))) {
            Path file = OwnedDirectories.untilExit(OwnedDirectories.create(OwnedDirectories.Purpose.RUN))
                    .resolve("seccomp.json");
            Files.copy(profile, file);
            return file;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The directories of these files. For what does not exist yet, the nearest directory that does. */
    static Set<Path> folders(Collection<Path> files) {
        Set<Path> directories = new TreeSet<>();
        for (Path file : files) {
            Path directory = file.toAbsolutePath().normalize();
            while (!Files.isDirectory(directory)) {
                directory = directory.resolve("..").normalize();
            }
            directories.add(directory);
        }
        // No container can have another root.
        directories.remove(Path.of("/"));
        return directories;
    }

    /** The option is a line of CSV. */
    static String mount(Path source, String target) {
        return "--mount=type=bind," + quoted("source=" + source) + "," + quoted("target=" + target);
    }

    private static String quoted(String field) {
        return '"' + field.replace("\"", "\"\"") + '"';
    }

    private static String owner(Path directory) {
        try {
            return Files.getAttribute(directory, "unix:uid") + ":" + Files.getAttribute(directory, "unix:gid");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** What a program is called in the container: one of the system, such as python3, is another file there. */
    public static String nameOf(Path program) {
        boolean isOfSystem = !program.startsWith(HOME) && SearchPath.ours().contains(program);
        return (isOfSystem ? program.getFileName() : program).toString();
    }
}
