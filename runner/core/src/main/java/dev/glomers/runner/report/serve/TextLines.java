package dev.glomers.runner.report.serve;

import dev.glomers.bench.support.CutLines;
import dev.glomers.checkers.history.StoreFile;
import dev.glomers.checkers.text.ControlCharacters;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.report.format.SafeText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Reads large text files line by line, also with gzip. */
final class TextLines {
    /** The number of bytes of a line that are kept. */
    static final int MAX_LINE_BYTES = 10_000;

    private static final int PROBED = 4_096;
    /** Text files, even if a node wrote binary data into them. */
    private static final Pattern TEXT = Pattern.compile(".*\\.(log|txt|edn)(\\.gz)?");

    private TextLines() {}

    /** The unpacked content. The caller closes it. */
    private static InputStream open(Path file) throws IOException {
        return StoreFile.unpacked(Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS));
    }

    /** Guesses from the name and the beginning whether a file is text. */
    static boolean isText(Path file) {
        if (TEXT.matcher(String.valueOf(file.getFileName())).matches()) {
            return true;
        }
        try (InputStream in = open(file)) {
            for (byte each : in.readNBytes(PROBED)) {
                if (each == 0) {
                    return false;
                }
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    static CutLines lines(Path file) throws IOException {
        return new CutLines(open(file), MAX_LINE_BYTES);
    }

    /** The line without control characters. */
    static String shown(CutLines line) {
        String visible = SafeText.visible(ControlCharacters.withoutColours(line.text()));
        return line.length() > MAX_LINE_BYTES ? visible + "… (" + UnitFormat.count(line.length()) + " bytes)" : visible;
    }
}
