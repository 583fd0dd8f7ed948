package dev.glomers.bench.debug;

import dev.glomers.bench.explain.Explanation;
import dev.glomers.bench.result.TestResult;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.text.Cut;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the moment that a user names. At the debugger's prompt, {@code help goto} explains the forms. */
public record Moments(Reference reference) {
    /** The name of the moment just before the test goes wrong. */
    public static final String FAILURE = "failure";

    public static final String FORMS =
            "a time such as 2.5s or now-100ms, op:INDEX, log:TEXT, log@NODE:TEXT, failure or end";

    private static final Pattern TIME =
            Pattern.compile("(?<relative>now(?=[+-]))?(?<number>[+-]?\\d{1,9}(\\.\\d{1,9})?) ?(?<unit>s|ms)?");
    private static final Pattern OP = Pattern.compile("op:(\\d{1,9})");
    private static final Pattern LOG = Pattern.compile("log(?:@(?<node>[^:]+))?:(?<text>.+)");

    /** @param description follows the time in a sentence, or is empty */
    public record Named(Breakpoint moment, String description) {}

    /** Checks only the form, which needs no run of the test. */
    public static void checkForm(String text) {
        boolean isWellFormed = text.equals(FAILURE)
                || text.equals("end")
                || Stream.of(TIME, OP, LOG).anyMatch(form -> form.matcher(text).matches());
        if (!isWellFormed) {
            throw new DebugException("Found the moment \"" + text + "\"; expected " + FORMS + ".");
        }
    }

    /** @param nowNanos the time on the event loop from which {@code now+1s} counts */
    public Named find(String text, long nowNanos) {
        checkForm(text);
        Matcher time = TIME.matcher(text);
        Matcher op = OP.matcher(text);
        Matcher log = LOG.matcher(text);
        if (time.matches()) {
            long nanos = new BigDecimal(time.group("number"))
                    .movePointRight("ms".equals(time.group("unit")) ? 6 : 9)
                    .longValue();
            return atTime(nanos + (time.group("relative") == null ? reference.originNanos() : nowNanos));
        } else if (op.matches()) {
            return beforeOp(Integer.parseInt(op.group(1)));
        } else if (log.matches()) {
            return afterLine(Optional.ofNullable(log.group("node")), log.group("text"));
        }
        return text.equals(FAILURE) ? beforeFailure() : atEnd();
    }

    private Named atTime(long loopNanos) {
        if (loopNanos < 0 || loopNanos > reference.timeline().endNanos()) {
            throw new DebugException("The test has no moment " + reference.show(loopNanos) + ". Its nodes start at "
                    + reference.show(0) + ", and it ends at "
                    + reference.show(reference.timeline().endNanos()) + ".");
        }
        return loopNanos == reference.timeline().endNanos() ? atEnd() : new Named(Breakpoint.at(loopNanos), "");
    }

    private Named atEnd() {
        Breakpoint last = reference.timeline().lastMoment();
        return new Named(
                last, last.equals(Breakpoint.END) ? "at the end of the test" : "just before the test is given up");
    }

    private Named beforeOp(int index) {
        List<Timeline.TimedOp> ops = reference.timeline().ops();
        if (index >= ops.size()) {
            throw new DebugException("The history has no op with the index " + index + ". "
                    + (ops.isEmpty() ? "It is empty." : "Its indexes go from 0 to " + (ops.size() - 1) + "."));
        }
        Op op = ops.get(index).op();
        String who = op.isClient() ? "process " + op.process() : "nemesis";
        String value = op.value() == null ? "" : " " + Cut.counted(Edn.write(op.value()), 80);
        return new Named(
                ops.get(index).before(),
                "just before op " + index + " (" + who + ": " + op.type().label() + " " + op.f() + value + ")");
    }

    private Named afterLine(Optional<String> node, String text) {
        node.ifPresent(id -> Investigation.requireNode(reference, id));
        Timeline timeline = reference.timeline();
        return timeline.lines().stream()
                .filter(line -> node.orElse(line.node()).equals(line.node())
                        && line.text().contains(text))
                .findFirst()
                .map(line -> new Named(line.after(), "after " + line.node() + " has logged: " + line.text()))
                .orElseThrow(() -> new DebugException("No line in the log of " + node.orElse("any node")
                        + " contains \"" + text + "\"."
                        + (timeline.hasAllLines()
                                ? ""
                                : " The logs are so long that only their beginning was searched.")));
    }

    private Named beforeFailure() {
        TestResult result = reference.result();
        if (result.earlyEnd().isPresent()) {
            Explanation crash = result.earlyEnd().get();
            return reference.timeline().changesOf(crash.node()).stream()
                    .filter(change -> change.state() == Timeline.NodeState.EXITED)
                    .findFirst()
                    .map(exit -> new Named(exit.before(), "just before " + crash.node() + " exits"))
                    .orElseGet(this::atEnd);
        }
        Optional<Explanation> hang = result.first(Explanation.Kind.HANG);
        if (hang.isPresent()) {
            // The threads are blocked by the time at which the first request is given up.
            Op timeout = hang.get().ops().get(0);
            return new Named(
                    beforeOp(timeout.index()).moment(),
                    "when " + hang.get().node() + " hangs, just before op " + timeout.index() + " times out");
        }
        if (result.isValid()) {
            throw new DebugException("The test is valid, so it has no failure to stop at. Name another moment.");
        }
        return reference.finding().stream()
                .flatMap(finding -> finding.ops().stream())
                // The history was still possible until the last of these ops ended.
                .max(Comparator.comparingInt(Op::index))
                .map(op -> beforeOp(invocationOf(op)))
                .orElseGet(this::atEnd);
    }

    private int invocationOf(Op completion) {
        List<Timeline.TimedOp> ops = reference.timeline().ops();
        for (int index = completion.index(); index >= 0; index--) {
            Op op = ops.get(index).op();
            if (op.process() == completion.process() && op.type() == OpType.INVOKE) {
                return index;
            }
        }
        return completion.index();
    }
}
