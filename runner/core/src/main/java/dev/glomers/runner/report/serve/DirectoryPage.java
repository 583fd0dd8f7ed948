package dev.glomers.runner.report.serve;

import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.ArchiveException;
import dev.glomers.runner.archive.CellDirectory;
import dev.glomers.runner.archive.DirectoryName;
import dev.glomers.runner.archive.RunSummary;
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
 * The data of {@code folder.jte}, which lists a directory. The state is the question of a run, or why it can't be read.
 */
public record DirectoryPage(
        PageFrame frame, String state, boolean isBeingWritten, String report, List<Entry> entries, int more) {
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

    static DirectoryPage of(Path directory, boolean isRun, PageFrame frame, ServedFiles servedFiles, String path)
            throws IOException {
        List<String> names = CellDirectory.list(directory, "*").stream()
                .map(file -> String.valueOf(file.getFileName()))
                .filter(name -> !ServedFiles.isHidden(name))
                .sorted()
                .toList();
        List<Entry> entries = new ArrayList<>();
        for (String name : names.subList(0, Math.min(MAX_ENTRIES, names.size()))) {
            Optional<Path> found = servedFiles.find(path + name);
            if (found.isPresent()) {
                entries.add(Entry.of(name, found.get()));
            }
        }
        entries.sort(Comparator.comparing(entry -> !entry.name().endsWith("/")));
        return new DirectoryPage(
                frame,
                isRun ? state(directory) : "",
                isRun && Archive.isBeingWritten(directory),
                REPORTS.stream().filter(names::contains).findFirst().orElse(""),
                entries,
                Math.max(0, names.size() - MAX_ENTRIES));
    }

    private static String state(Path run) {
        try {
            return RunSummary.read(run).question();
        } catch (ArchiveException e) {
            return String.valueOf(e.getMessage());
        }
    }
}
