package dev.glomers.checkers.history;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.GZIPInputStream;

/**
 * Finds, opens and writes files of a store, which can be compressed with gzip: {@code history.edn} as
 * {@code history.edn.gz}.
 */
public final class StoreFile {
    /** The size of the largest file that is read as a scenario or a plan. */
    public static final int MAX_TEXT_BYTES = 256 << 20;

    private static final int BLOCK = 1 << 16;
    /** The extension of compressed files. */
    public static final String PACKED = ".gz";

    private StoreFile() {}

    /** Creates a text file in UTF-8. Half a surrogate pair, which UTF-8 does not have, becomes U+FFFD. */
    public static BufferedWriter create(Path file) throws IOException {
        CharsetEncoder encoder = StandardCharsets.UTF_8
                .newEncoder()
                .onMalformedInput(CodingErrorAction.REPLACE)
                .replaceWith("\uFFFD".getBytes(StandardCharsets.UTF_8));
        return new BufferedWriter(
                new OutputStreamWriter(new BufferedOutputStream(Files.newOutputStream(file), BLOCK), encoder));
    }

    /** Writes a text file like {@link #create}. Returns its path. */
    public static Path write(Path file, String text) throws IOException {
        try (Writer writer = create(file)) {
            writer.write(text);
        }
        return file;
    }

    /** Finds the file or its compressed version; empty if there is neither. */
    public static Optional<Path> find(Path file) {
        return Files.isRegularFile(file)
                ? Optional.of(file)
                : Optional.of(file.resolveSibling(file.getFileName() + PACKED)).filter(Files::isRegularFile);
    }

    /** Finds the history of a test: history.edn, or the history.txt that old versions of Jepsen left instead. */
    public static Optional<Path> history(Path store) {
        return find(store.resolve("history.edn")).or(() -> find(store.resolve("history.txt")));
    }

    /**
     * Opens a file, compressed or not, whatever its name.
     *
     * @return the uncompressed bytes; supports {@link InputStream#mark}
     * @throws IOException if the file can't be opened, or is damaged gzip, which can also show later
     */
    public static InputStream open(Path file) throws IOException {
        return unpacked(Files.newInputStream(file));
    }

    /** Like {@link #open}, for an open file. The file is closed with the stream, or if this fails. */
    public static InputStream unpacked(InputStream file) throws IOException {
        InputStream in = new BufferedInputStream(file, BLOCK);
        try {
            in.mark(2);
            boolean isPacked = in.read() == 0x1f && in.read() == 0x8b;
            in.reset();
            return isPacked ? new BufferedInputStream(new GZIPInputStream(in, BLOCK), BLOCK) : in;
        } catch (IOException e) {
            in.close();
            throw e;
        }
    }
}
