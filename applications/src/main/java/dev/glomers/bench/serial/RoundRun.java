package dev.glomers.bench.serial;

import dev.glomers.bench.workload.RoundClient;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Completion;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.serial.Outcome;
import dev.glomers.checkers.serial.Pair;
import dev.glomers.checkers.serial.Round;
import dev.glomers.checkers.serial.RoundOps;
import dev.glomers.checkers.serial.RoundPlan;
import dev.glomers.checkers.serial.Side;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sends the requests of one round, and keeps its variables. The caller decides when the pair and the reads are sent. */
final class RoundRun {
    /** The time in which the jobs of the set-up can end. */
    private static final long SETUP_PAUSE_NANOS = Duration.ofMillis(1200).toNanos();

    private static final long RETRY_PAUSE_NANOS = Duration.ofMillis(500).toNanos();

    /** After a crash, each stale connection of a pool can fail one request. */
    static final int RETRIES_AFTER_CRASH = 40;

    private static final int RETRIES_OF_BASELINE = 2;

    private final Rounds test;
    private final Actors actors;
    private final long number;
    private final RoundPlan plan;
    private final List<String> reads;
    private final List<Op> completions = new ArrayList<>();
    private final Map<String, @Nullable Object> baselines = new TreeMap<>();
    private final Map<Side, RoundClient.Values> values = new EnumMap<>(Side.class);
    private final Map<Side, RoundClient.Call> calls = new EnumMap<>(Side.class);
    private final Map<String, RoundClient.Values> valuesOfSetUp = new LinkedHashMap<>();
    private Scope shared = new Scope("", new TreeMap<>(), List.of());
    private Scope ofB = shared;
    private long readings;
    private boolean hasBegun;
    private Runnable restoreCookies = () -> {};

    /** What the latest {@link #revisit} has shown. */
    private Optional<Outcome> revisited = Optional.empty();

