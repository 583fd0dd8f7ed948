package dev.glomers.runner.archive;

import dev.glomers.runner.programs.fate.Fate;
import dev.glomers.runner.programs.fate.ProgramFate;
import dev.glomers.runner.support.UserError;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The fates of all programs that a run has found in directories: {@code programs.json}. */
public record ProgramFates(List<ProgramFate> programs) {
    /** In a run's directory: an experiment that names the programs which the run has chosen. */
    public static final String EXPERIMENT = "solutions.yaml";

    private static final String FILE = "programs.json";

    /** The list is empty if the run has searched no directory. */
    public static ProgramFates of(Run run) {
        return in(run.directory());
    }

    private static ProgramFates in(Path runDirectory) {
        Path file = runDirectory.resolve(FILE);
        return Files.exists(file)
                ? ArchiveJson.read(file, ProgramFates.class, "Run the experiment again")
                : new ProgramFates(List.of());
    }

    /** Adds these fates to those that the run already has. */
    public void addTo(RunWriter run) {
        if (programs.isEmpty()) {
            return;
        }
        Map<String, ProgramFate> all = new LinkedHashMap<>();
        Stream.concat(in(run.directory()).programs.stream(), programs.stream())
                .forEach(each -> all.merge(each.title(), each, ProgramFate::and));
        ArchiveJson.write(run.directory().resolve(FILE), new ProgramFates(List.copyOf(all.values())));
    }

    public List<ProgramFate> with(Fate fate) {
        return programs.stream().filter(each -> each.fate() == fate).toList();
    }

    /** The broken programs for which no test fails, so that only this list explains them. */
    public List<ProgramFate> brokenWithoutTest() {
        return with(Fate.BROKEN).stream()
                .filter(each -> each.challenges().isEmpty())
                .toList();
    }

    /** Ends a command that archives no fates, if it could pass although a program is broken. */
    public void requireTestsForBroken() {
        brokenWithoutTest().stream().findFirst().ifPresent(broken -> {
            throw new UserError(broken.title() + ": found a broken program; repair it, or name only the others\n    "
                    + broken.evidence());
        });
    }

    /** A sentence that names the broken programs. If there is one, the run fails, whatever its tests say. */
    public Optional<String> failure() {
        List<String> broken = with(Fate.BROKEN).stream().map(ProgramFate::title).toList();
        String verb = broken.size() == 1 ? " is" : " and " + (broken.size() - 1) + " more are";
        return broken.stream().findFirst().map(first -> "The program " + first + verb + " broken.");
    }
}
