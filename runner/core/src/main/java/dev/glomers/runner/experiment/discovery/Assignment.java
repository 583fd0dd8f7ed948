package dev.glomers.runner.experiment.discovery;

import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.experiment.discovery.Probes.Answer;
import dev.glomers.runner.experiment.discovery.Probes.Question;
import dev.glomers.runner.experiment.discovery.ProgramName.Fit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Chooses a program of a directory for each challenge. The programs' responses say which of them can take a workload,
 * and their names decide among those.
 *
 * <p>A path fits best if it has the challenge's id ({@code 3d}, {@code broadcast-d}), then if it has words of the
 * challenge's title ({@code kafka_single_node}), and then if it has the challenge's number or workload ({@code 04/main},
 * {@code counter}). A program that is named for one challenge is not used for another one, and it is tested even if it
 * does not respond, so that the user sees why. So is a program that responds to no workload at all: skipping it would
 * let a commit that breaks a solution pass.
 *
 * @param all the challenges of the experiment, including those that do not run
 */
public record Assignment(Path directory, NodeFiles files, List<Challenge> all, Probes probes) {
    /**
     * Returns the best programs for each challenge: none, one, or several that nothing tells apart.
     * Each may have a {@linkplain NodeFiles#problem problem}.
     */
    public Map<Challenge, List<Path>> choose(List<Challenge> wanted) throws InterruptedException {
        // A program whose name fits beats all others, so the others only have to be asked if there is none.
        probes.ask(questions(wanted, true), files);
        List<Challenge> open = wanted.stream()
                .filter(challenge -> best(challenge).stream().noneMatch(program -> isNamedFor(program, challenge)))
                .filter(challenge ->
                        partsOf(challenge).stream().allMatch(part -> best(part).isEmpty()))
                .toList();
        probes.ask(questions(open, false), files);
        probes.ask(questions(wanted.stream().filter(this::goesToSecondary).toList(), false), files);
        Map<Challenge, List<Path>> chosen = new LinkedHashMap<>();
        wanted.forEach(challenge -> chosen.put(challenge, bestOfItOrItsParts(challenge)));
        for (Path program : files.nodes()) {
            boolean isUnused = chosen.values().stream().noneMatch(programs -> programs.contains(program));
            List<Challenge> likely = likelyChallenges(program, chosen);
            if (isUnused && !likely.isEmpty() && probes.isBroken(program, files)) {
                likely.forEach(challenge -> addBroken(program, challenge, chosen));
            }
        }
        assignUntestable(chosen);
        return chosen;
    }

    /**
     * What stands in for the node of a challenge without a program, if a probe for its workload had to be stopped. A faster
     * machine might have found a program and failed it, so the challenge must not be skipped.
     */
    public Optional<NodeSpec> undecided(Challenge challenge) {
        return files.nodes().stream()
                .filter(program -> fit(program, challenge) == Fit.NONE)
                .filter(program -> probes.hasTimedOut(new Question(program, challenge.workload())))
                .findFirst()
                .map(program -> new NodeSpec.Missing(
                        CellStatus.NOT_BUILT,
                        "It is unknown whether " + program.getFileName() + " answers " + challenge.workload()
                                + ", because its probe did not end within " + probes.limits()
                                + ". Name the program for this test, or leave the test out with --only."));
    }

    /** A broken draft must not hide the working solutions whose names fit as well as its own. */
    private void addBroken(Path broken, Challenge challenge, Map<Challenge, List<Path>> chosen) {
        Stream<Path> tied = chosen.getOrDefault(challenge, List.of()).stream()
                .filter(other -> isNamedFor(other, challenge) && fit(other, challenge) == fit(broken, challenge));
        chosen.put(
                challenge,
                Stream.concat(tied, Stream.of(broken)).distinct().sorted().toList());
    }

    private boolean goesToSecondary(Challenge challenge) {
        return best(challenge).stream().anyMatch(files.secondary()::contains);
    }