    /** Sends reads, and tells whether their results are as they should be. */
    interface Probe {
        boolean succeeds() throws InterruptedException;
    }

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
    }

    long number() {
        return number;
    }

    RoundPlan plan() {
        return plan;
    }

    List<String> reads() {
        return reads;
    }

    List<Op> completions() {
        return Collections.unmodifiableList(completions);
    }

    /** What its resources looked like when they were last read. */
    Outcome lastSeen() {
        return revisited.orElseGet(() -> round().last());
    }

    /**
     * Reads its resources again as its user. The ops form a new round, so that this one is judged as before.
     *
     * @param isRight tells whether the results need no attempt with a new session
     */
    RoundRun revisit(List<String> wanted, Predicate<Outcome> isRight) throws InterruptedException {
        RoundRun visit = test.newRevisit(this, wanted);
        visit.shared = shared;
        visit.ofB = ofB;
        visit.calls.putAll(calls);
        visit.valuesOfSetUp.putAll(valuesOfSetUp);
        visit.baselines.putAll(baselines);
        Probe findsData = () -> {
            List<Op> results = visit.sendAll(visit.reads(Side.A, Map.of()), RETRIES_OF_BASELINE);
            revisited = Optional.of(round().shownBy(results));
            return results.stream().noneMatch(this::mayLackSession) && isRight.test(lastSeen());
        };

        Runnable restoreCurrent = actors.sender(Side.A).saveCookies();
        int repetitions = actors.repetitions();
        boolean mayHaveUser = valuesOfSetUp.keySet().stream().anyMatch(this::mayBeLogin);
        if (mayHaveUser) {
            restoreCookies.run();
        }
        if (!findsData.succeeds()) {
            visit.renewSession(findsData);
            test.lastShared.clear();
        }
        if (mayHaveUser) {
            restoreCookies = actors.sender(Side.A).saveCookies();
            restoreCurrent.run();
            if (actors.repetitions() > repetitions) {
                // The workload's own login has run with the old cookies, and may have ended the current session.
                actors.logIn();
            }
        }
        return visit;
    }

    /** The round so far. */
    Round round() {
        return Round.of(plan, completions);
    }

    /** Returns the request that has failed, if any. */
    Optional<Op> setUp() throws InterruptedException {
        readBaselines();
        Pair pair = plan.pair();
        List<String> setUp = test.graph.setUpOf(pair.requests());
        for (String request : setUp) {
            if (!create(request, request, shared)) {
                return Optional.of(lastOp());
            }
            readBaselinesAfter(request);
        }
        if (!pair.own().isEmpty()) {
            ofB = new Scope(
                    "B's " + pair.own(),
                    new TreeMap<>(shared.variables),
                    test.graph.ownSetUpOf(pair.request(Side.B), pair.own()));
            for (String request : ofB.own) {
                if (!create(request, "B's " + request, ofB)) {
                    return Optional.of(lastOp());
                }
            }
        }
        actors.sleep(setUp.isEmpty() ? 0 : SETUP_PAUSE_NANOS);
        RoundClient.Values first = test.newValues(1);
        values.put(Side.A, first);
        values.put(Side.B, pair.hasEqualValues() ? first : test.newValues(2));
        return Optional.empty();
    }

    Op lastOp() {
        return completions.get(completions.size() - 1);
    }

    /** Whether the round is compared with other rounds, and not with its own earlier reads. */
    private boolean needsBaselines() {
        return plan.mode() != RoundPlan.Mode.SURVIVAL && plan.mode() != RoundPlan.Mode.WAIT;
    }

    private boolean readsSharedData(String read) {
        return test.graph.get(read).needs().isEmpty();
    }

    private void readBaselines() throws InterruptedException {
        if (!needsBaselines()) {
            test.lastShared.clear();
            return;
        }
        if (plan.pair().isLate()
                && reads.stream().anyMatch(read -> readsSharedData(read) && !test.lastShared.containsKey(read))) {
            actors.sleep(test.patienceNanos());
        }
        for (String read : reads) {
            if (readsSharedData(read) && !test.lastShared.containsKey(read)) {
                sendAll(List.of(() -> startRead(Side.A, read, shared, Map.of())), RETRIES_OF_BASELINE);
            }
        }
        baselines.putAll(test.lastShared);
        test.lastShared.clear();
    }

    /** A list that needs only the round's user, in a header or a cookie, may well have the items of all rounds. */
    private void readBaselinesAfter(String request) throws InterruptedException {
        for (String read : reads) {
            RoundClient.Outline outline = test.graph.get(read);
            if (needsBaselines()
                    && outline.hasFixedUrl()
                    && outline.needs().contains(request)
                    && applies(read, shared)) {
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

    /** Returns whether the request has succeeded. */
    private boolean create(String request, String resource, Scope scope) throws InterruptedException {
        RoundClient.Values fresh = test.newValues(0);
        valuesOfSetUp.putIfAbsent(request, fresh);
        RoundClient.Call call = actors.sender(Side.A).prepare(request, fresh, scope.variables);
        actors.await(start(Side.A, request, call, Map.of(RoundOps.SETUP, resource), RoundRun::withoutMarkup, op -> {}));
        test.ids.pathIn(request).ifPresent(path -> annotate(RoundOps.ID, path));
        scope.variables.putAll(call.captured());
        return !call.captured().isEmpty();
    }

    /**
     * Gets the round's own user a new session after a restart. Nothing says which request of the set-up is the login, so
     * this sends those again that could be one, until the probe succeeds. Returns whether it has.
     */
    boolean renewSession(Probe probe) throws InterruptedException {
        for (Map.Entry<String, RoundClient.Values> sent : valuesOfSetUp.entrySet()) {
            RoundClient.Outline request = test.graph.get(sent.getKey());
            if (mayBeLogin(request.name())) {
                RoundClient.Call call =
                        actors.sender(Side.A).prepare(request.name(), sent.getValue(), shared.variables);
                actors.await(start(Side.A, request.name(), call, Map.of(), RoundRun::withoutMarkup, op -> {}));
                Map<String, @Nullable Object> renewed = new TreeMap<>(shared.variables);
                renewed.putAll(call.captured());
                // A login changes headers and cookies, but the reads must still address the same resources.
                if (!call.captured().isEmpty() && addresses(renewed).equals(addresses(shared.variables))) {
                    shared.variables.putAll(renewed);
                    if (!ofB.own.contains(request.name())) {
                        ofB.variables.putAll(call.captured());
                    }
                    if (probe.succeeds()) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    private boolean mayBeLogin(String name) {
        RoundClient.Outline request = test.graph.get(name);
        return request.hasFixedUrl()
                && (request.weight() == 0
                        || request.isRead()
                        || test.volatileRequests().contains(name));
    }

    private List<String> addresses(Map<String, @Nullable Object> variables) {
        Map<String, @Nullable Object> all = new TreeMap<>(variables);
        calls.values().forEach(call -> all.putAll(call.captured()));
        return reads.stream()
                .filter(read -> all.keySet().containsAll(test.graph.get(read).needs()))
                .map(read -> actors.sender(Side.A)
                        .prepare(read, new RoundClient.Values(number, 0), all)
                        .summary())
                .toList();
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
        return actors.await(start(side, op -> {}));
    }

    /** The text of a request of the pair that has been sent. */
    String textOf(Side side) {
        return Objects.requireNonNull(calls.get(side)).summary();
    }

    /** Sends a request of the pair once more after the reads, to the same resources but with new values. */
    Op followUp(Side side) throws InterruptedException {
        String request = plan.pair().request(side);
        RoundClient.Call call = actors.sender(Side.A).prepare(request, test.newValues(0), scopeOf(side).variables);
        test.lastShared.clear();
        return actors.await(
                start(Side.A, request, call, Map.of(RoundOps.FOLLOW_UP, true), RoundRun::withoutMarkup, op -> {}));
    }

    boolean hasFollowUp() {
        return completions.stream().anyMatch(op -> op.isMarked(RoundOps.FOLLOW_UP));
    }

    int countOps() {
        return completions.size();
    }

    private Scope scopeOf(Side side) {
        return side == Side.A ? shared : ofB;
    }

    /** Records something about the whole round, which must have an op. */
    void annotate(Keyword key, Object value) {
        annotate(lastOp(), key, value);
    }

    void annotate(Op completion, Keyword key, Object value) {
        completions.set(completions.lastIndexOf(completion), actors.annotate(completion, key, value));
    }

    /** Stops watching the traffic, and records what the databases have committed meanwhile. */
    void endWatch() {
        test.points.stopWatching();
        Map<String, Long> rows = new TreeMap<>();
        test.points
                .effects()
                .forEach(effect -> rows.merge(effect.kind() + " " + effect.target(), effect.rows(), Long::sum));
        if (!rows.isEmpty() && !calls.isEmpty()) {
            annotate(RoundOps.EFFECTS, rows);
        }
    }

    /** Sends the reads, which gives the round another outcome. */
    void read() throws InterruptedException {
        read(0);
    }

    void read(int maxRetries) throws InterruptedException {
        if (plan.pair().isLate() && readings == 0) {
            readAfterWait();
        } else {
            sendAll(reads(Side.A, Map.of(RoundOps.READING, readings++)), maxRetries);
        }
        restoreCookies = actors.sender(Side.A).saveCookies();
    }

    /**
     * Reads after a wait that may have outlasted the session of the round's user. Reads that succeed after a new login take
     * the place of the refused ones. Returns the refusal, if there was one.
     */
    Optional<Op> readAfterWait() throws InterruptedException {
        if (plan.pair().isLate() && readings == 0) {
            actors.sleep(test.patienceNanos());
        }
        Map<Keyword, Object> entries = Map.of(RoundOps.READING, readings++);
        Optional<Op> refusal = sendAll(reads(Side.A, entries), 0).stream()
                .filter(this::mayLackSession)
                .findFirst();
        if (refusal.isPresent() && renewSession(() -> isServedAgain(refusal.get()))) {
            sendAll(reads(Side.A, entries), 0);
        }
        return refusal;
    }

    /** Whether a request is turned away that was not when the round first sent it. */
    boolean mayLackSession(Op op) {
        return RoundOps.isDenial(RoundOps.status(op))
                && op.type() != OpType.OK
                && test.working.contains(op.f())
                && earlier(op).limit(1).noneMatch(first -> RoundOps.status(first) == RoundOps.status(op));
    }

    private Stream<Op> earlier(Op op) {
        return completions.stream().filter(each -> each.index() < op.index() && isSameRequest(each, op));
    }

    private static boolean isSameRequest(Op one, Op other) {
        return one.f().equals(other.f())
                && one.isMarked(RoundOps.FOLLOW_UP) == other.isMarked(RoundOps.FOLLOW_UP)
                && Objects.equals(one.extra().get(RoundOps.OF), other.extra().get(RoundOps.OF));
    }

    /** A login that makes a new user may get a 404 for the old user's resource. */
    private boolean isServedAgain(Op refusal) throws InterruptedException {
        boolean wasFound = earlier(refusal).anyMatch(each -> each.type() == OpType.OK);
        return sendAll(reads(Side.A, Map.of()), 0).stream()
                .filter(read -> isSameRequest(read, refusal))
                .allMatch(read -> read.type() == OpType.OK || !wasFound && RoundOps.isAbsence(RoundOps.status(read)));
    }

    /** Sends the write again in place of reads, unless the system has accepted such a repetition already. */
    void repeatAsRead(int maxRetries) throws InterruptedException {
        if (completions.stream().anyMatch(op -> op.isMarked(RoundOps.READING) && op.type() == OpType.OK)) {
            return;
        }
        String write = plan.pair().request(Side.A);
        Map<Keyword, Object> entries = new LinkedHashMap<>(Map.of(RoundOps.READING, readings++));
        entries.put(RoundOps.OF, RoundOps.REPETITION);
        RoundClient.Call call =
                actors.sender(Side.A).prepare(write, Objects.requireNonNull(values.get(Side.A)), shared.variables);
        sendAll(List.of(() -> start(Side.A, write, call, entries, RoundRun::withoutMarkup, op -> {})), maxRetries);
    }

    /** Sends reads that are none of the round's outcomes. */
    Outcome readUnjudged(int maxRetries) throws InterruptedException {
        return round().shownBy(sendAll(reads(Side.A, Map.of()), maxRetries));
    }

    /** Sends the requests one after the other, and repeats those that meet an outage. */
    private List<Op> sendAll(List<Supplier<Actors.Pending>> requests, int maxRetries) throws InterruptedException {
        List<Op> results = new ArrayList<>();
        int retries = maxRetries;
        for (Supplier<Actors.Pending> request : requests) {
            Op result = actors.await(request.get());
            while (RoundOps.isOutage(RoundOps.status(result)) && retries-- > 0) {
                actors.sleep(RETRY_PAUSE_NANOS);
                result = actors.await(request.get());
            }
            results.add(result);
        }
        return results;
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
                && (scope.own.isEmpty() || !Collections.disjoint(needs, scope.own) && !lacksId(read, scope));
    }

    /** A refusal with the status 200 has no id to read by. For a read that has never worked, the variable may be a mistake. */
    private boolean lacksId(String read, Scope scope) {
        return test.working.contains(read) && !actors.sender(Side.A).resolves(read, scope.variables);
    }

    private Actors.Pending startRead(Side client, String read, Scope scope, Map<Keyword, Object> common) {
        Map<Keyword, Object> entries = new LinkedHashMap<>(common);
        if (!scope.owner.isEmpty()) {
            entries.put(RoundOps.OF, scope.owner);
        }
        if (baselines.containsKey(read)) {
            entries.put(RoundOps.CHANGES, true);
        }
        RoundClient.Call call = actors.sender(client).prepare(read, new RoundClient.Values(number, 0), scope.variables);
        return start(client, read, call, entries, result -> ofThisRound(read, withoutMarkup(result)), op -> {});
    }

    /** A list that all rounds add to would otherwise fill the history. */
    private Completion ofThisRound(String read, Completion result) {
        test.noteLength(read, result.value());
        if (!needsBaselines() || plan.mode() == RoundPlan.Mode.REVISIT && readsSharedData(read)) {
            return result;
        }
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
        Object baseline = baselines.get(read);
        boolean isBaseline = values.isEmpty();
        Completion changes = new Completion(
                OpType.OK, isBaseline ? null : ReadResults.since(baseline, result.value()), result.extra());
        return ReadResults.isEmptied(baseline, result.value()) ? changes.with(RoundOps.EMPTIED, true) : changes;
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
        if (!hasBegun) {
            entries.put(RoundOps.PLAN, plan.toEdn());
            hasBegun = true;
        }
        return actors.start(client, outline, call, entries, view, completion -> {
            completions.add(completion);
            if (completion.type() == OpType.OK) {
                test.working.add(request);
                test.ids.learn(request, call.captured());
            } else if (outline.isRead() && RoundOps.isAbsence(RoundOps.status(completion))) {
                test.absent.add(request);
            }
            done.accept(completion);
        });
    }
}
