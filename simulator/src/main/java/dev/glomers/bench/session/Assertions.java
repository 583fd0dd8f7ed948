package dev.glomers.bench.session;

import dev.glomers.bench.explain.Signature;
import dev.glomers.bench.nemesis.avoid.Injection;
import dev.glomers.bench.nemesis.coverage.PointLedger;
import dev.glomers.bench.result.AssertionCoverage;
import dev.glomers.bench.result.FailureKind;
import dev.glomers.bench.result.ObservedKinds;
import dev.glomers.bench.sim.NodeDisk;
import dev.glomers.bench.sim.NodeLife;
import dev.glomers.bench.sim.QuotedOutput;
import dev.glomers.bench.sim.RunningNode;
import dev.glomers.bench.sim.TestNode;
import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.EdnList;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.text.Warning;
import dev.glomers.wire.Json;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The assertions of nodes: what must always hold, and what must happen sometimes. Nodes write them to a file in the <a
 * href="https://antithesis.com/docs/using_antithesis/sdk/fallback/">format of Antithesis' SDKs</a>, one JSON object a
 * line. A node's file is read after each message that the node has handled, so a failed assertion has its time.
 */
public final class Assertions {

    /** A node can write without end. */
    private static final int MAX_BYTES = 16 << 20;

    /** What must happen, and whether it did, by message and first place. */
    private final SortedMap<String, Boolean> wanted = new TreeMap<>();

    /** An assertion is its message: the SDKs report only one hit of it, whichever line that was. */
    private final Map<String, String> names = new TreeMap<>();

    /** The first failure of each assertion, by its message. */
    private final Map<String, Map<Keyword, @Nullable Object>> failed = new LinkedHashMap<>();

    private final List<Anomaly> anomalies = new ArrayList<>();

    private final BehaviourLog behaviours;
    private final Supplier<PointLedger> points;
    private final Supplier<List<Injection>> injections;

    Assertions(BehaviourLog behaviours, Supplier<PointLedger> points, Supplier<List<Injection>> injections) {
        this.injections = injections;
        this.points = points;
        this.behaviours = behaviours;
    }

    /** Reads the file of a node whenever the node has handled a message, and when it ends. */
    TestNode.Program reading(Path file, String id, Consumer<Warning> warnings, TestNode.Program program) {
        Source source = new Source(file, id, warnings);
        return new TestNode.Program() {
            @Override
            public RunningNode start(NodeLife life) throws IOException {
                source.mayBeRewritten = source.read > 0;
                return program.start(life);
            }

            @Override
            public Optional<? extends NodeDisk> disk() {
                return program.disk();
            }

            @Override
            public void handled(boolean mayHaveWrittenFiles) {
                if (mayHaveWrittenFiles) {
                    source.readOn();
                }
            }
        };
    }

    private boolean hold() {
        return failed.isEmpty();
    }

    Verdict addTo(Verdict verdict) {
        if (wanted.isEmpty() && failed.isEmpty()) {
            return verdict;
        }
        Map<Keyword, @Nullable Object> results = new LinkedHashMap<>(verdict.results());
        List<String> missed = wanted.keySet().stream()
                .filter(each -> !Boolean.TRUE.equals(wanted.get(each)))
                .toList();
        results.put(
                Keyword.of(ObservedKinds.ASSERTIONS),
                Edn.map(
                        "valid?",
                        hold(),
                        "failed",
                        EdnList.copyOf(failed.values()),
                        "never-reached",
                        EdnList.copyOf(missed)));
        if (hold()) {
            return verdict.with(verdict.validity(), results);
        }
        List<Anomaly> all = new ArrayList<>(verdict.anomalies());
        all.addAll(anomalies);
        return verdict.with(Validity.INVALID, results).withAnomalies(all);
    }

    /** Which of the events that must happen sometimes have happened so far. */
    public AssertionCoverage reached() {
        return new AssertionCoverage(wanted, behaviours.with(wanted), points.get(), injections.get());
    }

