package dev.glomers.runner.programs.choice;

import dev.glomers.runner.programs.choice.Candidate.Kind;
import dev.glomers.runner.programs.choice.ProgramName.Fit;
import dev.glomers.runner.programs.fate.Fate;
import dev.glomers.runner.programs.project.Projects;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Gives each candidate its challenges and its fate.
 *
 * <ol>
 *   <li>A node takes the workloads that it answers or attempts.
 *   <li>If it is named for one of them, it leaves the others to other programs, where there are any.
 *   <li>A program that shows nothing of its own takes the workloads of its name, whose tests then explain its failure.
 *   <li>{@link NameRanking} shares the challenges of each workload among the programs that take it.
 * </ol>
 */
final class Assignment {
    private final Path directory;
    private final List<Challenge> all;
    private final List<Challenge> wanted;
    private final List<String> workloads;
    private final List<Behaviour> programs;
    private final Map<Challenge, List<Candidate>> shares = new LinkedHashMap<>();

    Assignment(Candidates candidates, List<Challenge> all, List<Challenge> wanted, Probes probes) {
        this.directory = candidates.named();
        this.all = Challenge.withKnown(all);
        this.wanted = wanted;
        this.workloads = wanted.stream().map(Challenge::workload).distinct().toList();
        this.programs = candidates.all().stream()
                .map(each -> new Behaviour(each, probes))
                .toList();
    }

    Choice choose() throws InterruptedException {
        Probes.forEach(programs, this::observe);
        for (String workload : workloads) {
            List<Behaviour> takers = programs.stream()
                    .filter(program -> takes(program, workload))
                    .toList();
            if (takers.isEmpty()) {
                takers = standIns(workload);
            }
            List<Challenge> challenges = all.stream()
                    .filter(each -> each.workload().equals(workload))
                    .toList();
            List<ProgramName> siblings = takers.stream().map(this::name).toList();
            Map<Candidate, ProgramName> names = new LinkedHashMap<>();
            takers.forEach(
                    program -> names.put(program.candidate(), name(program).among(siblings, challenges)));
            shares.putAll(new NameRanking(challenges, names).share());
        }
        Map<Challenge, List<Candidate>> chosen = new LinkedHashMap<>();
        wanted.forEach(challenge -> chosen.put(challenge, shares.getOrDefault(challenge, List.of())));
        Map<Candidate, Choice.Finding> findings = new LinkedHashMap<>();
        for (Behaviour program : programs) {
            if (isBroken(program) && namedWorkloads(program).isEmpty()) {
                // It may be meant for any challenge. The test of one without a program shows how it fails.
                wanted.stream()
                        .filter(challenge -> List.of().equals(chosen.get(challenge)))
                        .findFirst()
                        .ifPresent(challenge -> chosen.put(challenge, List.of(program.candidate())));
            }
            boolean isChosen = chosen.values().stream().anyMatch(some -> some.contains(program.candidate()));
            findings.put(program.candidate(), findingOf(program, isChosen));
        }
        return new Choice(directory, chosen, findings);
    }

    /** Begins with the workloads of its name, which usually saves all other probes. */
    private void observe(Behaviour program) throws InterruptedException {
        if (isForOtherWorkloads(program)) {
            return;
        }
        program.ask(namedWorkloads(program));
        if (!isTrueToName(program)) {
            program.ask(workloads);
            program.askUntilKnown();
        }
    }

    /** The programs for other workloads that also answer this one, or else those that attempt it. */
    private List<Behaviour> standIns(String workload) throws InterruptedException {
        Probes.forEach(programs, program -> program.ask(List.of(workload)));
        boolean isAnswered =
                programs.stream().anyMatch(program -> program.answered().contains(workload));
        return programs.stream()
                .filter(program -> (isAnswered ? program.answered() : program.attempted()).contains(workload))
                .toList();
    }

    private boolean takes(Behaviour program, String workload) {
        boolean isNamed = namedWorkloads(program).contains(workload);
        if (program.workloads().contains(workload)) {
            return isNamed || (!isTrueToName(program) && !isForOtherWorkloads(program));
        }
        return isNamed
                && (isBroken(program) || (clearWorkloads(program).contains(workload) && onlyRepeatsOthers(program)));
    }

