package dev.glomers.runner.engine;

import dev.glomers.bench.jepsen.TracerReport;
import dev.glomers.bench.process.cache.UsedFiles;
import dev.glomers.bench.sim.EngineRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Runs a harness and its nodes in virtual time, with our {@code virtual-time}. A test repeats from its seed,
 * undisturbed by others.
 */
public final class Tracer {
    /** The options that give nodes the simulator's rules. The tracer of an image up to 1.7 rejects them. */
    static final List<String> RULES = EngineRules.tracerFlags(true);

    /** The tracer exits with this code if it does not know an option. */
    static final int EXIT_BAD_USAGE = 2;

    /** Where it lists the files of nodes, beside the store. A directory {@code store} that exists too early would change the history. */
    static final String USED_FILES = "used-files";

    private final String program;
    private final BlockingQueue<Integer> freeCores;

    /** @param program the path of {@code virtual-time} where the harness runs. Each test takes a core */
    public Tracer(String program, int cores) {
        this.program = program;
        this.freeCores = new ArrayBlockingQueue<>(
                cores, false, IntStream.range(0, cores).boxed().toList());
    }

    /** The further options with which the tracer lists the files of the nodes of a harness that has these arguments. */
    static List<String> listingOptions(List<String> argv) {
        return List.of("-L", USED_FILES, "-K", argv.get(argv.indexOf("--bin") + 1));
    }

    /** Moves the entries of a tracer's list into {@code files}. See {@link UsedFiles#addFrom(Path, Function)}. */
    static void collect(Path list, UsedFiles files, Function<Path, Optional<Path>> onHost) {
        try {
            files.addFrom(list, onHost);
            Files.deleteIfExists(list);
        } catch (IOException e) {
            files.noteGap();
        }
    }

    interface Test {
        /**
         * @param tracer the words before the harness's own command; none on the wall clock
         * @param freeCore lets the next test have the core before this method returns. It may be called several times, or never
         */
        HarnessOutcome run(List<String> tracer, Runnable freeCore) throws InterruptedException;
    }

    /** Runs a test on a core of its own, once one is free. */
    HarnessOutcome run(long seed, Test test) throws InterruptedException {
        int core = freeCores.take();
        AtomicBoolean hasCore = new AtomicBoolean(true);
        Runnable freeCore = () -> {
            if (hasCore.getAndSet(false)) {
                freeCores.add(core);
            }
        };
        try {
            List<String> words = new ArrayList<>(List.of(program));
            words.addAll(RULES);
            words.addAll(List.of("-s", Long.toString(seed), "-p", Integer.toString(core), "-r", TracerReport.FILE));
            return test.run(words, freeCore);
        } finally {
            freeCore.run();
        }
    }
}
