package dev.glomers.bench.process.program;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Finds the files that probably make up a node's program: those that its command names, and the code and configuration
 * near its scripts. Results and logs do not count, because a test must not change the next one.
 */
public final class ProgramSources {
    /** The search ends after this many directory entries. Those nearest to the scripts come first. */
    private static final int MAX_ENTRIES = 2000;

    private static final Pattern SEPARATORS = Pattern.compile("[\\s:=,;'\"*]+");
    private static final Pattern INTERPRETER =
            Pattern.compile("(ba|da|z)?sh|env|python[0-9.]*|node|deno|bun|ruby|perl|java|go|bb|dotnet");
    private static final String CODE_ENDINGS =
            "bash|sh|py|rb|pl|php|lua|jl|[cm]?[jt]s|go|rs|java|class|jar|kts?|scala|clj[cs]?|exs?|erl|beam|hs|ml";
    private static final Pattern CODE = Pattern.compile("Dockerfile|.*\\.(" + CODE_ENDINGS + "|pyc|dll|so(\\.\\d+)*)");
    private static final Pattern SOURCE =
            Pattern.compile("package\\.json|.*\\.(" + CODE_ENDINGS + "|prisma|ya?ml|toml|ini|conf|properties)");
    private static final Pattern SKIPPED_DIRECTORY =
            Pattern.compile("\\..*|store|results|node_modules|site-packages|venv|__pycache__|bench-nodes-.*");
    private static final Pattern SYSTEM_DIRECTORY =
            Pattern.compile("/|/(usr(/local)?/s?bin|usr/lib|s?bin|etc|dev|proc|sys|run)(/.*)?");
    private static final int STICKY_BIT = 1 << 9;
    private static final byte[] ELF_MAGIC = {0x7f, 'E', 'L', 'F'};

    private final Set<Path> files = new LinkedHashSet<>();
    private final Set<Path> directories = new LinkedHashSet<>();

    private ProgramSources() {}

    public static List<Path> of(List<String> words, Path workingDirectory) {
        ProgramSources sources = new ProgramSources();
        // A command may enter a directory that it names, as the DirectoryShell does.
        List<Path> bases = new ArrayList<>(List.of(workingDirectory));
        for (String word : words) {
            List<String> names = new ArrayList<>(List.of(word));
            names.addAll(List.of(SEPARATORS.split(word, -1)));
            names.stream().filter(name -> !name.isEmpty()).distinct().forEach(name -> sources.addNamed(name, bases));
        }
        sources.addFilesOfDirectories();
        return List.copyOf(sources.files);
    }

    /**
     * Whether a file is a program or its code. Any other file, such as a configuration, may differ from a public template
     * only in a password.
     */
    public static boolean isCode(Path file) {
        String name = String.valueOf(file.getFileName());
        return CODE.matcher(name).matches() || !name.contains(".") && Files.isExecutable(file);
    }

    private void addNamed(String name, List<Path> bases) {
        try {
            for (Path base : List.copyOf(bases)) {
                Path path = base.resolve(name).normalize();
                if (Files.isRegularFile(path)) {
                    addFile(path.toRealPath());
                } else if (Files.isDirectory(path) && (isShared(path) || addDirectory(path)) && name.startsWith("/")) {
                    bases.add(path);
                }
            }
            if (!name.contains("/")) {
                SearchPath.ours()
                        .find(name)
                        .filter(file -> !isInterpreter(file))
                        .ifPresent(files::add);
            }
        } catch (InvalidPathException | IOException e) {
            // This word names no file that the node can read.
        }
    }

    private void addFile(Path file) throws IOException {
        if (!isInterpreter(file)
                && files.add(file)
                && !isMachineCode(file)
                && !file.toString().endsWith(".jar")) {
            addDirectory(file.resolveSibling(""));
        }
    }

    private boolean addDirectory(Path directory) {
        return !SYSTEM_DIRECTORY.matcher(directory.toString()).matches() && directories.add(directory);
    }

    /** A directory such as /tmp has the files of all programs. A command names it for a socket, and not for its code. */
    public static boolean isShared(Path directory) {
        try {
            return Files.getAttribute(directory, "unix:mode") instanceof Integer mode && (mode & STICKY_BIT) != 0;
        } catch (IOException | UnsupportedOperationException e) {
            return false;
        }
    }

    private static boolean isInterpreter(Path file) {
        return INTERPRETER.matcher(String.valueOf(file.getFileName())).matches()
                && SearchPath.ours()
                        .find(String.valueOf(file.getFileName()))
                        .filter(found -> isSame(found, file))
                        .isPresent();
    }

    private static boolean isSame(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean isMachineCode(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return Arrays.equals(in.readNBytes(ELF_MAGIC.length), ELF_MAGIC);
        }
    }

    private void addFilesOfDirectories() {
        Deque<Path> queue = new ArrayDeque<>(directories);
        int entries = 0;
        while (!queue.isEmpty() && entries < MAX_ENTRIES) {
            Path directory = queue.remove();
            boolean isShared = isShared(directory);
            File[] listed = directory.toFile().listFiles(child -> !isShared || child.isFile());
            File[] children = listed == null ? new File[0] : listed;
            Arrays.sort(children);
            for (int i = 0; i < children.length && entries < MAX_ENTRIES; i++, entries++) {
                File child = children[i];
                String name = child.getName();
                if (child.isDirectory() && !SKIPPED_DIRECTORY.matcher(name).matches()) {
                    queue.add(child.toPath());
                } else if (child.isFile()
                        && (SOURCE.matcher(name).matches() || (!name.contains(".") && child.canExecute()))) {
                    files.add(child.toPath());
                }
            }
        }
    }
}
