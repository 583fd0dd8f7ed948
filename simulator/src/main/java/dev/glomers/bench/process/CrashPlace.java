package dev.glomers.bench.process;

import dev.glomers.bench.process.nodelog.ConstantText;
import dev.glomers.bench.process.nodelog.CrashOrigin;
import dev.glomers.bench.process.nodelog.LoggedAssertions;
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
 * @param stdout without the node's messages; servers such as Redis log there
 * @param lastPrinted the last few lines on stdout, including messages
 */
record CrashPlace(int status, Optional<String> fault, LogTail stderr, LogTail stdout, List<String> lastPrinted) {
    /** A program that has logged more lines than these after an error has survived it. */
    private static final int LAST_LINES = 12;

    /** How many lines a server may dump between a failed assertion and the signal that ends it. Redis dumps about 500. */
    private static final int DUMP_LINES = 2000;

    /** The same for a server that exits, as PostgreSQL does after the stack of one of its processes. */
    private static final int SHUTDOWN_LINES = 100;

    /** Programs in these languages survive no error that is reported, and long dumps may follow it. */
    private static final List<String> ALWAYS_FATAL = List.of("Go", "C", "C++");

    private static final int ABORTED = 134;

    private static final Pattern TROUBLE = Pattern.compile(
            "(?i)error|exception|fatal|panic|fail|abort|assert|corrupt|invalid|unexpected|cannot|unable|\\bbug\\b");

    /** Other threads go on with such lines while one of them exits. */
    private static final Pattern ROUTINE = Pattern.compile("\\b(INFO|DEBUG|TRACE)\\b");

    /** A line that says only that a process ends, such as {@code ERROR ServiceUtils - Exiting JVM with code 1}. */
    private static final Pattern EXIT_NOTICE = Pattern.compile(
            // The logger's prefix has no phrase, which could be a reason.
            "^(?:(?![a-z] [a-z]).)*?\\b(?i:exiting|aborting|aborted|terminating|halting|shutting down)(?: \\w+)?"
                    + "(?: with (?:exit )?(?:code|status):? -?\\d+| due to [a-z ]*(?:failure|exception|error))?"
                    + "[.! ]*(?:\\([^()]*\\))?$"
                    + "| was terminated by signal \\d");

    /**
     * Such as {@code KeyError at node.py:12}, {@code exit status 3 after: the log has a gap at #}, or {@code SIGABRT,
     * following: assertion at log.c:12}.
     */
    String describe() {
        return fatalPanic().map(Panic::identity).orElseGet(this::lastWords)
                + origin().map(found -> CrashOrigin.FOLLOWING + found.identity())
                        .orElse("");
    }

    /** The error that tells this crash from others with the same last words. Empty if those already name it. */
    Optional<CrashOrigin> origin() {
        if (fatalPanic().isPresent()) {
            return Optional.empty();
        }
        int reach = status > 128 ? DUMP_LINES : SHUTDOWN_LINES;
        Optional<LoggedAssertions.Failure> assertion =
                stderr.assertionWithin(reach).or(() -> stdout.assertionWithin(reach));
        if (assertion.isPresent()) {
            return assertion
                    .filter(failed -> !lastWords().contains(failed.site()))
                    .map(failed -> new CrashOrigin("assertion at " + failed.site(), failed.text()));
        }
        if (fault.isPresent() || !isDeliberate() || endsWithReason(stderr)) {
            return Optional.empty();
        }
        return errorBeforeExit(stderr).or(() -> errorBeforeExit(stdout));
    }

    /** The last error that the runtime reported, unless the program has survived it. */
    private Optional<Panic> fatalPanic() {
        List<String> later = linesAfterPanic(stderr);
        boolean isLast = fault.isEmpty() && lastComplaint(later).isEmpty() && later.size() <= LAST_LINES;
        return stderr.panic().filter(panic -> panic.isCrash() && (isLast || ALWAYS_FATAL.contains(panic.language())));
    }

    private static boolean endsWithReason(LogTail log) {
        return lastComplaint(linesAfterPanic(log)).filter(CrashPlace::isReason).isPresent();
    }

    /** The last complaint or logged exception, if the log's last complaint gives no reason. */
    private static Optional<CrashOrigin> errorBeforeExit(LogTail log) {
        if (endsWithReason(log)) {
            return Optional.empty();
        }
        List<String> later = linesAfterPanic(log);
        return last(complaints(later).filter(CrashPlace::isReason))
                .map(line -> new CrashOrigin(ConstantText.ofError(line), line))
                .or(() -> log.panic()
                        .filter(panic -> panic.isCrash() && later.size() <= LAST_LINES)
                        .map(panic -> new CrashOrigin(panic.identity(), panic.describe())));
    }

    /** How the process ended, with its last complaint, or else its last line. */
    private String lastWords() {
        if (fault.isPresent()) {
            return ending() + " at " + fault.get();
        }
        List<String> later = linesAfterPanic(stderr);
        List<String> printed = lastPrinted.stream()
                .filter(line -> isOwnLine(line) && !isMessage(line))
                .toList();
        Optional<String> lastLine =
                isDeliberate() ? last(later.stream()).or(() -> last(printed.stream())) : Optional.empty();
        return ending()
                + lastComplaint(later)
                        .or(() -> lastComplaint(printed))
                        .or(() -> lastLine)
                        .map(line -> " after: " + ConstantText.ofError(line))
                        .orElse("");
    }

    /** A program says why it exits or aborts, but another signal can follow any line. */
    private boolean isDeliberate() {
        return status <= 128 || status == ABORTED;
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

    /** Whether a line on stdout is a message of Maelstrom's protocol, and thus no part of a log. */
    static boolean isMessage(String line) {
        return line.contains("\"dest\"");
    }

    private static boolean isReason(String complaint) {
        return !EXIT_NOTICE.matcher(complaint).find();
    }

    private static List<String> linesAfterPanic(LogTail log) {
        return log.linesAfterPanic().stream().filter(CrashPlace::isOwnLine).toList();
    }

    /** What is indented belongs to the line above it, as the properties of an error do in Node.js. */
    private static boolean isOwnLine(String line) {
        return !line.isBlank() && !Character.isWhitespace(line.charAt(0));
    }

    private static Optional<String> lastComplaint(List<String> lines) {
        return last(complaints(lines));
    }

    private static Stream<String> complaints(List<String> lines) {
        return lines.stream()
                .skip(Math.max(0, lines.size() - LAST_LINES))
                .filter(TROUBLE.asPredicate().and(ROUTINE.asPredicate().negate()));
    }

    private static Optional<String> last(Stream<String> lines) {
        return lines.reduce((earlier, later) -> later);
    }
}
