package dev.glomers.bench.session;

import dev.glomers.bench.application.ApplicationClients;
import dev.glomers.bench.application.PairRun;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultContext;
import dev.glomers.bench.nemesis.FaultTiming;
import dev.glomers.bench.nemesis.FaultTrait;
import dev.glomers.bench.nemesis.Faults;
import dev.glomers.bench.nemesis.Faults.Nemesis;
import dev.glomers.bench.nemesis.Membership;
import dev.glomers.bench.nemesis.MessageTriggers;
import dev.glomers.bench.nemesis.RegularSchedule;
import dev.glomers.bench.nemesis.avoid.FaultGuard;
import dev.glomers.bench.nemesis.avoid.Injection;
import dev.glomers.bench.nemesis.coverage.PointCoverage;
import dev.glomers.bench.nemesis.coverage.PointLedger;
import dev.glomers.bench.nemesis.episode.Episodes;
import dev.glomers.bench.nemesis.episode.EventKinds;
import dev.glomers.bench.nemesis.episode.Opening;
import dev.glomers.bench.nemesis.point.PointTrigger;
import dev.glomers.bench.nemesis.point.Points;
import dev.glomers.bench.nemesis.targeting.FaultTarget;
import dev.glomers.bench.plan.FaultPlan;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.races.HeldThread;
import dev.glomers.bench.process.races.Preemption;
import dev.glomers.bench.process.races.Preemptions;
import dev.glomers.bench.scenario.DeliveryRecorder;
import dev.glomers.bench.scenario.Event;
import dev.glomers.bench.scenario.MessageRule;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.scenario.ScenarioPlayer;
import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.sim.Network;
import dev.glomers.bench.sim.Network.DeliveryPolicy;
import dev.glomers.bench.sim.NetworkLog;
import dev.glomers.bench.sim.TestNode.NodeLog;
import dev.glomers.bench.sim.service.Services;
import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.Workload;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.bench.workload.generator.Generator;
import dev.glomers.bench.workload.generator.Generators;
import dev.glomers.bench.workload.generator.Interpreter.Worker;
import dev.glomers.checkers.Observation;
import dev.glomers.checkers.history.ClientAssignment;
import dev.glomers.checkers.history.Completion;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.OpType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides the operations, the faults and the delivery of messages in one attempt. By default, all of them are drawn
 * from the plan's seed. A scenario can fix the deliveries, or everything, and {@code nemesis-script} the faults and the
 * requests during them. A {@link Driver} decides the operations and faults while the test runs.
 */
final class Schedule {
    private final TestPlan plan;
    private final Seed seed;
    private final EventLoop loop;
    private final @Nullable ScenarioPlayer scenario;
    /** The scenario, if it also decides the operations and faults. */
    private final @Nullable ScenarioPlayer script;
    /** What decides the faults in place of the seed: that scenario, or else the plan's {@code nemesis-script}. */
    private final @Nullable ScenarioPlayer faultScript;

    /** Present if the plan's {@code nemesis-script} also decides the requests before the time limit. */
    private final @Nullable ScenarioPlayer requestScript;

    private final Optional<DeliveryRecorder> deliveries;
    private final Optional<Driver> driver;
    /** Present if messages decide when the random faults strike. */
    private final @Nullable MessageTriggers triggers;

    /** Present if the random faults come in episodes. */
    private final @Nullable Episodes episodes;

    private final Set<Fault> faults = EnumSet.noneOf(Fault.class);
    private final Preemptions preemptions;
    private final BehaviourLog behaviours;
    private final MessageFlood flood;
    private final PointTrigger points = new PointTrigger();
    private final PointCoverage coverage;
    private long originNanos = Long.MAX_VALUE;

    /** Present after {@link #pairUp}. */
    private @Nullable PairRun pairs;

    /** Present after {@link #createFaults}. */
    private @Nullable FaultContext faultContext;

    private Optional<FaultGuard> guard = Optional.empty();

