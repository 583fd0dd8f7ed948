package dev.glomers.bench.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.bench.process.LineSplitter.Unended;
import dev.glomers.bench.process.LogTail.RecentLines;
import dev.glomers.bench.process.nodelog.CrashOrigin;
import dev.glomers.bench.process.nodelog.Panic;
import dev.glomers.bench.process.program.NodeCommand;
import dev.glomers.bench.sim.QuotedOutput;
import dev.glomers.bench.sim.RunningNode.Crash;
import dev.glomers.bench.sim.RunningNode.Silence;
import dev.glomers.bench.sim.Seconds;
import dev.glomers.checkers.text.ControlCharacters;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.Sentences;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Remembers what a node's process printed last, and explains how it ended, or why it is silent. Thread-safe. */
public final class ProcessReport {
    private static final int STDOUT_LENGTH = 300;

    private final NodeCommand command;
    private final RecentLines stdout = new RecentLines(5, STDOUT_LENGTH);
    private final LogTail stdoutLog = new LogTail();
    private final LogTail stderr = new LogTail();
    private volatile Optional<Sentences> whyEnded = Optional.empty();
    private volatile Optional<FaultAddress> fault = Optional.empty();
    private volatile int longestLine;

    public ProcessReport(NodeCommand command) {
        this.command = command;
    }

    public void told(byte[] line) {
        longestLine = Math.max(longestLine, line.length);
    }

    public void printed(byte[] line) {
        // No character takes 8 bytes.
        String text = new String(line, 0, Math.min(line.length, 8 * STDOUT_LENGTH), UTF_8);
        stdout.add(text);
        if (!CrashPlace.isMessage(text)) {
            stdoutLog.add(text);
        }
    }

    public void logged(String line) {
        FaultAddress.in(line).ifPresentOrElse(address -> fault = Optional.of(address), () -> stderr.add(line));
    }

    public String stdout() {
        return stdout.all().stream()
                .map(ControlCharacters::withoutColours)
                .map(line -> QuotedOutput.of(line, STDOUT_LENGTH))
                .collect(Collectors.joining("\n"));
    }

    public String stderr() {
        return stderr.text();
    }

    /** The bench ended the process, since this many bytes waited for it. */
    public void endedForUnreadInput(long bytes) {
        whyEnded = Optional.of(new Sentences(
                "exit status " + NodeEnd.KILLED + ". The simulator stopped it, because more than " + ((bytes - 1) >> 20)
                        + " MiB of messages waited for it to read its STDIN.",
                "read all messages from stdin as they come"));
    }

    /** Describes an end that the bench did not cause: {@code exit status 1. It said: no memory}. */
    public Sentences ofEnd(int status) {
        return whyEnded.orElseGet(() -> end(status).describe());
    }

    /** Whether the kernel or the runtime may have ended the process for a lack of memory. */
    public boolean mayLackMemory(int status) {
        return status == NodeEnd.KILLED
                || stderr.panic().filter(Panic::isOfMemory).isPresent();
    }

    private NodeEnd end(int status) {
        return new NodeEnd(status, stderr.panic(), stderr.inShort(), longestLine);
    }

    /** Like {@link #ofEnd}, but with the last output: {@code crashed with exit status 1. ...}. */
    public Crash ofCrash(int status, String whyMuted) {
        List<String> lines = stdout.all();
        String suspicion = !whyMuted.isEmpty()
                ? Sentences.sentence("It was muted before: " + whyMuted)
                : lines.isEmpty() ? command.suspicion() : "";
        Sentences why = whyEnded.map(each -> each.after("crashed with "))
                .orElseGet(() -> end(status).crash(suspicion, !lines.isEmpty()));
        Optional<String> faultPlace = fault.map(FaultAddress::place);
        if (faultPlace.isPresent() && stderr.panic().isEmpty()) {
            why = withSentence(why, "It was at " + faultPlace.get() + ".");
        }
        String output = ("\n" + lastOutput()).stripTrailing();
        if (whyEnded.isPresent()) {
            return new Crash(why, output, "");
        }
        CrashPlace place = new CrashPlace(status, faultPlace, stderr, stdoutLog, lines);
        Optional<String> origin = place.origin().map(CrashOrigin::quote);
        if (origin.isPresent() && !why.cause().contains(origin.get())) {
            why = withSentence(why, "It had logged: " + QuotedOutput.of(origin.get(), Panic.MAX_QUOTE));
        }
        return new Crash(why, output, place.describe());
    }

