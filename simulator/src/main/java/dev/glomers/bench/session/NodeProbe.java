package dev.glomers.bench.session;

import dev.glomers.bench.client.WorkloadClient;
import dev.glomers.bench.plan.DatedInputs;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.Readiness;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.plan.TestSettings;
import dev.glomers.bench.process.LogTail;
import dev.glomers.bench.process.nodelog.ConstantText;
import dev.glomers.bench.process.tracer.TracerProgram;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.sim.Packet;
import dev.glomers.bench.sim.RunningNode;
import dev.glomers.bench.sim.TestNode;
import dev.glomers.bench.workload.NamedWorkload;
import dev.glomers.bench.workload.Workload;
import dev.glomers.bench.workload.generator.Generators;
import dev.glomers.bench.workload.generator.Plan;
import dev.glomers.checkers.Checker;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.wire.Json;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** A test of one second, which shows whether a program is a Maelstrom node, and how it treats some requests. */
public final class NodeProbe {
    private static final int CLIENTS = 4;
    private static final int RATE = 20;
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(2);

    private static final Checker UNCHECKED = history -> Verdict.of(Validity.VALID);

    private final Optional<Path> usedFiles;
    private final boolean isVirtual = TracerProgram.ourProblem().isEmpty();
    private final Set<RunningNode> processes = new LinkedHashSet<>();
    private final Map<String, LogTail> logs = Collections.synchronizedMap(new TreeMap<>());
    private volatile boolean hasLogged;
    /** The node that got the single request. */
    private String receiver = "";

    private boolean hasAnsweredInit;
    private Optional<ObjectNode> response = Optional.empty();
    private @Nullable TestResult result;

    /** @param usedFiles where the nodes list the paths that they use; empty if nobody needs them */
    private NodeProbe(Optional<Path> usedFiles) {
        this.usedFiles = usedFiles;
    }

    /** Sends the requests of a workload. It neither waits for the nodes to agree, nor checks the history. */
    public static NodeProbe ofWorkload(NamedWorkload workload, Launch program, int nodes, Optional<Path> usedFiles) {
        NamedWorkload brief = new NamedWorkload(
                workload.name(),
                workload.flag(),
                workload.definition(),
                options ->
                        workload.source().apply(options).withoutFinalGenerator().withChecker(UNCHECKED));
        return new NodeProbe(usedFiles).run(brief, program, nodes);
    }

    /** Sends one request after {@code init}. Its body is JSON without a {@code msg_id}. */
    public static NodeProbe ofRequest(String body, Launch program, int nodes, Optional<Path> usedFiles) {
        NodeProbe probe = new NodeProbe(usedFiles);
        WorkloadClient client = (op, exchange) -> {
            probe.receiver = exchange.node();
            exchange.client()
                    .messages()
                    .call(exchange.node(), (ObjectNode) Json.parse(body), RESPONSE_TIMEOUT.toNanos(), answer -> {
                        probe.response = answer;
                        exchange.ok(null);
                    });
        };
        Workload once = Workload.of(() -> client, Generators.once(Plan.invoke("probe", null)), UNCHECKED);
        return probe.run(new NamedWorkload("probe", "probe", Optional.empty(), options -> once), program, nodes);
    }

    private NodeProbe run(NamedWorkload workload, Launch program, int nodes) {
        TestPlan plan = DatedInputs.chooseDate(TestPlan.builder(workload)
                .role(Role.serving(Role.DEFAULT_NAME, nodes, program, new Readiness.MaelstromInit()))
                .settings(TestSettings.DEFAULT.withRate(RATE).withTimeLimitSeconds(1))
                .concurrency(CLIENTS)
                .build());
        result = Session.run(isVirtual ? plan : plan.onRealClock(), Optional.empty(), new Observer());
        return this;
    }

    /** Even a malformed response counts. */
    public boolean hasAnsweredInit() {
        return hasAnsweredInit;
    }

    /** The response to the single request. */
    public Optional<ObjectNode> response() {
        return response;
    }

    /**
     * What the receiver of the single request said went wrong: the last error of its runtime with its place, or else the text
     * of its error response, or else its last line on stderr if a node has ended. It may be empty.
     */
    public String error() {
        LogTail log = logs.getOrDefault(receiver, new LogTail());
        return log.panic()
                .map(panic -> panic.site() + " " + panic.message())
                .or(() -> response.map(body -> body.path("text").asString("")))
                .orElseGet(() -> exitStatus().isPresent() ? log.inShort() : "");
    }

    /** Whether two results of {@link #error} differ only in data, such as times, numbers and quoted values. */
    public static boolean areSameError(String one, String other) {
        return ConstantText.of(one).equals(ConstantText.of(other));
    }

    public TestResult result() {
        return Objects.requireNonNull(result);
    }

    /**
     * The exit status of a node that has ended by itself. The real clock does not record one, so there it is 1 if the
     * node has written to stderr, and otherwise 0.
     */
    public OptionalInt exitStatus() {
        if (!isVirtual) {
            return result().status() == Status.CRASHED ? OptionalInt.of(hasLogged ? 1 : 0) : OptionalInt.empty();
        }
        return processes.stream()
                .filter(RunningNode::hasExited)
                .mapToInt(RunningNode::exitStatus)
                .max();
    }

    private final class Observer implements SessionObserver {
        private @Nullable Session session;

        @Override
        public void prepare(SessionSetup setup) {
            usedFiles.ifPresent(setup::listUsedFilesIn);
        }

        @Override
        public void begins(Session attempt) {
            session = attempt;
            processes.clear();
        }

        @Override
        public void sent(Packet packet) {
            // A session forgets its processes when it ends.
            Objects.requireNonNull(session)
                    .nodes()
                    .values()
                    .forEach(node -> node.running().ifPresent(processes::add));
            hasAnsweredInit |= packet.message().type().equals("init_ok")
                    || packet.message().inReplyTo().isPresent();
        }

        @Override
        public TestNode.NodeLog nodeLog(String id) {
            LogTail log = new LogTail();
            logs.put(id, log);
            return line -> {
                hasLogged = true;
                log.add(line);
            };
        }
    }
}
