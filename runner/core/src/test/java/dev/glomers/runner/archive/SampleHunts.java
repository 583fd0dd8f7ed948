package dev.glomers.runner.archive;

import dev.glomers.runner.archive.HuntManifest.HuntOutcome;
import dev.glomers.runner.archive.HuntManifest.HuntStop;
import dev.glomers.runner.archive.HuntRecord.TestRow;
import dev.glomers.runner.archive.RunManifest.PlannedCell;
import dev.glomers.runner.archive.RunManifest.Shard;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Hunts as an archive might hold them. */
public final class SampleHunts {
    /** The way in which a test of {@link #swarm} fails that has kills and a short interval. */
    public static final String LOST = "lost";

    private SampleHunts() {}

    /** A hunt that begins. */
    public static HuntManifest manifest(Instant start, @Nullable Shard shard, String... cells) {
        List<PlannedCell> plan = List.of(cells).stream()
                .map(id -> new PlannedCell(id, "", parameters(id), List.of()))
                .toList();
        RunManifest like = SampleRuns.manifest("hunted", "Does it hold?", plan);
        RunManifest run = new RunManifest(
                like.experiment(),
                "hunt-" + RunManifest.RunId.at(start),
                like.question(),
                like.source(),
                like.engine(),
                like.engineReason(),
                like.harness(),
                like.provenance(),
                1,
                List.of("explore", "hunted.yaml"),
                plan,
                shard,
                start,
                null,
                List.of(),
                like.clock(),
                List.of());
        return HuntManifest.begun(run, HuntManifest.SEEDS, 100, 60_000);
    }

    private static SortedMap<String, String> parameters(String id) {
        SortedMap<String, String> parameters = new TreeMap<>(Map.of("rate", "10"));
        for (String part : id.split(",", -1)) {
            String[] entry = part.split("=", 2);
            if (entry.length == 2) {
                parameters.put(entry[0], entry[1]);
            }
        }
        return parameters;
    }

    /** A test without conditions of its own. */
    public static TestRow test(String cell, long seed, String failure) {
        return bare(cell, seed, 100 * seed, failure, Collections.emptySortedMap());
    }

    /** A test without counts and observations, whose signature is the name of its failure. */
    public static TestRow bare(
            String cell, long seed, long atMs, String failure, SortedMap<String, String> conditions) {
        return new TestRow(
                cell,
                seed,
                atMs,
                failure,
                conditions,
                failure,
                HuntEvidence.NONE,
                0,
                List.of(),
                false,
                HuntRecord.Ending.PLANNED,
                List.of());
    }

    /** A find of the first test that met it. */
    public static HuntFailure find(String cell, long seed, String failure, String explanation) {
        return new HuntFailure(
                cell,
                failure,
                List.of(),
                Map.of(),
                seed,
                CellStatus.INVALID,
                explanation,
                Map.of(),
                List.of("test", "-w", "broadcast", "--seed", Long.toString(seed)),
                true,
                Collections.emptySortedMap(),
                null,
                null,
                null,
                null);
    }

    /** A hunt that has ended, with these tests and what they found. */
    public static Path write(Archive archive, HuntManifest manifest, List<TestRow> tests) {
        HuntWriter writer = HuntWriter.start(archive, manifest);
        tests.forEach(writer::add);
        tests.stream().filter(TestRow::hasFailed).forEach(test -> {
            HuntFailure find = find(test.cell(), test.seed(), test.failure(), "It was not as expected.");
            if (HuntRecord.read(writer.directory()).finds().stream().noneMatch(find::isSameAs)) {
                writer.write(find);
            }
        });
        HuntOutcome outcome = HuntRecord.read(writer.directory()).outcome(HuntStop.ALL_TRIED);
        writer.writeEnd(manifest.run().start().plusSeconds(60), outcome, List.of());
        writer.release();
        return writer.directory();
    }

    /**
     * 2,000 tests of a cell, each with conditions of its own; those with kills and short intervals fail now and then.
     */
    public static Path swarm(Archive archive, Instant start) {
        Random random = new Random(7);
        List<String> faults = List.of("none", "partition", "kill", "kill,partition", "pause", "duplicate,loss,slow");
        HuntWriter writer = HuntWriter.start(archive, manifest(start, null, "strategy=tree", "strategy=star"));
        Set<String> found = new TreeSet<>();
        for (int seed = 1; seed <= 1000; seed++) {
            for (String cell : List.of("strategy=tree", "strategy=star")) {
                SortedMap<String, String> conditions = new TreeMap<>();
                String fault = faults.get(random.nextInt(faults.size()));
                double interval = 0.5 * StrictMath.pow(60, random.nextDouble());
                conditions.put("nemesis", fault);
                conditions.put("nemesis-interval", Double.toString(interval));
                conditions.put("node-count", Integer.toString(3 + random.nextInt(5)));
                conditions.put("latency", Double.toString(200 * random.nextDouble()));
                conditions.put(
                        "latency-dist",
                        List.of("constant", "uniform", "exponential").get(random.nextInt(3)));
                boolean fails = fault.contains("kill") && interval < 3 && random.nextInt(4) == 0;
                writer.add(bare(cell, seed, 20L * seed, fails ? LOST : "", conditions));
                if (fails && found.add(cell)) {
                    writer.write(find(cell, seed, LOST, "3 acknowledged elements were lost: 17, 21, 22."));
                }
            }
        }
        HuntOutcome outcome = HuntRecord.read(writer.directory()).outcome(HuntStop.ALL_TRIED);
        writer.writeEnd(start.plus(Duration.ofSeconds(20)), outcome, List.of());
        writer.release();
        return writer.directory();
    }
}