    private static Sentences withSentence(Sentences why, String sentence) {
        return new Sentences(Sentences.sentence(why.cause()) + " " + sentence, why.fix(), why.evidence());
    }

    /** The cause of a crash already has the message of a panic, and says if there was nothing on stdout. */
    private String lastOutput() {
        String errors = stderr.excerpt();
        if (stderr.panic().isPresent()) {
            return errors.isEmpty() ? "" : "Its stack and last lines on STDERR:\n" + errors;
        }
        String ofStderr = errors.isEmpty() ? "It wrote nothing to STDERR." : "Its last lines on STDERR:\n" + errors;
        return stdout.all().isEmpty()
                ? ofStderr
                : ofStderr + "\nIts last lines on STDOUT:\n"
                        + stdout().indent(2).stripTrailing();
    }

    public Silence ofSilence(Unended unended, long limitNanos, long usedNanos, long waitedNanos) {
        if (unended.bytes() > 0) {
            Sentences advice = new Sentences(
                    "it printed " + Plural.of(unended.bytes(), "byte")
                            + " without a line break, so no message was complete",
                    "end each message with \\n",
                    "It printed: " + unended.beginning());
            return new Silence(advice, false);
        }
        Optional<Panic> panic = stderr.panic();
        String said = panic.isPresent() ? "" : stderr.inShort();
        Silence silence = new NoOutput(limitNanos, usedNanos, waitedNanos, panic).explain();
        Sentences why = silence.why();
        String evidence = said.isEmpty() ? "" : "On stderr it said: " + said;
        return new Silence(why.withEvidence(evidence), silence.isLate());
    }

    /**
     * Explains why a running process printed nothing to stdout while a message was expected for this time. The CPU time
     * that it and its children used, and the time for which it was ready to run, but got no CPU, are 0 if unknown.
     */
    public record NoOutput(long limitNanos, long usedNanos, long waitedNanos, Optional<Panic> panic) {
        /** If the process used or waited for a CPU for less than this part of the time, that is not the reason. */
        private static final double MIN_SHARE = 0.2;

        public Silence explain() {
            if (panic.isPresent()) {
                String error = "it printed nothing to stdout after an error: "
                        + panic.get().describe();
                return new Silence(new Sentences(error, panic.get().fix()), false);
            }
            boolean isWaiting = waitedNanos > MIN_SHARE * limitNanos;
            String waited = "waited " + inMillis(waitedNanos) + " for a CPU";
            if (isWaiting && waitedNanos > usedNanos) {
                Sentences busy = new Sentences(
                        "the machine was too busy, and the node " + waited,
                        "stop other programs, or use fewer nodes, and run it again");
                return new Silence(busy, true);
            }
            if (usedNanos > MIN_SHARE * limitNanos) {
                Sentences slow = Sentences.withHint(
                        "it started too slowly, or is in an endless loop: it printed nothing to stdout in "
                                + inMillis(usedNanos) + " of CPU time" + (isWaiting ? ", and " + waited : ""),
                        "do less before the response to init, and flush stdout after it");
                return new Silence(slow, true);
            }
            Sentences silent = Sentences.withHint(
                    "it runs, but printed nothing to stdout",
                    "flush stdout after each message (Python: print(..., flush=True); Ruby: $stdout.sync = true), or"
                            + " find out what the node waits for");
            return new Silence(silent, false);
        }

        private static String inMillis(long nanos) {
            return Seconds.shown(nanos / 1_000_000 * 1_000_000);
        }
    }
}
