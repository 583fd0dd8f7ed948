package dev.glomers.runner.cli.common;

import dev.glomers.bench.support.Consoles;
import dev.glomers.bench.support.ShellWords;
import dev.glomers.checkers.text.ControlCharacters;
import dev.glomers.checkers.text.Cut;
import dev.glomers.checkers.text.Listing;
import dev.glomers.checkers.text.Secrets;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.runner.support.Folding;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Where a command prints. The width is empty if a program reads the output, or if it is unknown. */
public record Terminal(PrintWriter out, boolean isInteractive, boolean hasColour, OptionalInt width) {
    private static final String INDENT = "  ";
    private static final int LOG_COLUMNS = 100;
    private static final int MAX_TEXT_LENGTH = 2_000;
    /** An explanation has a line for each violated check. Further lines are joined to the last one. */
    private static final int MAX_REMARK_LINES = 10;
    /** Control and format characters, except for two that names in Persian and in Indian scripts have. */
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Cf}&&[^\\u200c\\u200d]]");

    private static final String RESET = "\u001b[0m";

    public enum Style {
        GOOD("\u001b[32m"),
        BAD("\u001b[31m"),
        DOUBTFUL("\u001b[33m"),
        FAINT("\u001b[2m"),
        BOLD("\u001b[1m");

        private final String code;

        Style(String code) {
            this.code = code;
        }
    }

    /** The terminal of this process. It has colours unless NO_COLOR is set. */
    static Terminal ofProcess(PrintWriter out) {
        if (!Consoles.isTerminal()) {
            return plain(out);
        }
        boolean isPlain =
                !Objects.requireNonNullElse(System.getenv("NO_COLOR"), "").isEmpty()
                        || "dumb".equals(System.getenv("TERM"));
        return new Terminal(out, true, !isPlain, widthOfProcess());
    }

    /** Output to a file or a pipe. */
    public static Terminal plain(PrintWriter out) {
        return new Terminal(out, false, false, OptionalInt.empty());
    }

    /** The same terminal, which folds its lines in a log too. */
    public Terminal fitted() {
        return new Terminal(out, isInteractive, hasColour, OptionalInt.of(width.orElse(LOG_COLUMNS)));
    }

    /** The width, which has no limit if lines are not folded. */
    public int columns() {
        return width.orElse(Integer.MAX_VALUE);
    }

    /** The lines that a printer would write here, for a caller that needs their number first. */
    public List<String> linesOf(Consumer<Terminal> printer) {
        StringWriter text = new StringWriter();
        printer.accept(new Terminal(new PrintWriter(text), isInteractive, hasColour, width));
        return text.toString().lines().toList();
    }

    private static OptionalInt widthOfProcess() {
        try {
            Process stty = new ProcessBuilder("stty", "size")
                    .redirectInput(ProcessBuilder.Redirect.INHERIT)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            String size = new String(stty.getInputStream().readAllBytes(), StandardCharsets.US_ASCII).strip();
            int columns = size.matches("\\d{1,5} \\d{1,5}") ? Integer.parseInt(size.split(" ", 2)[1]) : 0;
            return columns > 0 ? OptionalInt.of(columns) : OptionalInt.empty();
        } catch (IOException e) {
            return OptionalInt.empty();
        }
    }

    public void println(String line) {
        out.println(line);
    }

    public void println() {
        out.println();
    }

    public String styled(String text, Style style) {
        return hasColour ? style.code + text + RESET : text;
    }

    public void title(String text) {
        text(text, Style.BOLD);
    }

    public String warning(String text) {
        return styled(String.join("\n", folded("! " + printable(text), "")), Style.DOUBTFUL);
    }

    public void remark(String heading, Style style, String text) {
        remarkLines(heading, style, text).forEach(this::println);
    }

    /** The lines of {@link Sentences} stay lines. */
    public List<String> remarkLines(String heading, Style style, String text) {
        String[] parts = text.split("\n", MAX_REMARK_LINES + Listing.in(text).size());
        List<String> lines = new ArrayList<>(folded(heading + ": " + printable(parts[0]), INDENT));
        Arrays.stream(parts).skip(1).forEach(part -> lines.addAll(folded(printable(part), INDENT + INDENT)));
        String first = lines.get(0);
        // A heading that was wrapped stays without a style.
        if (first.startsWith(INDENT + heading)) {
            lines.set(0, INDENT + styled(heading, style) + first.substring(INDENT.length() + heading.length()));
        }
        return lines;
    }

    public void detail(String text) {
        folded(printable(text), INDENT + INDENT).forEach(this::println);
    }

    public void text(String text) {
        folded(printable(text), "").forEach(this::println);
    }

    public void text(String text, Style style) {
        folded(printable(text), "").forEach(line -> println(styled(line, style)));
    }

    /** @param text printable */
    public List<String> folded(String text, String indent) {
        return width.isPresent() ? new Folding(columns()).text(text, indent) : List.of(indent + text);
    }

    /** Prints a shell command after a label. It still works if it is folded. */
    public void pasteable(String label, String command) {
        new Folding(columns()).command(label + printable(command)).forEach(this::println);
    }

    /** Removes control characters and secrets from a text, which a node may have written, and shortens a very long one. */
    public static String printable(String text) {
        return CONTROL.matcher(Cut.counted(Secrets.mask(text), MAX_TEXT_LENGTH)).replaceAll(" ");
    }

    /**
     * A command to paste into a shell, in which characters that a terminal obeys or hides are written as their numbers.
     */
    public static String command(List<String> argv) {
        return ControlCharacters.escapedOnOneLine(ShellWords.join(argv), escape -> "'$'" + asBytes(escape) + "''");
    }

    /** The bash of macOS does not know Unicode escapes. */
    private static String asBytes(String escape) {
        String character = Character.toString(Integer.parseInt(escape.substring(2), 16));
        return HexFormat.of().withPrefix("\\x").formatHex(character.getBytes(StandardCharsets.UTF_8));
    }

    /** Like {@link #printable}, but keeps line breaks. */
    public static String multiline(String text) {
        return text.lines().map(Terminal::printable).collect(Collectors.joining("\n"));
    }
}
