package dev.glomers.checkers.history;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads text files in UTF-8, or in the UTF-16 that a byte order mark declares. Refuses other
 * encodings, because replacing unknown bytes could make different texts equal.
 */
public final class TextFile {
    private static final byte[] UTF_8_MARK = {(byte) 0xef, (byte) 0xbb, (byte) 0xbf};
    private static final byte[] BIG_ENDIAN_MARK = {(byte) 0xfe, (byte) 0xff};
    private static final byte[] LITTLE_ENDIAN_MARK = {(byte) 0xff, (byte) 0xfe};

    /** Text from a web page has no-break spaces, and some editors leave characters without a width. */
    private static final Pattern BLANK =
            Pattern.compile("\"(?:[^\"\\\\\n]|\\\\.)*+\"|[\\p{Z}\\u200b\\u2060\\ufeff&&[^ ]]");

    private TextFile() {}

    /** A text with a plain space for each blank that Unicode knows, except in double quotes. */
    public static String withPlainBlanks(String text) {
        return BLANK.matcher(text)
                .replaceAll(found -> found.group().startsWith("\"") ? Matcher.quoteReplacement(found.group()) : " ");
    }

    /**
     * Reads a whole file.
     *
     * @param maxBytes the maximum size, also for a device that never ends
     * @throws ForeignEncoding if it is in another encoding
     * @throws Unsuitable if it is larger, or a pipe that may never be written to
     */
    public static String read(Path file, int maxBytes) throws IOException {
        // The shell's <(...) and standard input are pipes below /dev, or below /proc.
        boolean isOpen = file.startsWith("/dev") || file.startsWith("/proc");
        if (!isOpen && Files.exists(file) && !Files.isRegularFile(file) && !Files.isDirectory(file)) {
            throw new Unsuitable(file, "a pipe or a device, not a file");
        }
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(maxBytes + 1);
        }
        if (bytes.length > maxBytes) {
            throw new Unsuitable(file, "more than " + maxBytes + " bytes");
        }
        StringWriter text = new StringWriter();
        try (Reader reader = reader(new ByteArrayInputStream(bytes))) {
            reader.transferTo(text);
        } catch (CharacterCodingException e) {
            throw ForeignEncoding.in(new ByteArrayInputStream(bytes));
        }
        return text.toString();
    }

    /**
     * Decodes a stream. The reader throws a {@link CharacterCodingException} if the text is in another encoding;
     * {@link ForeignEncoding#in} then finds the position.
     *
     * @param in supports {@link InputStream#mark}
     */
    static Reader reader(InputStream in) throws IOException {
        if (Arrays.equals(next(in, UTF_8_MARK.length), UTF_8_MARK)) {
            in.skipNBytes(UTF_8_MARK.length);
        }
        byte[] first = next(in, 2);
        if (Arrays.equals(first, BIG_ENDIAN_MARK) || Arrays.equals(first, LITTLE_ENDIAN_MARK)) {
            // This decoder removes the mark.
            return new InputStreamReader(in, StandardCharsets.UTF_16.newDecoder());
        }
        // UTF-16 without a mark can be valid UTF-8, with a zero beside each letter.
        if (first.length == 2 && (first[0] == 0 || first[1] == 0)) {
            throw new CharacterCodingException();
        }
        return new InputStreamReader(in, StandardCharsets.UTF_8.newDecoder());
    }

    private static byte[] next(InputStream in, int count) throws IOException {
        in.mark(count);
        byte[] next = in.readNBytes(count);
        in.reset();
        return next;
    }

    /** A file is too large, or may never end. {@link #getReason} says what it is. */
    public static final class Unsuitable extends FileSystemException {
        private static final long serialVersionUID = 1L;

        private Unsuitable(Path file, String found) {
            super(file.toString(), null, found);
        }
    }
}
