package dev.glomers.runner.search.hunt;

import dev.glomers.bench.explain.Signature;
import dev.glomers.checkers.stored.AnomalyKinds;
import dev.glomers.runner.run.Grading;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All ways in which one test has failed, for matching with what the user has named.
 *
 * @param name that of the clearest failure, which was all that earlier releases knew of a test
 * @param signatures at least one, the clearest first
 */
public record TestFailure(String cell, String name, List<Signature> signatures) {
    static TestFailure of(String cell, Grading grading) {
        return new TestFailure(cell, grading.failureName(), grading.signatures());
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

    /** Whether this is the clearest anomaly of the test, or a further one of the same check. */
    boolean isBesideClearest(Signature signature) {
        Signature clearest = signatures.get(0);
        // Crashes, hangs, assertions, races and server errors have places, and a missed limit is no anomaly.
        return Stream.of(clearest, signature)
                        .allMatch(each -> each.place().isEmpty()
                                && AnomalyKinds.named(each.kind()).isPresent())
                && signature.subject().equals(clearest.subject());
    }

    /** Whether the text of a signature fits a pattern, in which * stands for anything. */
    static boolean matches(String signature, String pattern) {
        String regex =
                Stream.of(pattern.strip().split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining(".*"));
        return signature.matches(regex);
    }
}
