package dev.glomers.bench.check;

import dev.glomers.bench.nemesis.FaultEffects;
import dev.glomers.bench.nemesis.FaultTraffic;
import dev.glomers.bench.support.store.TestMap;
import dev.glomers.bench.workload.WorkloadFactory;
import dev.glomers.bench.workload.WorkloadOptions;
import dev.glomers.checkers.IndependentChecker;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.EdnException;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.edn.TextPosition;
import dev.glomers.checkers.elle.ConsistencyModels;
import dev.glomers.checkers.history.ClientAssignment;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.HistoryFile;
import dev.glomers.checkers.history.HistoryFile.HistoryText;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.history.StoreFile;
import dev.glomers.checkers.kafka.MisrecordedValues;
import dev.glomers.checkers.picture.FaultKind;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.Warning;
import dev.glomers.checkers.warning.CheckerWarnings;
import dev.glomers.checkers.warning.UncheckedAnomalies;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A history in a file, with the options of its test from the files beside it.
 *
 * <p>Jepsen writes a history.edn to the store of a test, beside jepsen.log and test.jepsen. If the test has several
 * registers, Jepsen also writes a history for each key, in {@code independent/KEY/}.
 *
 * @param name the file's path as the user gave it
 * @param asked the test's options, if its store contains them
 * @param key the register's key, for a history below {@code independent}
 * @param text the history.txt beside the file
 * @param assumptions a line for each assumption about the file
 */
