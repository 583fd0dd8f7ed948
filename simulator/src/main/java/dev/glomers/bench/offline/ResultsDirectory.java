package dev.glomers.bench.offline;

import dev.glomers.bench.check.EvidenceFiles;
import dev.glomers.bench.check.StoredSpacetime;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.picture.Spacetime;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.evidence.BlamedOps;
import dev.glomers.checkers.history.StoreFile;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.picture.TimePlots;
import dev.glomers.checkers.picture.Timeline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The directory of {@code --out}. It gets results.edn and the pictures that the store of a test would have.
 *
 * @param name the path as the user wrote it
 */
record ResultsDirectory(Path path, Path name) {
    /** Creates the directory, or uses an empty one. Any other directory is refused, since it may be a test's store. */
    static ResultsDirectory create(Path workingDirectory, Path name) {
        Path path = workingDirectory.resolve(name);
        try {
            Files.createDirectories(path);
            try (Stream<Path> files = Files.list(path)) {
                Optional<Path> first = files.sorted().findFirst();
                if (first.isPresent()) {
                    throw new InvalidCheckException("--out " + name + ": expected a new or empty directory, found "
                            + first.get().getFileName() + " in it; name another one");
                }
            }
        } catch (IOException e) {
            throw new InvalidCheckException(
                    "--out " + name + ": expected a directory to write to, but it can't be created: " + e);
        }
        return new ResultsDirectory(path, name);
    }

    /**
     * Writes the files, and returns sentences that say so, or that an anomaly could not be drawn.
     *
     * @param whole the verdict with the consequences of the warnings
     * @param store the directory of the history, which may also have the messages of its test
     */
    List<String> write(Judgement judgement, Verdict whole, Path store) throws IOException {
        CheckBasis basis = judgement.basis();
        Verdict verdict = judgement.verdict();
        Scene scene = basis.history().scene(basis.name(), Fault.kinds());
        StoreFile.write(path.resolve("results.edn"), whole.explain() + "\n");
        StoreFile.write(path.resolve("timeline.html"), Timeline.html(scene));
        if (basis.history().hasTimes()) {
            StoreFile.write(path.resolve("latency-raw.svg"), TimePlots.latencies(scene));
            StoreFile.write(path.resolve("latency-quantiles.svg"), TimePlots.quantiles(scene));
            StoreFile.write(path.resolve("rate.svg"), TimePlots.rates(scene));
        }
        Spacetime run = StoredSpacetime.of(scene, store, BlamedOps.of(verdict, scene.history()));
        run.writeInto(path);
        List<String> sentences = new ArrayList<>();
        EvidenceFiles.writeSilently(scene, verdict, path).ifPresent(sentences::add);
        sentences.add("Written: " + name.resolve("results.edn") + ", with pictures beside it.");
        return sentences;
    }
}
