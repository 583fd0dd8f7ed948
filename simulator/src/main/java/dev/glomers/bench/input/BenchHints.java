package dev.glomers.bench.input;

import dev.glomers.bench.plan.StrictFlags;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.program.Launchers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The {@code bench} commands that messages suggest for running a test again. */
public final class BenchHints {
    private BenchHints() {}

    /** The command that reproduces a test in the current directory. Empty if flags can't express the plan. */
    public static Optional<String> test(TestPlan plan) {
        return PlanFlags.forCommand(plan, Path.of("").toAbsolutePath())
                .map(StrictFlags::forBench)
                .map(words -> Launchers.shell(List.of(Launchers.BENCH)) + " test " + Launchers.shell(words));
    }

    /** The command that replays a scenario file, wherever it is pasted. */
    public static String replay(Path scenario) {
        return command(List.of("test", "--scenario"), scenario);
    }

    /** The command that explores every order of a scenario's messages, wherever it is pasted. */
    public static String orders(Path scenario) {
        return command(List.of("orders"), scenario);
    }

    private static String command(List<String> words, Path scenario) {
        List<String> all = new ArrayList<>(words);
        all.add(Launchers.argument(Path.of("").toAbsolutePath(), scenario));
        return Launchers.here(Launchers.BENCH, all);
    }
}
