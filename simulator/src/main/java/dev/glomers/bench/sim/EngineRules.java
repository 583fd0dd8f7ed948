package dev.glomers.bench.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * The rules of time and threads that both engines apply, so that a node in virtual time meets what it would meet on the
 * plain Maelstrom. The simulator reads the constants, Maelstrom's patch gets them as {@link #patchOptions}, and the
 * tracer of either engine gets {@link #tracerFlags}. {@code results/studies/measurements.md} has the measurements to which the
 * constants are fitted. Stored failures depend on them, so a change raises {@link FaultModel#LATEST}.
 */
public final class EngineRules {
    /**
     * Each message needs a hop through pipes, parsers and schedulers, even without network latency. It takes this long,
     * plus an exponentially distributed time with the mean {@link #MEAN_EXTRA_HOP_NANOS}, and does not end before the hop
     * of the sender's previous message. Request and reply together then take as long as between a node and a service of
     * the plain Maelstrom on a quiet machine (at least 0.2 ms, median 0.4 ms).
     *
     * <p>Without a delay, no two ops would overlap at latency 0, and tests would miss races. With a longer one, a node
     * that makes thousands of requests to {@code lin-kv} for one op would miss timeouts that it meets on Maelstrom.
     */
    public static final long MIN_HOP_NANOS = 100_000;

    public static final long MEAN_EXTRA_HOP_NANOS = 120_000;

    /** Maelstrom writes a longer message to stdin in blocks of this size, which is that of Java's buffers. */
    public static final int BLOCK_BYTES = 8192;

    /** How often a node reads the beginning of a message before Maelstrom has written the rest. */
    public static final double EARLY_READ_SHARE = 0.2;

    /** How often it reads a message so late that the next one is there too, if that follows closely. */
    public static final double LATE_READ_SHARE = 0.5;

    /** A process needs about this long to wake up and read. A message that is due by then follows closely. */
    public static final long WAKE_UP_NANOS = 100_000;

    /** Maelstrom sends its next request 20 ms or more after the last {@code init_ok}, and nodes finish their start meanwhile. */
    public static final long AFTER_INIT_NANOS = 20_000_000;

    /**
     * Jepsen sleeps until the next request is due, wakes up late, and counts the next interval from that moment. So the
     * plain Maelstrom sends fewer requests than its rate says, and a node that gossips on a timer needs more messages per
     * op. The lateness is exponentially distributed. Its mean is this share of the wait, and at most {@link
     * #MAX_MEAN_LATENESS_NANOS}. Short waits thus stay short, and requests overlap at high rates.
     */
    public static final double LATENESS_SHARE = 0.1;

    public static final long MAX_MEAN_LATENESS_NANOS = 500_000;

    /**
     * A node sees as many processors as a laptop has, although only one of its threads runs at a time. Runtimes size their
     * thread pools by this number, and a pool starves if as many tasks block as it has threads.
     */
    public static final int PROCESSORS = 8;

    /** Without these, a runtime waits for a debugger or asks the internet for updates, both outside virtual time. */
    private static final List<String> RUNTIME_SETTINGS =
            List.of("DOTNET_EnableDiagnostics=0", "DENO_NO_UPDATE_CHECK=1");

    private EngineRules() {}

    /** Draws how late a client of one of Maelstrom's workloads sends the request for which it has waited this long. */
    public static long latenessNanos(long waitNanos, RandomGenerator random) {
        double meanNanos = Math.min(LATENESS_SHARE * waitNanos, MAX_MEAN_LATENESS_NANOS);
        return (long) (meanNanos * -StrictMath.log(1 - random.nextDouble()));
    }

    /** The options that give the constants to Maelstrom's JVM, where {@code rules.clj} reads them. */
    public static List<String> patchOptions() {
        return List.of(
                option("after-init-nanos", AFTER_INIT_NANOS),
                option("block-bytes", BLOCK_BYTES),
                option("early-read-share", EARLY_READ_SHARE),
                option("late-read-share", LATE_READ_SHARE),
                option("lateness-share", LATENESS_SHARE),
                option("max-mean-lateness-nanos", MAX_MEAN_LATENESS_NANOS),
                option("mean-extra-hop-nanos", MEAN_EXTRA_HOP_NANOS),
                option("min-hop-nanos", MIN_HOP_NANOS),
                option("wake-up-nanos", WAKE_UP_NANOS));
    }

    private static String option(String name, Number value) {
        return "-Dglomers.rules." + name + "=" + value;
    }

    /**
     * The tracer's options for these rules. {@code tracer/README.md} describes them.
     *
     * @param speaksMaelstrom false for a server, which sees one processor and keeps it when it prints
     */
    public static List<String> tracerFlags(boolean speaksMaelstrom) {
        List<String> flags = new ArrayList<>();
        RUNTIME_SETTINGS.forEach(setting -> flags.addAll(List.of("-G", setting)));
        if (speaksMaelstrom) {
            flags.addAll(List.of("-Y", "-X", Integer.toString(PROCESSORS)));
        }
        return List.copyOf(flags);
    }
}