    private void line(String line, Source source) {
        JsonNode json;
        try {
            json = Json.parse(line).path("antithesis_assert");
        } catch (IllegalArgumentException e) {
            return;
        }
        String message = json.path("message").asString("");
        if (message.isEmpty()) {
            return;
        }
        String file = json.at("/location/file").asString("");
        String begin = file.substring(file.lastIndexOf('/') + 1) + ":"
                + json.at("/location/begin_line").asInt(0);
        String name = QuotedOutput.of("\"" + message + "\"" + (file.isEmpty() ? "" : " (" + begin + ")"));
        boolean isHit = json.path("hit").asBoolean(false);
        boolean holds = json.path("condition").asBoolean(false);
        boolean isSometimes = json.path("assert_type").asString("").equals("sometimes");
        if (json.path("must_hit").asBoolean(false)) {
            wanted.merge(
                    names.computeIfAbsent(message, it -> name), isHit && (holds || !isSometimes), Boolean::logicalOr);
        }
        if (isHit && !holds && !isSometimes && failed.size() < 100 && !failed.containsKey(message)) {
            JsonNode details = json.has("details") ? json.path("details") : Json.object();
            failed.put(message, Edn.map("node", source.id, "assertion", name, "details", Json.text(details)));
            String evidence = details.isEmpty() ? "" : "Details: " + QuotedOutput.of(Json.text(details));
            Sentences broken = new Sentences("Node " + source.id + " broke its assertion " + name, "", evidence);
            anomalies.add(Anomaly.of(ObservedKinds.FAILED_ASSERTION, broken.text(), List.of())
                    .inPart(ObservedKinds.ASSERTIONS)
                    .withSubject(new FailureKind.Signed(
                            List.of(new Signature(ObservedKinds.FAILED_ASSERTION.name(), "", message)))));
            source.warnings.accept(new Warning(Warning.Kind.MISTAKE, source.id, broken));
        }
    }

    private final class Source {
        private final Path file;
        private final String id;
        private final Consumer<Warning> warnings;
        private long read;
        private long total;

        /** The line that ends at {@link #read}. Most SDKs truncate the file in each process that loads them. */
        private byte[] lastLine = {};

        /** Whether the node has restarted, so that the file can have other lines although its size is the same. */
        private boolean mayBeRewritten;

        Source(Path file, String id, Consumer<Warning> warnings) {
            this.file = file;
            this.id = id;
            this.warnings = warnings;
        }

        void readOn() {
            long size = file.toFile().length();
            if (size == 0 || (size == read && !mayBeRewritten) || total > MAX_BYTES) {
                return;
            }
            try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
                if (size < read || !hasLastLine(in)) {
                    read = 0;
                    lastLine = new byte[0];
                }
                in.seek(read);
                byte[] bytes = new byte[(int) Math.min(size - read, MAX_BYTES)];
                in.readFully(bytes);
                int end = bytes.length;
                while (end > 0 && bytes[end - 1] != '\n') {
                    end--;
                }
                read += end;
                total += end;
                if (end > 0) {
                    int start = end - 1;
                    while (start > 0 && bytes[start - 1] != '\n') {
                        start--;
                    }
                    lastLine = Arrays.copyOfRange(bytes, start, end);
                }
                // A process that writes behind the end of a truncated file leaves zero bytes before its line.
                new String(bytes, 0, end, StandardCharsets.UTF_8)
                        .replace("\0", "")
                        .lines()
                        .forEach(line -> line(line, this));
            } catch (IOException e) {
                throw new UncheckedIOException("the assertions of " + id + " can't be read: " + e.getMessage(), e);
            }
        }

        private boolean hasLastLine(RandomAccessFile in) throws IOException {
            byte[] found = new byte[lastLine.length];
            in.seek(read - found.length);
            in.readFully(found);
            return Arrays.equals(found, lastLine);
        }
    }
}
