package dev.glomers.bench.session.divergence;

import dev.glomers.bench.session.Status;
import dev.glomers.checkers.history.HistoryFile;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.text.Plural;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Describes a {@link ReplayComparison} for people. */
public record ComparisonText(ReplayComparison comparison) {
    public static final String GUIDE = "docs/troubleshooting.md#find-out-why-a-test-does-not-reproduce";

    /** What makes a protocol in this JVM nondeterministic. */
    public static final String ADVICE_FOR_PROTOCOLS =
            "Look for static state, threads, the wall clock, unseeded random numbers, and iteration in the order of"
                    + " identity hash codes.";

    private static final int MAX_OTHER_RESULTS = 4;

    /** Of two long texts, the part around their first difference is shown. */
    private static final int MAX_LENGTH = 110;

    private static final int LENGTH_OF_HEAD = 30;
    private static final int LENGTH_BEFORE_DIFFERENCE = 25;

    /** One sentence that says whether the second run reproduced the first. */
    public String conclusion() {
        String second = "A second run with the same seed ";
        if (comparison.firstStatus() != comparison.secondStatus()) {
            return second + predicate(comparison.secondStatus()) + ", whereas the first "
                    + predicate(comparison.firstStatus()) + ".";
        }
        if (comparison.history().isPresent()) {
            return second + "had another history, from index "
                    + comparison.history().get().index() + " on.";
        }
        String same = second + (comparison.firstStatus() == Status.CRASHED ? "crashed too, after" : "had")
                + " the same history";
        if (comparison.behavior().isPresent()) {
            return same + ", but node " + comparison.behavior().get().life().node() + " behaved differently.";
        }
        if (comparison.syscalls().isPresent()) {
            int count = comparison.syscalls().get().results().size();
            return same + ", although " + Plural.of(count, "system call") + " returned something else.";
        }
        return same + (comparison.hasSyscallRecords() ? ", and the nodes made the same system calls." : ".");
    }

    /** The {@link #conclusion}, followed by a sentence that names the first divergence of the syscalls, if any. */
    public String summary() {
        if (comparison.syscalls().isEmpty()
                || (comparison.isReproduced() && comparison.behavior().isEmpty())) {
            return conclusion();
        }
        List<String> lines = describe(comparison.syscalls().get().first());
        return conclusion() + " The first divergence is in " + lines.get(0).replaceFirst(":$", "") + "; " + lines.get(1)
                + "; " + lines.get(2) + ".";
    }

    /** Paragraphs about the differences, in the order of cause and effect. Each has a heading and further lines. */
    public List<String> details() {
        List<String> paragraphs = new ArrayList<>();
        comparison.syscalls().ifPresent(syscalls -> paragraphs.addAll(details(syscalls)));
        comparison.history().map(ComparisonText::describe).ifPresent(paragraphs::add);
        if (!comparison.isReproduced()
                && comparison.hasSyscallRecords()
                && comparison.syscalls().isEmpty()) {
            paragraphs.add("The recorded system calls are identical, so they do not show the cause.");
        }
        return paragraphs;
    }

    private List<String> details(SyscallDivergence syscalls) {
        List<CallDifference> results = syscalls.results();
        List<String> paragraphs = new ArrayList<>(List.of(paragraph("First divergence", syscalls.first())));
        if (syscalls.behavior().isEmpty()) {
            paragraphs.add(
                    "Afterwards, the nodes still made the same calls at the same times, and wrote the same data.");
            return paragraphs;
        }
        CallDifference behavior = syscalls.behavior().get();
        if (results.stream()
                .noneMatch(result -> result.life().node().equals(behavior.life().node()))) {
            if (!results.isEmpty()) {
                paragraphs.add(paragraph("First different behavior", behavior));
            }
            paragraphs.add("Until then, each system call of " + behavior.life().node() + " had the same result in"
                    + " both runs. So the cause is something that the record does not show, such as the instruction"
                    + " rdrand, a mapped file, an address, or a wait in real time.");
            return paragraphs;
        }
        // The results just before the change of behavior are its likeliest causes.
        int omitted = Math.max(0, results.size() - 1 - MAX_OTHER_RESULTS);
        if (omitted > 0) {
            paragraphs.add(Plural.of(omitted, "more call") + " returned something else, and then:");
        }
        results.stream().skip(1L + omitted).forEach(result -> paragraphs.add(paragraph("Another result", result)));
        paragraphs.add(paragraph("First different behavior", behavior));
        return paragraphs;
    }

