package dev.glomers.bench.support;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognizes misspelled options, which a command line treats as arguments. They have no hyphens, only one, or a dash
 * from a web page or a text processor.
 *
 * @param names the long names of all options, without hyphens: {@code node-count}
 */
public record OptionWords(Collection<String> names) {
    private static final String DASHES = "\\p{Pd}\u2212";
    private static final Pattern WORD = Pattern.compile("([" + DASHES + "]*)([^=]*)(=.*)?", Pattern.DOTALL);
    private static final Pattern FILLING = Pattern.compile("[" + DASHES + "_]");

    public OptionWords {
        names = List.copyOf(names);
    }

    /** The dashes are as written: nothing, {@code -}, {@code –-}. The value has its equals sign; it may be empty. */
    public record Meant(String dashes, String name, String value) {
        public String written() {
            return "--" + name + value;
        }
    }

    /**
     * Without a dash, a word may differ from the name only in case, hyphens and underscores; with one, it may also be
     * misspelled.
     */
    public Optional<Meant> meantBy(String word) {
        Matcher parts = WORD.matcher(word);
        if (!parts.matches() || parts.group(2).isEmpty()) {
            return Optional.empty();
        }
        String dashes = parts.group(1);
        String bare = parts.group(2);
        String value = parts.group(3) == null ? "" : parts.group(3);
        Optional<String> name = names.stream()
                .filter(each -> condensed(each).equals(condensed(bare)))
                .findFirst();
        return (name.isEmpty() && !dashes.isEmpty() ? Nearest.to(bare, names) : name)
                .map(meant -> new Meant(dashes, meant, value));
    }

    /** The first dash at the beginning of the word that is not a hyphen. */
    public static OptionalInt foreignDash(String word) {
        Matcher parts = WORD.matcher(word);
        return parts.matches() ? parts.group(1).chars().filter(c -> c != '-').findFirst() : OptionalInt.empty();
    }

    /** Names a dash: {@code an en dash (U+2013)}. */
    public static String nameOfDash(int dash) {
        String name = switch (dash) {
            case 0x2013 -> "an en dash";
            case 0x2014 -> "an em dash";
            case 0x2212 -> "a minus sign";
            default -> "a dash that is not a hyphen";
        };
        return name + " (U+" + String.format(Locale.ROOT, "%04X", dash) + ")";
    }

    private static String condensed(String name) {
        return FILLING.matcher(name).replaceAll("").toLowerCase(Locale.ROOT);
    }
}
