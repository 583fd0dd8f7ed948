package dev.glomers.bench.jepsen;

import dev.glomers.bench.input.compat.FormerWarnings;
import dev.glomers.bench.process.os.MachineLimits;
import dev.glomers.checkers.text.Warning;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds what only jepsen.log and the console say, often both: muted and crashed nodes, and why the test ended early.
 */
final class HarnessLog {
    /** What a log can show about a test. */
    enum Fact {
        /** Clients had sent requests. */
        BEGUN,
        /** The log has the test's options, so it is no excerpt of ops that somebody has copied. */
        HAS_HEAD,
        /** The last op had completed. */
        COMPLETE,
        /** A signal, as from Ctrl-C, ended Maelstrom. */
        STOPPED,
        /** Our bench wrote the log, and not Maelstrom. */
        OF_BENCH,
        /**
         * The log ends while Maelstrom stops the nodes. This takes long only if another process holds their stdout
         * open.
         */
        WAITING_FOR_NODES,
        /** Maelstrom had written the history, and had begun to judge it. */
        ANALYSING,
        /** The heap of the harness's JVM was full. */
        OUT_OF_MEMORY
    }

    /** Names and lines come from the nodes, which can write any number of them. */
    private static final int MAX_FACTS = 100;
    /** The thread that reads what a node prints: {@code n0 stdout}. */
    private static final Pattern STDOUT_THREAD = Pattern.compile("\\S+ stdout");

    private static final Pattern LAUNCHING = Pattern.compile("launching (.+?) (?:nil|\\[.*|\\(.*)");
    /** Maelstrom's words about a crashed node, before the node's last lines. */
    private static final String OBITUARY = " crashed with exit status ";
    /** A line of the JVM. Lines of nodes are quoted, so they don't begin like this. */
    private static final Pattern OUT_OF_HEAP = Pattern.compile(
            "(?:Caused by: |Exception in thread \"[^\"]*\" |Terminating due to )?java\\.lang\\.OutOfMemoryError\\b(?!:"
                    + " unable to create).*|# There is insufficient memory for the Java Runtime Environment to"
                    + " continue\\.");

    /** A line of the harness itself, such as an exception. Lines of nodes are quoted, or begin with a time. */
    private static final Pattern OF_HARNESS = Pattern.compile("(?:Caused by: |Exception in thread \"[^\"]*\" )?"
            + "(?:(?:[a-z][\\w$]*\\.)+[A-Z][\\w$]*: |Cannot run program ).*");
    /** A shell's error in the script that starts the harness: {@code maelstrom: line 3: java: command not found}. */
    private static final Pattern NO_COMMAND =
            Pattern.compile("\\S+: (?:line )?\\d+: (?:exec: )?([\\w.+-]+): (?:command )?not found");

    private final Map<String, MutedNode> mutings = new LinkedHashMap<>();
    /** For each thread that has read a bad line of a node, the line before it. Only our patch logs these. */
    private final Map<String, String> linesBeforeErrors = new LinkedHashMap<>();

    private final Map<String, Crash> crashes = new LinkedHashMap<>();
    private final List<Warning> ofEarlierBench = new ArrayList<>();
    private final Set<Fact> facts = EnumSet.noneOf(Fact.class);
    private double beganAt = Double.NaN;
    private Optional<String> program = Optional.empty();
    private Optional<String> trouble = Optional.empty();
    private boolean isOver;
    private boolean isObituary;

    /** Reads the files, and ignores those that are missing or unreadable. */
    HarnessLog(List<Path> files) {
        for (Path file : files) {
            isOver = false;
            LogEntry.read(file, this::entry, this::line);
        }
    }

    private void line(String line) {
        // The bench logs each op, and its entries never look like an exception.
        boolean isOfHarness = !line.startsWith("T+");
        if (isOfHarness && !isObituary) {
            trouble = trouble.or(() -> trouble(line));
        }
        // After a node's crash, the log has the node's last lines, whose errors are not the harness's.
        isObituary |= line.contains(OBITUARY);
        if (isOfHarness && !isObituary && OUT_OF_HEAP.matcher(line).matches()) {
            facts.add(Fact.OUT_OF_MEMORY);
        }
    }

