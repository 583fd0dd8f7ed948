package dev.glomers.bench.picture;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The kinds of files in which a {@link Spacetime} is drawn. Each is recognized by the ids and classes of its elements, which
 * earlier releases have written too, and never by a title or other words for readers.
 */
public enum PictureFile {
    PAGE(".html"),
    SHEET(".svg");

    /** The style sheet comes before the elements. */
    private static final int HEAD_BYTES = 64 * 1024;

    private final String ending;

    PictureFile(String ending) {
        this.ending = ending;
    }

    public String ending() {
        return ending;
    }

    /** Whether the file is of this kind, so that replacing it loses nothing of the user's. */
    public boolean recognizes(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            String head = new String(in.readNBytes(HEAD_BYTES), StandardCharsets.UTF_8);
            return elements().stream().allMatch(head::contains);
        }
    }

    private List<String> elements() {
        return switch (this) {
            case PAGE -> List.of("<div id='view'", "<div id='size'><canvas id='canvas'>", "<aside id='side'");
            case SHEET -> List.of("<svg class=\"drawn\"", "<rect class=\"paper\"");
        };
    }
}
