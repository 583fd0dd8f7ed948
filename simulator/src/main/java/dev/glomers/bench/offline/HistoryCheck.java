package dev.glomers.bench.offline;

import dev.glomers.bench.check.Cutoff;
import dev.glomers.bench.check.EvidenceFiles;
import dev.glomers.bench.check.StoredHistory;
import dev.glomers.bench.check.StoredSpacetime;
import dev.glomers.bench.explain.Explanation;
import dev.glomers.bench.explain.UnknownVerdict;
import dev.glomers.bench.input.lookup.WorkloadLoader;
import dev.glomers.bench.jepsen.StoredCutoff;
import dev.glomers.bench.jepsen.TestFacts;
import dev.glomers.bench.result.Consequences;
import dev.glomers.checkers.AnomalyKind;
import dev.glomers.checkers.BackgroundPart;
import dev.glomers.checkers.Checks;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.EdnException;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.history.StoreFile;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.Warning;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/** Reads a history from a file or a store, checks it, and explains the verdict. */
public final class HistoryCheck {
    private static final String VIOLATION = "A response violates the protocol.";

    private HistoryCheck() {}

    /**
     * @param file the history or its store, as the user wrote it
     * @param out a new or empty directory for results.edn and pictures, if the user wants them
     * @param workingDirectory where relative paths start
     * @throws InvalidCheckException if the file is not a history, or if nothing says which checker to use
     * @throws IOException if the results cannot be written
     */
    public static CheckReport run(Path file, CheckRequest request, Optional<Path> out, Path workingDirectory)
            throws IOException {
        Optional<ResultsDirectory> results = out.map(name -> ResultsDirectory.create(workingDirectory, name));
        Path whole = workingDirectory.resolve(file).toAbsolutePath();
        Optional<CheckReport> unwritten = withoutHistory(whole);
        if (unwritten.isPresent()) {
            return unwritten.get();
        }
        StoredHistory found = read(file, workingDirectory);
        CheckBasis first = basis(request, found);
        Optional<Cutoff> cutoff = StoredCutoff.of(StoredHistory.fileOf(whole), found.history(), first.name());
        // The other warnings would only say what the test did not get to.
        Supplier<List<Warning>> warnings = cutoff.isPresent()
                ? first::violations
                : BackgroundPart.begin(first.history().history(), first::warnings);
        Judgement judgement =
                cutoff.isPresent() ? ofPart(cutoff.get(), request, found) : Judgement.of(first, request, found);
        Path store = Files.isDirectory(whole) ? whole : Objects.requireNonNull(whole.getParent());
        List<String> explanations = new ArrayList<>(explain(judgement, store, out.isPresent()));
        List<Warning> allWarnings = new ArrayList<>(warnings.get());
        if (judgement.verdict().validity() == Validity.VALID && hasFailed(store, whole)) {
            allWarnings.add(new Warning(
                    request.changesCheck() ? Warning.Kind.NOTE : Warning.Kind.OTHER_VERDICT,
                    "The test itself was invalid, as its results.edn says. This check judges only the history,"
                            + " and neither server errors nor assertions."));
        }
        List<Explanation> reasons = Consequences.addTo(
                List.of(),
                allWarnings,
                judgement.verdict().validity(),
                first.options().strict());
        explanations.addAll(0, reasons.stream().map(Explanation::text).toList());
        Verdict verdict = withReasons(judgement.verdict(), reasons);
        if (results.isPresent()) {
            explanations.addAll(results.get().write(judgement, verdict, store));
        }
        CheckBasis basis = judgement.basis();
        return new CheckReport(
                basis.kind(),
                basis.name(),
                countOperations(found.history()),
                verdict,
                judgement.verdict(),
                basis.notes(),
                allWarnings,
                explanations,
                cutoff);
    }

    /** Adds a part to the results for each kind of warning that keeps the history from passing. */
    private static Verdict withReasons(Verdict verdict, List<Explanation> reasons) {
        Map<String, Verdict> parts = new LinkedHashMap<>();
        for (Explanation reason : reasons) {
            boolean isViolation = reason.kind() == Explanation.Kind.VIOLATION;
            parts.putIfAbsent(
                    reason.key(),
                    isViolation
                            ? Verdict.invalid(new AnomalyKind(reason.key(), VIOLATION), reason.text())
                            : Verdict.unknown(reason.text()));
        }
        if (parts.isEmpty()) {
            return verdict;
        }
        Verdict ofWarnings = Verdict.compose(parts);
        Map<Keyword, @Nullable Object> results = new LinkedHashMap<>(verdict.results());
        results.putAll(ofWarnings.results());
        return verdict.with(verdict.validity().and(ofWarnings.validity()), results)
                .withAnomalies(ofWarnings.anomalies());
    }