    Schedule(
            TestPlan plan,
            EventLoop loop,
            Optional<Scenario> given,
            Optional<DeliveryRecorder> deliveries,
            Optional<Driver> driver) {
        this.plan = plan;
        this.seed = new Seed(plan.seed());
        this.loop = loop;
        this.deliveries = deliveries;
        this.driver = driver;
        this.preemptions = new Preemptions(loop);
        this.behaviours = new BehaviourLog(plan.nodes());
        this.flood = new MessageFlood(plan, loop::nowNanos);
        this.coverage = new PointCoverage(plan.faults().ledger());
        List<String> services = new ArrayList<>(Services.IDS);
        services.addAll(new Hosts(plan).mocks());
        this.scenario =
                given.isPresent() ? new ScenarioPlayer(given.get(), plan.nodes(), services, plan.concurrency()) : null;
        if (driver.isPresent()) {
            Objects.requireNonNull(scenario, "A driver needs a scenario").leaveEventsToDriver();
        }
        this.script = scenario != null && scenario.hasEvents() ? scenario : null;
        if (plan.workload().sendsPairs()) {
            faults.add(Fault.KILL);
            faults.addAll(plan.faults().kinds());
        }
        FaultPlan random = plan.workload().sendsPairs() ? FaultPlan.NONE : plan.faults();
        faults.addAll(script == null ? random.kinds() : script.faults());
        this.faultScript = script != null || random.script().isEmpty()
                ? script
                : new ScenarioPlayer(
                        random.script().within(faults, nanos(plan.timeLimitSeconds())),
                        plan.nodes(),
                        services,
                        plan.concurrency());
        Optional<Scenario> requests = script == null ? random.script().requests() : Optional.empty();
        this.requestScript = requests.isPresent()
                ? new ScenarioPlayer(requests.get(), plan.nodes(), services, plan.concurrency())
                : null;
        boolean isTriggered = random.timing() == FaultTiming.MESSAGES && faultScript == null && !random.isEmpty();
        this.triggers = isTriggered
                ? new MessageTriggers(loop, plan.victims(), random.intervalSeconds(), seed.fork("moments"))
                : null;
        boolean hasEpisodes = random.timing().followsTest() && faultScript == null && !random.isEmpty();
        this.episodes =
                hasEpisodes ? new Episodes(loop, plan.victims(), episodeSettings(), seed.fork("episodes")) : null;
    }

    private Episodes.Settings episodeSettings() {
        return new Episodes.Settings(
                plan.faults().kinds(),
                plan.faults().timing(),
                Opening.of(plan.seed()),
                nanos(plan.faults().intervalSeconds()),
                nanos(plan.timeLimitSeconds() - warmupSeconds()),
                plan.hasServers()
                        && plan.clock() == TestPlan.Clock.VIRTUAL
                        && plan.workload().clientProgram().isEmpty(),
                plan.faults().leaderLog());
    }

    private static long nanos(double seconds) {
        return Math.round(seconds * Duration.ofSeconds(1).toNanos());
    }

    private double warmupSeconds() {
        return Math.min(plan.faults().warmupSeconds(), plan.timeLimitSeconds());
    }

    boolean hasScenario() {
        return scenario != null;
    }

    /** Whether a scenario or a driver decides the operations and faults. */
    boolean isScripted() {
        return script != null;
    }

    Optional<Driver> driver() {
        return driver;
    }

    /** Leaves the operations and faults to the rounds of a workload that sends pairs. */
    PairRun pairUp(Workload workload) {
        pairs = ApplicationClients.installed()
                .pairs(plan, workload, Optional.ofNullable(script).map(ScenarioPlayer::played));
        return pairs;
    }

    /** The kinds of faults that can occur. */
    Set<Fault> faults() {
        return Collections.unmodifiableSet(faults);
    }

    /** Makes this moment the time 0 of the history. */
    void begin() {
        originNanos = loop.nowNanos();
        preemptions.begin();
        if (script != null) {
            List<Event> events = script.preemptions();
            for (Event event : events) {
                preemptions.schedule(nodeOf(event), event.timeNanos(), Preemption.of(event.value()), events.size());
            }
        } else if (mayPreempt()) {
            long endNanos = Duration.ofSeconds(plan.timeLimitSeconds()).toNanos();
            preemptions.drawUntil(
                    endNanos,
                    seed.fork("preemptions"),
                    plan.rate() / plan.clients().nodes().size());
        }
    }

    private static String nodeOf(Event preemption) {
        return ((FaultTarget.Nodes) Objects.requireNonNull(preemption.aim()))
                .ids()
                .get(0);
    }

    /** Whether threads can be preempted. */
    boolean mayPreempt() {
        // A random preemption would not come again when a suspect round is repeated.
        return plan.settings().environment().preempts() && !plan.workload().sendsPairs()
                || script != null && !script.preemptions().isEmpty();
    }

    Preemptions preemptions() {
        return preemptions;
    }

