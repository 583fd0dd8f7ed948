package dev.glomers.bench.session;

import dev.glomers.bench.client.JsonEdn;
import dev.glomers.bench.client.ReportedLine;
import dev.glomers.bench.workload.ClientProgram;
import dev.glomers.bench.workload.generator.Interpreter;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.ClientAssignment;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.history.ProgramOps;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.wire.Json;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Writes the operations that one node of a client program reports into the history. Each thread that the program names
 * is a process of the history, and becomes a new one after an indeterminate operation, as in Jepsen.
 */
final class ReportedOps {
    /** A program can report without end while no virtual time passes. */
    private static final int MAX_OPERATIONS = 500_000;

    private static final Keyword ERROR = Keyword.of("error");

    private final String node;
    private final ClientProgram program;
    private final ClientAssignment clients;
    private final Interpreter history;

    /** The process of each thread, and the thread's open operation, by the thread's name. */
    private final Map<String, Integer> processes = new TreeMap<>();

    private final Map<String, Op> open = new LinkedHashMap<>();

    /** How many processes each lane of the pictures has had. */
    private final Map<Integer, Integer> usesOfLanes = new TreeMap<>();

    private int invoked;
    private int succeeded;
    private int succeededAtOnce;

    ReportedOps(String node, ClientProgram program, ClientAssignment clients, Interpreter history) {
        this.node = node;
        this.program = program;
        this.clients = clients;
        this.history = history;
    }

    /** Returns the mistake in the line, if it has one. Its cause is a clause that can follow the word "but". */
    Optional<Sentences> add(ReportedLine.Operation line, boolean isFinal) {
        return line.type() == OpType.INVOKE ? invoke(line, isFinal) : complete(line);
    }

    private Optional<Sentences> invoke(ReportedLine.Operation line, boolean isFinal) {
        String f = line.f().stringValue("");
        Op earlier = open.get(line.process());
        if (!program.operations().contains(f)) {
            return mistake(
                    "its f is " + Json.shown(line.f()),
                    "use one of " + String.join(", ", program.operations()) + ", or add it below operations");
        }
        if (earlier != null) {
            return mistake(
                    "the " + earlier.f() + " that its process invoked before has not completed",
                    "end each operation with ok, fail or info, and give each concurrent thread its own process");
        }
        if (line.key().isMissingNode() == program.isKeyed() || line.key().isNull()) {
            return program.isKeyed()
                    ? mistake("it has no key", "add the field key, or remove keyed from the workload")
                    : mistake("it has a key", "write keyed: true in the workload");
        }
        if (++invoked > MAX_OPERATIONS) {
            return mistake("it has already reported " + MAX_OPERATIONS + " operations", "sleep between two operations");
        }
        Map<Keyword, @Nullable Object> extra = entries();
        if (isFinal) {
            extra.put(Keyword.of("final?"), true);
        }
        int process = processes.computeIfAbsent(line.process(), first -> newProcess());
        Object value = value(JsonEdn.value(line.key()), line.value());
        open.put(line.process(), history.report(OpType.INVOKE, process, f, value, extra));
        return Optional.empty();
    }

    private Optional<Sentences> complete(ReportedLine.Operation line) {
        Op invocation = open.get(line.process());
        if (invocation == null) {
            return mistake(
                    "its process has no open operation",
                    "print a line with the type invoke and the same process before each request");
        }
        Object key = program.isKeyed() && invocation.value() instanceof List<?> pair ? pair.get(0) : null;
        boolean isOther = !line.f().isMissingNode() && !line.f().stringValue("").equals(invocation.f())
                || !line.key().isMissingNode() && (key == null || !key.equals(JsonEdn.value(line.key())));
        if (isOther) {
            return mistake(
                    "its process has invoked a " + invocation.f() + " with another f or key",
                    "give each concurrent thread its own process");
        }
        boolean hasResult = line.type() == OpType.OK && !line.value().isMissingNode();
        Object value = hasResult ? value(key, line.value()) : invocation.value();
        Op completion = end(line.process(), invocation, line.type(), value, JsonEdn.value(line.error()));
        if (line.type() == OpType.OK) {
            succeeded++;
            succeededAtOnce += completion.timeNanos() == invocation.timeNanos() ? 1 : 0;
        }
        return Optional.empty();
    }

    private Op end(String thread, Op invocation, OpType type, @Nullable Object value, @Nullable Object error) {
        Map<Keyword, @Nullable Object> extra = new LinkedHashMap<>(invocation.extra());
        if (error != null) {
            extra.put(ERROR, error);
        }
        open.remove(thread);
        if (type == OpType.INFO) {
            processes.remove(thread);
        }
        return history.report(type, invocation.process(), invocation.f(), value, extra);
    }

    /** Makes all open operations indeterminate. The threads of a later life are new processes. */
    void abandonAll(String why) {
        for (Map.Entry<String, Op> each : new ArrayList<>(open.entrySet())) {
            Op invocation = each.getValue();
            end(each.getKey(), invocation, OpType.INFO, invocation.value(), why);
        }
        processes.clear();
    }

    /** @param output the program's last lines; empty unless it has failed */
    void addExit(Object status, List<String> output) {
        int process = newProcess();
        Map<Keyword, @Nullable Object> extra = entries();
        history.report(OpType.INVOKE, process, ProgramOps.EXIT, null, extra);
        if (!output.isEmpty()) {
            extra.put(ProgramOps.OUTPUT, output);
        }
        history.report(OpType.OK, process, ProgramOps.EXIT, status, extra);
    }

    /**
     * Whether nine in ten successful operations have taken no time. A request over the network always takes some, so
     * the lines of such a program have not arrived when its operations happened.
     */
    boolean areMostInstant() {
        return succeededAtOnce * 10L > succeeded * 9L;
    }

    /** Takes a lane without an open operation if there is one, and preferably one that no other thread uses. */
    private int newProcess() {
        Comparator<Integer> freeFirst = Comparator.comparing(
                lane -> open.values().stream().anyMatch(op -> clients.clientOf(op.process()) == lane));
        Comparator<Integer> unownedFirst = Comparator.comparing(lane -> processes.values().stream()
                .limit(clients.concurrency())
                .anyMatch(process -> clients.clientOf(process) == lane));
        int lane = Collections.min(clients.clientsOf(node), freeFirst.thenComparing(unownedFirst));
        return lane + (usesOfLanes.merge(lane, 1, Integer::sum) - 1) * clients.concurrency();
    }

    private Map<Keyword, @Nullable Object> entries() {
        Map<Keyword, @Nullable Object> extra = new LinkedHashMap<>();
        extra.put(ProgramOps.NODE, node);
        return extra;
    }

    private @Nullable Object value(@Nullable Object key, JsonNode json) {
        Object value = JsonEdn.value(json);
        return program.isKeyed() ? Collections.unmodifiableList(Arrays.asList(key, value)) : value;
    }

    private static Optional<Sentences> mistake(String cause, String fix) {
        return Optional.of(new Sentences(cause, fix));
    }
}
