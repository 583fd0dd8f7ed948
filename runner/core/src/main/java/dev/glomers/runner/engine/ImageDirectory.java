package dev.glomers.runner.engine;

import dev.glomers.bench.input.PreparedTest;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.io.FileUtils;

/**
 * The working directory of one test that the local engine runs inside our image: see {@link ImageConditions#directory}.
 */
record ImageDirectory(Path path) implements AutoCloseable {
    /** Creates the first directory that no other test uses. */
    static ImageDirectory create() throws IOException {
        int number = 0;
        while (true) {
            try {
                return new ImageDirectory(Files.createDirectory(ImageConditions.directory(number)));
            } catch (FileAlreadyExistsException e) {
                number++;
            }
        }
    }

    /** Writes the container's /etc/hosts with the names of the nodes, and returns the file. */
    Path writeHosts(PreparedTest test) throws IOException {
        StringBuilder text = new StringBuilder(Files.readString(Path.of("/etc/hosts")));
        for (ImageConditions.Host host : ImageConditions.hosts(test)) {
            text.append('\n').append(host.address()).append('\t').append(host.name());
        }
        return Files.writeString(path.resolve("hosts"), text.append('\n'));
    }

    /** Moves the store and the tracer's list into another directory, which may be on another file system. Links stay links. */
    void moveOutputTo(Path directory) throws IOException {
        Path list = path.resolve(Tracer.USED_FILES);
        if (Files.isRegularFile(list, LinkOption.NOFOLLOW_LINKS)) {
            Files.move(list, directory.resolve(Tracer.USED_FILES), StandardCopyOption.REPLACE_EXISTING);
        }
        Path store = path.resolve("store");
        if (!Files.isDirectory(store, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        List<Path> files;
        try (Stream<Path> found = Files.walk(store)) {
            files = found.toList();
        }
        for (Path file : files) {
            Path target = directory.resolve(path.relativize(file));
            if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
                Files.createDirectories(target);
            } else {
                Files.move(file, target);
            }
        }
    }

    @Override
    public void close() {
        FileUtils.deleteQuietly(path.toFile());
    }
}