    /** The preemptions of the scenario whose instruction no thread has reached. */
    private List<Event> missedPreemptions() {
        List<HeldThread> held = preemptions.held();
        return (script == null ? List.<Event>of() : script.preemptions())
                .stream()
                        .filter(event -> held.stream()
                                .noneMatch(thread -> thread.armedNanos() == event.timeNanos()
                                        && thread.node().equals(nodeOf(event))
                                        && thread.preemption().equals(Preemption.of(event.value()))))
                        .toList();
    }

    /** The time on the event loop that is 0 in the history; {@link Long#MAX_VALUE} before {@link #begin}. */
    long originNanos() {
        return originNanos;
    }

    /** Adds what the schedule needs to see of the network's messages to a log. */
    NetworkLog observing(NetworkLog log) {
        NetworkLog watched = plan.hasServers() ? log.and(flood) : log;
        NetworkLog followed = followsPoints() ? watched.and(points) : watched;
        NetworkLog observed = plan.clock() == TestPlan.Clock.VIRTUAL ? followed.and(behaviours) : followed;
        if (episodes != null) {
            return observed.and(episodes);
        }
        return triggers == null ? observed : observed.and(triggers);
    }

    /** Adds what the schedule needs to see of a node's log. On the real clock, lines come from other threads. */
    NodeLog observing(NodeLog log, String node) {
        if (plan.clock() == TestPlan.Clock.REAL) {
            return log;
        }
        return line -> {
            log.line(line);
            long kind = EventKinds.ofLogLine(line);
            behaviours.logged(kind);
            if (episodes != null) {
                episodes.logged(node, line, kind);
            }
        };
    }

    BehaviourLog behaviours() {
        return behaviours;
    }

    PointLedger ledger() {
        return coverage.ledger();
    }

    List<Injection> injections() {
        return guard.map(FaultGuard::injections).orElse(List.of());
    }

    private boolean hasScriptedPoints() {
        return faultScript != null && faultScript.waitsForPoints();
    }

    private boolean followsPoints() {
        return hasScriptedPoints() || episodes != null && plan.hasProcesses() && plan.clock() == TestPlan.Clock.VIRTUAL;
    }

    /** Whether a fault may be aimed at a change of a file. */
    boolean watchesFiles() {
        return faults.contains(Fault.KILL)
                || hasScriptedPoints()
                || followsPoints() && faults.stream().anyMatch(kind -> kind.has(FaultTrait.AFFECTS_STORAGE));
    }

    DeliveryPolicy deliveryPolicy() {
        Seed messages = seed.fork("network");
        DeliveryPolicy policy = scenario == null
                ? DeliveryPolicy.drawn(messages.stream())
                : scenario.fates(messages, this::originNanos);
        return deliveries.isPresent() ? deliveries.get().of(policy) : policy;
    }

    /** Whether the latency alone decides how fast a message from a node can be, and only clients send other messages. */
    boolean areLatenciesCertain() {
        return scenario == null && deliveries.isEmpty() && !faults.contains(Fault.MEMBERSHIP);
    }

    /** The nodes that are members of the cluster at the beginning. Empty if the members never change. */
    Optional<List<String>> initialMembers() {
        if (scenario != null && scenario.members().isPresent()) {
            return scenario.members();
        }
        return faults.contains(Fault.MEMBERSHIP)
                ? Optional.of(Membership.initialMembers(plan.nodes()))
                : Optional.empty();
    }

    /** Whether the plan or its script has kills or power failures. */
    boolean hasCrashes() {
        return faults.stream().anyMatch(fault -> fault.has(FaultTrait.TAKES_NODES_DOWN));
    }

    /** Whether the nemesis may start a node again that has crashed. */
    boolean restartsNodes() {
        return scenario == null
                ? faults.stream().anyMatch(kind -> kind.has(FaultTrait.RESTARTS_NODES))
                : scenario.restartsNodes();
    }

    /** Creates the nemesis, and the generators of its operations. A script can use every kind of fault. */
    Faults createFaults(Network network, Cluster cluster, StartCost startCost) {
        if (episodes != null) {
            episodes.weighStarts(startCost::seconds);
        }
        double intervalSeconds = triggers == null ? plan.faults().intervalSeconds() : 0;
        faultContext = new FaultContext(
                network, cluster, plan.victims(), plan.faults().disk(), this::originNanos, intervalSeconds, seed);
        faultContext.delayFirstKill(plan.firstKillSeconds());
        plan.faults().partitionShape().ifPresent(faultContext::shapePartitions);
        if (faultScript == null && plan.canAvoidFaults()) {
            guard = Optional.of(new FaultGuard(faultContext, plan.faults().avoided()));
            faultContext.setFilter(guard.get());
        }
        if (followsPoints()) {
            Points.connect(points, faultContext);
        }
        if (plan.faults().timing() == FaultTiming.REGULAR && !isScripted() && !faults.isEmpty()) {
            RegularSchedule regular = RegularSchedule.between(
                    nanos(warmupSeconds()), nanos(plan.timeLimitSeconds()), nanos(intervalSeconds), faults.size());
            return Faults.createRegular(faults, faultContext, regular);
        }
        return Faults.create(isScripted() ? List.of(Fault.values()) : faults, faultContext);
    }

