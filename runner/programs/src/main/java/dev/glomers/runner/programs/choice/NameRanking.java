package dev.glomers.runner.programs.choice;

import dev.glomers.runner.programs.choice.ProgramName.Fit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Shares the challenges of one workload among programs that behave alike, by their names. Each program gets at least one.
 *
 * @param challenges all of the workload, including those that do not run
 */
record NameRanking(List<Challenge> challenges, Map<Candidate, ProgramName> names) {
    Map<Challenge, List<Candidate>> share() {
        Map<Challenge, List<Candidate>> shares = new LinkedHashMap<>();
        challenges.forEach(challenge -> shares.put(challenge, new ArrayList<>(bestOfItOrItsParts(challenge))));
        for (Candidate program : names.keySet()) {
            if (shares.values().stream().noneMatch(programs -> programs.contains(program))) {
                Challenge nearest = Collections.max(challenges, Comparator.comparing(each -> fit(program, each)));
                Objects.requireNonNull(shares.get(nearest)).add(program);
            }
        }
        return shares;
    }

    /** Without a program of its own, 3de takes that of its last part that has one. */
    private List<Candidate> bestOfItOrItsParts(Challenge challenge) {
        List<Candidate> own = best(challenge);
        if (own.stream().anyMatch(program -> fit(program, challenge) != Fit.WORKLOAD)) {
            return own;
        }
        return challenges.stream()
                .filter(challenge::repeats)
                .map(this::best)
                .reduce(own, (earlier, later) -> later.isEmpty() ? earlier : later);
    }

    private List<Candidate> best(Challenge challenge) {
        Comparator<Candidate> order = Comparator.<Candidate, Fit>comparing(program -> fit(program, challenge))
                .thenComparing(program -> fit(program, challenge) == Fit.TITLE
                        ? name(program).titleWords(challenge).size()
                        : 0);
        Fit least = isAfterLastSolved(challenge) ? Fit.TITLE : Fit.WORKLOAD;
        List<Candidate> able = names.keySet().stream()
                .filter(program -> fit(program, challenge).compareTo(least) >= 0)
                .sorted(order.reversed())
                .toList();
        return able.stream()
                .filter(program -> order.compare(program, able.get(0)) == 0)
                .toList();
    }

    /**
     * Whether the solver has stopped before this challenge. Beside {@code broadcast-b} and {@code broadcast-c}, a plain
     * {@code broadcast} solves 3a and not 3d. If 3a has a program of its own, the plain one may solve all the rest.
     */
    private boolean isAfterLastSolved(Challenge challenge) {
        List<Integer> solved = challenges.stream()
                .filter(other -> names.keySet().stream()
                        .anyMatch(program -> fit(program, other).compareTo(Fit.TITLE) >= 0))
                .map(challenges::indexOf)
                .toList();
        return !challenge.letters().isEmpty()
                && !solved.isEmpty()
                && !solved.contains(0)
                && Collections.max(solved) < challenges.indexOf(challenge);
    }

    /** All these programs are for the workload, whether their names say so or not. */
    private Fit fit(Candidate program, Challenge challenge) {
        Fit fit = name(program).fit(challenge, challenges);
        return fit == Fit.NONE ? Fit.WORKLOAD : fit;
    }

    private ProgramName name(Candidate program) {
        return Objects.requireNonNull(names.get(program));
    }
}
