package dev.glomers.runner.search.hunt;

import dev.glomers.bench.explain.Signature;
import dev.glomers.runner.archive.HuntFailure;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/**
 * Sorts the failures of a hunt into those that the user knows, those that the hunt has already found, and new ones. A
 * test is known only if all of its failures are. Thread-safe.
 */
final class Triage {
    private final BiFunction<TestFailure, Signature, Optional<String>> whyKnown;
    private final List<String> wanted;
    /** The cell and the signature of each failure that has a find. */
    private final Set<List<String>> found = new HashSet<>();

    /** Those of them whose find is not known. An entry may accept a failure only beside another one, and not alone. */
    private final Set<List<String>> reported = new HashSet<>();

    /**
     * How a failed test counts.
     *
     * @param main the signature under which it counts
     * @param unseen its signatures that have no find yet, beginning with the main one. Known ones are left out, unless
     *     all are known
     * @param known why the test's failures are accepted; empty if one is not
     * @param isWanted whether the hunt is to stop at it
     */
    record Decision(Signature main, List<Signature> unseen, Optional<String> known, boolean isWanted) {
        /** Only such a test is worth its files, a replay and shrinking. */
        boolean isNew() {
            return known.isEmpty() && !unseen.isEmpty();
        }
    }

    /** @param wanted the kinds and the signatures at which the hunt stops */
    Triage(BiFunction<TestFailure, Signature, Optional<String>> whyKnown, List<String> wanted) {
        this.whyKnown = whyKnown;
        this.wanted = wanted;
    }

    synchronized void add(HuntFailure find) {
        for (String signature : find.signatures()) {
            found.add(List.of(find.cell(), signature));
            if (find.known() == null) {
                reported.add(List.of(find.cell(), signature));
            }
        }
    }

    synchronized Decision decide(TestFailure test) {
        List<Signature> unknown = test.signatures().stream()
                .filter(signature -> whyKnown.apply(test, signature).isEmpty())
                .toList();
        Set<List<String>> seen = unknown.isEmpty() ? found : reported;
        Predicate<Signature> isSeen = signature -> seen.contains(List.of(test.cell(), signature.toString()));
        List<Signature> relevant = (unknown.isEmpty() ? test.signatures() : unknown)
                .stream()
                        .sorted(Comparator.comparing(isSeen::test)
                                .thenComparing(signature -> !isWanted(test, signature)))
                        .toList();
        Signature main = relevant.get(0);
        return new Decision(
                main,
                relevant.stream().filter(isSeen.negate()).toList(),
                whyKnown.apply(test, main),
                unknown.stream().anyMatch(signature -> isWanted(test, signature)));
    }

    private boolean isWanted(TestFailure test, Signature signature) {
        Signature anywhere = new Signature(signature.kind(), signature.subject(), "");
        return wanted.stream()
                .map(String::strip)
                .anyMatch(text -> test.hasKind(signature, text)
                        || TestFailure.matches(signature.toString(), text)
                        || TestFailure.matches(anywhere.toString(), text));
    }
}