    Worker nemesisWorker(Faults created) {
        return points.of(workerOf(created));
    }

    private Worker workerOf(Faults created) {
        Nemesis noted = (op, done) -> {
            behaviours.faulted(op.f());
            created.nemesis().invoke(op, done);
        };
        Nemesis triggered = triggers == null ? noted : triggers.of(noted);
        Nemesis nemesis = episodes == null
                ? triggered
                : episodes.of(noted, Objects.requireNonNull(faultContext), points, coverage);
        return (op, done) -> nemesis.invoke(
                faultScript == null ? op : faultScript.aimed(op), value -> done.accept(completion(value)));
    }

    private static Completion completion(Object value) {
        return value instanceof Faults.Annotated annotated
                ? new Completion(OpType.INFO, annotated.value(), annotated.entries())
                : new Completion(OpType.INFO, value, Map.of());
    }

    /** Lets a client's worker explain the exceptions that an op of a scenario causes if the workload has no such op. */
    Worker clientWorker(Worker worker, Workload workload) {
        ScenarioPlayer player = script == null ? requestScript : script;
        if (player == null) {
            Worker guarded = plan.canAvoidFaults() ? reportingSuccesses(worker) : worker;
            return episodes == null ? guarded : reportingOps(guarded, workload, episodes);
        }
        return (op, done) -> {
            try {
                worker.invoke(op, done);
            } catch (ClassCastException | IllegalStateException | IndexOutOfBoundsException | NullPointerException e) {
                throw player.unplayable(op, workload.generator(), e);
            }
        };
    }

    /** A success counts for the client's own node, and for all nodes without clients, such as its database. */
    private Worker reportingSuccesses(Worker worker) {
        ClientAssignment clients = plan.clients();
        List<String> withClients = clients.nodes().stream()
                .filter(node -> !clients.clientsOf(node).isEmpty())
                .toList();
        return (op, done) -> worker.invoke(op, completion -> {
            if (completion.type() == OpType.OK) {
                String own = clients.nodeOfProcess(op.process());
                guard.ifPresent(present -> present.succeeded(
                        node -> node.equals(own) || !withClients.contains(node), originNanos + op.timeNanos()));
            }
            done.accept(completion);
        });
    }

    private Worker reportingOps(Worker worker, Workload workload, Episodes listener) {
        ClientAssignment clients = plan.clients();
        return (op, done) -> {
            boolean isRead = op.f().equals("read") || workload.rule().isRepeatable(op.f());
            Episodes.ClientOp sent = new Episodes.ClientOp(
                    op.f(), clients.nodeOfProcess(op.process()), originNanos + op.timeNanos(), !isRead);
            listener.invoked(sent);
            worker.invoke(op, completion -> {
                if (completion.type() == OpType.OK) {
                    listener.succeeded(sent);
                } else {
                    listener.failed(sent);
                }
                done.accept(completion);
            });
        };
    }

    /** The event loop on which the interpreter schedules operations. */
    EventLoop interpreterLoop() {
        return script == null ? loop : script.loop(loop);
    }

    /**
     * Without a script, generates ops and faults until the time limit. Then all faults end, the nodes have time to
     * recover, and the final ops follow, as in <a
     * href="https://github.com/jepsen-io/maelstrom/blob/main/src/maelstrom/core.clj">maelstrom.core</a>.
     */
    Generator generator(Workload workload, Faults created, WindDown windDown) {
        if (script != null) {
            return script.generator(workload.rule(), created.finalGenerator(), Workloads.RECOVERY_SECONDS);
        }
        Faults triggered = triggers == null ? created : triggers.of(created);
        Faults timed = episodes == null ? triggered : episodes.of(created);
        Generator faultOps = faultScript == null ? afterWarmup(timed.generator()) : faultScript.events(workload.rule());
        Seed times = seed.fork("plan");
        Generator ops = requestScript == null
                ? paced(times.fork("rate"), workload.generator())
                : requestScript.events(workload.rule());
        Generator main = Generators.timeLimit(
                plan.timeLimitSeconds(),
                episodes == null ? () -> 0 : episodes::extensionNanos,
                Generators.any(
                        times.fork("any"), List.of(Generators.nemesis(faultOps), Generators.clients(steered(ops)))));
        main = windDown.limit(main, () -> episodes != null && episodes.isInOvertime());
        if (workload.finalGenerator().isEmpty()) {
            return main;
        }
        Generator untilRecovered = Generators.phases(List.of(
                main,
                Generators.nemesis(timed.finalGenerator()),
                Generators.log("Waiting for recovery..."),
                Generators.sleep(Workloads.RECOVERY_SECONDS)));
        Generator last = Generators.clients(workload.finalGenerator().get());
        return Generators.followedBy(untilRecovered, Generators.phases(List.of(last)));
    }