    /** The simulator writes a history only after the last op, and its log lacks what the checkers need of an op. */
    private static Optional<CheckReport> withoutHistory(Path store) throws IOException {
        Optional<Cutoff> cutoff = StoredCutoff.ofUnwritten(store);
        if (cutoff.isEmpty()) {
            return Optional.empty();
        }
        String why = cutoff.get().reason() + " It left no history to check.";
        Verdict verdict = Verdict.compose(Map.of(Checks.WORKLOAD, Verdict.unknown(why)));
        String workload = TestFacts.of(store).parameters().getOrDefault("workload", "");
        return Optional.of(new CheckReport(
                "workload", workload, 0, verdict, verdict, List.of(), List.of(), List.of("Unknown: " + why), cutoff));
    }

    private static Judgement ofPart(Cutoff cutoff, CheckRequest request, StoredHistory found) {
        StoredHistory closed = found.closed();
        Judgement asIfWhole = Judgement.of(basis(request, closed), request, closed);
        Verdict verdict = cutoff.limit(asIfWhole.verdict(), found.history());
        boolean isInvalid = verdict.validity() == Validity.INVALID;
        return new Judgement(isInvalid ? asIfWhole.basis().withFirstNote(cutoff.reason()) : asIfWhole.basis(), verdict);
    }

    /** Whether the checked path is a store or its history, and that store has the results of an invalid test. */
    private static boolean hasFailed(Path store, Path checked) {
        if (!checked.equals(store) && !StoreFile.history(store).equals(Optional.of(checked))) {
            return false;
        }
        try {
            return Boolean.FALSE.equals(Edn.at(Edn.read(store.resolve("results.edn")), "valid?"));
        } catch (IOException | EdnException e) {
            // A history needs no results beside it.
            return false;
        }
    }

    private static long countOperations(History history) {
        return history.hasOnlyCompletions()
                ? history.clientOps().count()
                : history.clientOps().filter(op -> op.type() == OpType.INVOKE).count();
    }

    private static CheckBasis basis(CheckRequest request, StoredHistory found) {
        try {
            return CheckBasis.of(request, found);
        } catch (WorkloadLoader.UnusableWorkloadException e) {
            throw new InvalidCheckException(found.name() + ": the workload that its store names can't be used: "
                    + e.getMessage() + "; name a checker with --checker");
        }
    }

    private static StoredHistory read(Path file, Path workingDirectory) {
        try {
            return StoredHistory.read(workingDirectory.resolve(file), file);
        } catch (EdnException e) {
            throw new InvalidCheckException(String.valueOf(e.getMessage()));
        } catch (NoSuchFileException e) {
            // The missing file's path, as the user would write it.
            Path missing = workingDirectory.resolve(file).relativize(Path.of(e.getFile()));
            throw new InvalidCheckException(
                    file.resolve(missing).normalize() + ": expected a history, found no such file");
        } catch (EOFException | ZipException e) {
            throw new InvalidCheckException(file + ": expected a history packed with gzip, found a damaged one ("
                    + e.getMessage() + "); compress it again");
        } catch (IOException e) {
            throw new InvalidCheckException(file + ": expected a history, but it can't be read: " + e.getMessage());
        }
    }

    /**
     * The sentences that explain a verdict that is not valid.
     *
     * @param store the directory of the history, which may also have the messages of its test
     * @param hasPictures whether the sentences refer to the files of {@code --out}
     */
    private static List<String> explain(Judgement judgement, Path store, boolean hasPictures) {
        Verdict verdict = judgement.verdict();
        return switch (verdict.validity()) {
            case VALID -> List.of();
            case UNKNOWN -> List.of("Unknown: " + UnknownVerdict.explain(verdict));
            case INVALID -> errors(judgement.basis(), verdict, store, hasPictures);
        };
    }

    private static List<String> errors(CheckBasis basis, Verdict verdict, Path store, boolean hasPictures) {
        History history = basis.history().history();
        List<String> sentences = new ArrayList<>(StoredSpacetime.stories(store, verdict.toEdn(), history));
        sentences.removeIf(String::isEmpty);
        // The pictures of a history without times have made-up times, which a sentence must not quote.
        Scene scene = new Scene(basis.name(), "", List.of(), 1, List.of(), history);
        List<String> errors = EvidenceFiles.describe(scene, verdict, hasPictures);
        sentences.addAll(errors);
        if (errors.isEmpty()) {
            String claim = basis.library()
                    .map(checker ->
                            ", which checks that " + checker.definition().claim())
                    .orElse("");
            sentences.add("Wrong: The history fails " + basis.flag() + claim + ". The results have the details.");
        }
        if (Edn.at(verdict.results(), "workload", "not") instanceof Collection<?> models && !models.isEmpty()) {
            List<String> names = models.stream()
                    .map(model -> model instanceof Keyword name ? name.name() : String.valueOf(model))
                    .toList();
            sentences.add("The anomalies rule out " + String.join(", ", names) + ", and all stronger models.");
        }
        return sentences;
    }
}
