package dev.glomers.checkers.history;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.EdnException;
import dev.glomers.checkers.edn.EdnLimits;
import dev.glomers.checkers.edn.EdnReader;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.edn.TextPosition;
import dev.glomers.checkers.text.ControlCharacters;
import dev.glomers.checkers.text.Cut;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the two history files of a store: history.edn, with an op map in each line, and history.txt, with
 * tab-separated fields for people.
 */
public final class HistoryFile {
    private static final Keyword ERROR = Keyword.of("error");
    private static final Pattern LINE =
            Pattern.compile("\\s*(\\d+|:[^\\s:]+)\\s+:(invoke|ok|fail|info)\\s+:(\\S+)\\s+(\\S.*)", Pattern.DOTALL);
    /** What a line of a jepsen.log has before an op, in all versions of Jepsen. */
    private static final Pattern LOGGER =
            Pattern.compile("(?m)^.*?\\bjepsen\\.util:?(\\s+-)?\\s+(?=\\S+\\s+:(invoke|ok|fail|info)\\s)");

    private static final Pattern LOG_LINE =
            Pattern.compile("(\\d{4}-\\S+\\s\\S+\\s)?\\s*(TRACE|DEBUG|INFO|WARN|ERROR)\\s.*");
    private static final Pattern JSON = Pattern.compile("(\\[\\s*)?\\{\\s*\"[^\"]*\"\\s*:.*", Pattern.DOTALL);
    /** A log does not mark the final reads, but Maelstrom logs this before them. */
    private static final String BEFORE_FINAL_READS = " Waiting for recovery...";

    private static final int MAX_SHOWN = 60;
    /** Enough for the beginning of an op. */
    private static final int BEGINNING = 1000;
    /** The maximum estimated memory of a history. The checkers need the rest. */
    private static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 2;
    /** The memory of the map that an op is read from, which is freed. An estimate. */
    private static final long DROPPED_BYTES = 650;

    private HistoryFile() {}

    /**
     * Reads a history.edn, or any file of ops that Jepsen, Knossos or Elle can read.
     *
     * @throws EdnException if it contains anything but ops
     */
    public static History read(Path file) throws IOException {
        return read(file, file.toString());
    }

    /** As {@link #read(Path)}, with another name for the file in errors. */
    public static History read(Path file, String name) throws IOException {
        return readWithAssumptions(file, name).history();
    }

    /**
     * Reads a history, and says what had to be assumed. The file has one op map or record after the other, or a vector
     * or list of them; or the lines of a history.txt or a jepsen.log. It can be compressed with gzip; {@link TextFile}
     * says which encodings it can have.
     *
     * @param name the name of the input in errors
     * @throws EdnException if it contains anything but ops
     * @throws IOException if the file can't be read, or is damaged gzip
     */
    public static HistoryText readWithAssumptions(Path file, String name) throws IOException {
        try (BufferedReader reader = new BufferedReader(TextFile.reader(StoreFile.open(file)))) {
            String beginning = next(reader);
            String first = beginning.lines().findFirst().orElse("");
            boolean isLog = LOG_LINE.matcher(first).matches()
                    || !first.matches("[\\[({#].*") && LOGGER.matcher(beginning).find();
            if (isLog || LINE.matcher(first).matches()) {
                return readLines(reader, name, isLog);
            }
            if (JSON.matcher(beginning).matches()) {
                throw new EdnException(new TextPosition(name, 1, 1), "EDN (glomers check also reads JSON)", "JSON");
            }
            return readWithAssumptions(reader, name);
        } catch (CharacterCodingException e) {
            throw inForeignEncoding(file, name);
        } catch (UncheckedIOException e) {
            if (e.getCause() instanceof CharacterCodingException) {
                throw inForeignEncoding(file, name);
            }
            throw e.getCause();
        }
    }

    /** As {@link #readWithAssumptions(Path, String)}, for EDN from another source. Doesn't close the reader. */
    public static HistoryText readWithAssumptions(Reader reader, String name) {
        return read(reader, name, MAX_BYTES);
    }

    /** Whether a file has JSON, not EDN: {@code {"process": 0, ...}}. */
    public static boolean isJson(Path file) throws IOException {
        try (BufferedReader reader = new BufferedReader(TextFile.reader(StoreFile.open(file)))) {
            return JSON.matcher(next(reader)).matches();
        } catch (CharacterCodingException e) {
            return false;
        }
    }

    /** The beginning of the text, without blanks before it. Doesn't move the reader. */
    private static String next(BufferedReader reader) throws IOException {
        reader.mark(BEGINNING);
        CharBuffer beginning = CharBuffer.allocate(BEGINNING);
        while (beginning.hasRemaining() && reader.read(beginning) >= 0) {
            // Reads on: a reader may return less than there is.
        }
        reader.reset();
        return beginning.flip().toString().stripLeading();
    }

