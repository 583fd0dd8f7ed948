package dev.glomers.runner.programs.build;

import dev.glomers.bench.process.os.TemporaryDirectory;
import dev.glomers.bench.process.program.ProgramFile;
import dev.glomers.runner.programs.jvm.Jar;
import dev.glomers.runner.programs.project.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.commons.codec.digest.MessageDigestAlgorithms;

/** Keeps apart what the users' own build scripts make. Unlike a project's tool, a script writes wherever it likes. */
public final class ScriptOutput {
    private ScriptOutput() {}

    /**
     * The digests of the files of a command. A directory stands for its files, and a script also for those of its language
     * beside it, which it may import.
     */
    public static SortedMap<Path, String> digests(Collection<Path> named) throws IOException {
        SortedMap<Path, String> digests = new TreeMap<>();
        for (Path path : named) {
            for (Path file : filesOf(path)) {
                digests.put(file, new DigestUtils(MessageDigestAlgorithms.SHA_256).digestAsHex(file));
            }
        }
        return digests;
    }

    private static List<Path> filesOf(Path path) throws IOException {
        if (!Files.isReadable(path)) {
            return List.of();
        }
        Optional<String> language = new ProgramFile(path).usualFirstLine();
        if (language.isEmpty()) {
            return Jar.filesBelow(path);
        }
        try (Stream<Path> siblings = Files.list(path.resolveSibling(""))) {
            return siblings.filter(Files::isRegularFile)
                    .filter(file -> new ProgramFile(file).usualFirstLine().equals(language))
                    .toList();
        }
    }

    /**
     * Copies the directory as the build has left it into the build's own directory, and returns the copy.
     *
     * @param run a directory that is left out, together with the archive around it
     */
    public static Path keep(BuildRequest build, Path run) throws IOException {
        Path folder = build.folder();
        Path copy = build.settings().directoryIn(folder).resolve("copy");
        TemporaryDirectory.delete(copy);
        Files.createDirectories(copy);
        Files.writeString(folder.resolve(Project.PROGRAMS).resolve(".gitignore"), "*\n");
        copyContent(
                folder, copy, path -> path.endsWith(Project.PROGRAMS) || path.endsWith(".git") || run.startsWith(path));
        return copy;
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
