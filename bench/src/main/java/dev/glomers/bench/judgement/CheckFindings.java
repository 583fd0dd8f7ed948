package dev.glomers.bench.judgement;

import dev.glomers.bench.check.EvidenceFiles;
import dev.glomers.bench.check.StoredSpacetime;
import dev.glomers.checkers.Explained;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.advice.Advice;
import dev.glomers.checkers.advice.Cut;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.picture.Scene;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The sentences that explain a verdict that is not valid. */
public final class CheckFindings {
    /** An error can quote a whole op. The results have all of it. */
    private static final int MAX_REASON = 400;

    private CheckFindings() {}

    /**
     * @param store the directory of the history, which may also have the messages of its test
     * @param hasPictures whether the sentences refer to the files of {@code --out}
     */
    static List<String> of(Judgement judgement, Path store, boolean hasPictures) {
        Verdict verdict = judgement.verdict();
        return switch (verdict.validity()) {
            case VALID -> List.of();
            case UNKNOWN -> List.of("Unknown: " + whyUnknown(verdict));
            case INVALID -> errors(judgement.basis(), verdict, store, hasPictures);
        };
    }

    private static List<String> errors(CheckBasis basis, Verdict verdict, Path store, boolean hasPictures) {
        History history = basis.history().history();
        List<String> findings = new ArrayList<>(StoredSpacetime.stories(store, verdict.toEdn(), history));
        findings.removeIf(String::isEmpty);
        // The pictures of a history without times have made-up times, which a sentence must not quote.
        Scene scene = new Scene(basis.name(), "", List.of(), 1, List.of(), history);
        List<String> errors = EvidenceFiles.describe(scene, verdict, hasPictures);
        findings.addAll(errors);
        if (errors.isEmpty()) {
            String claim = basis.library()
                    .map(checker -> ", which checks that " + checker.claim())
                    .orElse("");
            findings.add("Wrong: The history fails " + basis.flag() + claim + ". The results have the details.");
        }
        if (Edn.at(verdict.results(), "workload", "not") instanceof Collection<?> models && !models.isEmpty()) {
            List<String> names = models.stream()
                    .map(model -> model instanceof Keyword name ? name.name() : String.valueOf(model))
                    .toList();
            findings.add("The anomalies rule out " + String.join(", ", names) + ", and all stronger models.");
        }
        return findings;
    }

    /** Why the checkers could not decide, in a sentence. */
    public static String whyUnknown(Verdict verdict) {
        return reason(verdict.toEdn())
                .map(why -> Advice.sentence(Cut.at(why, MAX_REASON)))
                .orElse("The checker found no error, but too little to judge. The results have the details.");
    }

    /** The reason in these results, or in the first of their parts and keys that is unknown and has one. */
    private static Optional<String> reason(@Nullable Object results) {
        if (!(results instanceof Map<?, ?> parts) || !Validity.UNKNOWN.toEdn().equals(Edn.at(results, "valid?"))) {
            return Optional.empty();
        }
        if (Edn.at(results, Explained.KEY) instanceof String sentence) {
            return Optional.of(sentence);
        }
        if (Edn.at(results, "error", "trace") != null) {
            return Optional.of("The checker failed on this history. The results have its error.");
        }
        if (Edn.at(results, "error", "cause") instanceof String cause) {
            return Optional.of("The history can't be judged: " + cause);
        }
        if (Keyword.of("configuration-limit").equals(Edn.at(results, "cause"))) {
            return Optional.of("The search for a linearization reached its limit.");
        }
        if (Edn.at(results, "anomalies", "cycle-search-timeout") != null) {
            return Optional.of("The search for cycles reached its limit.");
        }
        if (Edn.at(results, "anomalies", "empty-transaction-graph") != null) {
            return Optional.of("There was nothing to judge: no transaction depends on another one.");
        }
        Map<?, ?> inner = Edn.at(results, "results") instanceof Map<?, ?> keys ? keys : parts;
        return inner.values().stream().flatMap(part -> reason(part).stream()).findFirst();
    }
}
