package dev.glomers.runner.cli.common;

import dev.glomers.runner.support.UserError;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the value of {@code --threshold}. */
public final class Threshold {
    private static final Pattern SHARE = Pattern.compile("(\\d{1,6}(?:\\.\\d{1,6})?)\\s*(%?)");

    private Threshold() {}

    /** Returns 0.05 for {@code 5%} and {@code 0.05}. Rejects {@code 5}, which could mean 5 % or 500 %. */
    public static double share(String text) {
        Matcher form = SHARE.matcher(text.strip());
        if (form.matches() && !form.group(2).isEmpty()) {
            return Double.parseDouble(form.group(1)) / 100;
        }
        if (form.matches() && Double.parseDouble(form.group(1)) < 1) {
            return Double.parseDouble(form.group(1));
        }
        throw UserError.badValue("--threshold", "\"" + text + "\"", "a fraction such as 5% or 0.05");
    }
}
