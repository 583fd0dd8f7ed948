package dev.glomers.bench.hunt.shrink;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultTrait;
import dev.glomers.bench.nemesis.point.AtPoint;
import dev.glomers.bench.nemesis.targeting.FaultTarget;
import dev.glomers.bench.scenario.Event;
import dev.glomers.bench.workload.generator.OpRule;
import dev.glomers.bench.workload.generator.Plan;
import dev.glomers.checkers.history.ClientAssignment;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.history.RepeatedReads;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The events of a run, with the times at which its ops began and ended in a trial, and the groups of events that only
 * make sense together. An event is named by its index.
 */
final class Timeline {
    /** This op tells a kafka client what to poll. Without it, polls return nothing. */
    private static final String ASSIGN = "assign";

    private static final long NANOS_PER_MILLI = 1_000_000;

    private final ScenarioRun run;
    private final List<Event> events;
    private final History history;
    private final int ending;

    /** The invocation of each op that has begun. */
    private final Map<Integer, Op> invocations = new TreeMap<>();

    /** When each fault that has waited for a point struck there. */
    private final Map<Integer, Long> injectionNanos = new TreeMap<>();

    private final Map<String, Long> fastestNanos = new TreeMap<>();
    private final List<List<Integer>> chains = new ArrayList<>();

    Timeline(ScenarioRun run, History history, OpRule rule, QuietEnding quietEnding) {
        this.run = run;
        this.events = run.scenario().events();
        this.history = history;
        this.ending = indexes()
                .filter(i -> i >= quietEnding.begin(events) || RepeatedReads.isFinal(event(i).extra()))
                .findFirst()
                .orElse(events.size());
        matchInvocations();
        matchInjections();
        findChains(rule);
    }

    /** Each client has begun its ops in the order of their events. */
    private void matchInvocations() {
        Map<Integer, Deque<Integer>> waiting = new TreeMap<>();
        indexes()
                .forEach(i -> waiting.computeIfAbsent(event(i).client(), client -> new ArrayDeque<>())
                        .add(i));
        ClientAssignment clients = run.plan().clients();
        for (Op op :
                history.clientOps().filter(op -> op.type() == OpType.INVOKE).toList()) {
            Deque<Integer> own = waiting.getOrDefault(clients.clientOf(op.process()), new ArrayDeque<>());
            if (!own.isEmpty() && event(own.getFirst()).f().equals(op.f())) {
                invocations.put(own.removeFirst(), op);
            }
            history.completion(op)
                    .filter(done -> done.type() == OpType.OK)
                    .ifPresent(done -> fastestNanos.merge(op.f(), done.timeNanos() - op.timeNanos(), Math::min));
        }
    }

    /** A fault that has not reached its point has no such op. */
    private void matchInjections() {
        List<Op> left = new ArrayList<>(history.nemesisOps());
        for (int i : indexes().filter(i -> event(i).point().isPresent()).toList()) {
            Event fault = event(i);
            AtPoint point = fault.point().orElseThrow();
            Period wait = new Period(fault.timeNanos(), fault.timeNanos() + point.waitNanos());
            left.stream()
                    .filter(op -> op.f().equals(fault.f()) && wait.overlaps(Period.at(op.timeNanos())))
                    .filter(op -> AtPoint.of(op.extra(), null)
                            .filter(reached -> reached.event().equals(point.event()))
                            .isPresent())
                    .findFirst()
                    .ifPresent(op -> {
                        left.remove(op);
                        injectionNanos.put(i, op.timeNanos());
                    });
        }
    }

    private void findChains(OpRule rule) {
        Map<Integer, List<Integer>> lastChains = new TreeMap<>();
        for (int i : indexes().filter(i -> !event(i).isFault()).toList()) {
            Event op = event(i);
            Plan plan = new Plan(Plan.Kind.OP, 0, OpType.INVOKE, op.client(), op.f(), op.value(), op.extra());
            List<Integer> chain = lastChains.get(op.client());
            if (chain == null || rule.problem(null, plan).isEmpty()) {
                chain = new ArrayList<>();
                chains.add(chain);
                lastChains.put(op.client(), chain);
            }
            chain.add(i);
        }
    }

    ScenarioRun run() {
        return run;
    }

    Stream<Integer> indexes() {
        return IntStream.range(0, events.size()).boxed();
    }

    Event event(int index) {
        return events.get(index);
    }

    List<Event> events(Collection<Integer> indexes) {
        return indexes.stream().distinct().sorted().map(this::event).toList();
    }

    /** Whether the event belongs to the final reads, which only let the checks see a failure. */
    boolean isOfEnding(int index) {
        return index >= ending;
    }

    /** From when a fault waited for its point until it struck, or when an op began and ended. */
    Period period(int index) {
        Op invocation = invocations.get(index);
        long nanos = event(index).timeNanos();
        return invocation == null ? new Period(nanos, injectionNanos.getOrDefault(index, nanos)) : period(invocation);
    }

    /** From the first of these events until the last one has ended. */
    Period period(List<Integer> indexes) {
        return indexes.stream().map(this::period).reduce(Period::with).orElseThrow();
    }