    /** A solution that was not built or cannot start keeps its challenges, so that they fail and are not skipped. */
    private void assignUntestable(Map<Challenge, List<Path>> chosen) {
        for (Path part : files.unbuilt().keySet()) {
            if (isNamed(part)) {
                likelyChallenges(part, chosen).forEach(challenge -> addBroken(part, challenge, chosen));
            }
        }
        for (Path file : files.unusable().keySet()) {
            likelyChallenges(file, chosen).forEach(challenge -> chosen.replace(challenge, List.of(), List.of(file)));
        }
        // Without a telling name, it may be the solution of any challenge that has no other program.
        files.unbuilt().keySet().stream()
                .filter(part -> !isNamed(part))
                .findFirst()
                .ifPresent(part ->
                        chosen.replaceAll((challenge, programs) -> programs.isEmpty() ? List.of(part) : programs));
    }

    /**
     * The challenges that a program would probably get if it worked: those that no other name fits better, or, if its name
     * says nothing, the first one without a program.
     */
    private List<Challenge> likelyChallenges(Path program, Map<Challenge, List<Path>> chosen) {
        boolean isNamed = isNamed(program);
        if (files.libraries().contains(program)
                || (!isNamed && files.secondary().contains(program))) {
            return List.of();
        }
        List<Challenge> likely = new ArrayList<>();
        chosen.forEach((challenge, others) -> {
            boolean fitsBest = isNamedFor(program, challenge)
                    && !yieldsToDeclared(program, challenge)
                    && (others.isEmpty() || !name(program).isForSimilarWorkload(challenge))
                    && others.stream().allMatch(other -> fit(other, challenge).compareTo(fit(program, challenge)) <= 0);
            // Another main class must not hide that the declared one is broken.
            boolean isOpen =
                    files.secondary().containsAll(others) && others.stream().noneMatch(this::isNamed);
            if (isNamed ? fitsBest : isOpen && likely.isEmpty()) {
                likely.add(challenge);
            }
        });
        return likely;
    }

    private Set<Question> questions(List<Challenge> challenges, boolean areNamed) {
        Set<Question> questions = new LinkedHashSet<>();
        for (Challenge challenge : challenges) {
            for (Path program : files.nodes()) {
                boolean isNamed = isNamedFor(program, challenge)
                        || partsOf(challenge).stream().anyMatch(part -> isNamedFor(program, part));
                if (areNamed ? isNamed : fit(program, challenge) == Fit.NONE) {
                    questions.add(new Question(program, challenge.workload()));
                }
            }
        }
        return questions;
    }

    /**
     * A challenge such as 3de repeats 3d and 3e. Without a program of its own, it takes that of its last part that has
     * one.
     */
    private List<Path> bestOfItOrItsParts(Challenge challenge) {
        List<Path> best = best(challenge);
        if (best.stream().anyMatch(program -> fit(program, challenge).compareTo(Fit.TITLE) >= 0)) {
            return best;
        }
        for (Challenge part : partsOf(challenge)) {
            best = best(part).isEmpty() ? best : best(part);
        }
        return best;
    }

    private List<Challenge> partsOf(Challenge whole) {
        return siblings(whole).stream()
                .filter(part -> whole.letters().length() > 1 && part.letters().length() == 1)
                .filter(part ->
                        part.number().equals(whole.number()) && whole.letters().contains(part.letters()))
                .toList();
    }

    private List<Path> best(Challenge challenge) {
        Comparator<Path> order = Comparator.<Path, Fit>comparing(program -> fit(program, challenge))
                .thenComparing(program ->
                        fit(program, challenge) == Fit.TITLE ? name(program).titleWords(challenge) : 0)
                .thenComparing(program -> rankedAnswer(program, challenge))
                .thenComparing(program -> !name(program).isForSimilarWorkload(challenge));
        List<Path> able = files.nodes().stream()
                .filter(program -> canTake(program, challenge) && !yieldsToDeclared(program, challenge))
                .filter(program -> fit(program, challenge) != Fit.WORKLOAD || !isAfterLastSolved(challenge))
                .sorted(order.reversed())
                .toList();
        return withoutCopies(able.stream()
                .filter(program -> order.compare(program, able.get(0)) == 0)
                .toList());
    }

    /**
     * A program that is named for a workload, and answers only some of it, is a solution with a bug. It ranks with those
     * that answer all, or the bug would take it out of the run.
     */
    private Answer rankedAnswer(Path program, Challenge challenge) {
        Answer answer = answer(program, challenge);
        ProgramName name = name(program);
        boolean isSolution = name.hasWorkloadWord(challenge) && !name.isForSimilarWorkload(challenge);
        return isSolution && answer != Answer.NONE ? Answer.ALL : answer;
    }

