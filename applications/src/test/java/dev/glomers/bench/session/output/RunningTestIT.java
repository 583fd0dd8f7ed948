package dev.glomers.bench.session.output;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.input.lookup.WorkloadLoader;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.Readiness;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.plan.TestSettings;
import dev.glomers.bench.session.SessionObserver;
import dev.glomers.node.Protocol;
import dev.glomers.wire.Json;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What users can see of a test while it runs. */
@Timeout(120)
class RunningTestIT {
    @TempDir
    Path directory;

    @Test
    void theLogAndTheTimeOfATestThatIsStuckCanBeSeen() throws Exception {
        TestRunner runner = new TestRunner(directory, StoreDetail.FOR_HUNT, TestProgress.NONE);
        AtomicReference<TestStatus> seen = new AtomicReference<>();
        Protocol stuck = node -> {
            node.on(
                    "echo",
                    request -> node.reply(
                            request,
                            Json.body("echo_ok").set("echo", request.body().get("echo"))));
            node.after(Duration.ofMillis(500), () -> {
                node.log("still here");
                while (directory
                                        .resolve("store/latest/node-logs/n0.log")
                                        .toFile()
                                        .length()
                                == 0
                        && !Thread.currentThread().isInterrupted()) {
                    LockSupport.parkNanos(10_000_000);
                }
                seen.set(runner.status().orElseThrow());
            });
        };

        runner.run(test("echo", stuck));

        TestStatus status = Objects.requireNonNull(seen.get());
        assertEquals(TestStatus.Phase.RUNNING, status.phase());
        assertEquals(500, status.elapsedNanos() / 1_000_000);
    }

    @Test
    void aTestOfAHuntIsRecoveringWhileItRepeatsItsFinalReads() throws Exception {
        TestRunner runner = new TestRunner(directory, StoreDetail.FOR_HUNT, TestProgress.NONE);
        Files.writeString(directory.resolve("backlog.yaml"), """
                workload:
                  requests:
                    add: {value: $unique, send: {type: add}}
                    backlog: {read-only: true, at-end: only, send: {type: backlog}, reply: {value: int}}
                  check: {none: backlog}
                  recovery-limit: 60 s
                """);
        List<TestStatus.Phase> phasesOfReads = new ArrayList<>();
        Protocol late = node -> {
            node.on("add", request -> node.reply(request, Json.body("add_ok")));
            node.on("backlog", request -> {
                node.reply(request, Json.body("backlog_ok").put("value", phasesOfReads.isEmpty() ? 1 : 0));
                phasesOfReads.add(runner.status().orElseThrow().phase());
            });
        };

        runner.runForFailure(test("backlog.yaml", late), result -> true, () -> false, new SessionObserver() {});

        assertEquals(List.of(TestStatus.Phase.RUNNING, TestStatus.Phase.RECOVERING), phasesOfReads);
    }

    private PreparedTest test(String workload, Protocol protocol) {
        Role role = Role.serving(
                "node", 1, new Launch.InThisJvm(List.of("node"), () -> protocol), new Readiness.MaelstromInit());
        return PreparedTest.of(TestPlan.builder(WorkloadLoader.find(workload, directory))
                .role(role)
                .settings(TestSettings.DEFAULT.withTimeLimitSeconds(1))
                .build());
    }
}
