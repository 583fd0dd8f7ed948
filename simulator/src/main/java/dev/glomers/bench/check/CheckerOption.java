package dev.glomers.bench.check;

import dev.glomers.bench.support.TimeWithUnit;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * An option of a check. Flags, help, error messages and the manual follow from it. The constants here are those that
 * several checks have, or that {@code bench check} can assume. A check declares any other option itself.
 *
 * @param label the flag without its dashes: {@code group-size}
 * @param placeholder stands for the value in the help; empty for a flag without a value
 */
public record CheckerOption(String label, String placeholder, Values values, String help) {
    public static final CheckerOption MODEL = new CheckerOption(
            "model",
            "NAME",
            Values.among(ObjectModel.labels()),
            "Check the ops against this model of an object, such as `register`.");
    public static final CheckerOption INDEPENDENT = new CheckerOption(
            "independent",
            "",
            Values.SWITCH,
            "Read each value as `[key value]`, and check each key as a separate object.");
    public static final CheckerOption INITIAL_VALUE = new CheckerOption(
            "initial-value",
            "EDN",
            Values.EDN,
            "Start each object with this value, such as 0. Default: nil, or empty.");
    public static final CheckerOption INITIAL_VALUES = new CheckerOption(
            "initial-values", "EDN", Values.EDN_MAP, "Start single keys with these values, such as `{1 5, 2 7}`.");
    public static final CheckerOption IN_ORDER = new CheckerOption(
            "in-order",
            "",
            Values.SWITCH,
            "Require that elements leave a queue in the order of their enqueues, and that lists agree in order.");

    public boolean isSwitch() {
        return placeholder.isEmpty();
    }

    public String expected() {
        return values.expected;
    }

    public boolean takes(String value) {
        return values.takes.test(value);
    }

    static String label(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static List<String> split(String value) {
        return List.of(value.strip().split("\\s*,\\s*", -1));
    }

    public record Values(String expected, Predicate<String> takes) {
        static final Values SWITCH = new Values("no value", value -> value.equals("true"));
        static final Values ANY = new Values("names, separated by commas", value -> !value.isBlank());
        static final Values EDN = new Values("a value in EDN, such as 0, nil or \"\"", InitialValues::isValue);
        static final Values EDN_MAP = new Values("a map in EDN, such as {1 5, 2 7}", InitialValues::isMap);
        static final Values TIME = new Values(
                TimeWithUnit.EXPECTED, value -> TimeWithUnit.parse(value).isPresent());
        static final Values WHOLE = matching("a whole number", "-?[0-9]{1,18}");
        static final Values NATURAL = matching("a whole number, 0 or more", "[0-9]{1,9}");
        static final Values POSITIVE = matching("a whole number above 0", "0*[1-9][0-9]{0,8}");

        private static Values matching(String expected, String pattern) {
            return new Values(expected, Pattern.compile(pattern).asMatchPredicate());
        }

        static Values among(Collection<String> names) {
            return new Values("one of " + String.join(", ", names), names::contains);
        }

        static Values someOf(Collection<String> names) {
            return new Values(
                    "one of " + String.join(", ", names) + ", or some of them, separated by commas",
                    value -> names.containsAll(split(value)));
        }
    }
}
