package dev.glomers.bench.session;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.bench.plan.FirstBootRules;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.cache.CacheKey;
import dev.glomers.bench.process.cache.StartupCache;
import dev.glomers.bench.process.cache.SystemFiles;
import dev.glomers.bench.process.cache.UsedFiles;
import dev.glomers.bench.process.image.Volume;
import dev.glomers.bench.process.os.TemporaryDirectory;
import dev.glomers.bench.process.tracer.NetworkAccess;
import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.sim.TestNode.NodeLog;
import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.AnomalyKind;
import dev.glomers.checkers.ClientExitChecker;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.text.Warning;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Lets a test begin with the files that an earlier boot of its system has left, so that databases are created and
 * migrated only once. docs/reference/compose.md#start-up-is-paid-once says what users see.
 *
 * <p>That boot has a fixed seed and ideal conditions, and a test restores its files from the cache even if it has just
 * saved them there. So a history does not depend on what the cache held. A second boot from the files has to show that
 * the system comes back as it was. Otherwise the cache only notes why it does not, and each test boots by itself.
 */
final class FirstBoot {
    /** Shown with a failure, which a start-up script that must not run twice could have caused. */
    static final Warning REMINDER = new Warning(
            Warning.Kind.REMARK,
            "",
            new Sentences(
                    "The services began with the files of their first boot, as after a restart",
                    "if one of them must not be started twice, set the option first-boot"));

    /** No test has these seeds by chance, so none draws the same random ids as the boot before it. */
    private static final long SEED = 0x6669_7273_7462_6f6fL;

    private static final long SECOND_SEED = SEED + 1;
    private static final Duration SETTLING = Duration.ofSeconds(7);
    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    // An entry of the cache has the inputs, and either the obstacle or the other three.
    private static final String INPUTS = "inputs";
    private static final String OBSTACLE = "obstacle";
    private static final String END_TIME = "end-nanos";
    private static final String LOGS = "logs";
    private static final String SNAPSHOT = "snapshot";

    private final TestPlan plan;
    private final NetworkAccess access;

    FirstBoot(TestPlan test, NetworkAccess access) {
        this.plan = TrialBoot.planOf(test, SEED);
        this.access = access;
    }

    /** The nodes that start before the clients do. */
    static List<String> servicesOf(TestPlan plan) {
        return plan.nodes().stream()
                .filter(id -> !plan.isClientProgram(plan.roleOf(id)))
                .toList();
    }

    /**
     * Whether an anomaly could come from data that a second start has written again. Such data shows in the first
     * response to a read, and needs no other kind of request to be wrong.
     */
    static boolean mayExplain(List<Anomaly> anomalies, History history) {
        return anomalies.stream()
                .filter(anomaly -> anomaly.kind().category() == AnomalyKind.Category.SAFETY)
                .filter(anomaly -> !anomaly.kind().equals(ClientExitChecker.CLIENT_FAILED))
                .map(Anomaly::ops)
                .filter(ops -> ops.stream().map(Op::f).distinct().count() == 1)
                .anyMatch(ops -> history.clientOps()
                        .filter(op -> op.type() == OpType.OK
                                && op.f().equals(ops.get(0).f()))
                        .limit(1)
                        .anyMatch(ops::contains));
    }

    static SystemFiles filesOf(TestPlan plan, SessionRecorder recorder, NodeFactory nodes) throws IOException {
        Map<String, Path> storage = new LinkedHashMap<>();
        for (String id : servicesOf(plan)) {
            storage.put(id, recorder.nodeStorage(id));
        }
        return new SystemFiles(storage, nodes.temporary().path());
    }

    /**
     * Gives the nodes of a test their files, and advances its clock beyond the boot that has written them. Returns
     * false, and does neither, if this system has to boot in each test.
     */
    boolean skip(SessionRecorder recorder, NodeFactory nodes, EventLoop loop) throws IOException, InterruptedException {
        String key = key();
        Optional<Long> endNanos = StartupCache.usable()
                .use(
                        key,
                        entry -> UsedFiles.areUnchanged(entry.resolve(INPUTS)),
                        entry -> create(entry) && key.equals(key()),
                        entry -> restore(entry, recorder, nodes));
        if (endNanos.isPresent()) {
            TrialBoot.advance(loop, loop.nowNanos() + endNanos.get());
        }
        return endNanos.isPresent();
    }

    private String key() throws IOException {
        return CacheKey.of(TrialBoot.describe(plan, access), TrialBoot.mountsOf(plan));
    }

