package dev.glomers.bench.result;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** A reason why a test proves nothing although its checkers found no error, with a sentence for the user. */
public record EvidenceGap(Kind kind, String sentence) {
    public enum Kind {
        /**
         * Some nodes responded only with errors, and nothing shows that they worked. So does an adapter whose server
         * did not start.
         */
        ABSENT_NODES,
        /** Some nodes never responded. */
        SILENT_NODES,
        /** The workload has final reads, and none succeeded. */
        NO_FINAL_READ,
        /** Some nodes stopped serving for good or gave no final read, and no fault explains that. */
        STOPPED_NODES,
        /** The system, or one of its nodes, still served no request long after all faults had ended. */
        NO_RECOVERY,
        /** Some nodes were muted for a line that is not a valid message. */
        MUTED_NODES;

        /** The name in results and in the failures of a hunt: {@code no-final-read}. */
        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** One line that names all gaps. */
    public static String describe(List<EvidenceGap> gaps) {
        return "The checkers found no error, but the test is inconclusive. "
                + gaps.stream().map(EvidenceGap::sentence).collect(Collectors.joining(" "));
    }
}
