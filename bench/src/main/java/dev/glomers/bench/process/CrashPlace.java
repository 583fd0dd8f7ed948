package dev.glomers.bench.process;

import dev.glomers.bench.process.nodelog.ConstantText;
import dev.glomers.bench.process.nodelog.Panic;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds out from its last output how and where a process crashed, in words that are the same whenever this bug recurs.
 *
 * @param status the exit status: 128 plus the signal's number if a signal killed the process
 * @param fault where in its code the signal hit it, if the tracer has seen that
 * @param panic the last error that its runtime reported, which the program may have survived
 * @param stderr the last lines, or only those after the panic
 * @param stdout the last lines
 */
record CrashPlace(int status, Optional<String> fault, Optional<Panic> panic, List<String> stderr, List<String> stdout) {
    /** A program that has logged more lines than these after an error has survived it. */
    private static final int LAST_LINES = 12;

    /** Programs in these languages survive no error that is reported, and long dumps may follow it. */
    private static final List<String> ALWAYS_FATAL = List.of("Go", "C", "C++");

    private static final int ABORTED = 134;

    private static final Pattern TROUBLE = Pattern.compile(
            "(?i)error|exception|fatal|panic|fail|abort|assert|corrupt|invalid|unexpected|cannot|unable|\\bbug\\b");

    /** Other threads go on with such lines while one of them exits. */
    private static final Pattern ROUTINE = Pattern.compile("\\b(INFO|DEBUG|TRACE)\\b");

    /** Such as {@code KeyError at node.py:12}, or {@code exit status 3 after: the log has a gap at #}. */
    String describe() {
        // What is indented belongs to the line above it, as the properties of an error do in Node.js.
        List<String> later = stderr.stream().filter(CrashPlace::isOwnLine).toList();
        Optional<String> complaint = lastComplaint(later);
        if (panic.isPresent() && panic.get().isCrash()) {
            if (ALWAYS_FATAL.contains(panic.get().language())
                    || fault.isEmpty() && complaint.isEmpty() && later.size() <= LAST_LINES) {
                return panic.get().identity();
            }
        }
        // Servers such as Redis log to stdout, where other nodes write their messages.
        List<String> printed = stdout.stream()
                .filter(line -> isOwnLine(line) && !line.contains("\"dest\""))
                .toList();
        if (fault.isPresent()) {
            return ending() + " at " + fault.get();
        }
        // A program says why it exits or aborts, but another signal can follow any line.
        Optional<String> lastLine = status > 128 && status != ABORTED
                ? Optional.empty()
                : last(later.stream()).or(() -> last(printed.stream()));
        return ending()
                + complaint
                        .or(() -> lastComplaint(printed))
                        .or(() -> lastLine)
                        .map(line -> " after: " + ConstantText.ofError(line))
                        .orElse("");
    }

    private String ending() {
        return switch (status) {
            case 132 -> "SIGILL";
            case 133 -> "SIGTRAP";
            case ABORTED -> "SIGABRT";
            case 135 -> "SIGBUS";
            case 136 -> "SIGFPE";
            case 139 -> "SIGSEGV";
            default -> "exit status " + status;
        };
    }

    private static boolean isOwnLine(String line) {
        return !line.isBlank() && !Character.isWhitespace(line.charAt(0));
    }

    private static Optional<String> lastComplaint(List<String> lines) {
        return last(lines.stream()
                .skip(Math.max(0, lines.size() - LAST_LINES))
                .filter(TROUBLE.asPredicate().and(ROUTINE.asPredicate().negate())));
    }

    private static Optional<String> last(Stream<String> lines) {
        return lines.reduce((earlier, later) -> later);
    }
}
