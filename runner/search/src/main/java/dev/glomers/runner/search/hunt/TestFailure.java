package dev.glomers.runner.search.hunt;

import dev.glomers.bench.explain.Signature;
import dev.glomers.runner.run.Grading;
import dev.glomers.runner.search.compat.FormerKinds;
import java.util.Collections;
import java.util.List;

/**
 * All ways in which one test has failed, for matching with what the user has named.
 *
 * @param name that of the clearest failure, which was all that earlier releases knew of a test
 * @param signatures at least one, the clearest first
 * @param faults those that may have caused them
 */
public record TestFailure(String cell, String name, List<Signature> signatures, List<String> faults) {
    static TestFailure of(HuntTest test, Grading grading) {
        return new TestFailure(
                test.expected().id(),
                grading.failureName(),
                grading.signatures(),
                test.faultsIn(grading.result().test()));
    }

    String nameOf(Signature signature) {
        return signature.equals(signatures.get(0)) ? name : signature.kind();
    }

    /** Whether a signature has this kind, under today's name or a former one. */
    boolean hasKind(Signature signature, String kind) {
        Signature clearest = signatures.get(0);
        return FormerKinds.matches(kind, signature.kind())
                || signature.kind().equals(clearest.kind()) && FormerKinds.matches(kind, name);
    }

    /** Whether the test had one of the faults that a failure needs. True if it needs none. */
    boolean followsAnyOf(List<String> needed) {
        return needed.isEmpty() || !Collections.disjoint(faults, needed);
    }
}
