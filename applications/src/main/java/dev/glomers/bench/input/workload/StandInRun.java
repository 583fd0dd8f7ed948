package dev.glomers.bench.input.workload;

import dev.glomers.bench.check.CheckOptions;
import dev.glomers.bench.check.standin.Call;
import dev.glomers.bench.check.standin.Response;
import dev.glomers.bench.check.standin.StandIn;
import dev.glomers.bench.client.JsonEdn;
import dev.glomers.bench.client.template.Template;
import dev.glomers.bench.sim.VirtualEventLoop;
import dev.glomers.bench.support.EdnJson;
import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.Topology;
import dev.glomers.bench.workload.WorkloadOptions;
import dev.glomers.bench.workload.generator.Generator;
import dev.glomers.bench.workload.generator.Generators;
import dev.glomers.bench.workload.generator.Interpreter;
import dev.glomers.checkers.Checker;
import dev.glomers.checkers.Checks;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.history.Completion;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/** Runs the ops of a workload against a stand-in for one piece of its data, without nodes, a network or faults. */
record StandInRun(Definition definition, CheckedData data, WorkloadOptions options) {
    private static final int CLIENTS = 3;
    private static final int SECONDS = 10;
    private static final double SECONDS_BETWEEN_OPS = 0.1;
    private static final long RESPONSE_NANOS = 1_000_000;

    private static final Interpreter.OpLog NO_LOG = new Interpreter.OpLog() {
        @Override
        public void op(Op op) {}

        @Override
        public void line(String line) {}
    };

    /** A run with three clients. Of the given options, it keeps only those for checkers. */
    static StandInRun of(Definition definition, CheckedData data, WorkloadOptions given, int trial) {
        WorkloadOptions options = new WorkloadOptions(
                List.of("n0"),
                CLIENTS,
                0,
                Topology.GRID,
                WorkloadOptions.Keys.DEFAULT,
                given.consistencyModels(),
                given.strict(),
                seed(trial));
        return new StandInRun(definition, data, options);
    }

    /** Does not depend on the seed of the real test, so that a workload always gets the same warnings. */
    static Seed seed(int trial) {
        return new Seed(trial).fork("stand-in");
    }

    Validity judge(StandIn standIn, List<Check> checks) {
        Checker checker = CombinedChecker.of(checks, options);
        return Checks.allowingRefusals(checker, CheckOptions.DEFAULT.availability())
                .check(history(standIn))
                .validity();
    }

    private History history(StandIn standIn) {
        VirtualEventLoop loop = new VirtualEventLoop();
        Interpreter.Worker worker = (op, done) -> {
            Completion completion = complete(op, standIn);
            loop.schedule(RESPONSE_NANOS, () -> done.accept(completion));
        };
        // The last worker is that of the nemesis, which gets no ops.
        List<Interpreter.Worker> workers = Collections.nCopies(options.concurrency() + 1, worker);
        Interpreter interpreter = new Interpreter(loop, 0, generator(), workers, NO_LOG, nanos -> {});
        try {
            interpreter.run(() -> false);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // The real test notices this at its first step.
        }
        return interpreter.history();
    }

    private Generator generator() {
        Generator paced = Generators.stagger(options.seed().fork("rate"), SECONDS_BETWEEN_OPS, definition.ops(options));
        Generator main = Generators.timeLimit(SECONDS, Generators.clients(paced));
        Generator last = definition.finalOps(options).orElse(Generators.none());
        return Generators.followedBy(main, Generators.phases(List.of(Generators.clients(last))));
    }

    private Completion complete(Op op, StandIn standIn) {
        String role = data.roles().get(op.f());
        if (role == null) {
            return Completion.ok(op.value());
        }
        boolean isKeyed = definition.keys().isPresent();
        Object key = isKeyed ? RequestOrder.key(op.value()) : null;
        Object sent = isKeyed ? Template.part(op.value(), List.of("1")) : op.value();
        Response response = standIn.handle(new Call(role, key, JsonEdn.value(EdnJson.of(sent)), op.process()));
        if (!response.isOk()) {
            return Completion.error(OpType.FAIL, op.value(), "refused");
        }
        Request request = Objects.requireNonNull(definition.requests().get(op.f()));
        if (!data.isReadBy(op.f()) || !request.resultDependsOnResponse()) {
            return Completion.ok(op.value());
        }
        return Completion.ok(isKeyed ? Ops.withKey(key, response.result()) : response.result());
    }
}
