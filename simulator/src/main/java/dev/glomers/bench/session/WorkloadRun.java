package dev.glomers.bench.session;

import dev.glomers.bench.application.PairRun;
import dev.glomers.bench.client.WorkloadClient;
import dev.glomers.bench.nemesis.Faults;
import dev.glomers.bench.nemesis.point.Points;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.sim.Network;
import dev.glomers.bench.sim.TestNode;
import dev.glomers.bench.sim.TestNode.NodeFailure;
import dev.glomers.bench.sim.service.Services;
import dev.glomers.bench.sim.service.StaleReads;
import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.Workload;
import dev.glomers.bench.workload.generator.Interpreter;
import dev.glomers.bench.workload.generator.Interpreter.Worker;
import dev.glomers.checkers.history.ClientAssignment;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.text.Warning;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The course of a test: it starts the nodes, sets them up, and runs the clients and the nemesis until the schedule
 * ends. The caller must stop the cluster afterwards.
 *
 * @param nodesMayRunAhead whether the nodes can use a promise that no message arrives before a certain time
 * @param control if it is present, it decides the faults in place of the schedule
 * @param undisturbed if it is present, a test of pairs only plays these rounds
 */
record WorkloadRun(
        Workload workload,
        Schedule schedule,
        Cluster cluster,
        Network network,
        SessionRecorder recorder,
        Recovery recovery,
        boolean nodesMayRunAhead,
        Optional<ControlCourse> control,
        Optional<PairRun.Undisturbed> undisturbed) {
    History execute() throws NodeFailure, InterruptedException {
        Faults faults = schedule.createFaults(network, cluster, new StartCost(cluster, recorder));
        StaleReads staleReads =
                new StaleReads(cluster.plan().settings().environment().hasStaleReads());
        if (cluster.plan().workload().clientProgram().isPresent()) {
            ProgramRun programs = new ProgramRun(this, faults);
            startSystem(staleReads);
            return programs.execute();
        }
        if (cluster.plan().workload().sendsPairs() && schedule.driver().isEmpty()) {
            return tryPairs(faults, staleReads);
        }
        startSystem(staleReads);
        List<Worker> workers = new ArrayList<>();
        ClientAssignment clients = cluster.plan().clients();
        for (int client = 0; client < clients.concurrency(); client++) {
            Worker worker = new ClientWorker(clients.nodeOfClient(client), workload, cluster.clients());
            workers.add(schedule.clientWorker(reportingTo(staleReads, worker), workload));
        }
        workers.add(nemesisWorker(faults));
        if (schedule.driver().isPresent()) {
            Driver.Controls controls =
                    new Driver.Controls(cluster.loop(), schedule.originNanos(), workers, recorder, workload);
            History history = schedule.driver().get().drive(controls);
            failOn(workload.client().get().error());
            return history;
        }
        return interpret(workers, faults);
    }

    private static Worker reportingTo(StaleReads staleReads, Worker client) {
        return (op, done) -> {
            Runnable end = staleReads.begin(op.f());
            client.invoke(op, completion -> {
                end.run();
                done.accept(completion);
            });
        };
    }

    Worker nemesisWorker(Faults faults) {
        return control.map(course -> course.nemesisWorker(cluster, workload))
                .orElseGet(() -> schedule.nemesisWorker(faults));
    }

    private History tryPairs(Faults faults, StaleReads staleReads) throws NodeFailure, InterruptedException {
        TestPlan plan = cluster.plan();
        failOn(PairRun.problemWith(plan.faults()));
        PairRun pairs = schedule.pairUp(workload);
        Map<String, String> roles = new LinkedHashMap<>();
        plan.nodes().forEach(node -> roles.put(node, plan.roleOf(node).name()));
        Points points = new Points(cluster, roles);
        network.connections().setGate(pairs.gate(cluster.loop(), points));
        startSystem(staleReads);
        PairRun.Controls parts = new PairRun.Controls(
                plan,
                cluster,
                cluster.clients(),
                points,
                nemesisWorker(faults),
                recorder,
                recorder::found,
                recorder::observed,
                this::playOnFreshSystem,
                schedule.originNanos());
        if (undisturbed.isPresent()) {
            return undisturbed.get().playOn(pairs, parts);
        }
        return control.isPresent() ? pairs.executeControl(parts, control.get()::ignoreSyncs) : pairs.execute(parts);
    }

    private void playOnFreshSystem(PairRun.Undisturbed rounds) {
        recorder.line("Repeating all attempts on a fresh system, without delays and crashes");
        Session.run(cluster.plan(), Optional.empty(), new SessionObserver() {
            @Override
            public void prepare(SessionSetup setup) {
                setup.undisturbed = Optional.of(rounds);
            }
        });
    }

    private void startSystem(StaleReads staleReads) throws NodeFailure, InterruptedException {
        TestPlan plan = cluster.plan();
        Seed seed = new Seed(plan.seed());
        // These are Maelstrom's services. In a test of servers, the word means the user's own.
        if (plan.workload().servers().isEmpty()) {
            recorder.info("Starting services: " + String.join(", ", Services.IDS));
        }
        Services.start(network, id -> seed.fork("service " + id).stream(), staleReads, recorder::warn);
        if (plan.faults().backlog() > 0) {
            recorder.info("Up to " + plan.faults().backlog()
                    + " messages wait for a killed node, as in Maelstrom 0.2.5-SNAPSHOT");
        }
        recorder.info("Setting up " + String.join(", ", plan.nodes()));
        cluster.start();
        recorder.info("Relative time begins now");
        schedule.begin();
        network.countBetween(plan.nodes());
        recorder.timeBegins();
        cluster.warnings().timeBegins();
        if (plan.workload().clientProgram().isEmpty()) {
            new SetupRequests(cluster).setUp(workload);
        }
        cluster.warnings().begin();
    }

    private History interpret(List<Worker> workers, Faults faults) throws NodeFailure, InterruptedException {
        Interpreter interpreter = new Interpreter(
                schedule.interpreterLoop(),
                schedule.originNanos(),
                control.map(course -> course.generator(workload))
                        .orElseGet(() -> schedule.generator(workload, faults, new WindDown(cluster.plan(), recorder))),
                workers,
                recorder,
                nodesMayRunAhead && schedule.areLatenciesCertain() ? network::clientsWaitUntil : nanos -> {});
        // Programs in this JVM never crash.
        boolean areCrashesFinal = cluster.plan().hasProcesses() && !schedule.restartsNodes();
        List<TestNode> serving =
                cluster.plan().clients().nodes().stream().map(cluster::node).toList();
        WorkloadClient anyClient = workload.client().get();
        BooleanSupplier isHopeless = () -> (areCrashesFinal && haveCrashed(serving))
                || hopeless(anyClient, false).isPresent();
        interpreter.run(isHopeless);
        History history = interpreter.history();
        if (interpreter.isFinished()) {
            history = recovery.settle(history, faults.finalGenerator(), retries -> {
                interpreter.continueWith(retries, isHopeless);
                return interpreter.history();
            });
        }
        failOn(anyClient.error());
        failOn(hopeless(anyClient, schedule.faults().isEmpty()).map(why -> why.after("No request succeeded: ")));
        recorder.info("Run complete, writing");
        return history;
    }

    /** Whether none of these nodes can respond any more: at least one has crashed, and the others are muted. */
    private static boolean haveCrashed(List<TestNode> nodes) {
        boolean hasCrashed = false;
        for (TestNode node : nodes) {
            if (node.canSend()) {
                return false;
            }
            hasCrashed |= node.hasCrashed();
        }
        return hasCrashed;
    }

    private Optional<Sentences> hopeless(WorkloadClient client, boolean isConclusive) {
        // The few requests of a scenario may all fail.
        return schedule.isScripted() ? Optional.empty() : client.hopeless(isConclusive);
    }

    private static void failOn(Optional<Sentences> mistake) throws NodeFailure {
        if (mistake.isPresent()) {
            throw new NodeFailure(new Warning(Warning.Kind.CRASH, "", mistake.get()), "");
        }
    }
}
