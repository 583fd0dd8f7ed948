package dev.glomers.bench.serial;

import dev.glomers.bench.workload.RoundClient;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Completion;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.serial.Pair;
import dev.glomers.checkers.serial.Round;
import dev.glomers.checkers.serial.RoundOps;
import dev.glomers.checkers.serial.RoundPlan;
import dev.glomers.checkers.serial.Side;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sends the requests of one round, and keeps its variables. The caller decides when the pair and the reads are sent. */
final class RoundRun {
    /** The time in which the jobs of the set-up can end. */
    private static final long SETUP_PAUSE_NANOS = Duration.ofMillis(1200).toNanos();

    private static final long RETRY_PAUSE_NANOS = Duration.ofMillis(500).toNanos();

    /** With these, servers answer a client whose session has ended. */
    private static final List<Integer> LOGGED_OUT = List.of(302, 303, 401, 403, 419);

    private final Rounds test;
    private final Actors actors;
    private final long number;
    private final RoundPlan plan;
    private final List<String> reads;
    private final List<Op> completions = new ArrayList<>();
    private final Map<String, @Nullable Object> baselines = new TreeMap<>();
    private final Map<Side, RoundClient.Values> values = new EnumMap<>(Side.class);
    private final Map<Side, RoundClient.Call> calls = new EnumMap<>(Side.class);
    private final Map<Keyword, @Nullable Object> forNextOp = new LinkedHashMap<>();
    private final Scope shared = new Scope("", new TreeMap<>(), List.of());
    private Scope ofB = shared;
    private long readings;

    /**
     * Variables with which requests can be sent.
     *
     * @param owner as {@link RoundOps#OF}
     * @param own the requests whose results differ from those that the pair shares
     */
    private record Scope(String owner, Map<String, @Nullable Object> variables, List<String> own) {}

    RoundRun(Rounds test, long number, RoundPlan plan, List<String> reads) {
        this.test = test;
        this.actors = test.actors;
        this.number = number;
        this.plan = plan;
        this.reads = reads;
        forNextOp.put(RoundOps.PLAN, plan.toEdn());
    }

    /** The round so far. */
    Round round() {
        return Round.of(plan, completions);
    }

    void setUp() throws InterruptedException, UntriedException {
        readBaselines();
        Pair pair = plan.pair();
        List<String> setUp = test.graph.setUpOf(pair.requests());
        for (String request : setUp) {
            create(request, request, shared);
            readBaselinesAfter(request);
        }
        if (!pair.own().isEmpty()) {
            ofB = new Scope(
                    "B's " + pair.own(),
                    new TreeMap<>(shared.variables),
                    test.graph.ownSetUpOf(pair.request(Side.B), pair.own()));
            for (String request : ofB.own) {
                create(request, "B's " + request, ofB);
            }
        }
        actors.sleep(setUp.isEmpty() ? 0 : SETUP_PAUSE_NANOS);
        RoundClient.Values first = test.newValues(1);
        values.put(Side.A, first);
        values.put(Side.B, pair.hasEqualValues() ? first : test.newValues(2));
    }

    private boolean readsSharedData(String read) {
        return test.graph.get(read).needs().isEmpty();
    }

    private void readBaselines() throws InterruptedException {
        for (String read : reads) {
            if (readsSharedData(read) && !test.lastShared.containsKey(read)) {
                inSession(() -> startRead(Side.A, read, shared, Map.of()));
            }
        }
        baselines.putAll(test.lastShared);
        test.lastShared.clear();
    }

    /** A list that needs only the round's user, in a header or a cookie, may well have the items of all rounds. */
    private void readBaselinesAfter(String request) throws InterruptedException {
        for (String read : reads) {
            RoundClient.Outline outline = test.graph.get(read);
            if (outline.hasFixedUrl() && outline.needs().contains(request) && applies(read, shared)) {
                RoundClient.Call call =
                        actors.sender(Side.A).prepare(read, new RoundClient.Values(number, 0), shared.variables);
                actors.await(start(Side.A, read, call, Map.of(), result -> asBaseline(read, result), op -> {}));
            }
        }
    }

    private Completion asBaseline(String read, Completion result) {
        baselines.put(read, withoutMarkup(result).value());
        return new Completion(result.type(), null, result.extra());
    }

    private void create(String request, String resource, Scope scope) throws InterruptedException, UntriedException {
        RoundClient.Values fresh = test.newValues(0);
        Deque<RoundClient.Call> attempts = new ArrayDeque<>();
        Op completion = inSession(() -> {
            attempts.push(actors.sender(Side.A).prepare(request, fresh, scope.variables));
            return start(
                    Side.A,
                    request,
                    attempts.element(),
                    Map.of(RoundOps.SETUP, resource),
                    RoundRun::withoutMarkup,
                    op -> {});
        });
        if (attempts.element().captured().isEmpty()) {
            throw new UntriedException(request + " failed in the set-up: " + Actors.errorIn(completion.extra()));
        }
        scope.variables.putAll(attempts.element().captured());
    }

    /** Runs an op, and once more after a new login if the session seems to have ended. */
    private Op inSession(Supplier<Actors.Pending> op) throws InterruptedException {
        Op first = actors.await(op.get());
        int status = RoundOps.status(first);
        boolean seemsLoggedOut = first.type() != OpType.OK
                && LOGGED_OUT.contains(status)
                && (status == 401 || test.working.contains(first.f()));
        return seemsLoggedOut && actors.renewSession() ? actors.await(op.get()) : first;
    }

