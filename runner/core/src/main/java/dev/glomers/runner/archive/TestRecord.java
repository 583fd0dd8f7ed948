package dev.glomers.runner.archive;

import static dev.glomers.bench.support.Copy.copy;
import static dev.glomers.bench.support.Copy.set;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.glomers.bench.input.PlanFacts;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * Everything that the result of a test depends on: {@code identity.json}. A result is reused, kept in a resumed run, or merged
 * with others only if its record has no {@link Gap} and no {@link #changes}.
 *
 * @param plan the options, the seed, the workload and the commands, with paths that are the same in each copy of the project
 * @param variables the digests of the variables that the nodes got from the shell
 * @param files the state of each path that the nodes have used, apart from those of the machine. A path in the project is relative
 */
public record TestRecord(
        SortedMap<String, String> plan,
        Checks checks,
        Build build,
        SortedMap<String, String> variables,
        EngineVersion engine,
        SortedMap<String, String> files,
        Machine machine,
        List<Gap> gaps) {
    /** The state of a path that does not exist. */
    public static final String MISSING = "missing";

    /** The state of a listed directory with few entries begins with this text. A slash follows each name. */
    public static final String ENTRIES = "entries: ";

    /** The name of a file in the checkout of a revision begins with this text. */
    public static final String CHECKOUT = "checkout:";

    /** The record of something that depends on nothing. */
    public static final TestRecord EMPTY = new TestRecord(
            new TreeMap<>(),
            Checks.NONE,
            Build.NONE,
            new TreeMap<>(),
            EngineVersion.NONE,
            new TreeMap<>(),
            new Machine("", "", new TreeMap<>(), new TreeMap<>()),
            List.of());

    static final String FILE = "identity.json";

    public TestRecord {
        plan = Collections.unmodifiableSortedMap(new TreeMap<>(plan));
        variables = Collections.unmodifiableSortedMap(new TreeMap<>(variables));
        files = Collections.unmodifiableSortedMap(new TreeMap<>(files));
        gaps = List.copyOf(gaps);
    }

    /**
     * How the test is judged, and which further tests follow it.
     *
     * @param expectations a digest of those that decide more than the grade
     * @param raceBudget empty if no search for races follows the test
     */
    public record Checks(
            String expectations,
            boolean findsCosts,
            boolean retriesWithStaleReads,
            String raceBudget,
            boolean runsTwice,
            boolean failsDisturbed) {
        public static final Checks NONE = expecting("");

        /** The budget of a search that counts its work, and not its time. */
        public static final String COUNTED_WORK = "default";

        /** Those of a test that nothing follows. */
        public static Checks expecting(String expectations) {
            return new Checks(expectations, false, false, "", false, false);
        }

        public Checks withRaceBudget(String budget) {
            return copy(this, set(Checks::raceBudget).to(budget));
        }
    }

    /**
     * Tells the builds of a run apart, each of which may leave other files at the same path.
     *
     * @param script a digest of the script and its variables
     * @param commit empty for the working tree. Only the files of a checkout decide a result, so a new commit is no change
     */
    public record Build(String script, String commit) {
        public static final Build NONE = new Build("", "");
    }

    /**
     * What the shards of a run need not have in common.
     *
     * @param system the operating system and the JVM
     * @param launch a private digest of the plan with its absolute paths and whole secrets, and of the engine's settings
     * @param variables those of the session, such as PATH
     * @param files those of the operating system
     */
    public record Machine(
            String system, String launch, SortedMap<String, String> variables, SortedMap<String, String> files) {
        public Machine {
            variables = Collections.unmodifiableSortedMap(new TreeMap<>(variables));
            files = Collections.unmodifiableSortedMap(new TreeMap<>(files));
        }
    }

    /** Something that may have decided a result, and that could not be recorded. */
    public enum Gap {
        @JsonProperty("unwatched-nodes")
        UNWATCHED_NODES("the tracer has not seen all that the nodes used, as on the real clock"),
        @JsonProperty("written-files")
        WRITTEN_FILES("the nodes write files that outlive the test, and whose earlier content is not known"),
        @JsonProperty("large-volumes")
        LARGE_VOLUMES("the volumes of the services have more files than can be read"),
        @JsonProperty("java-workload")
        JAVA_WORKLOAD("the workload has Java classes, and nobody sees which files these use");

        private final String reason;

        Gap(String reason) {
            this.reason = reason;
        }

        /** A clause for messages. */
        public String reason() {
            return reason;
        }
    }

    /** The record in the directory of a test. Empty if it is damaged, or from a version up to 1.7. */
    public static Optional<TestRecord> in(Path directory) {
        return IfReadable.get(() -> ArchiveJson.read(directory.resolve(FILE), TestRecord.class, ""));
    }

    /** @param run the manifest of the run or hunt to which the directory belongs */
    public void writeIn(Path directory, RunManifest run) {
        ArchiveJson.writeUnmasked(CellDirectory.create(directory).resolve(FILE), this, run.privatePaths());
    }

    /** The hash of the canonical JSON of all that is known before the nodes run. Which files they use shows only afterwards. */
    public String key() {
        TestRecord planned = copy(
                withFiles(new TreeMap<>(), new TreeMap<>(), List.of()),
                set(TestRecord::build).to(new Build(build.script(), "")));
        return DigestUtils.sha256Hex(ArchiveJson.line(planned));
    }

    /** @param ofMachine the files of the operating system */
    public TestRecord withFiles(SortedMap<String, String> own, SortedMap<String, String> ofMachine, List<Gap> found) {
        return copy(
                this,
                set(TestRecord::files).to(own),
                set(TestRecord::machine).to(copy(machine, set(Machine::files).to(ofMachine))),
                set(TestRecord::gaps).to(found));
    }

    /** This record with the files and the gaps of another test of the same node. Of two states, the first one counts. */
    public TestRecord joinedWith(TestRecord later) {
        SortedMap<String, String> own = new TreeMap<>(later.files);
        own.putAll(files);
        SortedMap<String, String> ofMachine = new TreeMap<>(later.machine.files());
        ofMachine.putAll(machine.files());
        return withFiles(
                own,
                ofMachine,
                Stream.concat(gaps.stream(), later.gaps.stream()).distinct().toList());
    }

    /** Whether another test of the same run is known to have the same node and options. It may have the same seed too. */
    public boolean differsOnlyInSeed(TestRecord other) {
        SortedMap<String, String> reseeded = new TreeMap<>(other.plan);
        reseeded.computeIfPresent(PlanFacts.SEED, (name, seed) -> plan.get(name));
        RecordChanges changes = new RecordChanges();
        changes.compareAll("", plan, reseeded);
        changes.compareFiles(files, other.files);
        changes.compare("the build", build.script(), other.build.script());
        changes.compare("the commit", build.commit(), other.build.commit());
        return changes.isEmpty();
    }

    /** Names the gaps of this record, and all that is different in another one. Only the files that both have are compared. */
    public RecordChanges changes(TestRecord here) {
        RecordChanges changes = new RecordChanges();
        changes.compareFiles(files, here.files);
        changes.compareAll("", plan, here.plan);
        changes.compareAll(RecordChanges.VARIABLE, variables, here.variables);
        changes.compare("the build of the node", build.script(), here.build.script());
        changes.compare("what the test expects", checks.expectations(), here.checks.expectations());
        changes.compare("the search for costs", checks.findsCosts(), here.checks.findsCosts());
        changes.compare(
                "the retry with stale reads", checks.retriesWithStaleReads(), here.checks.retriesWithStaleReads());
        changes.compare("--race-budget", checks.raceBudget(), here.checks.raceBudget());
        changes.compare("--twice", checks.runsTwice(), here.checks.runsTwice());
        changes.compare("--fail-disturbed", checks.failsDisturbed(), here.checks.failsDisturbed());
        engine.compare(here.engine, changes);
        changes.compare("the system", machine.system(), here.machine.system());
        changes.compareAll(RecordChanges.VARIABLE, machine.variables(), here.machine.variables());
        changes.compareFiles(machine.files(), here.machine.files());
        // This digest also changes with most of the parts above, which say more.
        if (changes.isEmpty()) {
            changes.compare(
                    "a path, a secret, the timeout or a setting of the engine",
                    machine.launch(),
                    here.machine.launch());
        }
        changes.addGaps(gaps);
        return changes;
    }
}