    private Optional<Long> restore(Path entry, SessionRecorder recorder, NodeFactory nodes) throws IOException {
        if (Files.exists(entry.resolve(OBSTACLE))) {
            recorder.info("This system boots anew in each test, because " + Files.readString(entry.resolve(OBSTACLE)));
            return Optional.empty();
        }
        recorder.info("The services begin with the files of their first boot");
        filesOf(plan, recorder, nodes).restoreFrom(entry.resolve(SNAPSHOT));
        for (String id : servicesOf(plan)) {
            NodeLog log = recorder.nodeLog(id);
            Files.readString(entry.resolve(LOGS).resolve(id)).lines().forEach(log::line);
            log.line("Glomers has stopped the first boot here. The test begins with its files.");
        }
        return Optional.of(Long.parseLong(Files.readString(entry.resolve(END_TIME))));
    }

    /** Returns whether the entry holds for later tests too. */
    private boolean create(Path entry) throws IOException, InterruptedException {
        Optional<String> obstacle;
        boolean isRepeatable = true;
        Path list = Files.createFile(entry.resolve(INPUTS));
        FileTime start = Files.getLastModifiedTime(list);
        try {
            obstacle = bootTwice(entry);
        } catch (EndlessNodes e) {
            obstacle = Optional.of("a node did not become idle");
            // The machine may be faster in the next test.
            isRepeatable = false;
        }
        if (Thread.interrupted()) {
            // An interrupt kills the nodes, which says nothing about them.
            throw new InterruptedException();
        }
        UsedFiles used = new UsedFiles();
        used.addFrom(list);
        used.saveIn(list);
        obstacle = used.obstacle().isPresent() ? used.obstacle() : obstacle;
        if (obstacle.isPresent()) {
            TemporaryDirectory.delete(entry.resolve(SNAPSHOT));
            Files.writeString(entry.resolve(OBSTACLE), obstacle.get());
        }
        return isRepeatable && (used.obstacle().isPresent() || !used.haveChangedSince(start));
    }

    /** Returns why tests cannot begin with the saved files, if there is a reason. */
    private Optional<String> bootTwice(Path entry) throws IOException, InterruptedException {
        try (TrialBoot first = new TrialBoot(plan, access, entry.resolve(INPUTS))) {
            Optional<String> problem = first.run(0, SETTLING);
            if (problem.isPresent()) {
                return problem.map(what -> "in its first boot, " + what);
            }
            if (first.sharesSocket()
                    && plan.roles().stream()
                            .anyMatch(role -> FirstBootRules.isOneShot(role)
                                    && FirstBootRules.volumesOf(role)
                                            .anyMatch(volume -> !(volume instanceof Volume.Own)))) {
                return Optional.of("a command that runs only once may have used a socket in a shared volume");
            }
            Set<String> unclean = first.stop();
            long endNanos = (first.nowNanos() / SECOND + 1) * SECOND;
            if (!first.files().saveIn(entry.resolve(SNAPSHOT), first.nowNanos())) {
                return Optional.of("its files are too large, or not all readable");
            }
            Files.writeString(entry.resolve(END_TIME), Long.toString(endNanos));
            for (String id : servicesOf(plan)) {
                Path log = Files.createDirectories(entry.resolve(LOGS)).resolve(id);
                Files.write(
                        log,
                        String.join("\n", first.logs().getOrDefault(id, List.of()))
                                .getBytes(UTF_8));
            }
            try (TrialBoot second = new TrialBoot(plan.withSeed(SECOND_SEED), access, entry.resolve(INPUTS))) {
                second.files().restoreFrom(entry.resolve(SNAPSHOT));
                // A server that waits for a stale lock, or skips its work, looks healthy in the second boot.
                for (String id : unclean) {
                    Optional<Path> lock = second.lockOf(id, endNanos);
                    if (lock.isPresent()) {
                        return Optional.of(id + " did not stop cleanly, and may have left the lock " + lock.get());
                    }
                }
                problem = second.run(endNanos, SETTLING);
                return problem.isPresent()
                        ? problem.map(what -> "in a second boot, " + what)
                        : lossBetween(first, second);
            }
        }
    }

    /** Finds what a restart has not brought back: a server, or what a node has been told and keeps only in memory. */
    private static Optional<String> lossBetween(TrialBoot first, TrialBoot second) throws IOException {
        for (String server : first.servers()) {
            if (!second.servers().contains(server)) {
                return Optional.of("a second boot lacked " + server);
            }
        }
        for (Map.Entry<String, TrialBoot.Requests> link : first.requests().entrySet()) {
            TrialBoot.Requests sent = link.getValue();
            TrialBoot.Requests again = second.requests().get(link.getKey());
            // Ids, times and retries differ between two boots.
            boolean isRepeated = again != null && again.size() >= sent.size() * 9 / 10;
            if (!isRepeated && !first.files().hasStoredSince(sent.to(), sent.firstNanos())) {
                return Optional.of(
                        sent.to() + " may keep only in memory what " + sent.from() + " has sent it in the first boot");
            }
        }
        return Optional.empty();
    }
}