    /**
     * Reads a history.txt, the only history that old versions of Jepsen left. Each line has a process, a type, a
     * function, a value and perhaps an error: {@code 0 :invoke :read nil}. There are tabs between them, or spaces if
     * somebody copied the text. A jepsen.log has the same text after the name of a logger, and other lines.
     *
     * @throws EdnException if a line is neither an op nor the continuation of an error
     */
    private static HistoryText readLines(BufferedReader reader, String name, boolean isLog) throws IOException {
        OpReader ops = new OpReader();
        boolean hasError = false;
        boolean hasRecovered = false;
        boolean hasHead = false;
        int number = 0;
        for (String line = reader.readLine(); line != null; line = hasHead ? wholeLine(reader) : reader.readLine()) {
            number++;
            hasHead |= isLog && line.endsWith(" Running test:");
            hasRecovered |= isLog && line.endsWith(BEFORE_FINAL_READS);
            Matcher logger = LOGGER.matcher(isLog ? line : "");
            Matcher op = LINE.matcher(logger.find() ? line.substring(logger.end()) : isLog ? "" : line);
            if (op.matches()) {
                String[] columns = op.group(4).split("\t", 2);
                hasError = columns.length > 1;
                Map<Keyword, @Nullable Object> map = Edn.map(
                        "process", value(op.group(1), name, number, op.start(1)),
                        "type", Keyword.of(op.group(2)),
                        "f", Keyword.of(op.group(3)),
                        "value", value(columns[0], name, number, op.start(4)));
                if (hasError) {
                    map.put(ERROR, columns[1]);
                }
                if (hasRecovered && op.group(3).equals("read")) {
                    map.put(Keyword.of("final?"), true);
                }
                ops.add(map, new TextPosition(name, number, 1));
            } else if (!isLog && !line.isBlank() && !hasError) {
                String expected = "an op such as 0 :invoke :read nil, as the lines before";
                throw new EdnException(new TextPosition(name, number, 1), expected, Cut.at(line, MAX_SHOWN));
            }
        }
        return ops.finish();
    }

    /**
     * Null at the end. If a harness's log ends within a line, the value 12 would be read as 1, so that line is ignored. An
     * excerpt, which has no head, may only lack its last line break.
     */
    private static @Nullable String wholeLine(BufferedReader reader) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = reader.read(); next >= 0; next = reader.read()) {
            if (next == '\n') {
                return line.toString().stripTrailing();
            }
            line.append((char) next);
        }
        return null;
    }

    /** The first value in a text. Without tabs, an error may follow. */
    private static @Nullable Object value(String text, String name, int line, int column) {
        try {
            EdnReader values = new EdnReader(new StringReader(text), name, EdnLimits.DEFAULT);
            return values.hasNext() ? values.next() : null;
        } catch (EdnException e) {
            TextPosition position =
                    new TextPosition(name, line, column + e.place().column());
            throw new EdnException(position, e.expected(), e.found());
        }
    }

    private static EdnException inForeignEncoding(Path file, String name) throws IOException {
        try (InputStream bytes = StoreFile.open(file)) {
            ForeignEncoding encoding = ForeignEncoding.in(bytes);
            return new EdnException(
                    new TextPosition(name, encoding.line(), encoding.column()),
                    "UTF-8 (" + ForeignEncoding.FIX + ")",
                    encoding.found());
        }
    }

    /**
     * Reads the content of a history.edn. Doesn't close the reader.
     *
     * @throws EdnException if it contains anything but ops
     * @throws UncheckedIOException if the reader fails
     */
    public static History read(Reader reader, String name) {
        return read(reader, name, MAX_BYTES).history();
    }

    /** As {@link #read(Reader, String)}, with a limit on the estimated memory of the ops. */
    static HistoryText read(Reader reader, String name, long maxBytes) {
        EdnReader values = new EdnReader(reader, name, EdnLimits.DEFAULT);
        values.enterSequence();
        OpReader ops = new OpReader();
        long objectBytes = 0;
        boolean isPlain = ops.addPlain(values);
        while (isPlain || values.hasNext()) {
            if (!isPlain) {
                int objects = ops.ops().objects();
                ops.add(values.next(), values.start());
                boolean hasObjects = ops.ops().objects() > objects;
                objectBytes += hasObjects ? Math.max(0, values.footprintBytes() - DROPPED_BYTES) : 0;
            }
            if (ops.ops().bytes() + objectBytes > maxBytes) {
                String expected =
                        "ops that take at most " + maxBytes + " bytes of memory, half of the heap (java -Xmx)";
                throw new EdnException(
                        values.start(), expected, "more, after " + ops.ops().size() + " ops");
            }
            isPlain = ops.addPlain(values);
        }
        return ops.finish();
    }

    public static void writeEdn(History history, Path file) throws IOException {
        write(history, file, HistoryFile::ednLine);
    }

    public static void writeText(History history, Path file) throws IOException {
        write(history, file, op -> ControlCharacters.escaped(textLine(op)));
    }

    private static void write(History history, Path file, Function<Op, String> form) throws IOException {
        try (Writer writer = StoreFile.create(file)) {
            for (Op op : history) {
                writer.append(form.apply(op)).append('\n');
            }
        }
    }

    /** The op's line in history.edn, without a newline. */
    public static String ednLine(Op op) {
        return Edn.write(OpEdn.toMap(op));
    }

    /**
     * The op's line in history.txt and in Jepsen's log, without a newline: process, type, f, value and error, if any.
     * As in Jepsen, strings in an error have no quotes.
     */
    public static String textLine(Op op) {
        String process = op.isClient() ? String.valueOf(op.process()) : OpEdn.NEMESIS.toString();
        String error = op.isMarked(ERROR) ? "\t" + Edn.display(op.extra().get(ERROR)) : "";
        return process + "\t:" + op.type().label() + "\t:" + op.f() + "\t" + Edn.write(op.value()) + error;
    }

    /**
     * @param assumptions about what the file leaves open, one line each:
     *     {@code no op has an :index, so they are counted from 0}
     */
    public record HistoryText(History history, List<String> assumptions) {}
}
