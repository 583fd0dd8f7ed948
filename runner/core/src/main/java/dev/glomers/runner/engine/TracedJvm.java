package dev.glomers.runner.engine;

import dev.glomers.bench.sim.EngineRules;
import java.util.List;
import java.util.stream.Stream;

/**
 * Options that make a JVM under the tracer execute the same steps on every machine, and with every limit on its heap.
 *
 * <p>Each read of the virtual clock advances it by a microsecond, and a JVM reads the clock in every garbage collection
 * and every compilation. It also seeds its random numbers from the clock. So one collection more or less before the
 * test begins gives Maelstrom other random numbers, and a collection at another moment of the test changes the order of
 * its threads.
 */
final class TracedJvm {
    /** For all JVMs of a test. */
    static final List<String> EVERYWHERE = List.of(
            // Without it, a JVM looks for other JVMs in /tmp.
            "-XX:-UsePerfData",
            // Our patch and our nodes then skip work that only pays off on the real clock.
            "-Dglomers.traced=true");

    /**
     * For all JVMs of a test in our image, whose Java version is known: they see the same machine and the same user,
     * whoever starts the container with whichever limits. A node that chooses no heap size of its own gets 2 GiB.
     */
    static final List<String> IN_IMAGE = Stream.concat(
                    EVERYWHERE.stream(),
                    Stream.of(
                            "-XX:-UseContainerSupport",
                            "-XX:MaxRAM=8g",
                            "-Duser.name=glomers",
                            "-Duser.home=/tmp",
                            // In a test, compiling costs more than it saves, except for hot code.
                            "-XX:Tier3InvocationThreshold=1000",
                            "-XX:Tier3MinInvocationThreshold=500",
                            "-XX:Tier3CompileThreshold=4000"))
            .toList();

    /** Less than any default limit, so a smaller heap is always one that the user chose. */
    private static final long INITIAL_HEAP_MIB = 512;

    private TracedJvm() {}

    /** The options for the harness. Its collections don't depend on the limit until the heap is about to reach it. */
    static List<String> harnessOptions(long maxHeapMib) {
        long initialMib = Math.min(INITIAL_HEAP_MIB, maxHeapMib);
        List<String> options = List.of(
                "-XX:+UseSerialGC",
                // By default, both generations are sized by the machine's memory, and grow in proportion to the limit.
                "-Xms" + initialMib + "m",
                "-Xmn" + initialMib * 3 / 8 + "m",
                // The heap's address decides how pointers are compressed, and a system property tells programs.
                // The class-data archive belongs at 32g, and the JVM would have to rewrite it for any other address.
                "-XX:HeapBaseMinAddress=64g",
                // By default, soft references live for one second per free MiB.
                "-XX:SoftRefLRUPolicyMSPerMB=100000000",
                // A JVM reads the clock whenever it looks at the limits of its container.
                "-XX:-UseContainerSupport",
                // The optimizing compiler takes longer than it saves.
                "-XX:TieredStopAtLevel=1",
                // Only one thread runs at a time, so one that never waited for the compiler would be interpreted to its
                // end.
                "-Xbatch",
                // Jepsen evaluates a few forms at its start, and checking them would load Clojure's library for specs.
                "-Dclojure.spec.skip-macros=true",
                // Halves the number of programs that the harness starts.
                "-Djdk.lang.Process.launchMechanism=VFORK");
        return Stream.concat(options.stream(), EngineRules.patchOptions().stream())
                .toList();
    }
}
