package dev.glomers.bench.process.nodelog;

import dev.glomers.checkers.text.WordTable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An error that ended a program or a thread, as the runtime of its language reported it on stderr.
 *
 * @param message one line: {@code KeyError: 'msg_id'}, {@code panic: runtime error: ...}
 * @param quote like the message, but with all of its length and of its lines, which are joined
 * @param place {@code node.py:12}: the innermost frame of the program's own code, or else of a library; may be empty. If
 *     the stack does not show which code is the program's, it names a line of each candidate
 * @param site like the place, but always one line, and never one in a function such as {@code must} or {@code assert}
 * @param frames the lines of the stack, without indentation
 * @param isCrash false for a race between threads, after which the program goes on
 * @param thread what the error has ended, if the runtime names it: {@code thread "Timer-0"}; may be empty
 */
public record Panic(
        String language,
        String message,
        String quote,
        String place,
        String site,
        Origin origin,
        List<String> frames,
        boolean isCrash,
        String thread) {
    /** What the runtimes write if an allocation fails. */
    private static final Pattern OF_MEMORY =
            Pattern.compile("MemoryError|OutOfMemory|out of memory|bad_alloc|memory allocation of|[Cc]annot allocate");

    /** Which code raised the error. */
    public enum Origin {
        /** The line that is the panic's place, or a function of the standard library that it has called. */
        PROGRAM,
        /** The runtime or the standard library, with no line of the program on the stack. */
        RUNTIME,
        /** An installed package, or unknown code. The message then says nothing certain about the program. */
        PACKAGE
    }

    /** An exception can contain all of a node's data, so even its quote has a limit. */
    public static final int MAX_QUOTE = 4000;

    /** Longer messages are cut. Stored signatures depend on this length. */
    public static final int MAX_MESSAGE = 300;

    public static final int MAX_FRAMES = 20;

    /** The class of an exception at the start of a message, or what Go has there. */
    private static final Pattern TYPE = Pattern.compile("(?:[\\w$]+\\.)*([A-Z][\\w$]*|fatal error)(?:$|: | \\[)");

    /** Go's prefix, and the bracket with which Node.js begins an error without a stack. */
    private static final Pattern DECORATION = Pattern.compile("^(?:panic: |\\[(?=\\w*Error\\b))");

    static final String CAUSED_BY = "; caused by ";

    private static final Map<String, String> FIXES = WordTable.read(Panic.class, "fixes.txt");

    public Panic {
        frames = List.copyOf(frames);
    }

    public static Optional<Panic> last(Iterable<String> lines) {
        Panics panics = new Panics();
        lines.forEach(panics::line);
        return panics.last();
    }

    /** How and where to fix it, if the message makes that certain. Otherwise it is empty. */
    public String fix() {
        if (origin == Origin.PACKAGE) {
            return "";
        }
        int colon = place.lastIndexOf(':');
        String where = origin == Origin.PROGRAM && colon >= 0
                ? "in line " + place.substring(colon + 1) + " of " + place.substring(0, colon) + ", "
                : "";
        String fix = fixOf(message);
        return fix.isEmpty() ? "" : where + fix;
    }

    /** How to fix the error with this message, which a program may also have logged itself. Empty if that is not certain. */
    public static String fixOf(String message) {
        for (Map.Entry<String, String> each : FIXES.entrySet()) {
            Matcher known = Pattern.compile(each.getKey()).matcher(message);
            if (known.find()) {
                StringBuilder text = new StringBuilder();
                known.appendReplacement(text, each.getValue());
                return text.substring(known.start());
            }
        }
        return "";
    }

    /** The whole error with its place: {@code KeyError: 'msg_id' (node.py:12)}. */
    public String describe() {
        return withPlace(quote);
    }

    public String describeBriefly() {
        return withPlace(message);
    }

    private String withPlace(String text) {
        return place.isEmpty() ? text : text + " (" + place + ")";
    }

    /** What stays the same when this error recurs with other data: {@code OSError at node.py:12, saying: disk full}. */
    public String identity() {
        if (site.isEmpty()) {
            return ConstantText.ofError(message);
        }
        int cause = message.indexOf(CAUSED_BY);
        String error = cause < 0 ? message : message.substring(cause + CAUSED_BY.length());
        Matcher named = TYPE.matcher(error);
        boolean isNamed = named.lookingAt();
        String type = isNamed ? named.group(1) : "panic";
        String words = isNamed
                ? error.substring(named.end(1))
                : DECORATION.matcher(error).replaceFirst("");
        // Any allocation can be the one that fails.
        return type.endsWith("MemoryError") ? type : ConstantText.ofError(type + " at " + site, words);
    }

    public boolean isOfMemory() {
        return OF_MEMORY.matcher(message).find();
    }

    /** Whether a stack frame or a source file belongs to a standard library or to an installed package. */
    public static boolean isOfLibrary(String frame) {
        return StackFrame.ownerOf(frame) != StackFrame.Owner.PROGRAM;
    }
}
