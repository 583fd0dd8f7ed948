package dev.glomers.runner.report.serve;

import dev.glomers.bench.support.CutLines;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.EdnLimits;
import dev.glomers.checkers.edn.EdnReader;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.edn.Tagged;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** An op from a history file, which may be incomplete, or larger than the memory. The time is since the test began. */
public record RecordedOp(
        long index,
        long timeNanos,
        String process,
        String type,
        String f,
        Supplier<String> value,
        Supplier<String> error) {
    static final long NO_TIME = -1;

    private static final Pattern HISTORY = Pattern.compile("history\\.(edn|txt)(\\.gz)?");

    private static final int MAX_VALUE_LENGTH = 5_000;
    /** In the order of a line in {@code history.txt}. */
    private static final List<String> FIELDS = List.of("process", "type", "f", "value", "error");

    /** Whether a file with this name contains a history. */
    static boolean areIn(String fileName) {
        return HISTORY.matcher(fileName).matches();
    }

    /** Throws an {@code EdnException} at the first invalid op. */
    static void readAll(Path file, Consumer<RecordedOp> reader) throws IOException {
        if (String.valueOf(file.getFileName()).startsWith("history.txt")) {
            try (CutLines lines = TextLines.lines(file)) {
                while (lines.next()) {
                    String[] fields = lines.text().split("\t", FIELDS.size());
                    reader.accept(of(lines.number() - 1, NO_TIME, name -> {
                        int position = FIELDS.indexOf(name);
                        return position < fields.length ? fields[position] : "";
                    }));
                }
            }
            return;
        }
        try (Reader text = new InputStreamReader(TextLines.open(file), StandardCharsets.UTF_8)) {
            EdnReader values = new EdnReader(text, String.valueOf(file.getFileName()), EdnLimits.DEFAULT);
            values.enterSequence();
            for (long index = 0; values.hasNext(); index++) {
                Object edn = values.next();
                Object plain = edn instanceof Tagged tagged ? tagged.value() : edn;
                Map<?, ?> op = plain instanceof Map<?, ?> map ? map : Map.of();
                long timeNanos = op.get(Keyword.of("time")) instanceof Long time ? time : NO_TIME;
                reader.accept(of(index, timeNanos, name -> {
                    Keyword key = Keyword.of(name);
                    return op.containsKey(key) ? Edn.excerpt(op.get(key), MAX_VALUE_LENGTH) : "";
                }));
            }
        }
    }

    private static RecordedOp of(long index, long timeNanos, UnaryOperator<String> field) {
        return new RecordedOp(
                index,
                timeNanos,
                name(field.apply("process")),
                name(field.apply("type")),
                name(field.apply("f")),
                () -> field.apply("value"),
                () -> field.apply("error"));
    }

    private static String name(String keyword) {
        return keyword.startsWith(":") ? keyword.substring(1) : keyword;
    }
}
