package dev.glomers.runner.archive;

import dev.glomers.bench.nemesis.Fault;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A failure as hunts print it, and as users name it: {@code lost-element (after kill or pause)}.
 *
 * @param signature in what a user has written, this may be a pattern or a kind
 * @param faults the failure needs one of these; empty if it is not known to need any
 */
public record FailureName(String signature, List<String> faults) {
    private static final String OR = " or ";
    private static final Pattern WITH_FAULTS = Pattern.compile("(?s)(.*) \\(after ([a-z -]+)\\)");

    /** Brackets that name no faults are part of the signature, since the message of an error may end like that. */
    public static FailureName parse(String text) {
        Matcher parts = WITH_FAULTS.matcher(text.strip());
        if (parts.matches()) {
            List<String> faults = List.of(parts.group(2).split(OR, -1));
            if (Fault.labels().containsAll(faults)) {
                return new FailureName(parts.group(1), faults);
            }
        }
        return new FailureName(text.strip(), List.of());
    }

    @Override
    public String toString() {
        return faults.isEmpty() ? signature : signature + " (after " + String.join(OR, faults) + ")";
    }
}
