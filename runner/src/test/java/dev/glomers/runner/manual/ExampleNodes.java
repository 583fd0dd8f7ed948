package dev.glomers.runner.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.Readiness;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.workload.NamedWorkload;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.program.ProgramArgumentException;
import dev.glomers.protocol.Programs;
import java.util.List;
import java.util.Map;

/** Tests the manual's examples against the example nodes, in this JVM. */
final class ExampleNodes {
    private ExampleNodes() {}

    static TestPlan plan(
            NamedWorkload workload, String program, int nodes, int clients, Map<TestOption, String> options) {
        try {
            Launch launch = new Launch.InThisJvm(List.of(program), Programs.parse(List.of(program)));
            return TestPlan.builder(workload)
                    .role(Role.serving(Role.DEFAULT_NAME, nodes, launch, new Readiness.MaelstromInit()))
                    .concurrency(clients)
                    .options(options)
                    .seed(1)
                    .build();
        } catch (ProgramArgumentException e) {
            throw new AssertionError("The manual names an example node that does not exist", e);
        }
    }

    static void assertValid(TestResult run) {
        Verdict verdict = run.verdict().orElseThrow();
        assertEquals(Validity.VALID, verdict.validity(), verdict::explain);
    }
}
