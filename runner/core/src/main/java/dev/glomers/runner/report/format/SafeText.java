package dev.glomers.runner.report.format;

import dev.glomers.checkers.text.Cut;
import dev.glomers.checkers.text.UnitFormat;
import java.util.regex.Pattern;

/** Cuts the output of nodes, and replaces what steers terminals or the direction of text. cell.json has all of it. */
public final class SafeText {
    private static final Pattern STEERING =
            Pattern.compile("[\\p{Cntrl}&&[^\n\t]]|[\\u0080-\\u009f\\u202a-\\u202e\\u2066-\\u2069]");

    private SafeText() {}

    /** Cuts the text to this length, and appends its original length. */
    public static String at(String text, int length) {
        return visible(Cut.at(text, length, "… (" + UnitFormat.count(text.length()) + " characters, see cell.json)"));
    }

    public static String visible(String text) {
        return STEERING.matcher(text.replace("\r\n", "\n")).replaceAll("\ufffd");
    }
}
