package dev.glomers.bench.process.program;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * Searches source code and compiled programs for the names of environment variables.
 *
 * <p>The search is generous, because a name that matches by chance does little harm. A missed name would make a command
 * such as {@code FAN_OUT=3 glomers test} silently test something else.
 */
final class MentionedNames {
    /** The search ends after this many bytes, which takes about half a second. */
    private static final long MAX_BYTES = 256L << 20;

    private static final int CHUNK_BYTES = 1 << 16;
    /** Each chunk begins with the end of the one before, so that no name is cut in two. */
    private static final int OVERLAP_BYTES = 256;
    /** Machine code contains shorter names by chance. */
    private static final int MIN_DISTINCTIVE_LENGTH = 5;

    private final List<String> names;
    private final Set<String> found = new TreeSet<>();
    /** Says for any two bytes whether a name begins with it. Most positions need no other test. */
    private final boolean[] isBeginning = new boolean[1 << 16];

    private final byte[] chunk = new byte[CHUNK_BYTES];
    private long remainingBytes = MAX_BYTES;

    MentionedNames(Collection<String> candidates) {
        names = new ArrayList<>(candidates);
        for (String name : names) {
            for (int second = 0; second < 256 && !name.isEmpty(); second++) {
                isBeginning[bigram(name.charAt(0), name.length() > 1 ? name.charAt(1) : second)] = true;
            }
        }
    }

    Set<String> found() {
        return found;
    }

    void searchText(String text) {
        byte[] bytes = text.getBytes(UTF_8);
        search(bytes, bytes.length, false);
    }

    /** Also searches the files in a jar. Ignores a file that cannot be read, since the node cannot read it either. */
    void searchFile(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            if (!file.toString().endsWith(".jar")) {
                search(in);
                return;
            }
            ZipInputStream jar = new ZipInputStream(in, ISO_8859_1);
            for (ZipEntry entry = jar.getNextEntry(); entry != null && remainingBytes > 0; entry = jar.getNextEntry()) {
                search(jar);
            }
        } catch (IOException | IllegalArgumentException e) {
            // The names that were found so far remain.
        }
    }

    private void search(InputStream in) throws IOException {
        int length = in.readNBytes(chunk, 0, CHUNK_BYTES);
        boolean isBinary = false;
        for (int i = 0; i < Math.min(length, OVERLAP_BYTES); i++) {
            isBinary |= chunk[i] == 0;
        }
        while (remainingBytes > 0) {
            search(chunk, length, isBinary);
            remainingBytes -= length;
            if (length < CHUNK_BYTES) {
                return;
            }
            System.arraycopy(chunk, CHUNK_BYTES - OVERLAP_BYTES, chunk, 0, OVERLAP_BYTES);
            length = OVERLAP_BYTES + in.readNBytes(chunk, OVERLAP_BYTES, CHUNK_BYTES - OVERLAP_BYTES);
        }
    }

    private void search(byte[] bytes, int length, boolean isBinary) {
        for (int i = 0; i < length; i++) {
            if (isBeginning[bigram(bytes[i], i + 1 < length ? bytes[i + 1] : 0)]) {
                Window window = new Window(bytes, length, i);
                for (String name : names) {
                    if (isBinary ? window.isConstant(name) : window.isWordOrPrefix(name)) {
                        found.add(name);
                    }
                }
            }
        }
    }

    private static int bigram(int first, int second) {
        return (first & 0xff) << 8 | (second & 0xff);
    }

    /** The bytes around one position. */
    private static final class Window {
        private final byte[] bytes;
        private final int length;
        private final int position;

        Window(byte[] bytes, int length, int position) {
            this.bytes = bytes;
            this.length = length;
            this.position = position;
        }

        /** Go and Rust store their string constants without separators, so any characters may surround a name. */
        boolean isConstant(String name) {
            int size = name.length();
            if (matchingLength(name) < size) {
                return false;
            }
            boolean isInClassFile = at(-2) == 0 && at(-1) == size;
            return size >= MIN_DISTINCTIVE_LENGTH || isInClassFile || (isText(-1) && isText(size));
        }

        /** A prefix such as {@code APP_} stands for all names that begin with it, as in libraries for settings. */
        boolean isWordOrPrefix(String name) {
            int size = matchingLength(name);
            boolean isPrefix = size > 1 && name.charAt(size - 1) == '_';
            return (size == name.length() || isPrefix) && !isWordCharacter(-1) && !isWordCharacter(size);
        }

        private int matchingLength(String name) {
            int size = 0;
            while (size < name.length() && at(size) == name.charAt(size)) {
                size++;
            }
            return size;
        }

        private boolean isText(int offset) {
            return at(offset) == 0
                    || at(offset) == '\t'
                    || at(offset) == '\n'
                    || (at(offset) >= ' ' && at(offset) <= '~');
        }

        private boolean isWordCharacter(int offset) {
            return at(offset) == '_' || Character.isLetterOrDigit(at(offset));
        }

        private int at(int offset) {
            int index = position + offset;
            return index >= 0 && index < length ? bytes[index] & 0xff : 0;
        }
    }
}