    private Generator afterWarmup(Generator faultOps) {
        return warmupSeconds() > 0 && !faults.isEmpty()
                ? Generators.sequence(List.of(Generators.sleep(warmupSeconds()), faultOps))
                : faultOps;
    }

    private Generator paced(Seed times, Generator ops) {
        if (plan.rate() == 0) {
            return Generators.sleep(plan.timeLimitSeconds());
        }
        if (plan.settings().load().hasBursts()) {
            return Generators.bursts(times, 1 / plan.rate(), ops);
        }
        // On the real clock, the clients are late by themselves.
        return plan.workload().isOfMaelstrom() && plan.clock() == TestPlan.Clock.VIRTUAL
                ? Generators.staggerWithLateness(times, 1 / plan.rate(), ops)
                : Generators.stagger(times, 1 / plan.rate(), ops);
    }

    private Generator steered(Generator ops) {
        boolean isFromYaml = plan.workload().definition().isPresent();
        return episodes == null ? ops : episodes.steering(ops, plan.clients()::nodeOfClient, isFromYaml);
    }

    /** Says which pairs of requests the test has left to those of other seeds. */
    List<String> deferredPairs() {
        return pairs == null ? List.of() : pairs.deferrals();
    }

    /** What the rounds of pairs have shown beside their history. */
    List<Observation> observations() {
        return pairs == null ? List.of() : pairs.observations();
    }

    /** Warnings about parts of the scenario or the plan that had no effect. */
    List<String> warnings() {
        List<String> warnings = new ArrayList<>(scenario == null ? List.of() : scenario.remarks());
        if (pairs != null) {
            warnings.addAll(pairs.warnings());
        }
        warnings.addAll(points.warnings());
        flood.warning().ifPresent(warnings::add);
        missedPreemptions().stream()
                .filter(event -> event.line() > 0)
                .findFirst()
                .ifPresent(event -> warnings.add("The preemption in line " + event.line()
                        + " of the scenario never happened. Its address fits only"
                        + " the build of the program in which it was found, so test another build with --preempt."));
        if (episodes != null && episodes.lacksLeaderLog() && plan.clock() == TestPlan.Clock.VIRTUAL) {
            warnings.add("No node logged \"" + plan.faults().leaderLog() + "\", the text of leader-log, so the nemesis"
                    + " guessed the leader from the traffic.");
        }
        return warnings;
    }

    /** See {@link ScenarioPlayer#holdUps}. */
    NavigableSet<Long> holdUps() {
        return Objects.requireNonNull(scenario, "The session has no scenario").holdUps();
    }

    /** The given scenario without what had no effect. */
    Scenario effectiveScenario() {
        Scenario played =
                Objects.requireNonNull(scenario, "The session has no scenario").played();
        List<Event> missed = missedPreemptions();
        return played.withEvents(played.events().stream()
                .filter(event -> !missed.contains(event))
                .toList());
    }

    /** The scenario that reproduces a history of this attempt. */
    Scenario recordedScenario(List<String> flags, History history) {
        return scenarioOf(flags, history, deliveries.orElseThrow().recordedRules())
                .withPreemptions(preemptions.held());
    }

    /** See {@link Session#script}. */
    Scenario script(History history) {
        List<MessageRule> rules =
                scenario == null ? List.of() : scenario.played().messages();
        return scenarioOf(List.of(), history, rules);
    }

    private Scenario scenarioOf(List<String> flags, History history, List<MessageRule> rules) {
        if (pairs != null) {
            return new Scenario("run", flags, OptionalLong.of(plan.seed()), pairs.events(), rules);
        }
        return Scenario.of(
                flags,
                plan.seed(),
                history,
                plan.concurrency(),
                initialMembers().orElse(List.of()),
                rules);
    }
}