    private void entry(LogEntry entry) {
        String message = entry.message();
        // Also true if the beginning of the log is missing.
        if (entry.thread().startsWith("jepsen worker")) {
            facts.add(Fact.BEGUN);
        }
        if (message.equals("Running test:")) {
            facts.add(Fact.HAS_HEAD);
        } else if (message.startsWith("Run complete")) {
            facts.add(Fact.COMPLETE);
        } else if (entry.thread().equals("Jepsen shutdown hook")) {
            facts.add(Fact.STOPPED);
            // The signal has reached the nodes too.
            isOver = true;
        }
        if (entry.logger().isEmpty()) {
            facts.add(Fact.OF_BENCH);
            if (ofEarlierBench.size() < MAX_FACTS) {
                ofEarlierBench.addAll(FormerWarnings.in(entry.thread(), message, entry.paragraph()));
            }
        }
        if (message.startsWith("Error!")
                && STDOUT_THREAD.matcher(entry.thread()).matches()) {
            if (!isOver && mutings.size() < MAX_FACTS) {
                // One thread reads a node's stdout during the whole test.
                mutings.computeIfAbsent(
                        entry.thread().split(" ", 2)[0],
                        node -> MutedNode.of(node, entry, linesBeforeErrors.getOrDefault(entry.thread(), "")));
            }
        } else if (entry.logger().equals("glomers.readers") && linesBeforeErrors.size() < MAX_FACTS) {
            linesBeforeErrors.put(entry.thread(), message);
        } else if (message.equals("Relative time begins now")) {
            facts.add(Fact.BEGUN);
            beganAt = Double.isNaN(beganAt) ? entry.seconds() : beganAt;
        } else if (entry.logger().equals("maelstrom.process")) {
            Matcher launching = LAUNCHING.matcher(message);
            program = launching.matches() ? Optional.of(launching.group(1)) : program;
        } else if (endsTheTest(entry)) {
            isOver = true;
            facts.remove(Fact.WAITING_FOR_NODES);
            if (entry.logger().equals("maelstrom.db")) {
                facts.add(Fact.WAITING_FOR_NODES);
            }
        } else if (message.equals("Shutting down Maelstrom network")) {
            facts.remove(Fact.WAITING_FOR_NODES);
        } else if (entry.logger().equals("jepsen.core") && message.equals("Analyzing...")) {
            facts.add(Fact.ANALYSING);
        } else if (!entry.more().isEmpty()
                && crashes.size() < MAX_FACTS
                && (message.equals("Test crashed!") || message.startsWith("Oh jeez, I'm sorry, Jepsen broke"))) {
            Crash crash = Crash.of(entry.more());
            crashes.putIfAbsent(crash.kind() + crash.node(), crash);
        }
    }

    /** Whether the test ends here. A node that then writes to one that has stopped is muted, which is no mistake. */
    private static boolean endsTheTest(LogEntry entry) {
        return switch (entry.logger()) {
            // Not "Tearing down DB" of jepsen.db, with which a test begins.
            case "maelstrom.db" -> entry.message().startsWith("Tearing down ");
            case "jepsen.core" -> entry.message().startsWith("Run complete");
            default -> false;
        };
    }

    boolean has(Fact fact) {
        return facts.contains(fact);
    }

    /** The nodes that Maelstrom ignores, in order. */
    List<MutedNode> mutings() {
        return List.copyOf(mutings.values());
    }

    List<Warning> warningsOfEarlierBench() {
        return ofEarlierBench;
    }

    /** Why the test ended early, crashed nodes first. */
    List<Crash> crashes() {
        return crashes.values().stream()
                .sorted(Comparator.comparing(crash -> crash.kind() != Crash.Kind.NODE_DIED))
                .toList();
    }

    /** Why the harness itself crashed, in its words. */
    Optional<String> reason() {
        return crashes.values().stream()
                .filter(crash -> crash.kind() == Crash.Kind.OTHER)
                .map(crash -> crash.found().get(0))
                .findFirst();
    }

    /** Why the harness could not go on, if no node was the cause: with a fix. */
    Optional<String> trouble() {
        return trouble;
    }

    /** The path of the nodes' program where Maelstrom ran. */
    Optional<String> program() {
        return program;
    }

    /** A time of the log in seconds since the test began; NaN if it is unknown. */
    double secondsOfTest(double seconds) {
        return seconds - beganAt;
    }

    /** The same in words: {@code " after 3.2 s"}, {@code " before the test began"}, or nothing. */
    String when(double seconds) {
        double of = secondsOfTest(seconds);
        if (Double.isNaN(seconds) || has(Fact.BEGUN) && Double.isNaN(of)) {
            return "";
        }
        return of >= 0 ? String.format(Locale.ROOT, " after %.1f s", of) : " before the test began";
    }

    /** Why the harness could not go on, and the fix, if this line of a log or of the console names them. */
    private static Optional<String> trouble(String line) {
        Matcher command = NO_COMMAND.matcher(line);
        if (command.matches()) {
            return Optional.of(missing(command.group(1)));
        }
        return OF_HARNESS.matcher(line).matches() ? MachineLimits.ofHarness(line) : Optional.empty();
    }

    /** For a program that the harness starts by its name. */
    static String missing(String tool) {
        return "The engine could not run " + tool + ", which it needs: install " + tool
                + " where the engine runs, and run the test again. No node is the cause.";
    }
}
