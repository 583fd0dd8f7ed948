package dev.glomers.runner.programs.jvm;

import dev.glomers.bench.process.program.ProgramFile;
import dev.glomers.bench.support.ShellWords;
import dev.glomers.runner.programs.files.UnusableNodeException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** A jar that the user has named as a node. Its path is absolute. */
public record Jar(Path file) {
    /** Where builds usually copy the dependencies, beside the jar. */
    private static final List<String> LIBRARY_DIRECTORIES = List.of("lib", "libs", "dependency");

    private static final LocalDateTime TIME_OF_ENTRIES = LocalDateTime.of(2000, 1, 1, 0, 0);
    private static final int MAX_LISTED = 5;

    /** Whether the path names a jar, which need not exist yet. One that begins with a start script is an executable. */
    public static boolean isAt(Path path) {
        return path.toString().endsWith(".jar")
                && !Files.isDirectory(path)
                && !(Files.isExecutable(path) && new ProgramFile(path).isProgram());
    }

    /** The jars in a directory, by name; none if there is no such directory. */
    public static List<Path> allIn(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(Jar::isAt).sorted().toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    /** The class that the manifest names, or else all that can be started. */
    public List<MainClass> mainClasses() throws IOException {
        Optional<MainClass> declared = declaredMainClass();
        return declared.isPresent() ? List.of(declared.get()) : MainClass.allIn(file);
    }

    public Optional<MainClass> declaredMainClass() throws IOException {
        Optional<String> name = attribute(Attributes.Name.MAIN_CLASS);
        if (name.isEmpty()) {
            return Optional.empty();
        }
        // The class may inherit its main method, or be in another jar. Its release is then unknown.
        return Optional.of(MainClass.named(name.get(), file).orElse(new MainClass(name.get(), 0, false)));
    }

    /**
     * Whether the directory has a newer file whose content the jar lacks. Neither sign is enough: Gradle keeps a jar if
     * new classes equal the old ones, and Shade rewrites the classes that it packs.
     */
    public boolean isBehind(Path classes) throws IOException {
        Set<Long> checksums = new TreeSet<>();
        try (JarFile jar = new JarFile(file.toFile(), false)) {
            jar.stream().forEach(entry -> checksums.add(entry.getCrc()));
        }
        for (Path made : filesBelow(classes)) {
            if (Files.getLastModifiedTime(made).compareTo(Files.getLastModifiedTime(file)) > 0) {
                CRC32 checksum = new CRC32();
                checksum.update(Files.readAllBytes(made));
                if (!checksums.contains(checksum.getValue())) {
                    return true;
                }
            }
        }
        return false;
    }

    /** The files that the manifest adds to the class path. */
    List<Path> declaredClassPath() {
        try {
            return attribute(Attributes.Name.CLASS_PATH).stream()
                    .flatMap(urls -> Stream.of(urls.split(" +", -1)))
                    .map(url -> file.toUri().resolve(url))
                    .filter(url -> "file".equals(url.getScheme()))
                    .map(Path::of)
                    .toList();
        } catch (IOException | IllegalArgumentException e) {
            // The JVM reports a damaged jar when the node starts.
            return List.of();
        }
    }

    /** The options that open the JDK's packages as the manifest asks. Java reads these attributes only with {@code -jar}. */
    List<String> javaOptions() throws IOException {
        return javaOptions(manifest());
    }

    /** @param manifest gives the value of an attribute by its name */
    public static List<String> javaOptions(Function<String, Optional<String>> manifest) {
        List<String> options = new ArrayList<>();
        for (String name : List.of("Add-Opens", "Add-Exports")) {
            String option = "--" + name.toLowerCase(Locale.ROOT);
            manifest.apply(name).stream()
                    .flatMap(packages -> Stream.of(packages.split("\\s+", -1)))
                    .forEach(opened -> options.add(option + "=" + opened + "=ALL-UNNAMED"));
        }
        return options;
    }

    private Optional<String> attribute(Attributes.Name name) throws IOException {
        return manifest().apply(name.toString());
    }

    private Function<String, Optional<String>> manifest() throws IOException {
        try (JarFile jar = new JarFile(file.toFile(), false)) {
            Attributes attributes = jar.getManifest() == null
                    ? new Attributes()
                    : jar.getManifest().getMainAttributes();
            return name -> Optional.ofNullable(attributes.getValue(name))
                    .map(String::strip)
                    .filter(value -> !value.isEmpty());
        }
    }

    /**
     * The command that runs the jar with the libraries beside it.
     *
     * @throws UnusableNodeException if the jar does not have exactly one class to start
     */
    public JavaCommand command() throws UnusableNodeException {
        MainClass main = onlyMainClass();
        Set<Path> classPath = new LinkedHashSet<>(List.of(file));
        LIBRARY_DIRECTORIES.forEach(name -> classPath.addAll(allIn(file.resolveSibling(name))));
        if (file.resolveSibling("").endsWith("lib")) {
            // In a distribution, the application's jar is one among its libraries.
            classPath.addAll(allIn(file.resolveSibling("")));
        }
        List<String> arguments = new ArrayList<>(main.javaOptions());
        try {
            arguments.addAll(javaOptions());
        } catch (IOException e) {
            throw unreadable(e);
        }
        arguments.addAll(
                List.of("-cp", classPath.stream().map(Path::toString).collect(Collectors.joining(":")), main.name()));
        return new JavaCommand(arguments);
    }

    private MainClass onlyMainClass() throws UnusableNodeException {
        if (!Files.isRegularFile(file)) {
            throw new UnusableNodeException(
                    "no file at " + file, "build it first, or name the directory of its project");
        }
        List<MainClass> all;
        try {
            all = mainClasses();
        } catch (IOException e) {
            throw unreadable(e);
        }
        if (all.isEmpty()) {
            throw new UnusableNodeException("a jar in which no class has a main method", "name the jar of your node");
        }
        if (all.size() > 1) {
            String some = all.stream().limit(MAX_LISTED).map(MainClass::name).collect(Collectors.joining(", "));
            throw new UnusableNodeException(
                    "a jar without a Main-Class, and with " + all.size() + " main methods, as in " + some,
                    "choose one with the command java -cp " + ShellWords.quoted(file) + " CLASS");
        }
        return all.get(0);
    }

    private static UnusableNodeException unreadable(IOException cause) {
        return new UnusableNodeException("a jar that can't be read (" + cause.getMessage() + ")", "build it again");
    }

    /** Packs a directory of classes. The same files always give the same bytes. */
    static byte[] pack(Path directory, Set<Path> leftOut) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream jar = new ZipOutputStream(bytes);
                Stream<Path> tree = Files.walk(directory)) {
            // Frameworks that scan a package need the entries of directories.
            for (Path path : tree.skip(1)
                    .filter(file -> !leftOut.contains(file))
                    .sorted()
                    .toList()) {
                ZipEntry entry = new ZipEntry(directory.relativize(path) + (Files.isDirectory(path) ? "/" : ""));
                entry.setTimeLocal(TIME_OF_ENTRIES);
                jar.putNextEntry(entry);
                if (!entry.isDirectory()) {
                    Files.copy(path, jar);
                }
            }
        }
        return bytes.toByteArray();
    }

    /** The files of an entry of a class path, by name: those in a directory, or the jar itself. */
    public static List<Path> filesBelow(Path entry) throws IOException {
        try (Stream<Path> tree = Files.walk(entry)) {
            return tree.filter(Files::isRegularFile).sorted().toList();
        }
    }
}
