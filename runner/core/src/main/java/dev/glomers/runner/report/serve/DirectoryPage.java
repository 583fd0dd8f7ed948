package dev.glomers.runner.report.serve;

import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellDirectory;
import dev.glomers.runner.archive.DirectoryName;
import dev.glomers.runner.archive.IfReadable;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.archive.RunTable;
import dev.glomers.runner.report.CellFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The data of {@code folder.jte}, which lists a directory.
 *
 * @param names its path in the archive
 * @param progress empty unless it is a run that has not ended
 */
public record DirectoryPage(List<String> names, String progress, String report, List<Entry> entries, int more) {
    private static final int MAX_ENTRIES = 5_000;
    private static final List<String> REPORTS = List.of("report.html", "cell.html");
    private static final DateTimeFormatter DATE =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** A directory has a slash behind its name, and no size. The date is that of the last change, in UTC. */
    public record Entry(String name, String address, String size, String date) {
        private static Entry of(String name, Path found) throws IOException {
            BasicFileAttributes attributes = Files.readAttributes(found, BasicFileAttributes.class);
            String end = attributes.isDirectory() ? "/" : "";
            return new Entry(
                    name + end,
                    DirectoryName.encoded(name) + end,
                    attributes.isDirectory() ? "" : UnitFormat.count(attributes.size()),
                    DATE.format(attributes.lastModifiedTime().toInstant()));
        }
    }

    static DirectoryPage of(Path directory, List<String> path, ServedFiles servedFiles) throws IOException {
        List<String> names = CellDirectory.list(directory, "*").stream()
                .map(file -> String.valueOf(file.getFileName()))
                .filter(name -> !ServedFiles.isHidden(name))
                .sorted(CellFiles.ORDER)
                .toList();
        List<Entry> entries = new ArrayList<>();
        for (String name : names.subList(0, Math.min(MAX_ENTRIES, names.size()))) {
            Optional<Path> found = servedFiles.find(String.join("/", path) + "/" + name);
            if (found.isPresent()) {
                entries.add(Entry.of(name, found.get()));
            }
        }
        entries.sort(Comparator.comparing(entry -> !entry.name().endsWith("/")));
        boolean isRunning = path.size() == ArchiveRoutes.DEPTH_OF_RUN && Archive.isBeingWritten(directory);
        return new DirectoryPage(
                path,
                isRunning ? progress(directory) : "",
                REPORTS.stream().filter(names::contains).findFirst().orElse(""),
                entries,
                Math.max(0, names.size() - MAX_ENTRIES));
    }

    private static String progress(Path run) {
        return IfReadable.get(() -> RunTable.read(run))
                .map(table -> "%s of %s have ended."
                        .formatted(
                                table.summary().planned() - table.count(Outcome.UNFINISHED),
                                Plural.of(table.summary().planned(), "test")))
                .orElse("It is still running.");
    }

    /** The relative link to the directory above this one that has this depth. The archive itself has the depth 0. */
    public String ancestor(int depth) {
        return "../".repeat(names.size() - depth);
    }
}
