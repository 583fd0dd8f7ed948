package dev.glomers.runner.report;

import dev.glomers.bench.support.PrivatePaths;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.AtomicFile;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.IfReadable;
import dev.glomers.runner.archive.OutputFile;
import dev.glomers.runner.archive.PackedCells;
import dev.glomers.runner.archive.Removal;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.RunFiles;
import dev.glomers.runner.report.analysis.Variation;
import dev.glomers.runner.report.answer.EffectTable;
import dev.glomers.runner.report.format.Markdown;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Writes all reports of an archived run: HTML, Markdown, CSV tables and JUnit XML. This is the entry to the package.
 */
public final class Reports {
    /** The results of several people's nodes. */
    public static final String GRADES = "grades.csv";

    /** The directory with a page for each of these nodes. */
    public static final String NODE_PAGES = "nodes";

    static final String HTML = "report.html";

    private Reports() {}

    /**
     * Writes {@code report.html}, {@code report.md} with its pictures, and the {@code cell.html} of cells. Runs with
     * repeats also get {@code groups.csv}, and runs whose conditions vary get {@code effects.csv}. Runs with
     * several named nodes also get {@code grades.csv} and a page for each node. The same run always gives the same
     * bytes. A run with packed cells keeps the reports that it was published with, and gets {@link PackedRunPages}.
     *
     * @return the HTML report that links to the pages of the cells
     */
    public static Path write(Run run) {
        return write(Variation.of(run));
    }

    /** The same for a run whose comparison the command line may have chosen. */
    public static Path write(Variation variation) {
        return pathsOf(variation.run()).asHere(() -> writeAll(variation));
    }

    private static PrivatePaths pathsOf(Run run) {
        return run.manifest().pathsOfPages(run.directory());
    }

    private static Path writeAll(Variation variation) {
        Run run = variation.run();
        if (!PackedCells.areIn(run.directory())) {
            CellPage.write(variation, new CellAddresses(run, true).cellsWithPages());
            return writeReports(Page.of(variation, new CellAddresses(run, true)));
        }
        if (Files.notExists(run.directory().resolve(HTML))) {
            writeReports(Page.of(variation, new CellAddresses(run, false)));
        }
        return PackedRunPages.write(variation);
    }

    /** Writes the reports of a run that was killed before it had written them. */
    static void writeIfKilled(Path run) {
        // A resumed run may have an older report. The time of a missing file is 0.
        long reported = run.resolve(HTML).toFile().lastModified();
        if (reported < run.resolve("run.json").toFile().lastModified()) {
            // The shared files are written first, and the report last.
            boolean isBegun = reported == 0 && Files.exists(run.resolve(CellPage.SHARED));
            // If the run can't be read, the index says so. If it can't be written, the index has no link.
            IfReadable.get(() ->
                    (isBegun || Archive.isOpen(run)) && !Archive.isBeingWritten(run) ? write(Archive.read(run)) : run);
        }
    }

    private static Path writeReports(Page page) {
        Run run = page.run();
        Path directory = run.directory();
        write(directory, page.pictures());
        if (!page.effects().isEmpty()) {
            AtomicFile.write(directory.resolve(EffectTable.FILE), page.effects());
        }
        AtomicFile.write(directory.resolve("report.md"), Markdown.render("report.jte", page));
        if (CellGroup.areRepeated(page.variation().groups())) {
            AtomicFile.write(directory.resolve("groups.csv"), CellGroup.table(run));
        }
        NodeTable.ofAnyNodes(page.variation()).ifPresent(nodes -> {
            AtomicFile.write(directory.resolve(GRADES), nodes.csv());
            NodePage.write(run, nodes);
        });
        Path html = directory.resolve(HTML);
        AtomicFile.write(html, Assets.render("report.jte", page));
        return html;
    }

    /** Writes the page of a cell while others still run. */
    public static void writePage(Run run, String cellId) {
        List<CellRecord> cells =
                run.cells().stream().filter(it -> it.id().equals(cellId)).toList();
        CellPage.write(Variation.of(run), cells);
    }

    public static void writeJUnitXml(Run run, Path file) {
        OutputFile.write(file, JUnitXml.of(run));
    }

    /** Writes Markdown for a comment on a pull request. */
    public static void writeSummary(Variation variation, Path file) {
        OutputFile.write(
                file,
                pathsOf(variation.run())
                        .asHere(() -> Markdown.render(
                                "summary.jte", Page.of(variation, new CellAddresses(variation.run(), false)))));
    }

    /** Writes the files of these pictures, and deletes those of an earlier report that are no longer needed. */
    private static void write(Path directory, Map<String, String> pictures) {
        RunFiles.charts(directory).stream()
                .filter(file -> !pictures.containsKey(String.valueOf(file.getFileName())))
                .forEach(Removal::remove);
        pictures.forEach((name, svg) -> AtomicFile.write(directory.resolve(name), svg));
    }
}