    /**
     * Whether the solver has stopped before this challenge. Beside {@code broadcast-b} and {@code broadcast-c}, a plain
     * {@code broadcast} solves 3a and not 3d. If 3a has a program of its own, the plain one may solve all the rest.
     */
    private boolean isAfterLastSolved(Challenge challenge) {
        List<Path> forOthers = files.nodes().stream()
                .filter(program -> !files.secondary().contains(program))
                .filter(program -> fit(program, challenge) == Fit.OTHER_CHALLENGE)
                .toList();
        List<String> solved = siblings(challenge).stream()
                .filter(other -> forOthers.stream().anyMatch(program -> isNamedFor(program, other)))
                .map(Challenge::letters)
                .filter(letters -> letters.length() == 1)
                .toList();
        return !solved.isEmpty()
                && !solved.contains("a")
                && solved.stream().allMatch(letter -> letter.compareTo(challenge.letters()) < 0);
    }

    /**
     * A declared main class comes before the other ones. The exceptions are a class that is named for this very challenge,
     * and a declared one that is named for another workload, but happens to answer this one too.
     */
    private boolean yieldsToDeclared(Path program, Challenge challenge) {
        return files.secondary().contains(program)
                && files.nodes().stream()
                        .filter(other -> !files.secondary().contains(other) && answer(other, challenge) == Answer.ALL)
                        .anyMatch(other -> fit(other, challenge).compareTo(fit(program, challenge)) >= 0
                                || (fit(program, challenge) == Fit.WORKLOAD && !isNamed(other)));
    }

    private boolean isNamed(Path program) {
        return all.stream().anyMatch(challenge -> isNamedFor(program, challenge));
    }

    /**
     * The less a program answers, the more its name must show. A broken program is then tested, and its cells say what
     * is wrong.
     */
    private boolean canTake(Path program, Challenge challenge) {
        Fit fit = fit(program, challenge);
        return fit != Fit.OTHER_CHALLENGE
                && switch (answer(program, challenge)) {
                    case ALL -> true;
                    case DOUBTFUL -> fit != Fit.NONE || !isNamed(program);
                    case SOME -> fit == Fit.ID || name(program).hasWorkloadWord(challenge);
                    case NONE -> name(program).isClearlyFor(challenge);
                };
    }

    /** Keeps one of several identical files, and the newer one of a program's debug build and release build. */
    private static List<Path> withoutCopies(List<Path> tied) {
        List<Path> newestFirst = tied.stream()
                .sorted(Comparator.comparingLong(program -> -program.toFile().lastModified()))
                .toList();
        List<Path> kept = new ArrayList<>();
        for (Path program : newestFirst) {
            if (kept.stream().noneMatch(other -> isSameProgram(program, other))) {
                kept.add(program);
            }
        }
        return kept.stream().sorted().toList();
    }

    private static boolean isSameProgram(Path one, Path other) {
        String profile = "(?i)/(?:debug|release)/(?!.*/(?:debug|release)/)";
        try {
            return one.toString()
                            .replaceFirst(profile, "//")
                            .equals(other.toString().replaceFirst(profile, "//"))
                    || Files.mismatch(one, other) < 0;
        } catch (IOException e) {
            return false;
        }
    }

    private boolean isNamedFor(Path program, Challenge challenge) {
        return fit(program, challenge).compareTo(Fit.NONE) > 0;
    }

    private Fit fit(Path program, Challenge challenge) {
        return name(program).fit(challenge, siblings(challenge));
    }

    /** If a probe had to be stopped, a fitting name decides, so that a slow machine does not skip the program. */
    private Answer answer(Path program, Challenge challenge) {
        Question question = new Question(program, challenge.workload());
        return probes.hasTimedOut(question) && isNamedFor(program, challenge) ? Answer.ALL : probes.answer(question);
    }

    private ProgramName name(Path program) {
        return ProgramName.of(directory, program);
    }

    private List<Challenge> siblings(Challenge challenge) {
        return all.stream()
                .filter(other -> other.workload().equals(challenge.workload()))
                .toList();
    }
}
