package dev.glomers.runner.run;

import dev.glomers.runner.archive.IfReadable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The commit from which our image was built, which has no repository to ask.
 *
 * @param isDirty whether the image differs from the commit; empty if its build could not tell
 */
public record ImageCommit(String hash, Optional<Boolean> isDirty) {
    /** As {@code docker/find-commit} prints it. */
    private static final Pattern FORM = Pattern.compile("([0-9a-f]{7,64})([+?]?)");

    /**
     * Empty if the build did not know its commit.
     *
     * @param jarHashes of the jars that are there now, since a mount or a further layer may have replaced one
     */
    public static Optional<ImageCommit> in(Path home, Collection<String> jarHashes) {
        Matcher commit = FORM.matcher(text(home.resolve("COMMIT")).strip());
        if (!commit.matches()) {
            return Optional.empty();
        }
        String asBuilt = text(home.resolve("SHA256SUMS"));
        boolean isChanged = commit.group(2).equals("+") || !jarHashes.stream().allMatch(asBuilt::contains);
        boolean isKnown = isChanged || commit.group(2).isEmpty();
        return Optional.of(new ImageCommit(commit.group(1), isKnown ? Optional.of(isChanged) : Optional.empty()));
    }

    private static String text(Path file) {
        return IfReadable.get(() -> Files.readString(file)).orElse("");
    }

    /** @param isExperimentBundled {@code git-commit} is that of the experiment's file, so it applies only to our own */
    public SortedMap<String, String> facts(boolean isExperimentBundled) {
        SortedMap<String, String> facts = new TreeMap<>();
        facts.put("glomers-commit", hash);
        facts.put("glomers-dirty", isDirty.map(String::valueOf).orElse("unknown"));
        if (isExperimentBundled) {
            facts.put("git-commit", hash);
            isDirty.ifPresent(dirty -> facts.put("git-dirty", dirty.toString()));
        }
        return facts;
    }
}
