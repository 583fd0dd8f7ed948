package dev.glomers.bench.process.tracer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.bench.sim.NodeLine;
import dev.glomers.bench.sim.QuotedOutput;
import dev.glomers.bench.sim.Segment;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;

/**
 * The line protocol between the bench and the tracer {@code virtual-time}: the bench writes a {@link TracerCommand},
 * and the tracer responds with {@link TracerEvent}s. Only this class and its helpers know the syntax. {@code tracer/README.md}
 * specifies it, and {@code tracer/src/protocol} is the other end.
 */
final class TracerProtocol {
    /** The longest line of the tracer is a line of the node, after the word that names the event. */
    static final int MAX_LINE_BYTES = NodeLine.MAX_BYTES + 16;

    /** The tracer exits with this code if the node has not become idle for minutes. */
    static final int EXIT_NODE_TIMEOUT = 124;

    /** The tracer exits with this code if it has failed itself, which says nothing about the node. */
    static final int EXIT_TRACER_FAILED = 125;

    /** In the text of an input, the node gets a line break in place of this byte. */
    static final int LINE_BREAK = 0x1e;

    /** At this byte, the node has a chance to read before it gets the rest. */
    static final int END_OF_WRITE = 0x1f;

    private TracerProtocol() {}

    /** Writes the command as one line. The caller must flush the stream. */
    static void write(TracerCommand command, OutputStream out) throws IOException {
        out.write(format(command).getBytes(UTF_8));
        if (command instanceof TracerCommand.Input input) {
            out.write(input.line());
        }
        out.write('\n');
    }

    /** Returns the line of a command, without the node's input, which is bytes rather than text. */
    private static String format(TracerCommand command) {
        if (command instanceof TracerCommand.Input input) {
            return (input.runsAhead() ? "+" : "") + input.atNanos() + " ";
        } else if (command instanceof TracerCommand.Advance advance) {
            return Long.toString(advance.toNanos());
        } else if (command instanceof TracerCommand.RunBefore run) {
            return "<" + run.endNanos();
        } else if (command instanceof TracerCommand.Deliver deliver) {
            return deliver.atNanos() + "@" + deliver.segment().text();
        } else if (command instanceof TracerCommand.Deposit deposit) {
            return deposit.atNanos() + "^" + deposit.segment().text();
        } else if (command instanceof TracerCommand.SetClockOffset clock) {
            return clock.atNanos() + "!clock " + clock.offsetNanos();
        } else if (command instanceof TracerCommand.SetDiskFull disk) {
            return disk.atNanos() + (disk.isFull() ? "!disk-full" : "!disk-full-ends");
        } else if (command instanceof TracerCommand.ChangeDisk change) {
            return change.atNanos() + "!" + change.fault();
        } else if (command instanceof TracerCommand.Survey survey) {
            return "survey " + survey.steps();
        } else if (command instanceof TracerCommand.Preempt preempt) {
            return RaceProtocol.format(preempt);
        } else if (command instanceof TracerCommand.ReportCpu) {
            return "cpu";
        } else if (command instanceof TracerCommand.Archive) {
            return "archive";
        } else if (command instanceof TracerCommand.Inspect) {
            return "inspect";
        } else if (command instanceof TracerCommand.StopAt stop) {
            return DebugProtocol.format(stop.points());
        } else if (command instanceof TracerCommand.Resume) {
            return "resume";
        } else if (command instanceof TracerCommand.Ask ask) {
            return ask.isOn() ? "ask" : "ask-ends";
        } else if (command instanceof TracerCommand.Hold) {
            return "hold";
        } else if (command instanceof TracerCommand.Guest guest) {
            return DebugProtocol.format(guest);
        } else if (command instanceof TracerCommand.Stop stop) {
            return stop.atNanos() + "!stop " + stop.signal().number()
                    + (stop.signal().isForProcessOne() ? " pid1" : "");
        } else if (command instanceof TracerCommand.EndInput end) {
            return end.atNanos() + "!end-of-input";
        } else if (command instanceof TracerCommand.Kill kill) {
            return kill.atNanos() + "!kill";
        }
        throw new IllegalArgumentException("The protocol has no line for " + command);
    }

    /**
     * Parses a line of the tracer, given without its line break.
     *
     * @throws IllegalStateException if the line is malformed, which means that the tracer has a bug, is of another
     *     version, or was killed in the middle of the line
     */
    static TracerEvent parse(byte[] line) {
        int blank = endOfWord(line, 0);
        String word = new String(line, 0, blank, ISO_8859_1);
        int rest = Math.min(blank + 1, line.length);
        try {
            return switch (word) {
                case "output" -> new TracerEvent.Output(Arrays.copyOfRange(line, rest, line.length), true);
                case "last" -> new TracerEvent.Output(Arrays.copyOfRange(line, rest, line.length), false);
                case "rest" -> parseIdle(line, rest, true);
                case "step" -> parseIdle(line, rest, false);
                default -> parseText(word, new String(line, rest, line.length - rest, UTF_8));
            };
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new IllegalStateException("virtual-time sent the malformed line " + QuotedOutput.of(line), e);
        }
    }

