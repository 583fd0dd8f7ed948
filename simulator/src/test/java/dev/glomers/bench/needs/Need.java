package dev.glomers.bench.needs;

import dev.glomers.bench.process.program.SearchPath;
import dev.glomers.bench.process.tracer.NamespaceSupport;
import dev.glomers.bench.process.tracer.TracerProgram;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/**
 * Something that a test needs besides a JDK and a shell. A test declares it with {@link #needs}, and only this class
 * knows how to find out whether the machine has it. The last lines of a build say what was missing.
 */
public final class Need {
    /** Nodes and services name this interpreter, for which Debian installs its modules. */
    private static final String SYSTEM_PYTHON = "/usr/bin/python3";

    /** The Debian packages that are not named after their program. */
    private static final Map<String, String> PACKAGES = Map.of(
            "busybox", "busybox-static",
            "c++", "g++",
            "cc", "gcc libc6-dev",
            "dlv", "delve",
            "etcd", "etcd-server",
            "go", "golang-go",
            "ip", "iproute2",
            "mariadbd", "mariadb-server",
            "mvn", "maven",
            "node", "nodejs");

    private static final Map<List<String>, Boolean> SUCCESS_OF_COMMANDS = new ConcurrentHashMap<>();

    public static final Need LINUX = of(
            () -> System.getProperty("os.name").equals("Linux") && Files.exists(Path.of("/proc/stat")),
            "This machine does not run Linux.");

    /** The tracer, which is enough for nodes that use only stdin and stdout. */
    public static final Need VIRTUAL_TIME = LINUX.and(of(
                    () -> Files.isExecutable(TracerProgram.ours().file()), missing("The tracer", "make gcc libc6-dev")))
            .and(new Need(() -> TracerProgram.ourProblem()
                    .map(problem -> "The tracer cannot run here. ./glomers doctor says why.")));

    /** The tracer and a machine for each node, as servers, services and power failures need them. */
    public static final Need NAMESPACES = VIRTUAL_TIME.and(of(
            () -> NamespaceSupport.ofThisMachine().problem().isEmpty(),
            "User namespaces are not allowed. ./glomers doctor says how to allow them."));

    /** Nodes that run in container images, whose changes are in an overlay in the temporary directory. */
    public static final Need IMAGES = NAMESPACES.and(of(
            () -> !temporaryFileSystem().equals("overlay"),
            "The temporary directory is on an overlay, which cannot hold another one. Mount a volume at /tmp."));

    /** Python with its whole standard library, which minimal installations lack. */
    public static final Need PYTHON = program("python3")
            .and(of(() -> succeeds(SYSTEM_PYTHON, "-c", "import http.server, sqlite3"), missing("python3", "python3")));

    public static final Need GIT = program("git");
    public static final Need GO = program("go");
    public static final Need MARIADB = program("/usr/sbin/mariadbd");
    public static final Need NODE_JS = program("node");
    public static final Need REDIS = program("redis-server");

    public static final Need POSTGRESQL = of(
            () -> Files.exists(Path.of("/usr/share/doc/postgresql")) || isInstalled("initdb"),
            missing("PostgreSQL", "postgresql"));

    /** The real Maelstrom 0.2.4, in virtual time. */
    public static final Need MAELSTROM = VIRTUAL_TIME
            .and(of(
                    () -> Files.isRegularFile(
                            Path.of(System.getenv().getOrDefault("MAELSTROM_HOME", ""), "lib", "maelstrom.jar")),
                    "Maelstrom is missing. Unpack its release 0.2.4, and name that directory in MAELSTROM_HOME."))
            .and(GIT)
            .and(program("gnuplot"));

    /** The history of this project. Tests run in the directory of their module. */
    public static final Need CLONE = GIT.and(of(
            () -> Files.exists(Path.of("..", ".git")) && succeeds("git", "rev-parse", "HEAD"),
            "These sources are not in a git repository of yours. Get them with git clone."));

    /** What is missing and how to get it, on one line; empty if the machine has it. */
    private final Supplier<Optional<String>> problem;

    private Need(Supplier<Optional<String>> problem) {
        this.problem = problem;
    }

    /** Skips the current test unless the machine has all of these. The reason has a line for each that it lacks. */
    public static void needs(Need... needs) {
        List<String> problems = Stream.of(needs)
                .flatMap(need -> need.problem.get().stream())
                .distinct()
                .toList();
        if (!problems.isEmpty()) {
            Assumptions.abort(String.join("\n", problems));
        }
    }

    /** @param program a name on the PATH, or the absolute path of a program or of its directory */
    public static Need program(String program) {
        String name = String.valueOf(Path.of(program).getFileName());
        return of(() -> isInstalled(program), missing(name, PACKAGES.getOrDefault(name, name)));
    }

    public static Need pythonModule(String module) {
        String debianPackage = "python3-" + (module.equals("grpc") ? "grpcio" : module);
        return PYTHON.and(of(
                () -> succeeds(SYSTEM_PYTHON, "-c", "import " + module),
                missing("Python's module " + module, debianPackage)));
    }

    private static Need of(BooleanSupplier isMet, String problem) {
        return new Need(() -> isMet.getAsBoolean() ? Optional.empty() : Optional.of(problem));
    }

    /** Looks for the other need only if this one is met. */
    private Need and(Need other) {
        return new Need(() -> problem.get().or(other.problem));
    }

    private static String missing(String what, String debianPackages) {
        return what + " is missing. On Debian or Ubuntu, run: apt-get install " + debianPackages;
    }

    private static boolean isInstalled(String program) {
        Path path = Path.of(program);
        return path.isAbsolute()
                ? Files.exists(path)
                : SearchPath.ours().find(program).isPresent();
    }

    private static boolean succeeds(String... command) {
        return SUCCESS_OF_COMMANDS.computeIfAbsent(List.of(command), words -> {
            try {
                Process process = new ProcessBuilder(words)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start();
                return process.waitFor() == 0;
            } catch (IOException e) {
                return false;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("Interrupted while running " + words, e);
            }
        });
    }

    private static String temporaryFileSystem() {
        try {
            return Files.getFileStore(Path.of(System.getProperty("java.io.tmpdir")))
                    .type();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
