package dev.glomers.runner.run.identity;

import dev.glomers.bench.process.cache.UsedFiles;
import dev.glomers.checkers.Lazy;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.KnownFiles;
import dev.glomers.runner.programs.choice.Probe;
import dev.glomers.runner.programs.choice.ProbeMemory;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * The answers to {@link Question}s that an archive has. An answer holds while each file that its nodes have used is in the same
 * state, as in the direct mode of ccache. Tests, probes and searches all ask here. Thread-safe.
 */
public final class KnownResults {
    /** Knows nothing, and keeps nothing. */
    public static final KnownResults NONE = new KnownResults(Optional.empty(), true, List.of());

    private final Optional<KnownFiles> files;
    private final boolean isFresh;
    private final Supplier<String> installation;
    private final Supplier<String> forProcesses = new Lazy<>(Installation::describeForProcesses);
    private final FileStates states = new FileStates();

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
    public <T extends Record> Stream<Known<T>> find(Question question, Class<T> type) {
        if (files.isEmpty()) {
            return Stream.empty();
        }
        String name = nameOf(question, type);
        return (isFresh ? List.<KnownFiles.Answer>of() : files.get().answers(name))
                .stream()
                        .filter(answer -> holds(question, answer))
                        .flatMap(answer -> answer.as(type).stream()
                                .map(value -> new Known<>(
                                        value,
                                        answer.inputs().keySet().stream()
                                                .map(question::pathOf)
                                                .toList())));
    }

    private boolean holds(Question question, KnownFiles.Answer answer) {
        try {
            return answer.inputs().entrySet().stream()
                    .allMatch(input -> states.onThisMachine(question.pathOf(input.getKey()))
                            .equals(input.getValue()));
        } catch (InvalidPathException e) {
            return false;
        }
    }

    /**
     * Keeps an answer, unless one of its inputs has changed while it was found.
     *
     * @param start when the nodes began, or when the inputs of a known answer began to be checked
     */
    public void add(Question question, Known<? extends Record> answer, Instant start) {
        if (files.isEmpty()) {
            return;
        }
        SortedMap<String, String> inputs = new TreeMap<>();
        answer.inputs().forEach(input -> inputs.put(question.nameOf(input), states.onThisMachine(input)));
        // Only a check after the reading shows that these are the states that the nodes have seen.
        if (answer.inputs().stream().noneMatch(input -> FileStates.mayHaveChangedSince(input, start))) {
            files.get().add(nameOf(question, answer.value().getClass()), KnownFiles.Answer.of(inputs, answer.value()));
        }
    }

    private String nameOf(Question question, Class<?> type) {
        return DigestUtils.sha256Hex(String.join(
                "\0",
                question.and(type.getName(), installation.get(), question.hasProcesses() ? forProcesses.get() : "")
                        .facts()));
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
    public <T extends Record> Optional<T> findOrRun(Question question, Class<T> type, Work<T> work)
            throws InterruptedException {
        Optional<T> known = find(question, type).findFirst().map(Known::value);
        if (known.isPresent()) {
            return known;
        }
        UsedFiles used = new UsedFiles();
        Instant start = Instant.now();
        Optional<T> found = work.run(used);
        found.ifPresent(value -> question.inputs(used, Optional.empty())
                .ifPresent(inputs -> add(question, new Known<>(value, inputs), start)));
        return found;
    }

    /** @param checkout the temporary directory with the files of a revision, if the programs are in one */
    public ProbeMemory forProbes(Optional<Path> checkout) {
        if (files.isEmpty()) {
            return ProbeMemory.NONE;
        }
        return (program, request, probe) -> findOrRun(
                Question.ofProbe(program, checkout).and(request), Probe.class, used -> probe.run(Optional.of(used)));
    }
}
