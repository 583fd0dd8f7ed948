package dev.glomers.runner.manual;

import java.util.regex.Pattern;

/** Formats the output of a command for a page, and masks the parts that differ from one run to the next. */
final class ShownOutput {
    private static final int LINE_WIDTH = 116;

    /** Marks the rest of a wrapped line, so that the line can be joined again. */
    private static final String CONTINUATION = "↪ ";

    private static final Pattern RUN_ID = Pattern.compile("\\d{8}T\\d{6}(\\.\\d+)?Z(-\\d+)?");
    private static final Pattern TIME = Pattern.compile("(\\d+ min )?\\d[\\d,]*(\\.\\d+)? ?m?s\\b|… s\\b");

    private static final Pattern RATIO_OF_TIMES = Pattern.compile("[\\d,.]+ times \\(<time>");
    private static final Pattern VERSION = Pattern.compile("\\b\\d+\\.\\d+\\.\\d+(-SNAPSHOT)?\\b");

    /** Servers send heartbeats, whose number in a period changes with the smallest shift in their timing. */
    private static final Pattern DROPPED_MESSAGES = Pattern.compile("dropped [\\d,]+ messages");

    /** Whether a node has threads depends on its language, and a page may show one output for two languages. */
    private static final Pattern RACES =
            Pattern.compile(", races between threads|, with [\\d,]+ preemptions of threads");

    /** Only a slow machine prints the first kind of line, and the others depend on the order in which the tests begin and end. */
    private static final Pattern PROGRESS = Pattern.compile(
            "(?m)^(Progress: |\\S+ runs again: |  \\S+: (valid so far;|(valid|invalid|unknown|crashed) in \\d)).*\n");

    /** The times of a shrunk scenario's events, and the number of trials that led to them. */
    private static final Pattern SHRUNK_TIMING =
            Pattern.compile("(?m)^ +\\d+(?= (client|start-partition|stop-partition)\\b)|\\d+(?= trials)");

    private ShownOutput() {}

    /** Wraps long lines, so that readers need not scroll sideways. Leaves out times that depend on the machine. */
    static String wrapped(String output) {
        StringBuilder text = new StringBuilder();
        String timeless = PROGRESS.matcher(output).replaceAll("");
        for (String line : timeless.stripTrailing().lines().toList()) {
            String rest = line.stripTrailing();
            String prefix = " ".repeat(rest.length() - rest.stripLeading().length()) + CONTINUATION;
            while (rest.length() > LINE_WIDTH && rest.lastIndexOf(' ', LINE_WIDTH) > prefix.length()) {
                int space = rest.lastIndexOf(' ', LINE_WIDTH);
                text.append(rest, 0, space).append('\n');
                rest = prefix + rest.substring(space + 1);
            }
            text.append(rest).append('\n');
        }
        return text.toString();
    }

    /** Masks times, run ids, versions and counts of dropped messages, and the widths and line breaks that follow from them. */
    static String masked(String output) {
        String text = PROGRESS.matcher(output)
                .replaceAll("")
                .replace(CONTINUATION, "")
                .replace("\\\n", "")
                .replaceAll("\\s+", " ");
        text = RUN_ID.matcher(text).replaceAll("<id>");
        text = TIME.matcher(text).replaceAll("<time>");
        text = RATIO_OF_TIMES.matcher(text).replaceAll("<n> times (<time>");
        text = VERSION.matcher(text).replaceAll("<version>");
        text = DROPPED_MESSAGES.matcher(text).replaceAll("dropped <n> messages");
        return RACES.matcher(text).replaceAll("").strip();
    }

    /** Also masks the timing of a shrunk scenario, which depends on the runtime of the node's language. */
    static String maskedForAnyLanguage(String output) {
        return masked(SHRUNK_TIMING.matcher(output).replaceAll(" <n>"));
    }
}
