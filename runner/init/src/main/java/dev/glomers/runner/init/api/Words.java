package dev.glomers.runner.init.api;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the names in an API, whatever their case, their separators and their number. */
public final class Words {
    private static final Pattern BOUNDARY = Pattern.compile("[^A-Za-z0-9]+|(?<=[a-z0-9])(?=[A-Z])");
    private static final Pattern PLURAL_WITH_ES = Pattern.compile(".*(ss|x|[^a]ch|sh|status|alias)es");

    private Words() {}

    /** {@code fromAccountID} and {@code from_account_id} both become {@code from-account-id}. */
    public static String of(String name) {
        return BOUNDARY.splitAsStream(name)
                .filter(word -> !word.isEmpty())
                .collect(Collectors.joining("-"))
                .toLowerCase(Locale.ROOT);
    }

    public static String singular(String name) {
        String words = of(name);
        if (words.endsWith("ies") && Stream.of("movies", "cookies").noneMatch(words::endsWith)) {
            return words.substring(0, words.length() - "ies".length()) + "y";
        }
        if (PLURAL_WITH_ES.matcher(words).matches()) {
            return words.substring(0, words.length() - "es".length());
        }
        boolean isPlural =
                words.endsWith("s") && Stream.of("ss", "status", "alias").noneMatch(words::endsWith);
        return isPlural ? words.substring(0, words.length() - 1) : words;
    }

    /** Whether a value looks like one of an enumeration, such as {@code draft} or {@code IN_REVIEW}. */
    public static boolean isConstant(String value) {
        return value.matches("[a-z_]{1,20}|[A-Z_]{1,20}");
    }

    public static boolean isPlural(String name) {
        return !singular(name).equals(of(name));
    }

    /** Equal for all spellings of a name. */
    public static String key(String name) {
        return singular(name).replace("-", "");
    }

    /** @param alternatives a regular expression for whole words in lower case */
    public static boolean has(String name, String alternatives) {
        return of(name).matches("(.*-)?(" + alternatives + ")s?(-.*)?");
    }

    public static boolean endsWith(String name, String alternatives) {
        return of(name).matches("(.*-)?(" + alternatives + ")s?");
    }

    /** The segments of a path that are no parameters, the last one first. */
    public static List<String> literals(String path) {
        List<String> literals = new ArrayList<>();
        for (String segment : Operation.PARAMETER.matcher(path).replaceAll("").split("/", -1)) {
            String words = of(segment.replaceFirst("\\.(json|php)$", ""));
            if (!words.isEmpty()) {
                literals.add(0, words);
            }
        }
        return literals;
    }

    /** What a path is about: {@code order} for {@code /orders/{id}}, {@code /orders/new} and {@code /GetOrder}. */
    public static String noun(String path) {
        return Procedure.of(path).map(Procedure::noun).orElseGet(() -> resource(path));
    }

    private static String resource(String path) {
        return literals(path).stream()
                .filter(word -> !List.of("new", "create", "add").contains(word))
                .findFirst()
                .map(word -> word.matches("register|sign-?up") ? "user" : singular(word))
                .orElse("home");
    }

    /** How many leading segments the paths of two operations share. */
    public static int closeness(Operation one, Operation other) {
        String[] segments = one.pattern().split("/", -1);
        int mismatch = Arrays.mismatch(segments, other.pattern().split("/", -1));
        return mismatch < 0 ? segments.length : mismatch;
    }

    /** Sorts the operations on the nearest paths first, and of these the shortest. */
    public static Comparator<Operation> nearestTo(Operation operation) {
        return Comparator.comparing((Operation other) -> -closeness(operation, other))
                .thenComparing(other -> other.parameters(Parameter.In.PATH).size())
                .thenComparing(other -> other.pattern().length());
    }
}
