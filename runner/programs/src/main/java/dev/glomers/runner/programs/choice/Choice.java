package dev.glomers.runner.programs.choice;

import dev.glomers.runner.programs.fate.Fate;
import dev.glomers.runner.programs.fate.ProgramFate;
import dev.glomers.runner.programs.project.Projects;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The programs of a directory for each challenge, and the fate of every candidate.
 *
 * @param programs has all selected challenges. A challenge can have no program, or several
 */
public record Choice(Path directory, Map<Challenge, List<Candidate>> programs, Map<Candidate, Finding> findings) {
    public record Finding(Fate fate, String evidence) {}

    /**
     * Starts the candidates briefly, and chooses among them.
     *
     * @param all the challenges of the experiment, including those that are not wanted
     */
    public static Choice among(Candidates candidates, List<Challenge> all, List<Challenge> wanted, Probes probes)
            throws InterruptedException {
        return new Assignment(candidates, all, wanted, probes).choose();
    }

    /** Like {@link #among}, but a single program takes all challenges without a probe, as a named executable does. */
    public static Choice ofAll(Candidates candidates, List<Challenge> wanted, Probes probes)
            throws InterruptedException {
        List<Candidate> possible = candidates.possibleNodes();
        if (possible.size() != 1) {
            return among(candidates, wanted, wanted, probes);
        }
        Map<Challenge, List<Candidate>> programs = new LinkedHashMap<>();
        wanted.forEach(challenge -> programs.put(challenge, possible));
        Map<Candidate, Finding> findings = new LinkedHashMap<>();
        candidates.all().forEach(each -> findings.put(each, new Finding(Fate.NO_NODE, each.remark())));
        Candidate only = possible.get(0);
        findings.put(
                only,
                only.canStart()
                        ? new Finding(Fate.TESTED, "It is the only program at the path that was named.")
                        : new Finding(Fate.BROKEN, only.remark()));
        return new Choice(candidates.named(), programs, findings);
    }

    public List<Candidate> of(Challenge challenge) {
        return programs.getOrDefault(challenge, List.of());
    }

    public List<Challenge> challengesOf(Candidate program) {
        return programs.keySet().stream()
                .filter(challenge -> of(challenge).contains(program))
                .toList();
    }

    public Finding findingOf(Candidate program) {
        return Objects.requireNonNull(findings.get(program));
    }

    /**
     * The choice for tests that are already planned, and so can take only one program. Several remain where nothing tells
     * them apart. A node that ends without a test fails the run, unless the user has preferred another one.
     */
    public Choice narrowed() {
        Map<Challenge, List<Candidate>> best = new LinkedHashMap<>();
        programs.keySet().forEach(challenge -> best.put(challenge, preferred(challenge)));
        Map<Candidate, Finding> changed = new LinkedHashMap<>(findings);
        changed.replaceAll((program, finding) -> {
            if (finding.fate() != Fate.TESTED || best.containsValue(List.of(program))) {
                return finding;
            }
            return program.kind() == Candidate.Kind.AUXILIARY
                    ? new Finding(Fate.LEFT_OUT, "Another program imports it, or is declared as the main one.")
                    : new Finding(
                            Fate.BROKEN,
                            finding.evidence() + " So did another program, and a test takes only one."
                                    + " Name the program for each challenge with the key challenges.");
        });
        return new Choice(directory, best, changed);
    }

    /** A program that has to be repaired comes first, then a declared one, and then the best name. */
    private List<Candidate> preferred(Challenge challenge) {
        List<Challenge> siblings = challenge.siblingsIn(Challenge.withKnown(List.of(challenge)));
        Comparator<Candidate> order = Comparator.<Candidate, Boolean>comparing(
                        program -> findingOf(program).fate() == Fate.BROKEN)
                .thenComparing(program -> program.kind() != Candidate.Kind.AUXILIARY)
                .thenComparing(
                        program -> ProgramName.of(directory, program.file()).fit(challenge, siblings));
        List<Candidate> all = of(challenge);
        return all.stream()
                .filter(program -> order.compare(program, Collections.max(all, order)) == 0)
                .toList();
    }

    /** @param base the directory from which the programs are named, if they are below it */
    public List<ProgramFate> fates(String node, Path base) {
        List<ProgramFate> fates = new ArrayList<>();
        findings.forEach((program, finding) -> {
            Path file = Projects.plainPath(program.file());
            Path shown = file.startsWith(base) && !file.equals(base) ? base.relativize(file) : file;
            List<String> labels = challengesOf(program).stream()
                    .map(Challenge::label)
                    .distinct()
                    .toList();
            fates.add(new ProgramFate(node, shown.toString(), finding.fate(), labels, finding.evidence()));
        });
        return fates;
    }
}
