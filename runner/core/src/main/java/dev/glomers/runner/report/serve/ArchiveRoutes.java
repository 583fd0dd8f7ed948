package dev.glomers.runner.report.serve;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.ArchiveException;
import dev.glomers.runner.archive.PackedCells;
import dev.glomers.runner.archive.TrimmedCell;
import dev.glomers.runner.report.ArchiveReport;
import dev.glomers.runner.report.PackedRunPages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Answers requests for paths in the archive: unchanged reports, lists of directories, pages for histories and logs,
 * comparisons, the pages of packed runs, and {@code ?progress}.
 */
record ArchiveRoutes(Archive archive, ServedFiles servedFiles) {
    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "svg", "image/svg+xml",
            "png", "image/png");
    private static final String PLAIN_TEXT = "text/plain; charset=utf-8";
    /** Browsers always request it. */
    private static final String ICON = "/favicon.ico";

    /** {@code <experiment>/<run-id>} */
    private static final int DEPTH_OF_RUN = 2;
    /** {@code <experiment>/<run-id>/cells/<cell-id>/cell.html}. Deeper files are from harnesses and nodes. */
    private static final int DEPTH_OF_REPORTS = 5;

    Response answer(Request request) {
        try {
            List<String> names = Arrays.stream(request.path().split("/", -1))
                    .filter(name -> !name.isEmpty())
                    .toList();
            if (names.isEmpty() && ServedComparison.isAskedFor(request)) {
                return ServedComparison.answer(servedFiles, request);
            }
            // Reports link to the index by its file, which may be outdated or missing.
            if (names.isEmpty() || names.equals(List.of(ArchiveReport.FILE))) {
                return request.query().containsKey("progress")
                        ? Response.json(LiveRun.json(archive.runs()))
                        : Response.page(ArchiveReport.live(archive), Response.REPORT_POLICY);
            }
            if (request.path().equals(ICON)) {
                return Response.icon();
            }
            Optional<Response> rendered = ofPackedRun(names);
            if (rendered.isPresent()) {
                return rendered.get();
            }
            Optional<Path> found = servedFiles.find(request.path());
            if (found.isEmpty()) {
                return Response.words(404, "Found nothing at " + request.path());
            }
            return Files.isDirectory(found.get())
                    ? directory(found.get(), names, request)
                    : file(found.get(), names, request);
        } catch (ArchiveException | IOException e) {
            return Response.words(500, String.valueOf(e.getMessage()));
        }
    }

    /** Empty unless the path is that of a page or a cell's file in a run with packed or trimmed cells. */
    private Optional<Response> ofPackedRun(List<String> names) {
        if (names.size() <= DEPTH_OF_RUN || names.stream().anyMatch(ServedFiles::isHidden)) {
            return Optional.empty();
        }
        String path = String.join("/", names.subList(DEPTH_OF_RUN, names.size()));
        String type = TYPES.getOrDefault(extension(path), PLAIN_TEXT);
        try {
            return servedFiles
                    .find(String.join("/", names.subList(0, DEPTH_OF_RUN)))
                    .filter(Files::isDirectory)
                    .filter(run -> PackedCells.areIn(run) || TrimmedCell.isAnyIn(run))
                    .flatMap(run -> PackedRunPages.render(run, path))
                    .map(text -> Response.rendered(text, type, Response.REPORT_POLICY));
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }

    private static String extension(String file) {
        return file.substring(file.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
    }

    private Response directory(Path directory, List<String> names, Request request) throws IOException {
        boolean isRun = servedFiles.depth(directory) == DEPTH_OF_RUN && Files.exists(directory.resolve("run.json"));
        if (request.query().containsKey("progress")) {
            return Response.json(LiveRun.json(isRun ? List.of(directory) : List.of()));
        }
        if (!request.path().endsWith("/")) {
            return Response.moved(PageFrame.address(names));
        }
        return PageFrame.page(
                "folder.jte", DirectoryPage.of(directory, isRun, PageFrame.of(names), servedFiles, request.path()));
    }

    private Response file(Path file, List<String> names, Request request) throws IOException {
        String name = String.valueOf(file.getFileName());
        String type = TYPES.get(extension(name));
        if (type == null && request.isOfReader() && TextLines.isText(file)) {
            return PageFrame.page("lines.jte", LinesPage.of(file, PageFrame.of(names), request));
        }
        boolean isText = !name.endsWith(".gz") && TextLines.isText(file);
        return Response.file(
                file,
                type != null ? type : isText ? PLAIN_TEXT : "application/octet-stream",
                servedFiles.depth(file) <= DEPTH_OF_REPORTS ? Response.REPORT_POLICY : Response.UNTRUSTED_POLICY);
    }
}
