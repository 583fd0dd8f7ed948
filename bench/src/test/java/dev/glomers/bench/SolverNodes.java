package dev.glomers.bench;

import static dev.glomers.bench.needs.Need.needs;

import dev.glomers.bench.needs.Need;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs the nodes with the mistakes that solvers make. */
public final class SolverNodes {
    public static final Path DIRECTORY =
            Path.of("src/test/resources/nodes/solvers").toAbsolutePath();

    private static final List<String> DEFAULTS = List.of("--node-count 2", "--time-limit 1", "--rate 200", "--seed 1");

    private SolverNodes() {}

    /** Runs a row of one of the tables. Unless the name of its mistake has a family, the program is that of the workload. */
    public static BenchRun run(String workload, String mistake, @Nullable String options, Path directory) {
        String program = mistake.startsWith("resend/") ? "no_timer" : mistake.contains("/") ? "lazy" : workload;
        return run(workload, program + ".py", mistake, options, directory);
    }

    static BenchRun run(String workload, String node, String mistake, @Nullable String options, Path directory) {
        needs(Need.PYTHON, Need.VIRTUAL_TIME);

        List<String> words = new ArrayList<>(List.of("test", "-w", workload));
        if (options != null) {
            words.addAll(List.of(options.split(" ", -1)));
        }
        for (String option : DEFAULTS) {
            List<String> tuple = List.of(option.split(" ", -1));
            if (!words.contains(tuple.get(0))) {
                words.addAll(tuple);
            }
        }
        if (mistake.endsWith("/file")) {
            // These nodes cheat with a file, which they can share only in their working directory.
            words.addAll(List.of("--cwd", directory.toString()));
        }
        words.addAll(List.of("--bin", DIRECTORY.resolve(node).toString(), "--", mistake, directory.toString()));
        return BenchRun.of(directory, words);
    }
}
