package dev.glomers.bench.process.inspection;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * A process of a node that stands still. Its methods read {@code /proc}, so they are only valid until the node goes on.
 *
 * @param pid the kernel's id
 * @param virtualId the id that the program sees
 * @param threads in the order of their virtual ids
 */
public record StoppedProcess(int pid, int virtualId, List<StoppedThread> threads) {
    private static final int MAX_LINKS = 40;

    public StoppedProcess {
        threads = List.copyOf(threads);
    }

    /** The name that the kernel has for a thread, or an empty text if the thread is gone. */
    public static String nameOfThread(int pid, int tid) {
        try {
            return new String(Files.readAllBytes(Path.of("/proc/" + pid + "/task/" + tid + "/comm")), UTF_8).strip();
        } catch (IOException e) {
            return "";
        }
    }

    /** The name of its program, as {@code ps} shows it. */
    public String name() {
        return nameOfThread(pid, pid);
    }

    public Architecture architecture() {
        return threads.get(0).registers().architecture();
    }

    /** A file in the process's directory of {@code /proc}, such as {@code exe}. */
    public Path procFile(String name) {
        return Path.of("/proc", Integer.toString(pid), name);
    }

    /** The path by which this JVM reaches a file that the process sees at this path, also in an image. */
    public Path hostPath(String path) {
        Path root = procFile("root");
        Path resolved = root;
        Deque<String> names = new ArrayDeque<>(List.of(path.split("/", -1)));
        if (!path.startsWith("/")) {
            prepend(withoutRoot(linkTarget(procFile("cwd")).orElse("/"), root()), names);
        }
        // The kernel would resolve an absolute link in the root of this JVM.
        for (int links = 0; !names.isEmpty(); ) {
            String name = names.remove();
            if (name.equals("..")) {
                resolved = resolved.equals(root) ? root : resolved.resolveSibling("");
            } else if (!name.isEmpty() && !name.equals(".")) {
                Optional<String> target = links < MAX_LINKS ? linkTarget(resolved.resolve(name)) : Optional.empty();
                if (target.isPresent()) {
                    links++;
                    resolved = target.get().startsWith("/") ? root : resolved;
                    prepend(target.get(), names);
                } else {
                    resolved = resolved.resolve(name);
                }
            }
        }
        return resolved.equals(root) ? root.resolve(".") : resolved;
    }

    /** The process's root directory, with which its paths in {@code /proc} begin. It is empty outside images. */
    private String root() {
        return linkTarget(procFile("root")).filter(root -> !root.equals("/")).orElse("");
    }

    static String withoutRoot(String path, String root) {
        return path.equals(root) && !root.isEmpty()
                ? "/"
                : path.startsWith(root + "/") ? path.substring(root.length()) : path;
    }

    private static void prepend(String path, Deque<String> names) {
        String[] first = path.split("/", -1);
        for (int index = first.length - 1; index >= 0; index--) {
            names.addFirst(first[index]);
        }
    }

    private static Optional<String> linkTarget(Path file) {
        try {
            return Optional.of(Files.readSymbolicLink(file).toString());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Whether this JVM finds the process's executable and libraries under their own paths, as it does outside images. */
    public boolean hasFilesOfHost() throws IOException {
        for (MemoryMapping mapping : mappings()) {
            Path own = hostPath(mapping.path());
            boolean isCode = mapping.isFile() && mapping.isExecutable() && Files.exists(own);
            if (isCode && !(Files.exists(Path.of(mapping.path())) && Files.isSameFile(own, Path.of(mapping.path())))) {
                return false;
            }
        }
        return true;
    }

    /** The path of its executable, as the process sees it. */
    public String executable() throws IOException {
        return withoutRoot(Files.readSymbolicLink(procFile("exe")).toString(), root());
    }

    /** Its arguments, separated by blanks. Servers may have replaced them with a title. */
    public String commandLine() throws IOException {
        return new String(Files.readAllBytes(procFile("cmdline")), UTF_8)
                .replace('\0', ' ')
                .strip();
    }

    public byte[] auxiliaryVector() throws IOException {
        return Files.readAllBytes(procFile("auxv"));
    }

    public List<MemoryMapping> mappings() throws IOException {
        String root = root();
        return new String(Files.readAllBytes(procFile("maps")), UTF_8)
                .lines()
                .map(line -> MemoryMapping.parse(line, root))
                .toList();
    }

    public ProcessMemory openMemory() throws IOException {
        return new ProcessMemory(procFile("mem"));
    }

    /** Writes a core file that gdb and Delve can read. It has the virtual ids, and only its owner may read it. */
    public void writeCore(Path file) throws IOException {
        CoreFile.write(this, file);
    }
}
