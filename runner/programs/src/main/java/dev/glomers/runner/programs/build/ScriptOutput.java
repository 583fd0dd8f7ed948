package dev.glomers.runner.programs.build;

import dev.glomers.bench.input.ProjectRoot;
import dev.glomers.bench.process.os.TemporaryDirectory;
import dev.glomers.bench.process.volume.GlomersFiles;
import dev.glomers.runner.programs.project.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Keeps apart what the users' own build scripts make. Unlike a project's tool, a script writes wherever it likes. */
public final class ScriptOutput {
    /** A directory with more entries, such as /tmp, is no project. */
    private static final int MAX_LINKS = 200;

    private ScriptOutput() {}

    /**
     * Says which entries of a node's directory are no part of the node.
     *
     * @param run a directory that is left out, together with the archive around it
     */
    public static Predicate<Path> leftOut(Path run) {
        // The user may have sent our own output into a file there.
        List<Path> screens = Stream.of("/dev/stdout", "/dev/stderr")
                .map(name -> ProjectRoot.withoutLinks(Path.of(name)))
                .toList();
        return path -> path.endsWith(Project.PROGRAMS)
                || screens.contains(path)
                || path.endsWith(".git")
                || run.startsWith(path)
                || (Files.isDirectory(path) && GlomersFiles.areIn(path));
    }

    /**
     * Copies the directory as the build has left it into the build's own directory, and returns the copy. Links beside
     * the copy keep paths such as {@code ../lib} working.
     */
    public static Path keep(BuildRequest build, Predicate<Path> isLeftOut) throws IOException {
        Path folder = build.folder();
        Path parent = build.settings().directoryIn(folder).resolve("copy");
        TemporaryDirectory.delete(parent);
        Path copy = Files.createDirectories(parent.resolve(Objects.toString(folder.getFileName(), "root")));
        Project.createDirectoryIn(folder);
        copyContent(folder, copy, isLeftOut);
        String[] siblings = folder.resolveSibling("").toFile().list();
        for (String name : siblings == null || siblings.length > MAX_LINKS ? new String[0] : siblings) {
            if (!copy.endsWith(name)) {
                Files.createSymbolicLink(parent.resolve(name), folder.resolveSibling(name));
            }
        }
        return copy;
    }

    /** The text with the original of each path that leads into a copy which {@link #keep} has made. */
    public static String withoutCopies(String text) {
        return text.replaceAll("/" + Pattern.quote(Project.PROGRAMS) + "/[^/]+/copy/[^/]+", "");
    }

    private static void copyContent(Path from, Path to, Predicate<Path> isLeftOut) throws IOException {
        try (Stream<Path> entries = Files.list(from)) {
            for (Path entry : entries.filter(isLeftOut.negate()).toList()) {
                Path target = to.resolve(from.relativize(entry));
                if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                    copyContent(entry, Files.createDirectory(target), isLeftOut);
                } else {
                    Files.copy(entry, target, LinkOption.NOFOLLOW_LINKS, StandardCopyOption.COPY_ATTRIBUTES);
                }
            }
        }
    }
}
