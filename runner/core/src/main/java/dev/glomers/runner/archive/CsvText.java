package dev.glomers.runner.archive;

import dev.glomers.checkers.text.Cut;
import dev.glomers.checkers.text.Secrets;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.commons.csv.CSVFormat;
import org.jspecify.annotations.Nullable;

/**
 * Lines of CSV (RFC 4180), with text of other programs that is safe for a table. Spreadsheets treat a cell as a formula
 * if it starts with {@code =}, {@code +}, {@code -} or {@code @}, or with the full-width forms of these. So such a text
 * gets an apostrophe, unless it is a number (OWASP, "CSV Injection"). The same goes for text after a semicolon, which
 * separates cells in many countries. Control characters become spaces, so that each row is one line. cell.json has the
 * original text.
 */
public final class CsvText {
    private static final int MAX_LENGTH = 2000;
    private static final Pattern NUMBER = Pattern.compile("[+-]?\\d+(\\.\\d+)?([eE][+-]?\\d+)?");
    private static final Pattern CONTROLS = Pattern.compile("[\\p{Cntrl}\\u0080-\\u009f\\u2028\\u2029]+");
    private static final String CELL_START = "(^|;)([\\p{Z}\\p{Cf}]*+)";
    /** With the apostrophes before it, so that one can be added and removed from any text. */
    private static final String FORMULA_START =
            "('*+[=+@|%\\-\\uff0b\\uff0d\\uff1d\\uff20\\ufe62\\ufe63\\ufe66\\ufe6b])";

    private static final Pattern FORMULA = Pattern.compile(CELL_START + FORMULA_START);
    private static final Pattern GUARDED = Pattern.compile(CELL_START + "'" + FORMULA_START);

    private CsvText() {}

    /** A line with these values. Guards texts, writes numbers in full and leaves null empty. */
    public static String row(Collection<? extends @Nullable Object> values) {
        return plainRow(values.stream()
                .map(value -> value instanceof Double number
                        ? figure(number)
                        : value == null ? "" : guarded(value.toString()))
                .toList());
    }

    /** A line with the keys of the first row, and one with the values of each. */
    public static String table(List<? extends Map<String, ? extends @Nullable Object>> rows) {
        StringBuilder text = new StringBuilder();
        rows.forEach(row -> text.append(text.isEmpty() ? row(row.keySet()) : "").append(row(row.values())));
        return text.toString();
    }

    /** A line with the texts as they are, for files that only Glomers reads. */
    static String plainRow(List<String> texts) {
        return CSVFormat.RFC4180.format(texts.toArray()) + "\r\n";
    }

    /** The text in one line, without what a spreadsheet could take for a formula. */
    static String guarded(String text) {
        String line = line(text);
        return NUMBER.matcher(line).matches() ? line : FORMULA.matcher(line).replaceAll("$1$2'$3");
    }

    /** Removes the apostrophes that {@link #guarded} added. */
    public static String unguarded(String field) {
        return field.indexOf('\'') < 0 ? field : GUARDED.matcher(field).replaceAll("$1$2$3");
    }

    /** The text in one line and without secrets, cut if it is very long. */
    public static String line(String text) {
        return CONTROLS.matcher(Cut.counted(Secrets.mask(text), MAX_LENGTH))
                .replaceAll(" ")
                .strip();
    }

    /**
     * A number with a dot, in any locale, without an exponent: {@code 0.25}, {@code 978}. Empty if it is not finite.
     */
    public static String figure(double number) {
        return Double.isFinite(number)
                ? BigDecimal.valueOf(number).stripTrailingZeros().toPlainString()
                : "";
    }
}
