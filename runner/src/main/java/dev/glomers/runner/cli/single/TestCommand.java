package dev.glomers.runner.cli.single;

import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.support.UserError;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "test",
        customSynopsis = "glomers test TEST [OPTIONS] [-- ARGUMENT...]",
        description = """
                Run one test, and explain its verdict.

                The test runs on the simulator, and leaves a store with its history, logs and pictures. In the
                archive, `tests/store/latest` links to the newest such store. You can delete `tests` at any time.
                A failure is replayed once, to see whether it reproduces.

                A test of an experiment must also meet its expectations. Unlike `glomers run`, the command does
                not retry the test, and ignores its `timeout`.

                To run a `maelstrom test` line, write `glomers` before it.

                The exit code is 0 if the test passes, 1 if it fails, and 4 if there is no verdict. See
                docs/hunt.md.
                """,
        footer = """
                glomers test broadcast --node ./node.py --node-count 5 --nemesis partition
                glomers test broadcast --program broadcast -- --strategy star
                glomers test gossip-glomers --only 3c --node ./node.py
                glomers ./maelstrom test -w echo --bin node.py --time-limit 10
                """)
public final class TestCommand extends SingleTestCommand {
    @Mixin
    private final VerdictFormat format = new VerdictFormat();

    @Option(
            names = "--scenario-out",
            paramLabel = "FILE",
            description = "Record the test as a scenario, which is a text file that scripts its ops, faults and"
                    + " message delays. This needs virtual time.")
    private @Nullable Path scenarioOut;

    @Option(
            names = "--twice",
            description = "Run the test twice, record the system calls of its nodes, and name the first divergence."
                    + " The test fails if the two runs have different histories. This needs virtual time. See"
                    + " docs/troubleshooting.md#find-out-why-a-test-does-not-reproduce.")
    private boolean runsTwice;

    /** A flag of Maelstrom. Each test has the next seed. */
    @Option(names = "--test-count", hidden = true)
    private int testCount = 1;

    @Override
    void checkFlags() {
        UserError.require(testCount > 0, "--test-count", testCount, "1 or more");
        UserError.require(
                testCount == 1 || arguments.target().isEmpty() && arguments.seed == null,
                "--test-count",
                "a TEST or --seed beside it",
                "a line of maelstrom test with -w; glomers hunt tries many seeds");
    }

    @Override
    int testCount() {
        return testCount;
    }

    @Override
    boolean isText() {
        return format.isText();
    }

    @Override
    ExitCode run(LoadedTest loaded) throws IOException, InterruptedException {
        PreparedTest test = loaded.test();
        arguments.lowestSeed = test.plan().seed() + 1;
        if (scenarioOut != null) {
            UserError.require(
                    test.plan().clock() == TestPlan.Clock.VIRTUAL,
                    "--scenario-out",
                    "a test on the real clock",
                    "virtual time, in which a test is deterministic");
            test = test.withScenarioOut(writable(scenarioOut));
        }
        if (runsTwice) {
            UserError.require(
                    test.plan().clock() == TestPlan.Clock.VIRTUAL,
                    "--twice",
                    "a test on the real clock",
                    "virtual time, in which a test is deterministic");
            test = test.withSyscallRecords();
        }
        return singleRun(format).test(loaded, test);
    }
}
