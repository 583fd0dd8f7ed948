package dev.glomers.checkers.text;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/** Reads a resource with a line {@code key => text} for each entry, in their order. */
public final class WordTable {
    private WordTable() {}

    public static Map<String, String> read(Class<?> owner, String name) {
        Map<String, String> words = new LinkedHashMap<>();
        text(owner, name)
                .lines()
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .map(line -> line.split(" => ", 2))
                .forEach(entry -> words.put(entry[0], entry[1]));
        return Collections.unmodifiableMap(words);
    }

    /** Reads a text in the jar, such as a style sheet, from the package of this class. */
    public static String text(Class<?> beside, String name) {
        try (InputStream in = beside.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException("the jar lacks " + name + " beside " + beside.getName());
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("the jar's " + name + " can't be read", e);
        }
    }
}
