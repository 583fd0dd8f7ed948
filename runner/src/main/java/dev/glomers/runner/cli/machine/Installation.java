package dev.glomers.runner.cli.machine;

import dev.glomers.runner.archive.CellDirectory;
import dev.glomers.runner.archive.IfReadable;
import dev.glomers.runner.engine.JarHash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;

/**
 * An installed Glomers in an absolute directory such as {@code ~/.local}: its files, and links to them where shells
 * look.
 */
record Installation(Path prefix) {
    /** The content of the package; see {@code runner/src/package/package.xml}. */
    private static final List<String> PARTS =
            List.of("LICENSE", "NOTICE", "bin", "docs", "experiments", "lib", "licenses", "node", "share", "tracer");

    private static final List<String> LINKS = List.of(
            "bin/glomers",
            "bin/bench",
            "share/bash-completion/completions/glomers",
            "share/zsh/site-functions/_glomers");

    /** Lists the installed files, so that upgrades and removals don't touch others. */
    private static final String LIST = "lib/installed-files";

    /** The endings of the files that Glomers makes beside its jar, to start faster. */
    private static final List<String> CACHES = List.of(".jsa", JarHash.ENDING);

    Path folder() {
        return prefix.resolve("lib/glomers");
    }

    boolean isThere() {
        return Files.isRegularFile(folder().resolve(LIST));
    }

    /** Files of the user or of other programs where a link or a file of this package should be. */
    List<Path> obstacles(Path unpacked) throws IOException {
        List<String> files = filesOf(unpacked);
        if (isThere()) {
            files.removeAll(Files.readAllLines(folder().resolve(LIST)));
        }
        Stream<Path> links = LINKS.stream().map(prefix::resolve).filter(link -> !isOurs(link));
        return Stream.concat(links, files.stream().map(folder()::resolve))
                .filter(file -> Files.exists(file, LinkOption.NOFOLLOW_LINKS))
                .toList();
    }

    private boolean isOurs(Path link) {
        return IfReadable.get(() -> Files.readSymbolicLink(link))
                .filter(target -> target.startsWith(folder()))
                .isPresent();
    }

    private static List<String> filesOf(Path unpacked) throws IOException {
        List<String> files = new ArrayList<>();
        for (String part : PARTS) {
            try (Stream<Path> found = Files.walk(unpacked.resolve(part))) {
                found.filter(Files::isRegularFile)
                        .map(file -> unpacked.relativize(file).toString())
                        .filter(file -> CACHES.stream().noneMatch(file::endsWith) && !file.equals(LIST))
                        .sorted()
                        .forEach(files::add);
            }
        }
        return files;
    }

    void install(Path unpacked) throws IOException {
        remove();
        List<String> files = filesOf(unpacked);
        PathUtils.createParentDirectories(folder().resolve(LIST));
        Files.write(folder().resolve(LIST), files);
        for (String file : files) {
            Path copy = folder().resolve(file);
            PathUtils.createParentDirectories(copy);
            Files.copy(unpacked.resolve(file), copy, StandardCopyOption.REPLACE_EXISTING);
        }
        for (String name : LINKS) {
            Path link = prefix.resolve(name);
            PathUtils.createParentDirectories(link);
            Files.createSymbolicLink(link, folder().resolve(name));
        }
    }

    /** Removes the links, the installed files, the class-data archives made from them, and the empty directories. */
    void remove() throws IOException {
        for (String name : LINKS) {
            if (isOurs(prefix.resolve(name))) {
                Files.delete(prefix.resolve(name));
            }
        }
        if (!isThere()) {
            return;
        }
        List<Path> files = new ArrayList<>();
        Files.readAllLines(folder().resolve(LIST)).forEach(file -> files.add(folder().resolve(file)));
        for (String ending : CACHES) {
            files.addAll(CellDirectory.list(folder().resolve("lib"), "*" + ending));
        }
        files.add(folder().resolve(LIST));
        for (Path file : files) {
            Files.deleteIfExists(file);
            Path above = file.resolveSibling("");
            // The user may have files in it.
            while (above.startsWith(folder()) && Files.isDirectory(above) && PathUtils.isEmptyDirectory(above)) {
                Files.delete(above);
                above = above.resolveSibling("");
            }
        }
    }
}
