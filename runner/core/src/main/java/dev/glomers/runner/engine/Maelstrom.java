package dev.glomers.runner.engine;

import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.runner.archive.HarnessKind;
import dev.glomers.runner.archive.RunManifest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A Maelstrom in a JVM of its own, in a container or on this machine. The bench can take its place. */
public final class Maelstrom {
    /** The environment variable with the heap of the harness in MiB, for our launchers. */
    static final String HEAP = "MAELSTROM_HEAP_MIB";

    /** The environment variable with the directory in which nodes keep what survives a kill. Our patch divides it. */
    static final String STORAGE = "GLOMERS_STORAGE";

    /** The exit code of a program that SIGKILL ended. The tracer has that of the program that it runs. */
    static final int EXIT_KILLED = 137;

    /**
     * The arguments of a Maelstrom that has to say which faults it has. It refuses an unknown one with a list, and
     * starts no test.
     */
    static final List<String> QUESTION = List.of("test", "--nemesis", "?");

    private static final Pattern ANSWER = Pattern.compile("\"--nemesis \\?\": Must be one of (.+)");

    /** The lines that our patch adds to the answer. */
    private static final Pattern ADDITIONS = Pattern.compile("The patch of Glomers adds (.+)");

    private static final Pattern ADDED_OPTIONS = Pattern.compile("It also adds the options (.+)");

    private final String name;
    private final HarnessKind kind;
    private final MemoryLimits memory;
    private final Supplier<String> asked;
    private Optional<String> patchProblem = Optional.empty();
    private Optional<Tracer> tracer = Optional.empty();
    private MaelstromPatch patch = MaelstromPatch.DEFAULT;
    private @Nullable String answer;

    /** @param asked asks the {@link #QUESTION}, and returns what the harness prints */
    Maelstrom(String name, MemoryLimits memory, Supplier<String> asked) {
        this.name = name;
        this.kind = HarnessKind.of(name);
        this.memory = memory;
        this.asked = asked;
    }

    String name() {
        return name;
    }

    boolean isBench() {
        return kind == HarnessKind.SIMULATOR;
    }

    MemoryLimits memory() {
        return memory;
    }

    boolean isTraced() {
        return tracer.isPresent();
    }

    /** Runs all tests in virtual time from now on. */
    public void trace(Tracer newTracer) {
        tracer = Optional.of(newTracer);
    }

    MaelstromPatch patch() {
        return patch;
    }

    /** Runs all tests with this setting of our patch from now on. */
    public void use(MaelstromPatch newPatch) {
        patch = newPatch;
    }

    /** Records why the image's script leaves our patch out: the image's build has found that it does not apply. */
    void omitPatch(String problem) {
        patchProblem = Optional.of(problem);
    }

    /** Says that the tests run without our patch, although the user has not turned it off. */
    public Optional<String> patchWarning() {
        return patchProblem.filter(problem -> patch.isOn()).map(MaelstromPatch::warning);
    }

    /** Explains why a fault of our patch is not among {@link #features}, as a clause in which "it" is the patch. */
    public String whyUnpatched() {
        if (patchProblem.isPresent()) {
            return "it does not fit this Maelstrom, because " + patchProblem.get();
        }
        if (!name.equals(MaelstromPatch.RELEASE)) {
            return "it adds faults only to " + MaelstromPatch.RELEASE;
        }
        return patch.turnedOffBy()
                .map(choice -> choice + " turns it off")
                .orElse("this Maelstrom does not load it, as happens with any start script other than the release's");
    }

    /**
     * Whether nodes get {@link #STORAGE}. A user's program always does, as on the simulator. Ours need it only to survive a
     * kill, and otherwise keep their storage in memory, which is faster.
     */
    static boolean needsStorage(PreparedTest test) {
        return test.plan().hasProcesses() || test.plan().faults().kinds().contains(Fault.KILL);
    }

    HarnessOutcome run(long seed, Tracer.Test test) throws InterruptedException {
        return tracer.isEmpty() ? test.run(List.of(), () -> {}) : tracer.get().run(seed, test);
    }

    /** Asks for them if this is the first call. */
    synchronized List<String> features() {
        if (answer == null) {
            answer = asked.get();
        }
        // Every Maelstrom has partitions, even if it can't answer.
        List<String> features = new ArrayList<>(listed(ANSWER).orElse(List.of(Fault.PARTITION.label())));
        listed(ADDED_OPTIONS).ifPresent(features::addAll);
        return features;
    }

    /** The names in this part of the answer. Empty if nobody has asked, since no test has more than partitions. */
    private synchronized Optional<List<String>> listed(Pattern part) {
        return Optional.ofNullable(answer)
                .map(part::matcher)
                .filter(Matcher::find)
                .map(found -> Stream.of(found.group(1).strip().split(",\\s*"))
                        .sorted()
                        .toList());
    }

    /** @param patchSha256 see {@link MaelstromPatch#provenance} */
    SortedMap<String, String> provenance(Optional<String> patchSha256) {
        SortedMap<String, String> facts = memory.provenance();
        if (!isBench()) {
            facts.putAll(patch.provenance(patchSha256, patchProblem));
            listed(ADDITIONS).ifPresent(added -> facts.put(RunManifest.ADDED_FAULTS, String.join(",", added)));
        }
        tracer.ifPresent(present -> facts.put("clock", "virtual"));
        return facts;
    }
}
