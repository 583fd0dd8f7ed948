package dev.glomers.runner.search.bisect;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.runner.experiment.Git;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A branch of ten commits leaves the main line after its fifth commit, and is merged after the tenth. */
final class SuspectsIT {
    @TempDir
    private Path folder = Path.of("");

    private String git(String... arguments) {
        List<String> line = new ArrayList<>(List.of("-c", "user.name=x", "-c", "user.email=x@localhost"));
        line.addAll(List.of(arguments));
        return Git.ask(folder, line.toArray(String[]::new)).orElseThrow();
    }

    private void commits(String name) {
        for (int i = 0; i < 5; i++) {
            git("commit", "-q", "--allow-empty", "-m", name + i);
        }
    }

    @BeforeEach
    void makeRepository() {
        needs(Need.GIT);
        git("init", "-q", "-b", "main");
        commits("a");
        git("checkout", "-q", "-b", "side");
        commits("s");
        commits("t");
        git("checkout", "-q", "main");
        commits("m");
        git("merge", "-q", "--no-ff", "-m", "merged", "side");
        commits("z");
    }

    private String commit(String subject) {
        return git("log", "--all", "--format=%H", "--grep=^" + subject + "$");
    }

    /** Searches for a commit that breaks all that contain it. */
    private List<String> search(String first, Set<String> untestable) {
        Suspects suspects = new Suspects(folder, commit("a0"), commit("z4"));
        String broken = commit(first);
        int tests = 0;
        for (Optional<String> next = suspects.next(); next.isPresent(); next = suspects.next()) {
            String hash = next.get();
            assertTrue(++tests < 12, "a search without end");
            if (untestable.contains(suspects.commit(hash).subject())) {
                suspects.skip(hash);
            } else if (Git.ask(folder, "merge-base", "--is-ancestor", broken, hash)
                    .isPresent()) {
                suspects.addBad(hash);
            } else {
                suspects.addGood(hash);
            }
        }
        return suspects.all().stream()
                .map(hash -> suspects.commit(hash).subject())
                .sorted()
                .toList();
    }

    @Test
    void anyCommitIsFoundAlsoOnAMergedBranch() {
        for (String subject : List.of("a1", "a4", "m0", "m3", "s0", "t2", "t4", "merged", "z0", "z4")) {
            assertEquals(List.of(subject), search(subject, Set.of()), subject);
        }
    }

    @Test
    void whatCantBeTestedIsLeftOutAndStaysSuspiciousOnlyBesideTheAnswer() {
        assertEquals(List.of("t2"), search("t2", Set.of("s1", "s2", "m1")));
        assertEquals(List.of("t1", "t2", "t3"), search("t2", Set.of("t1", "t2")));
    }
}