    /** @param op an invocation or a completion */
    Period period(Op op) {
        Op invocation = op.type() == OpType.INVOKE ? op : history.invocation(op).orElse(op);
        Op last = history.completion(invocation).orElse(history.ops().get(history.size() - 1));
        return new Period(invocation.timeNanos(), last.timeNanos());
    }

    /** How long this op takes if nothing delays it. */
    long fastestNanos(int index) {
        return fastestNanos.getOrDefault(event(index).f(), period(index).nanos());
    }

    /** When the system first served a request, or 0. */
    long firstSuccessNanos() {
        return history.clientOps()
                .filter(op -> op.type() == OpType.OK)
                .mapToLong(Op::timeNanos)
                .findFirst()
                .orElse(0);
    }

    /** Whether the op seems to be a read: its response has a value that its request left open. */
    boolean seemsToRead(int index) {
        Op invocation = invocations.get(index);
        Object value = event(index).value();
        boolean isOpen = value == null
                || value instanceof List<?> parts && parts.stream().anyMatch(Objects::isNull);
        return isOpen
                && invocation != null
                && history.completion(invocation)
                        .filter(done -> !Objects.equals(done.value(), value))
                        .isPresent();
    }

    /** Whether the event is an op that has begun, has not failed, and does not seem to be a read. */
    boolean mayHaveWritten(int index) {
        Op invocation = invocations.get(index);
        return invocation != null && history.end(invocation) != OpType.FAIL && !seemsToRead(index);
    }

    /** The event that began an op. A repeated final read has that of its first attempt. */
    Optional<Integer> indexOf(Op op) {
        Op invocation = op.type() == OpType.INVOKE ? op : history.invocation(op).orElse(op);
        int client = run.plan().clients().clientOf(op.process());
        return invocations.keySet().stream()
                .filter(i -> RepeatedReads.isRepetition(invocation)
                        ? isOfEnding(i) && event(i).isLike(invocation.f(), invocation.value(), client)
                        : Objects.requireNonNull(invocations.get(i)).index() == invocation.index())
                .findFirst();
    }

    /** The ops in groups that a client sends in one go, such as acquiring a lock and releasing it. */
    List<List<Integer>> chains() {
        return chains;
    }

    /** These ops with the rest of their chains, and with what kafka clients need to read anything. */
    SortedSet<Integer> withDependencies(Collection<Integer> ops) {
        SortedSet<Integer> all = new TreeSet<>(ops);
        chains.stream().filter(chain -> chain.stream().anyMatch(all::contains)).forEach(all::addAll);
        Map<Integer, Integer> lastAssigns = new TreeMap<>();
        for (int i = 0; i < events.size(); i++) {
            if (event(i).f().equals(ASSIGN)) {
                lastAssigns.put(event(i).client(), i);
            } else if (all.contains(i)) {
                Optional.ofNullable(lastAssigns.get(event(i).client())).ifPresent(all::add);
            }
        }
        return all;
    }

    /** Each fault as its beginning and the events that end it. Several faults can share an end. */
    List<List<Integer>> faults() {
        return indexes()
                .filter(i -> event(i).isFault())
                .flatMap(i -> Fault.begunBy(event(i).f()).map(fault -> withEnds(i, fault)).stream())
                .toList();
    }

    private List<Integer> withEnds(int begin, Fault fault) {
        List<Integer> all = new ArrayList<>(List.of(begin));
        Set<String> affected = new TreeSet<>(nodesOf(begin));
        for (int i = begin + 1; i < events.size() && !affected.isEmpty(); i++) {
            if (event(i).isOf(fault) && event(i).f().equals(fault.ends())) {
                Collection<String> freed = fault.has(FaultTrait.ENDS_BY_NODE) ? nodesOf(i) : List.copyOf(affected);
                if (affected.removeAll(freed)) {
                    all.add(i);
                }
            }
        }
        return all;
    }

    /** The node of an op, or those that a fault may affect. */
    List<String> nodesOf(int index) {
        Event event = event(index);
        if (!event.isFault()) {
            return List.of(run.plan().clients().nodeOfClient(event.client()));
        }
        return event.aim() instanceof FaultTarget.Nodes nodes
                ? nodes.ids()
                : run.plan().nodes();
    }

    /** These events, followed by events of the ending after the same rest as in this run. */
    List<Event> withEnding(List<Event> before, Collection<Integer> ofEnding) {
        List<Event> all = new ArrayList<>(before);
        List<Event> last = events(ofEnding);
        if (!last.isEmpty()) {
            long restNanos = event(ending).timeNanos()
                    - (ending == 0 ? 0 : event(ending - 1).timeNanos());
            long beginNanos = restNanos
                    + (before.isEmpty() ? 0 : before.get(before.size() - 1).timeNanos());
            long wholeNanos = -Math.floorDiv(-beginNanos, NANOS_PER_MILLI) * NANOS_PER_MILLI;
            last.forEach(
                    event -> all.add(event.at(event.timeNanos() - last.get(0).timeNanos() + wholeNanos)));
        }
        return all;
    }
}
