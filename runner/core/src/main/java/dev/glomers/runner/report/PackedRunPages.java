package dev.glomers.runner.report;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.AtomicFile;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.PackedCells;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.report.analysis.Variation;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The pages that a run with packed or trimmed cells gets on demand: one for each cell, and a report that links to them. */
public final class PackedRunPages {
    /** It has a name of its own, because the published report is under version control. */
    static final String REPORT = "report-with-cells.html";

    private PackedRunPages() {}

    /** Writes the pages and the files that they link to, and returns the report. */
    static Path write(Variation variation) {
        Run run = variation.run();
        List<CellRecord> cells = addresses(run).cellsWithPages();
        cells.forEach(cell -> PackedCells.extract(Archive.cellFolder(run.directory(), cell.id())));
        CellPage.write(variation, cells);
        Path file = run.directory().resolve(REPORT);
        AtomicFile.write(file, report(variation));
        return file;
    }

    /**
     * The content of one of these files, for a server, which writes nothing. Empty for any other path.
     *
     * @param path relative to the run's directory
     */
    public static Optional<String> render(Path runDir, String path) {
        if (path.equals(REPORT) || path.equals(Reports.HTML)) {
            return Optional.of(report(Variation.of(Archive.read(runDir))));
        }
        Path file = runDir.resolve(path);
        if (file.endsWith(CellPage.FILE)) {
            return cellPage(Archive.read(runDir), file.resolveSibling(""));
        }
        if (file.resolveSibling("").equals(runDir.resolve(CellPage.SHARED))) {
            return Optional.ofNullable(Assets.shared().get(String.valueOf(file.getFileName())));
        }
        return Optional.of(file).filter(PackedCells::has).map(PackedCells::read);
    }

    private static CellAddresses addresses(Run run) {
        return new CellAddresses(run, true, true);
    }

    private static String report(Variation variation) {
        return Assets.render("report.jte", Page.of(variation, addresses(variation.run())));
    }

    private static Optional<String> cellPage(Run run, Path directory) {
        List<CellRecord> cells = addresses(run).cellsWithPages();
        return IntStream.range(0, cells.size())
                .filter(index -> directory.equals(
                        Archive.cellFolder(run.directory(), cells.get(index).id())))
                .mapToObj(index -> CellPage.render(Variation.of(run), cells, index))
                .findFirst();
    }
}
