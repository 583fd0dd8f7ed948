package dev.glomers.runner.run.identity;

import dev.glomers.bench.process.cache.UsedFiles;
import dev.glomers.checkers.Lazy;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.KnownFiles;
import dev.glomers.runner.archive.TestRecord;
import dev.glomers.runner.programs.choice.Probe;
import dev.glomers.runner.programs.choice.ProbeMemory;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * The results that an archive has, by the keys of their records. An answer holds while each file that its nodes have used is in the
 * same state, as in the direct mode of ccache. Tests, probes and searches all ask here. Thread-safe.
 */
public final class KnownResults {
    /** Knows nothing, and keeps nothing. */
    public static final KnownResults NONE = new KnownResults(Optional.empty(), true, List.of());

    private final Optional<KnownFiles> files;
    private final boolean isFresh;
    private final Supplier<String> installation;
    private final Supplier<String> forProcesses = new Lazy<>(Installation::describeForProcesses);

    private KnownResults(Optional<KnownFiles> files, boolean isFresh, List<Path> jars) {
        this.files = files;
        this.isFresh = isFresh;
        this.installation = new Lazy<>(() -> {
            files.ifPresent(KnownFiles::create);
            return Installation.describe(jars);
        });
    }

    /**
     * @param isFresh whether earlier answers are ignored. New ones are still kept
     * @param jars those of Glomers that are not on its class path
     */
    public static KnownResults in(Archive archive, boolean isFresh, List<Path> jars) {
        return new KnownResults(Optional.of(new KnownFiles(archive)), isFresh, jars);
    }

    public boolean keepsAnswers() {
        return files.isPresent();
    }

    public boolean givesAnswers() {
        return !isFresh;
    }

    /** An answer, and the paths on which it depends. */
    public record Known<T>(T value, List<Path> inputs) {}

    /** The answers that still hold, the newest first. Call this before the nodes run. */
    public <T extends Record> Stream<Known<T>> find(Recorder test, Class<T> type) {
        if (files.isEmpty()) {
            return Stream.empty();
        }
        Recorder asked = test.forAnyExperiment();
        String name = nameOf(asked, type);
        return (isFresh ? List.<KnownFiles.Answer>of() : files.get().answers(name))
                .stream()
                        .filter(answer -> asked.changesSince(answer.inputs()).isEmpty())
                        .flatMap(answer -> answer.as(type).stream()
                                .map(value -> new Known<>(value, asked.pathsOf(answer.inputs()))));
    }

    /** Keeps an answer, unless its record has a gap, or one of its inputs has changed while it was found. */
    public void add(Recorder test, Recorder.Inputs inputs, Record answer) {
        if (files.isEmpty() || !inputs.gaps().isEmpty()) {
            return;
        }
        Recorder asked = test.forAnyExperiment();
        TestRecord record = asked.recordOf(inputs);
        // Only a check after the reading shows that these are the states that the nodes have seen.
        if (inputs.paths().stream().noneMatch(input -> FileStates.mayHaveChangedSince(input, inputs.start()))) {
            files.get().add(nameOf(asked, answer.getClass()), KnownFiles.Answer.of(record, answer));
        }
    }

    /** Each installation of Glomers has its own answers, since they are Java's records. */
    private String nameOf(Recorder test, Class<?> type) {
        return DigestUtils.sha256Hex(String.join(
                "\0",
                test.planned().key(),
                type.getName(),
                installation.get(),
                test.hasProcesses() ? forProcesses.get() : ""));
    }

    /** Finds an answer that leaves no files. */
    public interface Work<T> {
        /**
         * @param used must get what the nodes depend on
         * @return empty if there is no answer
         */
        Optional<T> run(UsedFiles used) throws InterruptedException;
    }

    /** The known answer, or else that of the work, which is then kept. */
    public <T extends Record> Optional<T> findOrRun(Recorder test, Class<T> type, Work<T> work)
            throws InterruptedException {
        Optional<T> known = find(test, type).findFirst().map(Known::value);
        if (known.isPresent()) {
            return known;
        }
        UsedFiles used = new UsedFiles();
        Instant start = Instant.now();
        Optional<T> found = work.run(used);
        if (found.isPresent() && !used.dependsOnChance()) {
            add(test, test.inputs(used, start, Optional.empty()), found.get());
        }
        return found;
    }

    /** @param checkout the temporary directory with the files of a revision, if the programs are in one */
    public ProbeMemory forProbes(Optional<Path> checkout) {
        if (files.isEmpty()) {
            return ProbeMemory.NONE;
        }
        return (program, request, probe) -> findOrRun(
                Recorder.ofProbe(program, request, checkout), Probe.class, used -> probe.run(Optional.of(used)));
    }
}