    /** A solution that began as a copy of another one still answers that one's workload, even if its own code is broken. */
    private boolean onlyRepeatsOthers(Behaviour program) {
        return !program.workloads().isEmpty()
                && !isTrueToName(program)
                && program.workloads().stream()
                        .allMatch(workload -> programs.stream()
                                .anyMatch(other -> namedWorkloads(other).contains(workload)));
    }

    /** Whether it should be a node, but has shown no workload. */
    private boolean isBroken(Behaviour program) {
        if (!program.workloads().isEmpty()) {
            return false;
        }
        Path file = program.candidate().file();
        boolean hasFailed = program.isNode() || program.hasFailedToStart();
        return switch (program.candidate().kind()) {
            case SOLUTION, UNSTARTABLE, UNBUILT -> true;
            case PROGRAM -> hasFailed || !clearWorkloads(program).isEmpty();
            // A library may start its loop when it is loaded, and then answers init without any handler.
            case AUXILIARY ->
                hasFailed
                        && (ProgramName.of(Projects.plainPath(file).resolveSibling(""), file)
                                        .isOfKnownChallenge()
                                || isOnlyOneForItsName(program));
            case PASSED_OVER -> false;
        };
    }

    /** If its path names a workload that no other program is there for, it can't be only the library of such a program. */
    private boolean isOnlyOneForItsName(Behaviour program) {
        return namedWorkloads(program).stream()
                .filter(workloads::contains)
                .anyMatch(workload -> programs.stream()
                        .noneMatch(other -> other.workloads().contains(workload)
                                || other.candidate().kind() != Kind.AUXILIARY
                                        && other.candidate().kind() != Kind.PASSED_OVER
                                        && namedWorkloads(other).contains(workload)));
    }

    private Choice.Finding findingOf(Behaviour program, boolean isChosen) {
        Candidate candidate = program.candidate();
        boolean hasOtherChallenges =
                isForOtherWorkloads(program) || shares.values().stream().anyMatch(some -> some.contains(candidate));
        if (candidate.kind() == Kind.PASSED_OVER) {
            return new Choice.Finding(Fate.NO_NODE, candidate.remark());
        }
        // A module can have more programs than its name says.
        if (!isChosen && hasOtherChallenges && candidate.kind() != Kind.UNBUILT) {
            return new Choice.Finding(
                    Fate.LEFT_OUT, "By its name, it is for challenges that were not asked of this directory.");
        }
        if (!program.workloads().isEmpty()) {
            return isChosen
                    ? new Choice.Finding(Fate.TESTED, observed(program))
                    : new Choice.Finding(Fate.LEFT_OUT, observed(program) + " No selected test asks for that.");
        }
        if (!isBroken(program)) {
            return new Choice.Finding(
                    Fate.NO_NODE,
                    candidate.kind() == Kind.AUXILIARY
                            ? "It answered no workload, and another program imports it or is declared as the main one."
                            : "It ended without an error, and without answering init.");
        }
        String evidence = program.silence().orElse("It answered init, but no workload.");
        return new Choice.Finding(Fate.BROKEN, candidate.canStart() ? evidence : candidate.remark());
    }

    private static String observed(Behaviour program) {
        List<String> sentences = new ArrayList<>();
        if (!program.answered().isEmpty()) {
            sentences.add("It answered " + String.join(", ", program.answered()) + ".");
        }
        if (!program.attempted().isEmpty()) {
            sentences.add(
                    "It reacted to " + String.join(", ", program.attempted()) + ", but did not complete that probe.");
        }
        return String.join(" ", sentences);
    }

    private boolean isTrueToName(Behaviour program) {
        return !Collections.disjoint(namedWorkloads(program), program.workloads());
    }

    /** Such a program is only started if a selected workload has no other one. */
    private boolean isForOtherWorkloads(Behaviour program) {
        return !clearWorkloads(program).isEmpty() && Collections.disjoint(namedWorkloads(program), workloads);
    }

    private List<String> namedWorkloads(Behaviour program) {
        ProgramName name = name(program);
        return workloadsOf(challenge -> name.fit(challenge, challenge.siblingsIn(all)) != Fit.NONE);
    }

    /** Without those for which the name has only a number. */
    private List<String> clearWorkloads(Behaviour program) {
        return workloadsOf(name(program)::isClearlyFor);
    }

    private List<String> workloadsOf(Predicate<Challenge> which) {
        return all.stream().filter(which).map(Challenge::workload).distinct().toList();
    }

    private ProgramName name(Behaviour program) {
        return ProgramName.of(directory, program.candidate().file());
    }
}