    /** Begins a request of the pair. */
    Actors.Pending start(Side side, Consumer<Op> done) {
        String request = plan.pair().request(side);
        Map<Keyword, Object> entries = new LinkedHashMap<>(Map.of(RoundOps.SIDE, side.name()));
        if (!calls.isEmpty() && completions.stream().noneMatch(op -> op.isMarked(RoundOps.SIDE))) {
            entries.put(RoundOps.OVERLAPS, true);
        }
        RoundClient.Call call =
                actors.sender(side).prepare(request, Objects.requireNonNull(values.get(side)), scopeOf(side).variables);
        calls.put(side, call);
        return start(side, request, call, entries, RoundRun::withoutMarkup, done);
    }

    /** Sends a request of the pair while no other one runs. */
    Op send(Side side) throws InterruptedException {
        return inSession(() -> start(side, op -> {}));
    }

    private Scope scopeOf(Side side) {
        return side == Side.A ? shared : ofB;
    }

    void addSteps(Steps steps) {
        forNextOp.put(RoundOps.STEPS, steps.lines());
    }

    /** Says that the next reads come after all the time that the system gets. */
    void markSettled() {
        forNextOp.put(RoundOps.SETTLED, true);
    }

    /** Sends the reads, which gives the round another outcome. */
    void read() throws InterruptedException {
        for (Supplier<Actors.Pending> read : reads(Side.A, Map.of(RoundOps.READING, readings++))) {
            inSession(read);
        }
    }

    /** Sends reads that are no outcome, and repeats those that the system does not serve. */
    void readUnjudged(int maxRetries) throws InterruptedException {
        int retries = maxRetries;
        for (Supplier<Actors.Pending> read : reads(Side.A, Map.of())) {
            while (isUnserved(inSession(read)) && retries-- > 0) {
                actors.sleep(RETRY_PAUSE_NANOS);
            }
        }
    }

    private static boolean isUnserved(Op read) {
        return RoundOps.status(read) == RoundOps.NO_RESPONSE || RoundOps.status(read) >= 500;
    }

    /** What begins each read for which the round has the variables. */
    List<Supplier<Actors.Pending>> reads(Side client, Map<Keyword, Object> entries) {
        List<Scope> scopes = new ArrayList<>(Stream.of(shared, ofB).distinct().toList());
        calls.forEach((side, call) -> {
            if (!call.captured().isEmpty()) {
                Map<String, @Nullable Object> variables = new TreeMap<>(scopeOf(side).variables);
                String request = plan.pair().request(side);
                // The children of the set-up's resource do not belong to the new one.
                variables
                        .keySet()
                        .removeIf(name -> test.graph.requests().containsKey(name)
                                && test.graph.setUpOf(List.of(name)).contains(request));
                variables.putAll(call.captured());
                scopes.add(new Scope(side.name(), variables, List.of(request)));
            }
        });
        List<Supplier<Actors.Pending>> all = new ArrayList<>();
        for (Scope scope : scopes) {
            reads.stream()
                    .filter(read -> applies(read, scope))
                    .forEach(read -> all.add(() -> startRead(client, read, scope, entries)));
        }
        return all;
    }

    private boolean applies(String read, Scope scope) {
        List<String> needs = test.graph.get(read).needs();
        return scope.variables.keySet().containsAll(needs)
                && (scope.own.isEmpty() || !Collections.disjoint(needs, scope.own))
                && (!readsSharedData(read) || baselines.containsKey(read));
    }

    private Actors.Pending startRead(Side client, String read, Scope scope, Map<Keyword, Object> common) {
        Map<Keyword, Object> entries = new LinkedHashMap<>(common);
        if (!scope.owner.isEmpty()) {
            entries.put(RoundOps.OF, scope.owner);
        }
        RoundClient.Call call = actors.sender(client).prepare(read, new RoundClient.Values(number, 0), scope.variables);
        return start(client, read, call, entries, result -> ofThisRound(read, withoutMarkup(result)), op -> {});
    }

    /** A list that all rounds add to would otherwise fill the history. */
    private Completion ofThisRound(String read, Completion result) {
        test.noteLength(read, result.value());
        if (!readsSharedData(read)) {
            return new Completion(
                    result.type(),
                    ReadResults.withChangedItemsSince(baselines.get(read), result.value()),
                    result.extra());
        }
        if (result.type() != OpType.OK) {
            test.lastShared.remove(read);
            return result;
        }
        test.lastShared.put(read, result.value());
        Object changes = baselines.containsKey(read) ? ReadResults.since(baselines.get(read), result.value()) : null;
        return new Completion(OpType.OK, changes, result.extra());
    }

    private static Completion withoutMarkup(Completion result) {
        return new Completion(result.type(), ReadResults.withoutMarkup(result.value()), result.extra());
    }

    private Actors.Pending start(
            Side client,
            String request,
            RoundClient.Call call,
            Map<Keyword, Object> own,
            UnaryOperator<Completion> view,
            Consumer<Op> done) {
        RoundClient.Outline outline = test.graph.get(request);
        Map<Keyword, @Nullable Object> entries = new LinkedHashMap<>(Map.of(RoundOps.ROUND, number));
        entries.putAll(own);
        if (!outline.isRead() && !call.uniqueTexts().isEmpty()) {
            entries.put(RoundOps.UNIQUE, call.uniqueTexts());
        }
        entries.putAll(forNextOp);
        forNextOp.clear();
        return actors.start(client, outline, call, entries, view, completion -> {
            completions.add(completion);
            if (completion.type() == OpType.OK) {
                test.working.add(request);
            }
            done.accept(completion);
        });
    }
}
