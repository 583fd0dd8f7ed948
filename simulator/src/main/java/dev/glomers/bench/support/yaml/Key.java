package dev.glomers.bench.support.yaml;

import java.util.Optional;

/**
 * One key of a {@link KeyTable}. An attribute that the table does not give is empty.
 *
 * @param name a name in capitals, such as {@code METRIC}, is a placeholder for many keys
 * @param table the name of the table that describes the key; other tables may share the key
 * @param type the values that the key takes, in words: {@code a list of maps}
 * @param schema the same values in the notation from which the JSON Schemas are generated
 * @param defaultValue {@link #REQUIRED}, a value in backquotes, or words that say what applies without the key
 * @param example a line of YAML, with the key: {@code port: 2379}
 * @param description whole sentences in Markdown
 */
public record Key(
        String name,
        String table,
        String type,
        String schema,
        String defaultValue,
        String example,
        String description) {
    public static final String REQUIRED = "required";

    public boolean isRequired() {
        return defaultValue.equals(REQUIRED);
    }

    public boolean isPlaceholder() {
        return Character.isUpperCase(name.charAt(0));
    }

    /** The default in YAML. Empty if the table describes the default in words. */
    public Optional<String> literalDefault() {
        boolean isLiteral = defaultValue.startsWith("`") && defaultValue.indexOf('`', 1) == defaultValue.length() - 1;
        return isLiteral ? Optional.of(defaultValue.substring(1, defaultValue.length() - 1)) : Optional.empty();
    }

    /** The type and an example, for the message about a wrong value. */
    public String expected() {
        return type + ", such as " + example.substring(example.indexOf(':') + 1).strip();
    }
}