public record StoredHistory(
        String name,
        History history,
        Optional<StoredOptions> asked,
        @Nullable Object key,
        Optional<Path> text,
        List<String> assumptions) {
    private static final String HISTORY = "history.edn";
    private static final String TEXT = "history.txt";
    private static final String INDEPENDENT = "independent";
    private static final String REGISTERS = "lin-kv";
    private static final String LOGS = "kafka";
    private static final Keyword KEY = Keyword.of("key");
    private static final long NANOS_PER_MILLI = 1_000_000;

    public StoredHistory {
        assumptions = List.copyOf(assumptions);
    }

    /**
     * Reads a history, and the options of its test if it is in a store.
     *
     * @param path the file, whose ending {@code .gz} is optional; or a directory with a history.edn or history.txt
     * @param name the path as the user gave it
     * @throws EdnException if the file contains anything but ops, or no ops and there is no results.edn beside it
     * @throws IOException if the file can't be read, or its gzip data is damaged
     */
    public static StoredHistory read(Path path, Path name) throws IOException {
        Path file = fileOf(path);
        if (!file.equals(path)) {
            Path fileName = file.getFileName();
            return read(file, Files.isDirectory(path) ? name.resolve(fileName) : name.resolveSibling(fileName));
        }
        HistoryText read = HistoryFile.isJson(path)
                ? JsonHistory.read(path, name.toString())
                : HistoryFile.readWithAssumptions(path, name.toString());
        if (read.history().size() == 0 && !Files.exists(path.resolveSibling("results.edn"))) {
            throw new EdnException(
                    new TextPosition(name.toString(), 1, 1),
                    "an op, a map such as {:index 0, :time 5, ...}",
                    "none at all");
        }
        StoredHistory stored = withFilesAround(path, name, read);
        boolean hasKeys = read.history().clientOps().allMatch(op -> op.isMarked(KEY));
        return hasKeys ? stored.with(stored.withKeys(op -> op.extra().get(KEY)), "each op has a :key") : stored;
    }

    /** The file that {@link #read} takes the ops from. It may be missing. */
    public static Path fileOf(Path path) {
        if (!Files.isDirectory(path)) {
            return StoreFile.find(path).orElse(path);
        }
        return StoreFile.history(path)
                .or(() -> StoreFile.find(path.resolve("jepsen.log")))
                .orElse(path.resolve(HISTORY));
    }

    /** The history of a test that was read from its store. */
    public static StoredHistory of(Path store, History history) throws IOException {
        Path file = StoreFile.history(store).orElse(store.resolve(HISTORY));
        return withFilesAround(file, file.getFileName(), new HistoryText(history, List.of()));
    }

    /** Completes a history with what the files around it say about its test. */
    private static StoredHistory withFilesAround(Path path, Path name, HistoryText read) throws IOException {
        Path directory =
                Objects.requireNonNull(path.toAbsolutePath().normalize().getParent());
        Path store = directory;
        Path shownStore = name.resolveSibling("");
        Object key = null;
        Path parent = directory.getParent();
        if (parent != null && parent.endsWith(INDEPENDENT) && parent.getParent() != null) {
            // This is the history of one key, in STORE/independent/KEY.
            store = parent.getParent();
            shownStore = name.resolveSibling("../..");
            key = key(String.valueOf(directory.getFileName()));
        }
        Optional<Path> text = StoreFile.find(path.resolveSibling(TEXT));
        Optional<StoredOptions> options = readOptions(store, shownStore);
        History ops = withFaultEffects(store, read.history());
        History withNodes =
                options.flatMap(StoredHistory::clients).map(ops::withClients).orElse(ops);
        return new StoredHistory(name.toString(), withNodes, options, key, text, read.assumptions());
    }

    /** Empty unless the workload is one of Maelstrom's, since the client of another one may choose its nodes itself. */
    private static Optional<ClientAssignment> clients(StoredOptions test) {
        boolean isKnown = Checkers.workloads().contains(test.workload())
                && test.concurrency() > 0
                && !test.clientNodes().isEmpty();
        return isKnown ? Optional.of(new ClientAssignment(test.clientNodes(), test.concurrency())) : Optional.empty();
    }

    /** Marks the faults that met nothing, according to the counts in the store's results. */
    public static History withFaultEffects(Path store, History history) {
        Path file = store.resolve("results.edn");
        try {
            if (history.hasEffectiveFaults()
                    && Files.isRegularFile(file)
                    && Edn.read(file) instanceof Map<?, ?> results) {
                return StoredSpacetime.scene(store, history)
                        .map(scene -> new FaultEffects(scene, FaultTraffic.in(results)).markedHistory())
                        .orElse(history);
            }
        } catch (IOException | EdnException e) {
            // Without the counts, any fault may have had an effect.
        }
        return history;
    }

    /** Reads the test's options from its store. Messages will name the store as {@code shownStore}. */
    private static Optional<StoredOptions> readOptions(Path store, Path shownStore) throws IOException {
        Optional<TestMap> test = TestMap.read(store);
        if (test.isEmpty()) {
            return Optional.empty();
        }
        Path shownFile = shownStore.resolve(store.relativize(test.get().file())).normalize();
        return StoredOptions.of(new TestMap(shownFile, test.get().entries()));
    }

    /** Reads a key from the name of Jepsen's directory: a number, a keyword, or a string without quotes. */
    private static Object key(String directory) {
        Object key = Edn.readOrNull(directory);
        return key instanceof Long || key instanceof Keyword ? key : directory;
    }

    /**
     * The history in the form that this workload's checker expects: a register without a key gets one, and wrong values
     * of kafka ops are replaced by those in history.txt, if those are correct.
     */
    public StoredHistory forWorkload(String workload) {
        if (workload.equals(REGISTERS) && !IndependentChecker.isKeyed(history)) {
            return with(
                    withKeys(op -> key),
                    "the values have no keys, so this is one register; its key is " + Edn.write(key));
        }
        if (workload.equals(LOGS) && MisrecordedValues.first(history).isPresent()) {
            String assumption = "the values of some ops are those of " + TEXT + ", since " + HISTORY
                    + " has those of their invocations, as Jepsen 0.3.0 to 0.3.5 wrote it";
            return text.flatMap(this::withValuesOf)
                    .map(corrected -> with(corrected, assumption))
                    .orElse(this);
        }
        return this;
    }

    /** See {@link Cutoff#closed}. */
    public StoredHistory closed() {
        return new StoredHistory(name, Cutoff.closed(history), asked, key, text, assumptions);
    }

    /** The data for pictures, with the faults that the history may contain. */
    public Scene scene(String workload, List<FaultKind> faults) {
        // If the store does not name the number of clients, assume that each process was a client.
        int processes = 1 + history.clientOps().mapToInt(Op::process).max().orElse(0);
        return new Scene(
                workload,
                name,
                asked.map(StoredOptions::nodes).orElse(List.of()),
                new ClientAssignment(
                        asked.map(StoredOptions::clientNodes).orElse(List.of()),
                        asked.map(StoredOptions::concurrency)
                                .filter(count -> count > 0)
                                .orElse(processes)),
                faults,
                hasTimes() ? history : withArtificialTimes());
    }

    public boolean hasTimes() {
        return history.hasTimes();
    }

    /** For pictures of a history without times: each op a millisecond after the one before. */
    private History withArtificialTimes() {
        return new History(history.ops().stream()
                .map(op -> op.withTime(op.index() * NANOS_PER_MILLI))
                .toList());
    }

    /** The ops without their keys, if they have some. */
    public History values() {
        return IndependentChecker.isKeyed(history) ? IndependentChecker.withoutKeys(history) : history;
    }

    /** Whether all results have the form {@code [key value]}, even if the invocations of reads do not. */
    public boolean mayHaveKeys() {
        return history.clientOps().filter(op -> op.type() == OpType.OK).allMatch(op -> isTuple(op.value()));
    }

    private static boolean isTuple(@Nullable Object value) {
        return value instanceof List<?> tuple && tuple.size() == 2;
    }

    /**
     * Gives the invocation of each read the key of its result. Leaves out reads without a result, which then have no
     * key.
     */
    public StoredHistory withKeysOfResults() {
        if (IndependentChecker.isKeyed(history) || !history.has("read") || !mayHaveKeys()) {
            return this;
        }
        List<Op> ops = new ArrayList<>();
        for (Op op : history) {
            Op result = op.type() == OpType.INVOKE ? history.completion(op).orElse(op) : op;
            if (!op.isClient() || !op.f().equals("read") || op.type() == OpType.OK) {
                ops.add(op);
            } else if (result.type() == OpType.OK) {
                ops.add(op.withValue(Arrays.asList(Edn.at(result.value(), 0), null)));
            }
        }
        return with(History.part(ops), "each read requested the key of its result");
    }

    /**
     * The same ops in the order of their times. An op without a time stays behind the one before it. Empty if the ops of the
     * clients are in that order already.
     */
    public Optional<StoredHistory> sortedByTime() {
        long[] times = history.clientOps()
                .mapToLong(Op::timeNanos)
                .filter(time -> time != Op.NO_TIME)
                .toArray();
        if (IntStream.range(1, times.length).allMatch(i -> times[i - 1] <= times[i])) {
            return Optional.empty();
        }
        List<Op> ops = new ArrayList<>();
        long lastNanos = Op.NO_TIME;
        for (Op op : history) {
            lastNanos = op.timeNanos() == Op.NO_TIME ? lastNanos : op.timeNanos();
            ops.add(op.withTime(lastNanos));
        }
        ops.sort(Comparator.comparingLong(Op::timeNanos));
        return Optional.of(with(History.part(ops), "the ops happened in the order of their times"));
    }

    /** Warns of what the checker of the store's workload does not judge. Empty if that is not one of Maelstrom's workloads. */
    public List<Warning> warningsOfChecker() {
        List<String> models = asked.map(StoredOptions::consistencyModels).orElse(ConsistencyModels.DEFAULT);
        List<Warning> warnings = new ArrayList<>();
        asked.flatMap(test -> WorkloadFactory.create(test.workload(), WorkloadOptions.forChecker(models, false)))
                .ifPresent(workload -> {
                    warnings.addAll(CheckerWarnings.of(workload.checker(), models));
                    new UncheckedAnomalies(history, workload.checker())
                            .withFixes()
                            .forEach(text -> warnings.add(new Warning(Warning.Kind.UNCHECKED_ANOMALY, text)));
                });
        return warnings;
    }

    private StoredHistory with(History other, String assumption) {
        List<String> more = new ArrayList<>(assumptions);
        more.add(assumption);
        return new StoredHistory(name, other, asked, key, text, more);
    }

    private Optional<History> withValuesOf(Path lines) {
        try {
            return MisrecordedValues.replaced(history, HistoryFile.read(lines))
                    .filter(corrected -> MisrecordedValues.first(corrected).isEmpty());
        } catch (IOException | EdnException e) {
            // Without history.txt, the checker reports the missing values.
            return Optional.empty();
        }
    }

    /** Adds its key to each client's op, as in lin-kv. */
    private History withKeys(Function<Op, @Nullable Object> keys) {
        return new History(history.ops().stream()
                .map(op -> op.isClient() ? op.withValue(Arrays.asList(keys.apply(op), op.value())) : op)
                .toList());
    }

    /** Returns evidence that these are not the operations of registers, with advice, if there is any. */
    public Optional<String> refutedRegisters() {
        return WorkloadGuess.evidenceAgainstRegisters(values());
    }

    /** Finds the workload of the history by its operations. Empty if several workloads have such operations. */
    public Optional<String> guessedWorkload() {
        return WorkloadGuess.of(this);
    }
}
