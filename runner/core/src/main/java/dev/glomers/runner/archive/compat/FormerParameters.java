package dev.glomers.runner.archive.compat;

import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Gives the parameters of old and new runs the same names. A node's argument {@code args.jitter} was called {@code jitter}
 * until a test had an option of that name. An old run does not say which of its parameters are arguments, so it is the new
 * names that lose their prefix.
 */
public final class FormerParameters {
    private static final Pattern ARGUMENT = Pattern.compile("(^|,)args\\.");

    private FormerParameters() {}

    /** The parameters stay as they are if two of them would get the same name. */
    public static SortedMap<String, String> comparable(SortedMap<String, String> parameters) {
        SortedMap<String, String> renamed = new TreeMap<>();
        parameters.forEach((name, value) -> renamed.put(comparable(name), value));
        return renamed.size() == parameters.size() ? renamed : parameters;
    }

    /** The same for a name, or for the id of a cell. */
    public static String comparable(String names) {
        return ARGUMENT.matcher(names).replaceAll("$1");
    }
}
