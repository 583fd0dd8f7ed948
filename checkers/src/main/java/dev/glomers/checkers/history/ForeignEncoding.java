package dev.glomers.checkers.history;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A file is not in UTF-8, and has no byte order mark of UTF-16. The message names the line and the fix. */
public final class ForeignEncoding extends CharacterCodingException {
    /** The fix, for messages that show the rest in another way. */
    public static final String FIX = "save it as UTF-8";

    private static final long serialVersionUID = 1L;
    /** A zero, or what the decoder puts in place of bytes that are not UTF-8. */
    private static final Pattern FOREIGN = Pattern.compile("[\\x00\\ufffd]");

    private final int line;
    private final int column;

    private ForeignEncoding(int line, int column) {
        this.line = line;
        this.column = column;
    }

    /** Finds the first bytes that are not UTF-8. */
    static ForeignEncoding in(InputStream file) throws IOException {
        BufferedReader lines = new BufferedReader(new InputStreamReader(file, StandardCharsets.UTF_8));
        int number = 1;
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            Matcher foreign = FOREIGN.matcher(line);
            if (foreign.find()) {
                return new ForeignEncoding(number, foreign.start() + 1);
            }
            number++;
        }
        return new ForeignEncoding(1, 1);
    }

    public int line() {
        return line;
    }

    public int column() {
        return column;
    }

    public String found() {
        return "bytes in another encoding, such as Windows-1252 or UTF-16";
    }

    @Override
    public String getMessage() {
        return "expected UTF-8, found " + found() + " in line " + line + "; " + FIX;
    }
}
