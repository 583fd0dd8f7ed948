package dev.glomers.bench.judgement;

import dev.glomers.bench.check.EvidenceFiles;
import dev.glomers.bench.check.StoredSpacetime;
import dev.glomers.bench.explain.UnknownVerdict;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.picture.Scene;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** The sentences that explain a verdict that is not valid. */
public final class CheckFindings {
    private CheckFindings() {}

    /**
     * @param store the directory of the history, which may also have the messages of its test
     * @param hasPictures whether the sentences refer to the files of {@code --out}
     */
    static List<String> of(Judgement judgement, Path store, boolean hasPictures) {
        Verdict verdict = judgement.verdict();
        return switch (verdict.validity()) {
            case VALID -> List.of();
            case UNKNOWN -> List.of("Unknown: " + UnknownVerdict.explain(verdict));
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
}
