package dev.glomers.runner.search.hunt;

import dev.glomers.bench.explain.Signature;
import dev.glomers.runner.archive.FailureName;
import dev.glomers.runner.archive.HuntFailure;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Sorts the failures of a hunt into those that the user knows, those that the hunt has already found, and new ones. A
 * test is known only if all of its failures are. The lock of {@link HuntState} guards it.
 */
final class Triage {
    /** A message with random words would otherwise make a new failure of each test. */
    private static final int MAX_MESSAGES_PER_PLACE = 3;

    private final BiFunction<TestFailure, Signature, Optional<String>> whyKnown;
    private final List<String> wanted;
    /** The cell and the signature of each failure that has a find. */
    private final Set<List<String>> found = new HashSet<>();

    /** Those of them whose find is not known. An entry may accept a failure only after some fault. */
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

    void add(HuntFailure find) {
        for (String signature : find.signatures()) {
            found.add(List.of(find.cell(), signature));
            if (find.known() == null) {
                reported.add(List.of(find.cell(), signature));
            }
        }
    }

    /** Whether a failure has been found, and the user has accepted it each time. */
    boolean isKnown(String cell, String signature) {
        return found.contains(List.of(cell, signature)) && !reported.contains(List.of(cell, signature));
    }

    /** Whether the test has failed, and the user accepts all of its failures. */
    boolean isKnown(HuntTestResult test) {
        return test.failed()
                .flatMap(failing -> decide(failing.failure()).known())
                .isPresent();
    }

    Decision decide(TestFailure test) {
        List<Signature> unknown = test.signatures().stream()
                .filter(signature -> whyKnown.apply(test, signature).isEmpty())
                .toList();
        Set<List<String>> seen = unknown.isEmpty() ? found : reported;
        Predicate<Signature> isSeen = signature -> seen.contains(List.of(test.cell(), signature.toString()));
        List<Signature> relevant =
                withFewMessages(unknown.isEmpty() ? test.signatures() : unknown, test.cell(), seen).stream()
                        .sorted(Comparator.comparing(isSeen::test)
                                .thenComparing(signature -> !isWanted(test, signature)))
                        .toList();
        Signature main = relevant.get(0);
        return new Decision(
                main,
                relevant.stream().filter(isSeen.negate()).toList(),
                unknown.isEmpty()
                        ? whyKnown.apply(test, main)
                                .or(() -> whyKnown.apply(test, test.signatures().get(0)))
                        : Optional.empty(),
                unknown.stream().anyMatch(signature -> isWanted(test, signature)));
    }

    /** Once a place has had enough different messages, a further one counts as the first of them. */
    private static List<Signature> withFewMessages(List<Signature> signatures, String cell, Set<List<String>> seen) {
        Set<Signature> counted = new LinkedHashSet<>();
        List<Signature> earlier = seen.stream()
                .filter(each -> each.get(0).equals(cell))
                .map(each -> each.get(1))
                .sorted()
                .map(Signature::parse)
                .toList();
        for (Signature signature : signatures) {
            List<Signature> alike = Stream.concat(earlier.stream(), counted.stream())
                    .distinct()
                    .filter(other -> other.withoutMessage().equals(signature.withoutMessage()))
                    .toList();
            counted.add(alike.size() < MAX_MESSAGES_PER_PLACE || alike.contains(signature) ? signature : alike.get(0));
        }
        return List.copyOf(counted);
    }

    private boolean isWanted(TestFailure test, Signature signature) {
        Signature anywhere = new Signature(signature.kind(), signature.subject(), "");
        return wanted.stream()
                .map(FailureName::parse)
                .filter(name -> test.followsAnyOf(name.faults()))
                .map(FailureName::signature)
                .anyMatch(text -> test.hasKind(signature, text) || signature.matches(text) || anywhere.matches(text));
    }
}
