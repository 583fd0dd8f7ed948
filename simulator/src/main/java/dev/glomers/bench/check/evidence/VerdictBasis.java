package dev.glomers.bench.check.evidence;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a valid verdict rests on. All of it comes from what happened in the test, not from what the test's options asked
 * for. {@link BasisText} puts it into words.
 *
 * @param nodes the number of nodes, or 0 if it is unknown
 * @param faults the faults that hit a node or a message
 * @param uncheckedRequests the requests that clients sent, but that no check of the workload looks at
 * @param onlyFinalRequests the requests that the checks only look at in the final phase, although clients also sent
 *     them earlier
 * @param unsuccessfulRequests the requests that clients sent, but that never succeeded
 * @param finalReads the operations that are marked {@code :final?}
 * @param preemptions how often a thread was preempted; null if no node can have had several threads
 */
public record VerdictBasis(
        int nodes,
        List<Checked> checks,
        List<FaultCount> faults,
        List<String> uncheckedRequests,
        List<String> onlyFinalRequests,
        List<String> unsuccessfulRequests,
        Operations finalReads,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long preemptions) {
    public VerdictBasis {
        checks = List.copyOf(checks);
        faults = List.copyOf(faults);
        uncheckedRequests = List.copyOf(uncheckedRequests);
        onlyFinalRequests = List.copyOf(onlyFinalRequests);
        unsuccessfulRequests = List.copyOf(unsuccessfulRequests);
    }

    public VerdictBasis withPreemptions(long count) {
        return new VerdictBasis(
                nodes, checks, faults, uncheckedRequests, onlyFinalRequests, unsuccessfulRequests, finalReads, count);
    }

    /** Operations by their outcome. */
    public record Operations(long ok, long indeterminate, long failed) {
        static final Operations NONE = new Operations(0, 0, 0);

        long total() {
            return ok + indeterminate + failed;
        }

        Operations plus(Operations more) {
            return new Operations(ok + more.ok, indeterminate + more.indeterminate, failed + more.failed);
        }
    }

    /** A property such as {@code linearizability}, and the operations on which it was checked. */
    public record Checked(String property, Operations operations) {}

    /**
     * A fault that took effect.
     *
     * @param fault its name for {@code --nemesis}; one-way partitions count as {@code partition}
     * @param times how often the nemesis began it and hit a node; 0 if only the rules of a scenario caused it
     * @param messages how many messages it dropped, duplicated or delayed; null if nobody counted them
     */
    public record FaultCount(
            String fault, long times, @Nullable Long messages) {
        public boolean metNothing() {
            return messages != null && messages == 0;
        }

        FaultCount plus(FaultCount more) {
            Long sum = messages == null || more.messages == null ? null : Long.valueOf(messages + more.messages);
            return new FaultCount(fault, times + more.times, sum);
        }
    }
}
