package dev.glomers.checkers.history;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** A file is neither in UTF-8 nor in UTF-16. The message names the line, the text and the fix. */
public final class ForeignEncoding extends CharacterCodingException {
    /** The fix, for messages that show the rest in another way. */
    public static final String FIX = "save it as UTF-8, or convert it with iconv -f WINDOWS-1252 -t UTF-8";

    private static final long serialVersionUID = 1L;
    private static final Charset WINDOWS = Charset.forName("windows-1252");
    private static final int MAX_WORD_LENGTH = 30;

    private final int line;
    private final int column;
    private final String found;

    private ForeignEncoding(int line, int column, String found) {
        this.line = line;
        this.column = column;
        this.found = found;
    }

    /** Finds the first bytes that are not UTF-8. */
    static ForeignEncoding in(InputStream file) throws IOException {
        // In this encoding, each byte is a character.
        BufferedReader lines = new BufferedReader(new InputStreamReader(file, StandardCharsets.ISO_8859_1));
        int number = 1;
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            ByteBuffer bytes = ByteBuffer.wrap(line.getBytes(StandardCharsets.ISO_8859_1));
            CharBuffer before = CharBuffer.allocate(line.length() + 1);
            if (StandardCharsets.UTF_8.newDecoder().decode(bytes, before, true).isError()) {
                return new ForeignEncoding(number, before.position() + 1, described(line, bytes.position()));
            }
            number++;
        }
        return new ForeignEncoding(1, 1, "bytes that are not text");
    }

    private static String described(String line, int index) {
        if (line.chars().anyMatch(c -> c < ' ' && c != '\t')) {
            return "bytes that are not text";
        }
        String windows = new String(line.getBytes(StandardCharsets.ISO_8859_1), WINDOWS);
        String before = windows.substring(Math.max(0, index - MAX_WORD_LENGTH), index);
        String after = windows.substring(index, Math.min(windows.length(), index + MAX_WORD_LENGTH));
        String word =
                before.replaceFirst(".*[^\\p{L}\\p{Nd}]", "") + after.replaceFirst("(?<=.)[^\\p{L}\\p{Nd}].*", "");
        return "\"" + word + "\" in Windows-1252 or another old encoding";
    }

    public int line() {
        return line;
    }

    public int column() {
        return column;
    }

    public String found() {
        return found;
    }

    @Override
    public String getMessage() {
        return "expected UTF-8, found " + found + " in line " + line + "; " + FIX;
    }
}
