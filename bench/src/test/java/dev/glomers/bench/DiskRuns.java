package dev.glomers.bench;

import static dev.glomers.bench.needs.Need.needs;

import dev.glomers.bench.needs.Need;
import dev.glomers.bench.sim.DiskEvent;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs Python nodes that keep a set of numbers in files. */
final class DiskRuns {
    static final Path PYTHON = Path.of("/usr/bin/python3");
    static final String WORKLOAD = absolute("../experiments/hunts/servers/python/acknowledged.yaml");

    private DiskRuns() {}

    private static String absolute(String path) {
        return Path.of(path).toAbsolutePath().normalize().toString();
    }

    static String fixture(String name) {
        return absolute("src/test/resources/disk/" + name);
    }

    /** One of the stores with planted bugs. */
    static String store(String name) {
        return absolute("../experiments/hunts/crash-recovery/" + name);
    }

    static BenchRun test(Path directory, String flags, String... scriptAndArguments) {
        needs(Need.NAMESPACES, Need.PYTHON);
        List<String> words = new ArrayList<>(List.of("test", "-w", WORKLOAD, "--bin", PYTHON.toString()));
        words.addAll(List.of(flags.split(" ", -1)));
        words.add("--");
        words.addAll(List.of(scriptAndArguments));
        return BenchRun.of(directory, words);
    }

    /** Plays these events on a single node, and then a final read at 12 s. */
    static BenchRun scenario(Path directory, String events, String... scriptAndArguments) {
        return scenarioWith(directory, "--file-system ext4", events, scriptAndArguments);
    }

    static BenchRun scenarioWith(Path directory, String flags, String events, String... scriptAndArguments) {
        try {
            String text = "seed 1\n" + events + "12000 client 0 read nil {:final? true}\n";
            Path file = Files.writeString(directory.resolve("scenario.txt"), text);
            return test(directory, flags + " --node-count 1 --concurrency 1 --scenario " + file, scriptAndArguments);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static List<DiskEvent> events(BenchRun run) {
        return run.history().nemesisOps().stream()
                .flatMap(op -> DiskEvent.of(op).stream())
                .toList();
    }
}
