package dev.glomers.bench.input.compat;

import dev.glomers.checkers.text.Warning;
import dev.glomers.checkers.text.Warning.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the warnings in the log of an earlier release, whose stores had no {@code warnings.edn}. This is the only reader
 * of the bench's own sentences.
 */
public final class FormerWarnings {
    /** @param pattern has the node as its first group */
    private record Sentence(Kind kind, Pattern pattern) {}

    private static final List<Sentence> SENTENCES = List.of(
            new Sentence(Kind.CRASH, Pattern.compile("Test crashed! (?:Node (\\S+) )?.*")),
            new Sentence(Kind.MUTED, Pattern.compile("Node (\\S+) was muted: .*")),
            new Sentence(
                    Kind.MISTAKE,
                    Pattern.compile(
                            "Node (\\S+) (?:answered \\S+ \\S+ with(?:out)? in_reply_to|broke its assertion ).*")),
            new Sentence(Kind.ENVIRONMENT, Pattern.compile("Node (\\S+) filled its log: .*")));

    private FormerWarnings() {}

    /**
     * The warnings in one entry of the log.
     *
     * @param paragraph the message with the lines that follow it
     */
    public static List<Warning> in(String thread, String message, String paragraph) {
        List<Warning> warnings = new ArrayList<>();
        if (thread.equals("clock")) {
            warnings.add(new Warning(Kind.REAL_CLOCK, "", paragraph));
        }
        for (Sentence sentence : SENTENCES) {
            Matcher matcher = sentence.pattern().matcher(message);
            if (matcher.matches()) {
                String text = paragraph
                        .replaceFirst("^Test crashed! ", "")
                        .replaceFirst("\\s+Before crashing, it wrote to STDOUT:$", "");
                warnings.add(new Warning(sentence.kind(), Objects.requireNonNullElse(matcher.group(1), ""), text));
            }
        }
        return warnings;
    }
}
