package dev.glomers.runner.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.archive.SampleCells;
import dev.glomers.runner.archive.SampleHunts;
import dev.glomers.runner.archive.SampleNodes;
import dev.glomers.runner.cli.Printed;
import dev.glomers.runner.report.ArchiveReport;
import dev.glomers.runner.report.Reports;
import dev.glomers.runner.report.hunt.HuntReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;

/**
 * An archive with every kind of page: new runs on the simulator with a failure and a comparison, the published matrix on Maelstrom,
 * a class of nodes, and a hunt.
 *
 * @param matrix the directory of the published run, whose tests are packed
 * @param designs the names of the two runs that are compared
 */
record SampleArchive(Archive archive, Path matrix, List<String> designs) {
    private static final String DESIGNS = """
            question: What do partitions cost?
            report: {metrics: [stable-latency.p95, msgs-per-op], by: strategy}
            workload: broadcast
            node: broadcast
            options: {node-count: 3, rate: 20, latency: %s, time-limit: 3, nemesis-interval: 1}
            matrix:
              strategy: [gossip, epoch]
              nemesis: [none, partition]
            repeats: 3
            """;

    private static final String FAILURE = """
            question: Are transactions serializable?
            workload: txn-rw-register
            node: txn-rw-register
            options: {node-count: 2, concurrency: 4n, rate: 50, time-limit: 3}
            """;

    static SampleArchive writeIn(Path directory) throws IOException {
        Archive archive = Archive.open(directory.resolve("results"));
        for (String latency : List.of("50ms", "200ms")) {
            Path designs = Files.writeString(directory.resolve("designs.yaml"), DESIGNS.formatted(latency));
            glomers(archive, 0, "run", designs.toString(), "--seed", "7");
        }
        List<String> runs = runsIn(archive.folder().resolve("designs")).stream()
                .map(run -> "designs/" + run.getFileName())
                .toList();
        String comparison = archive.folder().resolve("comparison.html").toString();
        glomers(archive, 0, "compare", runs.get(0), runs.get(1), "--output", comparison);
        Path failure = Files.writeString(directory.resolve("failure.yaml"), FAILURE);
        glomers(archive, 1, "run", failure.toString(), "--seed", "1");

        Path matrix = copyOfMatrixOnMaelstrom(archive);
        Reports.write(Archive.read(matrix));
        Reports.write(
                Archive.read(SampleNodes.course(archive, SampleNodes.names().subList(0, 3))));
        HuntReport.write(HuntRecord.read(SampleHunts.swarm(archive, SampleCells.START)), archive);
        ArchiveReport.write(archive);
        return new SampleArchive(archive, matrix, runs);
    }

    private static void glomers(Archive archive, int exitCode, String... words) {
        Printed printed = Printed.by(Stream.concat(
                        Stream.of(words),
                        Stream.of("--results", archive.folder().toString()))
                .toArray(String[]::new));
        assertEquals(exitCode, printed.exitCode(), printed.out() + printed.err());
    }

    /** The copy has no report yet, since Glomers would leave the published one as it is. */
    private static Path copyOfMatrixOnMaelstrom(Archive archive) throws IOException {
        Path published = runsIn(Path.of("../results/matrix")).stream()
                .filter(run -> Files.exists(run.resolve("cells.zip")))
                .filter(run -> Archive.read(run).manifest().harness().startsWith("maelstrom"))
                .findFirst()
                .orElseThrow();
        Path copy = archive.folder().resolve("matrix").resolve(published.getFileName());
        PathUtils.copyDirectory(published, Files.createDirectories(copy));
        Files.delete(copy.resolve("report.html"));
        return copy;
    }

    private static List<Path> runsIn(Path experiment) throws IOException {
        try (Stream<Path> entries = Files.list(experiment)) {
            return entries.filter(run -> Files.exists(run.resolve("run.json")) && !Files.isSymbolicLink(run))
                    .sorted()
                    .toList();
        }
    }
}
