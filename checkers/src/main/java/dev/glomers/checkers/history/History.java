package dev.glomers.checkers.history;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The ops of a test, in order. Immutable. */
public final class History implements Iterable<Op> {
    private static final int NONE = -1;
    private static final Keyword NODE = Keyword.of("node");

    private final List<Op> ops;
    private final Set<String> functions = new LinkedHashSet<>();
    private final List<Op> nemesisOps = new ArrayList<>();
    private @Nullable String error;
    private boolean hasInvocations;
    private @Nullable ClientAssignment clients;

    /** The functions of the nemesis that begin and end faults which are known to have met nothing. */
    private List<String> harmlessFunctions = List.of();
    /** For each op of a client, the index of the op that begins or ends it; or NONE. */
    private final int[] counterparts;

    /** @throws IllegalArgumentException if an op's index is not its position in the list */
    public History(List<Op> ops) {
        this.ops = ops instanceof PackedOps ? ops : List.copyOf(ops);
        counterparts = new int[ops.size()];
        Arrays.fill(counterparts, NONE);
        Map<Integer, Op> running = new LinkedHashMap<>();
        for (int i = 0; i < this.ops.size(); i++) {
            Op op = this.ops.get(i);
            if (op.index() != i) {
                throw new IllegalArgumentException(
                        "expected the op at position " + i + " to have that index, found " + op);
            }
            if (op.isClient()) {
                functions.add(op.f());
                match(op, running);
            } else {
                nemesisOps.add(op);
            }
        }
    }

    /**
     * A history of some of the ops of another one. They get new indices, but results and files show those of the whole
     * history.
     */
    public static History part(Collection<Op> some) {
        List<Op> ops = new ArrayList<>();
        for (Op op : some) {
            Map<Keyword, @Nullable Object> extra = new LinkedHashMap<>(Map.of(OpEdn.INDEX, (long) op.index()));
            extra.putAll(op.extra());
            ops.add(new Op(ops.size(), op.timeNanos(), op.type(), op.process(), op.f(), op.value(), extra));
        }
        return new History(ops);
    }

    private History(History same, @Nullable ClientAssignment clients) {
        this.ops = same.ops;
        this.counterparts = same.counterparts;
        this.functions.addAll(same.functions);
        this.nemesisOps.addAll(same.nemesisOps);
        this.error = same.error;
        this.hasInvocations = same.hasInvocations;
        this.clients = clients;
        this.harmlessFunctions = same.harmlessFunctions;
    }

    /** The same ops, with the node of each client, so that explanations can name it. */
    public History withClients(ClientAssignment assignment) {
        return new History(this, assignment.nodes().isEmpty() ? null : assignment);
    }

    /** The same ops, with the clients and the harmless faults of the history from which they were derived. */
    public History withClientsOf(History original) {
        return (original.clients == null ? this : new History(this, original.clients))
                .withHarmlessFaults(original.harmlessFunctions);
    }

    /**
     * The same ops, with the knowledge that some faults met no message and no request. These faults then explain and excuse nothing.
     *
     * @param functions those of the nemesis that begin and end these faults
     */
    public History withHarmlessFaults(List<String> functions) {
        if (functions.isEmpty()) {
            return this;
        }
        History marked = new History(this, clients);
        marked.harmlessFunctions = List.copyOf(functions);
        return marked;
    }

    /** Whether this op begins or ends a fault that is known to have met nothing. */
    public boolean isOfHarmlessFault(Op op) {
        return !op.isClient() && harmlessFunctions.contains(op.f());
    }

    /** Whether any fault may have affected the test. */
    public boolean hasEffectiveFaults() {
        return !nemesisOps.stream().allMatch(this::isOfHarmlessFault);
    }

    /** The node to which a client sent an op, if the clients are known or the op has a {@code :node}, as in Jepsen. */
    public Optional<String> node(Op op) {
        if (op.extra().get(NODE) instanceof String node) {
            return Optional.of(node);
        }
        return Optional.ofNullable(clients).map(known -> known.nodeOfProcess(op.process()));
    }

    private void match(Op op, Map<Integer, Op> running) {
        if (op.type() == OpType.INVOKE) {
            hasInvocations = true;
            Op before = running.put(op.process(), op);
            if (before != null) {
                String end = " to end its op at index " + before.shownIndex() + " before it begins another";
                note("process " + op.shownProcess() + end, op);
            }
            return;
        }
        Op invocation = running.remove(op.process());
        if (invocation == null) {
            note("an invocation of process " + op.shownProcess() + " before its completion", op);
            return;
        }
        counterparts[op.index()] = invocation.index();
        counterparts[invocation.index()] = op.index();
        if (!invocation.f().equals(op.f())) {
            String begun = "the :" + invocation.f() + " that process " + op.shownProcess() + " invoked at index ";
            note("a completion of " + begun + invocation.shownIndex(), op);
        }
    }

    private void note(String expected, Op found) {
        if (error == null) {
            error = "expected " + expected + ", found " + Edn.write(OpEdn.toMap(found));
        }
    }

    /**
     * Checks that each process of a client completes an op before it invokes the next, and that each completion has an
     * invocation of the same function.
     *
     * @throws IllegalStateException if not; the message names the first wrong op
     */
    public void requirePairs() {
        if (error != null) {
            throw new IllegalStateException(
                    hasInvocations
                            ? error
                            : "expected an invocation before each completion, since this check needs to know when"
                                    + " each op began, found only completions");
        }
    }

    /** Whether any op of a client has a time. Those in a log have none. */
    public boolean hasTimes() {
        return clientOps().anyMatch(op -> op.timeNanos() != Op.NO_TIME);
    }

    /** Whether clients have ops, and none of these is an invocation. */
    public boolean hasOnlyCompletions() {
        return !hasInvocations && !functions.isEmpty();
    }

    /** The same ops, for a checker that needs no invocations: {@link #requirePairs} accepts them. */
    public History withoutRequiredPairs() {
        History same = new History(ops);
        same.error = null;
        return same;
    }

    public List<Op> ops() {
        return ops;
    }

    public Stream<Op> clientOps() {
        return nemesisOps.isEmpty() ? ops.stream() : ops.stream().filter(Op::isClient);
    }

    public List<Op> nemesisOps() {
        return Collections.unmodifiableList(nemesisOps);
    }

    /** Whether a client has an op of this function, such as {@code read}. */
    public boolean has(String f) {
        return functions.contains(f);
    }

    /** The completion of a client's invocation, if there is one. */
    public Optional<Op> completion(Op invocation) {
        return counterpart(invocation);
    }

    public Optional<Op> invocation(Op completion) {
        return counterpart(completion);
    }

    /** How a client's invocation ended. {@code INFO} if there is no completion. */
    public OpType end(Op invocation) {
        return counterpart(invocation).map(Op::type).orElse(OpType.INFO);
    }

    /** The index at which a client's op began: that of its invocation, or its own if there is none. */
    public int began(Op completion) {
        return counterpart(completion).orElse(completion).index();
    }

    private Optional<Op> counterpart(Op op) {
        int other = counterparts[op.index()];
        return other == NONE ? Optional.empty() : Optional.of(ops.get(other));
    }

    public int size() {
        return ops.size();
    }

    @Override
    public Iterator<Op> iterator() {
        return ops.iterator();
    }
}