    private static String paragraph(String heading, CallDifference difference) {
        return heading + ": " + String.join("\n", describe(difference));
    }

    /** The position of a difference, followed by a line for each run. */
    private static List<String> describe(CallDifference difference) {
        int life = difference.life().number();
        String node = "node " + difference.life().node() + (life == 1 ? "" : " after restart " + (life - 1));
        Optional<RecordedCall> first = difference.first();
        Optional<RecordedCall> second = difference.second();
        List<String> lines = new ArrayList<>();
        if (difference.isOnlyInResult()) {
            RecordedCall call = difference.earlier();
            lines.add(node + " " + moment(call) + ": " + excerpt(call.call(), 0));
            lines.addAll(
                    sideBySide(first.map(each -> "= " + each.result()), second.map(each -> "= " + each.result()), ""));
            return lines;
        }
        boolean isSameMoment =
                first.isPresent() && second.isPresent() && first.get().isSameMoment(second.get());
        lines.add(node + (isSameMoment ? " " + moment(first.get()) : "") + ":");
        List<String> calls = excerpts(first.map(RecordedCall::call), second.map(RecordedCall::call));
        for (int run = 0; run < 2; run++) {
            Optional<RecordedCall> call = run == 0 ? first : second;
            String when = isSameMoment || call.isEmpty() ? "" : moment(call.get()) + ": ";
            lines.add("run " + (run + 1) + ": " + (call.isEmpty() ? "no further call" : when + calls.get(run)));
        }
        return lines;
    }

    private static String moment(RecordedCall call) {
        return "at " + seconds(call.timeNanos()) + ", in thread " + call.thread() + " (" + call.threadName() + ") of "
                + call.program();
    }

    private static String describe(HistoryDifference difference) {
        List<String> ops = sideBySide(
                difference.first().map(ComparisonText::describe),
                difference.second().map(ComparisonText::describe),
                "no further op");
        return "First different op: index " + difference.index() + ":\n" + String.join("\n", ops);
    }

    private static String describe(Op op) {
        String time = op.timeNanos() == Op.NO_TIME ? "" : "at " + seconds(op.timeNanos()) + ": ";
        return time + HistoryFile.textLine(op).replace('\t', ' ');
    }

    /** Shows nanoseconds only where a time has them, since two runs can differ by that little. */
    private static String seconds(long nanos) {
        return BigDecimal.valueOf(nanos, 9).stripTrailingZeros().toPlainString() + " s";
    }

    private static List<String> sideBySide(Optional<String> first, Optional<String> second, String ifMissing) {
        List<String> texts = excerpts(first, second);
        return List.of(
                "run 1: " + (first.isEmpty() ? ifMissing : texts.get(0)),
                "run 2: " + (second.isEmpty() ? ifMissing : texts.get(1)));
    }

    private static List<String> excerpts(Optional<String> first, Optional<String> second) {
        String ofFirst = first.orElse("");
        String ofSecond = second.orElse("");
        int position = Math.max(0, Arrays.mismatch(ofFirst.toCharArray(), ofSecond.toCharArray()));
        return List.of(excerpt(ofFirst, position), excerpt(ofSecond, position));
    }

    /** Shortens a long text to its beginning and the part around a position. */
    private static String excerpt(String text, int position) {
        int from = position - LENGTH_BEFORE_DIFFERENCE;
        String shown = position > MAX_LENGTH - LENGTH_BEFORE_DIFFERENCE
                ? text.substring(0, LENGTH_OF_HEAD) + "..." + text.substring(from)
                : text;
        return shown.length() > MAX_LENGTH ? shown.substring(0, MAX_LENGTH) + "..." : shown;
    }

    /** The words that complete the sentence "The run ...". */
    private static String predicate(Status status) {
        return switch (status) {
            case VALID, INVALID -> "was " + status.label();
            case UNKNOWN -> "had no verdict";
            case HUNG, CRASHED -> status.label();
        };
    }
}
