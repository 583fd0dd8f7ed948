package dev.glomers.runner.search.bisect;

import dev.glomers.runner.experiment.Git;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The oldest known bad commit, and all before it that no good one contains. Git finds the one that divides them best.
 */
public final class Suspects {
    private final Path directory;
    private final List<String> good = new ArrayList<>();
    private final Set<String> skipped = new LinkedHashSet<>();
    private String bad;
    private List<String> left = List.of();

    public Suspects(Path directory, String good, String bad) {
        this.directory = directory;
        this.bad = bad;
        addGood(good);
    }

    /** A commit, with its short hash, as people talk about it. */
    public record Commit(String hash, String id, String subject, String author, String date) {}

    public void addGood(String commit) {
        good.add(commit);
        update();
    }

    public void addBad(String commit) {
        bad = commit;
        update();
    }

    /** The commit can't be tested. */
    public void skip(String commit) {
        skipped.add(commit);
    }

    private void update() {
        List<String> arguments = new ArrayList<>(List.of("rev-list", "--bisect-all", bad));
        good.forEach(commit -> arguments.add("^" + commit));
        left = git(arguments.toArray(String[]::new))
                .lines()
                .map(line -> line.split(" ", 2)[0])
                .toList();
    }

    public Commit commit(String hash) {
        String[] facts = git("log", "-1", "--date=short", "--format=%h%n%s%n%an%n%ad", hash)
                .split("\n", 4);
        return new Commit(hash, facts[0], facts[1], facts[2], facts[3]);
    }

    private String git(String... arguments) {
        return Git.ask(directory, arguments)
                .orElseThrow(() -> new IllegalStateException("git can't read the commits up to " + bad));
    }

    public int count() {
        return left.size();
    }

    /** The first bad commit; or several, if others could not be tested. */
    public List<String> all() {
        return left;
    }

    /** How many more commits have to be tested, on average. */
    public int steps() {
        return Integer.SIZE - Integer.numberOfLeadingZeros(Math.max(0, left.size() - 1));
    }

    /** The commit to test next. Empty if the first bad one is known, or no others can be tested. */
    public Optional<String> next() {
        List<String> untested = left.stream()
                .filter(commit -> !commit.equals(bad) && !skipped.contains(commit))
                .toList();
        int failures = (int) left.stream().filter(skipped::contains).count();
        // Neighbours of a commit that can't be tested often can't be tested either.
        return untested.isEmpty()
                ? Optional.empty()
                : Optional.of(untested.get(Math.min(failures * failures, untested.size() - 1)));
    }
}
