package dev.glomers.bench.process.nodelog;

import dev.glomers.checkers.text.Cut;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Collects the message and the stack trace of one panic or uncaught exception from a node's log. The caller creates it
 * at the panic's first line, passes each following line to {@link #takes}, and then calls {@link #panic}.
 */
final class PanicReader {
    /** How many unrecognized lines may come before the first stack frame, since a message can have several lines. */
    private static final int MAX_UNRECOGNIZED_LINES = 10;

    /** The JVM prints no more frames than these. */
    private static final int MAX_STACK = 1024;

    private static final String CAUSE = "Caused by: ";
    private static final Pattern WHAT = Pattern.compile("\\s+what\\(\\):\\s+");

    /** An exception within a group of Python's, unless it is a group itself. */
    private static final Pattern GROUP_MEMBER =
            Pattern.compile(" {4,}\\| (?!.* sub-exceptions?\\)$)([A-Za-z_][\\w.]*(?:: .*)?)");

    private final PanicForm form;
    private final String thread;
    private final List<String> frames = new ArrayList<>();
    /** The frames with a place, the innermost first. If an exception has causes, they are those of one exception. */
    private final Deque<StackFrame> stack = new ArrayDeque<>();

    private boolean isStackComplete;
    private String cause = "";
    private @Nullable String message;
    private boolean hasPassedGate;

    /** Whether the last line was a part of the message. */
    private boolean isInMessage;

    private String wholeMessage;
    private String wholeCause = "";
    /** Only a frame after these lines shows that they were a part of the message. */
    private final List<String> unrecognized = new ArrayList<>();

    PanicReader(PanicForm form, String head, String raw, String before, String thread) {
        this.thread = thread;
        this.form = form;
        this.message = form.isBehindMessage()
                ? PanicForm.group(form.message().matcher(before), "message")
                : PanicForm.group(form.head().matcher(head), "message");
        this.wholeMessage = message == null ? "" : Panics.whole(message, raw);
        this.isInMessage = message != null;
        this.hasPassedGate = form.gate() == PanicForm.NOTHING;
        form.frameInHead(head).ifPresent(stack::add);
    }

    /** Reads a line if it belongs to the panic, and returns whether it does. */
    boolean takes(String line, String raw) {
        if (!hasPassedGate) {
            hasPassedGate = form.gate().matcher(line).matches();
            return hasPassedGate;
        }
        isInMessage = isInMessage && continuesMessage(line);
        if (isInMessage) {
            wholeMessage += (wholeMessage.endsWith(")") ? ": " : " ") + Panics.whole(line.strip(), raw);
            return true;
        }
        String inner = PanicForm.group(form.cause().matcher(line), "message");
        if (inner != null) {
            // Only the quote gets it, since stored signatures depend on the message.
            wholeCause = Panic.CAUSED_BY + Panics.whole(inner, raw);
            return true;
        }
        if (form.frame().matcher(line).matches()) {
            frame(line);
            return true;
        }
        if (message == null) {
            message = PanicForm.group(form.message().matcher(line), "message");
            if (message != null) {
                wholeMessage = Panics.whole(message, raw);
                isInMessage = true;
                return true;
            }
        }
        boolean belongs = form.filler().matcher(line).matches();
        if (belongs && line.strip().startsWith("^")) {
            // The line above a caret is source code.
            unrecognized.clear();
        } else if (belongs && line.startsWith(CAUSE)) {
            setCause(Panic.CAUSED_BY, line.substring(CAUSE.length()), raw);
            // A wrapper such as an ExecutionException may have no frame of the program, while its cause has.
            isStackComplete = stack.stream().anyMatch(frame -> frame.owner() == StackFrame.Owner.PROGRAM);
            if (!isStackComplete) {
                stack.clear();
            }
        } else if (belongs && WHAT.matcher(line).lookingAt()) {
            setCause(": ", WHAT.matcher(line).replaceFirst(""), raw);
        } else if (belongs
                && cause.isEmpty()
                && form.language().equals("Python")
                && GROUP_MEMBER.matcher(line).matches()) {
            setCause(Panic.CAUSED_BY, GROUP_MEMBER.matcher(line).replaceFirst("$1"), raw);
            // The frames that follow are those of other members.
            isStackComplete = true;
        }
        return belongs;
    }

    /** If the stack comes first, nothing marks the end of a message. But one that ends with a colon goes on. */
    private boolean continuesMessage(String line) {
        boolean isUnfinished = form.isInnermostLast() && wholeMessage.endsWith(":") && !line.isBlank();
        return wholeMessage.length() < Panic.MAX_QUOTE
                && (isUnfinished || form.more().matcher(line).matches());
    }

    private void setCause(String link, String text, String raw) {
        cause = link + text;
        wholeCause = link + Panics.whole(text, raw);
    }

    private void frame(String line) {
        // Go names the function on the line before its place.
        String function = form.language().equals("Go") && !frames.isEmpty() ? frames.get(frames.size() - 1) : line;
        if (frames.size() < Panic.MAX_FRAMES) {
            frames.add(line.strip());
        } else if (form.isInnermostLast()) {
            frames.remove(0);
            frames.add(line.strip());
        }
        if (!isStackComplete) {
            StackFrame.in(line).map(frame -> frame.inFunction(function)).ifPresent(this::push);
        }
    }

    private void push(StackFrame frame) {
        if (form.isInnermostLast()) {
            stack.addFirst(frame);
        } else {
            stack.addLast(frame);
        }
        if (stack.size() > MAX_STACK) {
            stack.removeLast();
        }
    }

    /** Whether the panic may continue after a line that does not belong to it. */
    boolean mayContinue(String line, String raw) {
        if (!frames.isEmpty() || unrecognized.size() == MAX_UNRECOGNIZED_LINES) {
            return false;
        }
        unrecognized.add(message == null || line.isBlank() ? "" : " " + Panics.whole(line.strip(), raw));
        return true;
    }

    Optional<Panic> panic() {
        if (message == null || (form.needsFrames() && frames.isEmpty())) {
            return Optional.empty();
        }
        String text = message + cause;
        // The message of a wrapper, such as a CompletionException, already quotes its cause.
        boolean isCauseQuoted = wholeMessage.endsWith(wholeCause.replace(Panic.CAUSED_BY, ": "));
        String quote = wholeMessage
                + (frames.isEmpty() ? "" : String.join("", unrecognized))
                + (isCauseQuoted ? "" : wholeCause);
        PanicPlace place = PanicPlace.of(List.copyOf(stack));
        return Optional.of(new Panic(
                form.language(frames),
                text.length() <= Panic.MAX_MESSAGE ? text : Cut.at(text, Panic.MAX_MESSAGE - 3, "..."),
                Cut.at(quote, Panic.MAX_QUOTE, "..."),
                place.text(),
                PanicPlace.site(List.copyOf(stack)),
                // The message ends with that of the cause, which was raised elsewhere.
                isStackComplete ? Panic.Origin.PACKAGE : place.origin(),
                frames,
                !form.goesOn(),
                thread));
    }
}
