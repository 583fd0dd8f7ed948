package dev.glomers.bench.check;

import dev.glomers.bench.explain.Cost;
import dev.glomers.bench.explain.Propagation;
import dev.glomers.bench.explain.causes.Costs;
import dev.glomers.bench.explain.causes.Diagnosis;
import dev.glomers.bench.explain.causes.MessageCauses;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.picture.LogLine;
import dev.glomers.bench.picture.MessageJournal;
import dev.glomers.bench.picture.Overflow;
import dev.glomers.bench.picture.Spacetime;
import dev.glomers.bench.support.EdnJson;
import dev.glomers.bench.support.store.NetJournal;
import dev.glomers.bench.support.store.TestMap;
import dev.glomers.bench.workload.Topology;
import dev.glomers.checkers.ResultMap;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.EdnException;
import dev.glomers.checkers.edn.EdnList;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.evidence.BlamedOps;
import dev.glomers.checkers.history.ClientAssignment;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.picture.Finding;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.stored.StoredResults;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.wire.Json;
import dev.glomers.wire.Message;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Draws the messages in a test's store over time, and tells what they show. The real Maelstrom keeps a journal of them.
 * Our bench keeps messages only in pictures, so it writes the sentences into results.edn.
 */
public final class StoredSpacetime {
    private static final Keyword BENCH = Keyword.of("bench");

    private StoredSpacetime() {}

    /**
     * Empty if the store does not name the nodes.
     *
     * @param lines passes the nodes' log lines to a reader
     */
    public static Optional<Spacetime> of(
            Path store, History history, Supplier<MessageJournal> messages, Consumer<Consumer<LogLine>> lines)
            throws IOException {
        Optional<Scene> scene = scene(store, history);
        if (scene.isEmpty()) {
            return Optional.empty();
        }
        MessageJournal journal = messages.get();
        Map<?, ? extends @Nullable Object> results = results(store);
        List<Finding> blames = results.isEmpty() ? List.of() : BlamedOps.of(results, cycles(store), history);
        Optional<Diagnosis> diagnosis = blames.isEmpty() ? Optional.empty() : diagnose(scene.get(), journal, results);
        Overflow overflow =
                new StoredOverflow(store, history, journal.messages().size(), lines);
        List<Finding> findings = diagnosis.map(cause -> cause.leading(blames)).orElse(blames);
        return Optional.of(new Spacetime(scene.get(), journal, List.of(), findings, overflow));
    }

    /** Nodes can send anything, and the diagram and the story need no cause. */
    private static Optional<Diagnosis> diagnose(
            Scene scene, MessageJournal journal, Map<?, ? extends @Nullable Object> results) {
        try {
            return MessageCauses.diagnose(
                    scene, journal, StoredResults.anomalies(results, Map.of(), scene.history()), false);
        } catch (RuntimeException e) {
            return Optional.empty();
        }
    }

    /** The history with the nodes of its test. Empty if the store does not name them. */
    public static Optional<Scene> scene(Path store, History history) throws IOException {
        Optional<TestMap> stored = TestMap.read(store);
        Object test = stored.map(TestMap::entries).orElse(Map.of());
        if (!(Edn.at(test, "nodes") instanceof List<?> ids)
                || ids.isEmpty()
                || !(Edn.at(test, "concurrency") instanceof Long concurrency)) {
            return Optional.empty();
        }
        List<String> nodes = ids.stream().map(String::valueOf).toList();
        return Optional.of(new Scene(
                String.valueOf(Edn.at(test, "name")),
                nodes.size() + " nodes · " + concurrency + " clients · Maelstrom",
                nodes,
                new ClientAssignment(StoredOptions.clientNodes(stored.orElseThrow()), concurrency.intValue()),
                Fault.kinds(),
                history));
    }

    private static List<String> told(
            Path store, Map<?, ? extends @Nullable Object> results, History history, Supplier<MessageJournal> messages)
            throws IOException {
        Optional<Scene> scene = scene(store, history);
        List<Finding> findings = scene.isEmpty() ? List.of() : BlamedOps.of(results, Map.of(), history);
        if (findings.isEmpty()) {
            return List.of("", "");
        }
        MessageJournal journal = messages.get();
        Optional<Diagnosis> diagnosis = diagnose(scene.get(), journal, results);
        List<Finding> ordered = diagnosis.map(cause -> cause.leading(findings)).orElse(findings);
        return List.of(
                diagnosis.map(Diagnosis::text).orElse(""),
                Spacetime.stories(scene.get(), journal, ordered).stream()
                        .findFirst()
                        .orElse(""));
    }

