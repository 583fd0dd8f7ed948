package dev.glomers.bench.check;

import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.evidence.BlamedOps;
import dev.glomers.checkers.evidence.Evidence;
import dev.glomers.checkers.evidence.Evidence.EvidenceFile;
import dev.glomers.checkers.history.StoreFile;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.Sentences;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Describes the errors that a checker found, and writes their pictures. */
public final class EvidenceFiles {
    private static final int MAX_LINES = 3;
    private static final String NOT_DRAWN = "Warning: some anomalies could not be drawn. The results list them all.";

    private EvidenceFiles() {}

    /**
     * Returns a line for each of the first few errors, with its file. If one can't be drawn, the others are still
     * written.
     */
    public static List<String> write(Scene scene, Verdict verdict, Path directory) throws IOException {
        List<String> lines = new ArrayList<>();
        try {
            List<EvidenceFile> exhibits = Evidence.of(scene, verdict);
            lines.addAll(lines(exhibits, scene, verdict, true));
            draw(exhibits, directory);
        } catch (RuntimeException | StackOverflowError e) {
            lines.add(NOT_DRAWN);
        }
        return lines;
    }

    /** Like {@link #write}, but returns only a warning, if an error can't be drawn. */
    public static Optional<String> writeSilently(Scene scene, Verdict verdict, Path directory) throws IOException {
        try {
            draw(Evidence.of(scene, verdict), directory);
            return Optional.empty();
        } catch (RuntimeException | StackOverflowError e) {
            return Optional.of(NOT_DRAWN);
        }
    }

    /** The lines of {@link #write}, without writing anything. Empty if the results do not have a known form. */
    public static List<String> describe(Scene scene, Verdict verdict, boolean namesFiles) {
        try {
            return lines(Evidence.of(scene, verdict), scene, verdict, namesFiles);
        } catch (RuntimeException | StackOverflowError e) {
            return List.of();
        }
    }

    private static void draw(List<EvidenceFile> exhibits, Path directory) throws IOException {
        for (EvidenceFile exhibit : exhibits) {
            Path file = directory.resolve(exhibit.name());
            Files.createDirectories(Objects.requireNonNull(file.getParent()));
            StoreFile.write(file, exhibit.text().get());
        }
    }

    private static List<String> lines(List<EvidenceFile> exhibits, Scene scene, Verdict verdict, boolean namesFiles) {
        List<EvidenceFile> errors =
                exhibits.stream().filter(each -> !each.words().isEmpty()).toList();
        List<String> lines = new ArrayList<>();
        errors.stream().limit(MAX_LINES).forEach(each -> lines.add(line(each.words(), each.name(), namesFiles)));
        if (errors.isEmpty()) {
            // Errors without a picture of their own are marked in spacetime.html. Long cycles have a text.
            String page = verdict.explanations().isEmpty() ? "spacetime.html" : "elle/ and spacetime.html";
            BlamedOps.of(verdict, scene.history()).stream()
                    .limit(1)
                    .forEach(blame -> lines.add(line(blame.words(), page, namesFiles)));
        } else if (errors.size() > MAX_LINES) {
            String where = namesFiles ? "each with a picture beside these" : "which the results list";
            lines.add("Wrong: " + (errors.size() - MAX_LINES) + " more, " + where);
        }
        return lines;
    }

    private static String line(String words, String file, boolean namesFile) {
        return namesFile
                ? Sentences.more("Wrong: " + words, "See " + file + " in the store.")
                : Sentences.sentence("Wrong: " + words);
    }
}
