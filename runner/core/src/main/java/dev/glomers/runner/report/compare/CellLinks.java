package dev.glomers.runner.report.compare;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.DirectoryName;
import dev.glomers.runner.archive.Run;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Makes the addresses by which a comparison in this directory links to the pages of cells. */
public record CellLinks(Path directory) {
    /** The page of a test, or else its row in the run's report. Empty if the run has neither. */
    String to(Run run, CellRecord cell) {
        Path page = Archive.cellFolder(run.directory(), cell.id()).resolve("cell.html");
        if (Files.exists(page)) {
            return address(page);
        }
        Path report = run.directory().resolve("report.html");
        return Files.exists(report) ? address(report) + "#c" + run.cells().indexOf(cell) : "";
    }

    /** The address of a file in the run's directory. Empty if there is none. */
    String toFile(Run run, String name) {
        Path file = run.directory().resolve(name);
        return Files.exists(file) ? address(file) : "";
    }

    private String address(Path file) {
        Path relative = directory
                .toAbsolutePath()
                .normalize()
                .relativize(file.toAbsolutePath().normalize());
        List<String> names = new ArrayList<>();
        relative.forEach(name -> names.add(DirectoryName.encoded(name.toString())));
        return String.join("/", names);
    }
}