    /** Returns whether the line is a {@link TracerEvent.CpuTime}, without parsing lines that the caller discards. */
    static boolean isCpuTime(byte[] line) {
        return new String(line, 0, Math.min(line.length, 4), ISO_8859_1).equals("cpu ");
    }

    /** Returns whether the line ends a step of a node that does not run ahead. */
    static boolean endsStep(byte[] line) {
        String start = new String(line, 0, Math.min(line.length, 6), ISO_8859_1);
        return start.startsWith("rest ") || start.equals("ended ");
    }

    private static TracerEvent parseText(String word, String text) {
        return switch (word) {
            case "log" -> new TracerEvent.Log(text);
            case "unfinished" -> new TracerEvent.PartialOutput(Integer.parseInt(first(text)), afterFirst(text));
            case "sent" -> new TracerEvent.Sent(Segment.read(text));
            case "listens" -> new TracerEvent.Listens(parseAddressKind(first(text)), afterFirst(text));
            case "outside" -> new TracerEvent.ReachesOutside(parseAddressKind(first(text)), afterFirst(text));
            case "lookup" -> new TracerEvent.LooksUpName();
            case "network" -> new TracerEvent.NeedsNetwork();
            case "wants-archive" -> new TracerEvent.WantsArchive();
            case "sockets" -> new TracerEvent.UsesSockets();
            case "lost", "powered-off", "syncing", "syncs", "calls", "asks", "held", "torn", "failed", "elsewhere" ->
                new TracerEvent.OfDisk(DiskProtocol.parse(word, text));
            case "threads", "site", "preempted", "frame", "overtaken" ->
                new TracerEvent.OfThreads(RaceProtocol.parse(word, text));
            case "stopped", "released", "unwatched", "guest-output", "guest-reads", "guest-ended" ->
                new TracerEvent.OfDebugger(DebugProtocol.parse(word, text));
            case "acted" -> new TracerEvent.Acted(Long.parseLong(text));
            case "awaits" -> new TracerEvent.Awaits(text.equals("1"));
            case "writes" -> new TracerEvent.WritesFiles();
            case "cause" -> parseCause(text);
            case "doubt" -> parseNondeterminism(text);
            case "cpu" -> new TracerEvent.CpuTime(Long.parseLong(first(text)), Long.parseLong(afterFirst(text)));
            case "ended" -> new TracerEvent.Exited(Integer.parseInt(text));
            default -> throw new IllegalArgumentException("unknown event");
        };
    }

    /** Each step ends with such a line, so its numbers are read without making strings of them. */
    private static TracerEvent.Idle parseIdle(byte[] line, int begin, boolean completesCommand) {
        long[] numbers = new long[4];
        for (int i = 0, from = begin; i < numbers.length; i++) {
            int to = endOfWord(line, from);
            numbers[i] = line[from] == '-' ? -parseDigits(line, from + 1, to) : parseDigits(line, from, to);
            from = to + 1;
        }
        return new TracerEvent.Idle(completesCommand, numbers[0], numbers[1], numbers[2], numbers[3]);
    }

    private static long parseDigits(byte[] line, int from, int to) {
        long number = 0;
        int i = from;
        do {
            if (line[i] < '0' || line[i] > '9') {
                throw new NumberFormatException("no digit at " + i);
            }
            number = 10 * number + line[i] - '0';
        } while (++i < to);
        return number;
    }

    private static int endOfWord(byte[] line, int from) {
        int end = from;
        while (end < line.length && line[end] != ' ') {
            end++;
        }
        return end;
    }

    private static SocketUse.Kind parseAddressKind(String word) {
        return switch (word) {
            case "loopback" -> SocketUse.Kind.LOOPBACK;
            case "ip" -> SocketUse.Kind.IP;
            case "unix" -> SocketUse.Kind.UNIX;
            default -> throw new IllegalArgumentException("unknown kind of address");
        };
    }

    private static TracerEvent.Cause parseCause(String text) {
        String[] words = text.split(" ", 5);
        String syscall = words[2].equals("-") ? "" : words[2];
        return new TracerEvent.Cause(Long.parseLong(words[0]), Integer.parseInt(words[1]), syscall, words[3], words[4]);
    }

    private static TracerEvent.Nondeterminism parseNondeterminism(String word) {
        return switch (word) {
            case "sleep" -> TracerEvent.Nondeterminism.SLEPT_IN_KERNEL;
            case "loop" -> TracerEvent.Nondeterminism.BUSY_LOOP;
            case "spin" -> TracerEvent.Nondeterminism.SPUN_FOR_HELD_THREAD;
            case "connection" -> TracerEvent.Nondeterminism.REAL_CONNECTION;
            case "state" -> TracerEvent.Nondeterminism.REAL_STATE;
            default -> throw new IllegalArgumentException("unknown kind of nondeterminism");
        };
    }

    private static String first(String words) {
        return words.substring(0, words.indexOf(' '));
    }

    private static String afterFirst(String words) {
        return words.substring(words.indexOf(' ') + 1);
    }
}
