package dev.glomers.runner.report;

import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellDirectory;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.IfReadable;
import dev.glomers.runner.archive.RunTable;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The comparisons that the index offers beside the newest run of each experiment. */
public final class RunComparisons {
    /** A comparison is found by its file's name, and belongs to the runs that its text names. */
    private static final String FILES = "{*compar*,fidelity}.{html,md}";

    private static final int MAX_BYTES = 4 << 20;

    /** @param href may be empty */
    public record Link(String text, String href) {}

    private final Map<Link, String> savedTexts = new LinkedHashMap<>();
    private final boolean isLive;

    RunComparisons(Archive archive, boolean isLive) {
        this.isLive = isLive;
        List<Path> files = IfReadable.get(() -> CellDirectory.list(archive.folder(), FILES))
                .orElse(List.of());
        for (Path file : files.stream().filter(Files::isRegularFile).sorted().toList()) {
            String href =
                    "./" + archive.folder().toUri().relativize(file.toUri()).getRawPath();
            IfReadable.get(() -> beginning(file))
                    .ifPresent(text -> savedTexts.put(new Link(String.valueOf(file.getFileName()), href), text));
        }
    }

    private static String beginning(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(MAX_BYTES), StandardCharsets.UTF_8);
        }
    }

    /** The saved comparisons that name one of these runs. */
    List<Link> saved(List<RunTable> runs) {
        return savedTexts.entrySet().stream()
                .filter(file -> runs.stream().anyMatch(run -> file.getValue().contains(name(run))))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** How the verdicts of a run differ from those of an earlier one. A server links to the whole comparison. */
    Optional<Link> between(RunTable base, String baseInWords, RunTable run) {
        Map<String, String> before = statuses(base);
        Map<String, String> now = statuses(run);
        now.keySet().retainAll(before.keySet());
        if (now.isEmpty()) {
            return Optional.empty();
        }
        long same = now.entrySet().stream().filter(before.entrySet()::contains).count();
        String text = "the same verdict as %s in %s of %s"
                .formatted(baseInWords, UnitFormat.count(same), Plural.of(now.size(), "common test"));
        return Optional.of(new Link(text, isLive ? "/?base=" + encoded(base) + "&run=" + encoded(run) : ""));
    }

    private static Map<String, String> statuses(RunTable run) {
        int cell = run.place("cell");
        int status = run.place("status");
        Map<String, String> statuses = new HashMap<>();
        run.rows().forEach(row -> statuses.put(row[cell], row[status]));
        statuses.values().removeIf(CellStatus.NOT_RUN.label()::equals);
        return statuses;
    }

    private static String name(RunTable run) {
        return run.summary().experiment() + "/" + run.summary().runId();
    }

    private static String encoded(RunTable run) {
        return URLEncoder.encode(name(run), StandardCharsets.UTF_8);
    }
}
