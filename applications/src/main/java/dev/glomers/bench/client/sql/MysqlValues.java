package dev.glomers.bench.client.sql;

import dev.glomers.bench.client.database.TextValues;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** Converts the values of MySQL's columns to JSON, and parameters to literals. */
final class MysqlValues {
    private static final int FLOAT = 4;
    private static final int DOUBLE = 5;
    private static final int BIT = 16;
    private static final int JSON = 245;

    /** The integers, YEAR, and the two types of decimals. */
    private static final List<Integer> EXACT_NUMBERS = List.of(1, 2, 3, 8, 9, 13, 0, 246);

    /** VARCHAR, VECTOR, the BLOBs, VARBINARY, BINARY and GEOMETRY. Dates also have no character set, but are text. */
    private static final List<Integer> STRINGS = List.of(15, 242, 249, 250, 251, 252, 253, 254, 255);

    private static final int BINARY_CHARACTER_SET = 63;
    private static final int BINARY_FLAG = 1 << 7;

    private static final Pattern NUMBER = Pattern.compile("-?\\d++(\\.\\d++)?([eE][-+]?\\d++)?");
    private static final Pattern DIGITS = Pattern.compile("\\d++");
    private static final Pattern ZEROFILL = Pattern.compile("^0+(?=\\d)");
    /** An empty string is left out, since MariaDB has a mode in which {@code ''} means NULL. */
    private static final Pattern NEEDS_NO_ESCAPES = Pattern.compile("[\\w .,:@/-]++");

    private MysqlValues() {}

    static JsonNode json(SqlRows.Column column, byte[] bytes) {
        Optional<String> digits = digits(column, bytes);
        if (digits.isPresent()) {
            boolean isFloating = column.type() == FLOAT || column.type() == DOUBLE;
            return isFloating ? TextValues.ofFloat(digits.get()) : TextValues.ofJson(digits.get());
        }
        return TextValues.ofBytes(bytes, column.type() == JSON ? TextValues::ofJson : TextValues::ofString);
    }

    /** Empty if the value is no number. */
    private static Optional<String> digits(SqlRows.Column column, byte[] bytes) {
        int type = column.type();
        if (type == BIT && isBitField(column, bytes)) {
            return Optional.of(new BigInteger(1, bytes).toString());
        }
        if (type != BIT && type != FLOAT && type != DOUBLE && !EXACT_NUMBERS.contains(type)) {
            return Optional.empty();
        }
        return Optional.of(new String(bytes, StandardCharsets.US_ASCII))
                .filter(NUMBER.asMatchPredicate())
                .map(text -> ZEROFILL.matcher(text).replaceFirst(""));
    }

    /**
     * Some expressions, such as {@code COALESCE(bits)}, have the type BIT, but their values come as decimal digits. If
     * the bytes could be either, a flag decides, which only MariaDB sets.
     */
    private static boolean isBitField(SqlRows.Column column, byte[] bytes) {
        if (bytes.length > Long.BYTES) {
            return false;
        }
        boolean fitsTheField = bytes.length == (column.width() + Byte.SIZE - 1) / Byte.SIZE
                && new BigInteger(1, bytes).bitLength() <= column.width();
        boolean couldBeDigits =
                DIGITS.matcher(new String(bytes, StandardCharsets.US_ASCII)).matches();
        return !couldBeDigits || fitsTheField && (column.flags() & BINARY_FLAG) == 0;
    }

    static String literal(SqlValue value) {
        if (value instanceof SqlValue.OfColumn read) {
            return read.bytes() == null ? "null" : literal(read.column(), read.bytes());
        }
        JsonNode json = ((SqlValue.OfJson) value).json();
        if (json.isString() || json.isContainer()) {
            return stringLiteral(TextValues.bytes(json));
        }
        return TextValues.text(json);
    }

    private static String literal(SqlRows.Column column, byte[] bytes) {
        Optional<String> digits = digits(column, bytes);
        if (digits.isPresent()) {
            // The server compares a FLOAT as a DOUBLE, and the FLOAT nearest to 0.1 is not the DOUBLE nearest to it.
            return column.type() == FLOAT ? Double.toString(Float.parseFloat(digits.get())) : digits.get();
        }
        if (column.type() == JSON) {
            // A string would be compared as a JSON string, and not as the document that it spells.
            return "CAST(" + stringLiteral(bytes) + " AS JSON)";
        }
        boolean isBinary = column.characterSet() == BINARY_CHARACTER_SET && STRINGS.contains(column.type());
        return isBinary ? hex("_binary", bytes) : stringLiteral(bytes);
    }

    /** A string with special characters becomes hexadecimal, which needs no escapes and means the same in every SQL mode. */
    private static String stringLiteral(byte[] bytes) {
        return TextValues.utf8(bytes)
                .map(text -> NEEDS_NO_ESCAPES.matcher(text).matches() ? "'" + text + "'" : hex("_utf8mb4", bytes))
                .orElseGet(() -> hex("_binary", bytes));
    }

    private static String hex(String characterSet, byte[] bytes) {
        return characterSet + " X'" + HexFormat.of().formatHex(bytes) + "'";
    }
}