    private static List<Cost> costsOfMessages(
            Path store, History history, MessageJournal journal, Optional<Propagation> propagation) throws IOException {
        if (journal.events().isEmpty()) {
            return List.of();
        }
        Object results = Edn.read(store.resolve("results.edn"));
        Topology topology = TestMap.read(store)
                .flatMap(test -> Topology.of(ResultMap.name(Edn.at(test.entries(), "topology"))))
                .orElse(Topology.GRID);
        return scene(store, history)
                .map(scene -> Costs.of(scene, journal, results, topology, propagation))
                .orElse(List.of());
    }

    /** Without a journal, or if the nodes are unknown, there are no messages. */
    public static Spacetime of(Scene scene, Path store, List<Finding> blames) {
        MessageJournal journal = scene.nodes().isEmpty()
                ? new StoredJournal().during(scene.history())
                : StoredJournal.read(store, scene.history());
        Overflow overflow =
                new StoredOverflow(store, scene.history(), journal.messages().size(), reader -> {});
        return new Spacetime(scene, journal, List.of(), blames, overflow);
    }

    private static Map<?, ? extends @Nullable Object> results(Path store) throws IOException {
        Path file = store.resolve("results.edn");
        return Files.exists(file) && Edn.read(file) instanceof Map<?, ?> found ? found : Map.of();
    }

    /** The texts of Elle's cycles, by the name of their kind. */
    private static Map<String, String> cycles(Path store) throws IOException {
        Map<String, String> explanations = new TreeMap<>();
        if (Files.isDirectory(store.resolve("elle"))) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(store.resolve("elle"), "*.txt")) {
                for (Path file : files) {
                    String name = file.getFileName().toString().replaceFirst("[.]txt$", "");
                    explanations.put(name, Files.readString(file));
                }
            }
        }
        return explanations;
    }

    /** A message of the journal as our nodes would have sent it. */
    public static Message message(NetJournal.Sent sent) {
        ObjectNode body = Json.object();
        sent.body()
                .forEach((key, value) -> body.set(
                        key instanceof Keyword keyword ? keyword.name() : String.valueOf(key), EdnJson.of(value)));
        return new Message(sent.src(), sent.dest(), body);
    }

    /** What {@link #addTo} wrote into this results.edn. */
    public static List<String> costs(Path results) {
        return storedCosts(results).stream()
                .map(cost -> Sentences.onOneLine(cost.text()))
                .toList();
    }

    private static List<Cost> storedCosts(Path results) {
        try {
            return Files.isRegularFile(results)
                            && Edn.at(Edn.read(results), BENCH.name(), "costs") instanceof Collection<?> all
                    ? all.stream().map(Cost::ofEdn).toList()
                    : List.of();
        } catch (IOException | EdnException e) {
            return List.of();
        }
    }

    /** The same for the store of any test. For one with the real Maelstrom, they come from its messages. */
    public static List<Cost> costsOfStore(
            Path store, History history, MessageJournal journal, Optional<Propagation> propagation) {
        List<Cost> known = storedCosts(store.resolve("results.edn"));
        try {
            return known.isEmpty() ? costsOfMessages(store, history, journal, propagation) : known;
        } catch (IOException | RuntimeException e) {
            // As for the first story.
            return List.of();
        }
    }

    /**
     * Adds sentences below {@code :bench}: {@code :causes}, lost values that were {@code :followed}, {@code :costs}.
     */
    public static Verdict addTo(Verdict verdict, Map<Keyword, @Nullable Object> kinds) {
        Map<Keyword, @Nullable Object> results = new LinkedHashMap<>(verdict.results());
        if (results.get(BENCH) instanceof Map<?, ?> known) {
            Map<@Nullable Object, @Nullable Object> bench = new LinkedHashMap<>(known);
            kinds.forEach((kind, sentences) -> {
                if (sentences instanceof List<?> all && !all.isEmpty()) {
                    bench.put(kind, EdnList.copyOf(all));
                }
            });
            results.put(BENCH, bench);
        }
        return verdict.with(verdict.validity(), results);
    }

    /**
     * The first cause and the first story, for a store and the results of a checker for its history. Both may be empty.
     */
    public static List<String> stories(Path store, Map<?, ? extends @Nullable Object> results, History history) {
        return stories(store, results, history, () -> StoredJournal.read(store, history));
    }

    /** The same for a caller who has the messages. */
    public static List<String> stories(
            Path store, Map<?, ? extends @Nullable Object> results, History history, Supplier<MessageJournal> journal) {
        try {
            Path file = store.resolve("results.edn");
            Object bench = results.get(BENCH);
            if (bench == null && Files.isRegularFile(file)) {
                bench = Edn.at(Edn.read(file), BENCH.name());
            }
            return bench == null
                    ? told(store, results, history, journal)
                    : List.of(
                            Objects.toString(Edn.at(bench, "causes", 0), ""),
                            Objects.toString(Edn.at(bench, "followed", 0), ""));
        } catch (IOException | RuntimeException e) {
            // Other messages report problems with the store, and a verdict matters more than this sentence.
            return List.of("", "");
        }
    }
}
