package dev.glomers.bench.serial;

import dev.glomers.bench.application.PairRun;
import dev.glomers.bench.client.Cause;
import dev.glomers.bench.client.Client;
import dev.glomers.bench.client.Exchange;
import dev.glomers.bench.client.OnError;
import dev.glomers.bench.nemesis.targeting.FaultTarget;
import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.workload.RoundClient;
import dev.glomers.bench.workload.Workload;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Completion;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.serial.RoundOps;
import dev.glomers.checkers.serial.Side;
import dev.glomers.node.Timer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The two clients and the nemesis of a test, and the history of their ops. The methods that wait run the event loop. */
final class Actors {
    private final PairRun.Controls test;
    private final EventLoop loop;
    private final List<Client> clients;
    private final List<RoundClient> senders;
    private final int[] processes = {0, 1};
    private final List<Op> history = new ArrayList<>();
    private boolean hasLostNode;

    /** An op that has begun. */
    static final class Pending {
        private @Nullable Op completion;

        boolean isDone() {
            return completion != null;
        }
    }

    Actors(PairRun.Controls test, Workload workload) {
        this.test = test;
        this.loop = test.cluster().loop();
        Client first = test.clients().open();
        this.clients = List.of(first, test.clients().openIn(first.session()));
        this.senders = List.of((RoundClient) workload.client().get(), (RoundClient)
                workload.client().get());
    }

    History history() {
        return new History(history);
    }

    long nowNanos() {
        return loop.nowNanos() - test.originNanos();
    }

    RoundClient sender(Side side) {
        return senders.get(side.ordinal());
    }

    String nodeOf(Side side) {
        return test.plan().clients().nodeOfClient(side.ordinal());
    }

    /** Whether further rounds are pointless, because a node has crashed or has not come back. */
    boolean isSystemDown() {
        return hasLostNode
                || test.plan().nodes().stream()
                        .anyMatch(node -> test.cluster().node(node).hasCrashed());
    }

    void sleep(long nanos) throws InterruptedException {
        awaitUpTo(nanos, () -> false);
    }

    /** Returns whether the condition holds. */
    boolean awaitUpTo(long nanos, BooleanSupplier condition) throws InterruptedException {
        boolean[] isOver = {false};
        Timer limit = loop.schedule(nanos, () -> isOver[0] = true);
        loop.runUntil(() -> isOver[0] || condition.getAsBoolean());
        limit.cancel();
        return condition.getAsBoolean();
    }

    /** Returns the op's completion. Each request has a timeout. */
    Op await(Pending op) throws InterruptedException {
        loop.runUntil(op::isDone);
        return Objects.requireNonNull(op.completion);
    }

    /** Returns the error, if the login fails. */
    Optional<String> logIn() throws InterruptedException {
        return prepare(sender(Side.A)::logIn);
    }

    /** Sends the workload's setup again. Returns the error, if it fails. */
    Optional<String> setUpAgain() throws InterruptedException {
        return prepare(sender(Side.A)::setUp);
    }

    private Optional<String> prepare(Consumer<Exchange> requests) throws InterruptedException {
        List<Completion> result = new ArrayList<>();
        requests.accept(exchange(Side.A, OnError.FAIL, result::add));
        loop.runUntil(() -> !result.isEmpty());
        return result.get(0).type() == OpType.OK
                ? Optional.empty()
                : Optional.of(errorIn(result.get(0).extra()));
    }

    /** How many requests have been sent again so far, after a new login or a rate limit. */
    int repetitions() {
        return sender(Side.A).repetitions();
    }

    static String errorIn(Map<Keyword, @Nullable Object> entries) {
        Object error = Edn.at(entries, "error");
        return error instanceof Keyword
                ? "no response in time"
                : Edn.display(error instanceof List ? Edn.at(error, 1) : error);
    }

    /**
     * Begins an op of a client that is idle.
     *
     * @param view makes what the history records of the result
     */
    Pending start(
            Side side,
            RoundClient.Outline request,
            RoundClient.Call call,
            Map<Keyword, @Nullable Object> entries,
            UnaryOperator<Completion> view,
            Consumer<Op> done) {
        Op invocation = record(new Op(
                history.size(),
                nowNanos(),
                OpType.INVOKE,
                processes[side.ordinal()],
                request.name(),
                call.summary(),
                entries));
        Pending pending = new Pending();
        call.send().accept(exchange(side, request.isRead() ? OnError.FAIL : OnError.TRUST_CODE, result -> {
            Object serverError = result.extra().get(Cause.ServerError.STATUS);
            Completion seen = view.apply(serverError == null ? result : result.with(RoundOps.STATUS, serverError));
            if (seen.type() == OpType.INFO) {
                processes[side.ordinal()] += test.plan().concurrency();
            }
            pending.completion = record(seen.of(invocation, history.size(), nowNanos()));
            done.accept(pending.completion);
        }));
        return pending;
    }

    private Exchange exchange(Side side, OnError onError, Consumer<Completion> done) {
        return new Exchange(
                clients.get(side.ordinal()), nodeOf(side), null, onError, Workload.DEFAULT_TIMEOUT.toNanos(), done);
    }

    /** See {@link dev.glomers.bench.sim.TestNode#gatherData}. */
    Runnable gatherDataAt(List<String> nodes) {
        List<Runnable> releases = nodes.stream()
                .map(node -> test.cluster().node(node).gatherData())
                .toList();
        return () -> releases.forEach(Runnable::run);
    }

    void takeDown(Crash crash) throws InterruptedException {
        runNemesis(crash.fault().begins(), crash.nodes());
    }

    /** Starts the nodes again, and waits until they are ready. */
    void bringBack(Crash crash) throws InterruptedException {
        runNemesis(crash.fault().ends(), crash.nodes());
        List<Boolean> areReady = new ArrayList<>();
        crash.nodes().forEach(node -> test.cluster().whenReady(node, areReady::add));
        loop.runUntil(() -> areReady.size() == crash.nodes().size());
        hasLostNode |= areReady.contains(false);
        sender(Side.A).noteRestart();
    }

    private void runNemesis(String function, List<String> nodes) throws InterruptedException {
        Op begun = record(new Op(history.size(), nowNanos(), OpType.INFO, Op.NEMESIS, function, null, Map.of()));
        Pending pending = new Pending();
        test.nemesis()
                .invoke(
                        new FaultTarget.Nodes(nodes).on(begun),
                        result -> pending.completion = record(result.of(begun, history.size(), nowNanos())));
        await(pending);
    }

    /** Adds an entry to an op of the history, and returns the new op. */
    Op annotate(Op op, Keyword key, Object value) {
        Map<Keyword, @Nullable Object> entries = new LinkedHashMap<>(op.extra());
        entries.put(key, value);
        Op annotated = new Op(op.index(), op.timeNanos(), op.type(), op.process(), op.f(), op.value(), entries);
        history.set(op.index(), annotated);
        return annotated;
    }

    private Op record(Op op) {
        history.add(op);
        test.log().op(op);
        return op;
    }
}
