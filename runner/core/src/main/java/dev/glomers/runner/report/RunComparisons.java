package dev.glomers.runner.report;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellDirectory;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.IfReadable;
import dev.glomers.runner.archive.RunTable;
import dev.glomers.runner.report.index.ListedRun;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The comparisons that the index offers for each experiment, and for each run. */
public final class RunComparisons {
    /** A comparison is found by its file's name, and belongs to the runs that its text names. */
    private static final String FILES = "{*compar*,fidelity}.{html,md}";

    private static final int MAX_BYTES = 4 << 20;

    public record Link(String text, String href) {}

    private final Map<Link, String> savedTexts;
    private final boolean isLive;

    RunComparisons(Archive archive, boolean isLive) {
        this.isLive = isLive;
        this.savedTexts = savedIn(archive.folder(), "./");
    }

    /** The comparisons in a directory, with their texts. */
    private static Map<Link, String> savedIn(Path directory, String address) {
        Map<Link, String> texts = new LinkedHashMap<>();
        List<Path> files =
                IfReadable.get(() -> CellDirectory.list(directory, FILES)).orElse(List.of());
        for (Path file : files.stream().filter(Files::isRegularFile).sorted().toList()) {
            String href = address + directory.toUri().relativize(file.toUri()).getRawPath();
            IfReadable.get(() -> beginning(file))
                    .ifPresent(text -> texts.put(new Link(String.valueOf(file.getFileName()), href), text));
        }
        return texts;
    }

    /**
     * The comparisons that are saved in a run's directory. A server can compare any run with the previous one.
     *
     * @param previous the run before it on the same engine
     */
    List<Link> ofRow(ListedRun run, Optional<ListedRun> previous) {
        Map<Link, String> saved = savedIn(run.directory(), run.address());
        List<Link> links = new ArrayList<>(saved.keySet());
        previous.map(ListedRun::table).ifPresent(base -> {
            Optional<Link> file = saved.entrySet().stream()
                    .filter(entry -> names(entry.getValue(), base))
                    .map(Map.Entry::getKey)
                    .findFirst();
            file.ifPresent(links::remove);
            boolean isServed = isLive && !Collections.disjoint(testsThatRan(base), testsThatRan(run.table()));
            Optional<String> href = isServed ? Optional.of(served(base, run.table())) : file.map(Link::href);
            href.ifPresent(address -> links.add(0, new Link("with the previous run", address)));
        });
        return links;
    }

    /** The id of a run is the beginning of the ids of later runs of the same second. */
    private static boolean names(String text, RunTable run) {
        return Pattern.compile(Pattern.quote(name(run)) + "(?!-?\\d)")
                .matcher(text)
                .find();
    }

    private static String served(RunTable base, RunTable run) {
        return "/?base=" + encoded(base) + "&run=" + encoded(run);
    }

    private static String beginning(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(MAX_BYTES), StandardCharsets.UTF_8);
        }
    }

    /** The saved comparisons that name one of these runs. */
    List<Link> saved(List<ListedRun> runs) {
        return savedTexts.entrySet().stream()
                .filter(file -> runs.stream().anyMatch(run -> names(file.getValue(), run.table())))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static Set<String> testsThatRan(RunTable run) {
        int id = run.index("cell");
        int status = run.index("status");
        return run.rows().stream()
                .filter(row -> !row[status].equals(CellStatus.NOT_RUN.label()))
                .map(row -> row[id])
                .collect(Collectors.toSet());
    }

    private static String name(RunTable run) {
        return run.summary().experiment() + "/" + run.summary().runId();
    }

    private static String encoded(RunTable run) {
        return URLEncoder.encode(name(run), StandardCharsets.UTF_8);
    }
}
