package dev.glomers.runner.cli.help;

import java.util.Locale;
import java.util.regex.Pattern;

/** The spellings of the names of entries. */
final class Names {
    private static final Pattern PREFIX = Pattern.compile("^(--|:)");

    private Names() {}

    static String of(Enum<?> constant) {
        return normalized(constant.name());
    }

    /** One spelling for {@code node-count} in YAML, the flag, the keyword of EDN and the column {@code node_count}. */
    static String normalized(String name) {
        return PREFIX.matcher(name.strip().toLowerCase(Locale.ROOT))
                .replaceFirst("")
                .replace('_', '-')
                .replace('.', '-')
                .replace(' ', '-');
    }
}
