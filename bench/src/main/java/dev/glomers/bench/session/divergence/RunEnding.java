package dev.glomers.bench.session.divergence;

import dev.glomers.bench.session.TestResult;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.EdnException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** How a run ended, as far as two runs with one seed must agree on it. */
public enum RunEnding {
    VALID("was valid"),
    INVALID("was invalid"),
    UNKNOWN("had no verdict"),
    HUNG("hung"),
    /** The run was not judged, for example because a node crashed. */
    CRASHED("crashed");

    private final String predicate;

    RunEnding(String predicate) {
        this.predicate = predicate;
    }

    /** The words that complete the sentence "The run ...". */
    public String predicate() {
        return predicate;
    }

    static RunEnding of(TestResult result) {
        return switch (result.status()) {
            case VALID -> VALID;
            case INVALID -> INVALID;
            case UNKNOWN -> UNKNOWN;
            case HUNG -> HUNG;
            case CRASHED -> CRASHED;
        };
    }

    static RunEnding ofStore(Path store) throws IOException {
        Path results = store.resolve("results.edn");
        if (!Files.exists(results)) {
            return CRASHED;
        }
        try {
            Object valid = Edn.at(Edn.read(results), "valid?");
            return valid instanceof Boolean isValid ? (isValid ? VALID : INVALID) : UNKNOWN;
        } catch (EdnException e) {
            // The harness was killed while it wrote the file.
            return CRASHED;
        }
    }
}
