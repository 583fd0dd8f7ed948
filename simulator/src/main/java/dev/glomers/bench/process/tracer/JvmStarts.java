package dev.glomers.bench.process.tracer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * How the tracers of a test start the JVMs of its nodes. tracer/JVM.md describes the modes. Choose one before the first
 * node starts. Until then, JVMs get the cheap options, but no class-data archive.
 *
 * <p>A JVM runs differently with an archive, so one from an earlier test would make a seed's history depend on the
 * tests before it. The first JVM that could use an archive therefore makes the session start again, after a boot with a
 * fixed seed has created the archive.
 */
public final class JvmStarts {
    /** The name under which the tracer expects the directory of the archives. */
    public static final String DIRECTORY = "jvm";

    private enum Mode {
        PLAIN,
        OPTIONS,
        ASK,
        LEARN,
        USE
    }

    /** A node has started a JVM that would gain from an archive, so the test has to start again with one. */
    public static final class ArchiveWanted extends RuntimeException {
        private static final long serialVersionUID = 1;

        ArchiveWanted() {
            super("A JVM wants a class-data archive");
        }
    }

    private Mode mode;
    private Optional<Path> directory = Optional.empty();

    /** @param isPlain whether JVMs get nothing that the user has not given them */
    public JvmStarts(boolean isPlain) {
        mode = isPlain ? Mode.PLAIN : Mode.OPTIONS;
    }

    /** Whether nodes with this access can be given archives, which have to be at the same path in every test. */
    public static boolean canHaveArchives(NetworkAccess access) {
        return NodeMachine.hasOwnDirectories(access);
    }

    /** Makes the first JVM that could use an archive end the test with {@link ArchiveWanted}. */
    public void ask() {
        mode = Mode.ASK;
    }

    /** Makes JVMs list their classes in this directory, for {@link TracedNode#createArchives}. */
    public void learnIn(Path archives) throws IOException {
        // The nodes may run as different users.
        choose(Mode.LEARN, archives, "1777");
    }

    /** Gives each JVM its archive from this directory, if there is one. */
    public void useFrom(Path archives) throws IOException {
        choose(Mode.USE, archives, "755");
    }

    private void choose(Mode chosen, Path archives, String permissions) throws IOException {
        Files.setAttribute(archives, "unix:mode", Integer.parseInt(permissions, 8));
        mode = chosen;
        directory = Optional.of(archives);
    }

    List<String> tracerFlags(NodeMachine machine) {
        directory.ifPresent(machine::giveDirectory);
        return List.of("-j", mode.name().toLowerCase(Locale.ROOT));
    }
}
