package dev.glomers.runner.search.hunt;

import dev.glomers.bench.explain.Signature;
import dev.glomers.bench.input.SavedStores;
import dev.glomers.bench.input.StoredPlan;
import dev.glomers.bench.result.AssertionCoverage;
import dev.glomers.bench.result.TestResult;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.HuntEvidence;
import dev.glomers.runner.archive.HuntFailure;
import dev.glomers.runner.archive.InjectionFile;
import dev.glomers.runner.archive.NodeStorage;
import dev.glomers.runner.run.Grading;
import dev.glomers.runner.run.WatchedTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;

/**
 * The result of one test of a hunt.
 *
 * @param failed empty unless the test failed
 * @param cpuAtVerdict the CPU time of the whole process and its nodes when the test had its verdict
 */
public record HuntTestResult(
        HuntTest planned,
        Grading grading,
        Reached reached,
        HuntEvidence evidence,
        Optional<Failed> failed,
        Duration cpuAtVerdict,
        Output output) {
    /**
     * @param find describes the test by its clearest failure
     * @param remarks sentences about further runs of the test; may be empty
     */
    record Failed(HuntFailure find, TestFailure failure, TestResult test, String remarks) {
        /** The same as {@link #about}, with the remarks. */
        HuntFailure toReport(List<Signature> signatures) {
            HuntFailure plain = about(signatures);
            return plain.about(
                    plain.failure(),
                    plain.signatures(),
                    Sentences.more(plain.explanation(), remarks),
                    plain.otherExplanations());
        }

        /** The find that describes the test by these of its failures. */
        HuntFailure about(List<Signature> signatures) {
            Signature main = signatures.get(0);
            boolean isClearest = main.equals(failure.signatures().get(0));
            Map<String, String> ofOthers = new TreeMap<>();
            signatures.stream()
                    .skip(1)
                    .forEach(other -> test.explain(other).ifPresent(text -> ofOthers.put(other.toString(), text)));
            return find.about(
                    failure.nameOf(main),
                    signatures.stream().map(Signature::toString).toList(),
                    isClearest ? find.explanation() : test.explain(main).orElse(find.explanation()),
                    ofOthers);
        }
    }

    /** The test's clearest failure; empty if it did not fail. */
    public Optional<HuntFailure> find() {
        return failed.map(Failed::find);
    }

    /** Whether Glomers stopped the test at its limit of real time, which says nothing about the nodes. */
    boolean hasTimedOut() {
        return find().filter(find -> find.status() == CellStatus.TIMED_OUT).isPresent();
    }

    boolean hasPassed() {
        return failed.isEmpty() && evidence.testsWithoutEvidence() == 0;
    }

    /** Whether the test has evidence only because the writes that never succeeded in it are rare. */
    boolean lacksRareWrites() {
        return hasPassed() && !grading.hasPassed() && !grading.result().test().lacksOnlyFaults();
    }

    /** Those of all failures of the test; empty if it did not fail. */
    List<Signature> signatures() {
        return failed.map(each -> each.failure.signatures()).orElse(List.of());
    }

    HuntTestResult withRemark(String sentence) {
        return with(
                failed.map(old -> new Failed(old.find, old.failure, old.test, (old.remarks + " " + sentence).strip())));
    }

    HuntTestResult withWarning(String text) {
        List<String> warnings =
                Stream.concat(Stream.of(text), reached.warnings.stream()).toList();
        Reached warned = new Reached(reached.missedFaults, reached.injections, reached.assertions, warnings);
        return new HuntTestResult(planned, grading, warned, evidence, failed, cpuAtVerdict, output);
    }

    HuntTestResult withFind(HuntFailure find) {
        return with(failed.map(old -> new Failed(find, old.failure, old.test, old.remarks)));
    }

    /** The result with only these of its failures, of which there must be one. */
    HuntTestResult withOnly(List<Signature> kept) {
        Failed old = failed.orElseThrow();
        HuntFailure find = old.about(kept);
        TestFailure failure = new TestFailure(find.cell(), find.failure(), kept, old.failure.faults());
        return with(Optional.of(new Failed(find, failure, old.test, old.remarks)));
    }

    private HuntTestResult with(Optional<Failed> other) {
        return new HuntTestResult(planned, grading, reached, evidence, other, cpuAtVerdict, output);
    }

    /**
     * What happened in the test beside its verdict.
     *
     * @param missedFaults the faults of the cell that have affected no node
     * @param injections how often each fault took effect
     */
    public record Reached(
            List<String> missedFaults,
            Map<String, Long> injections,
            AssertionCoverage assertions,
            List<String> warnings) {

        List<InjectionFile.Count> points() {
            return assertions.points().entries().stream()
                    .map(each -> new InjectionFile.Count(
                            each.point(), each.group(), each.fault().label(), each.injected()))
                    .toList();
        }
    }

    /** The files of the test. They exist until the test's directory is removed. */
    public record Output(WatchedTest test, Path console) {
        /**
         * Keeps the files in a directory. Does nothing if the test left no store.
         *
         * @param isReproducible whether the seed reproduces the test. Then its plan is enough, if its store has one
         * @param hasServers whether the history and the logs are kept all the same, since a replay can take minutes
         */
        void keepIn(Path directory, boolean isReproducible, boolean hasServers) throws IOException {
            Optional<Path> store = test.outcome().store();
            if (store.isEmpty()) {
                return;
            }
            if (Files.exists(directory)) {
                PathUtils.delete(directory);
            }
            if (isReproducible && Files.exists(store.get().resolve(SavedStores.PLAN))) {
                StoredPlan.copy(store.get(), directory);
                if (hasServers) {
                    NodeStorage.discard(store.get());
                    test.keepFiles(console, directory);
                }
                return;
            }
            Files.createDirectories(directory);
            test.keepFiles(console, directory);
            NodeStorage.pack(directory.resolve("store"));
        }
    }
}
