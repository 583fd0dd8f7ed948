package dev.glomers.runner.report.serve;

import dev.glomers.bench.picture.SpacetimeScript;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.ArchiveException;
import dev.glomers.runner.archive.DirectoryName;
import dev.glomers.runner.archive.PackedCells;
import dev.glomers.runner.archive.TrimmedCell;
import dev.glomers.runner.report.ArchiveReport;
import dev.glomers.runner.report.Assets;
import dev.glomers.runner.report.PackedRunPages;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Answers requests for paths in the archive: unchanged files, lists of directories, comparisons, and the pages of packed runs.
 */
record ArchiveRoutes(Archive archive, ServedFiles servedFiles) {
    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "svg", "image/svg+xml",
            "png", "image/png");
    private static final String PLAIN_TEXT = "text/plain; charset=utf-8";
    private static final String DOWNLOAD = "application/octet-stream";
    private static final int PROBED_BYTES = 4_096;
    /** Several times what Glomers writes. */
    private static final int MAX_DIAGRAM_BYTES = 64 << 20;
    /** How often a browser reloads the page of a run that has not ended. */
    private static final String REFRESH_SECONDS = "3";
    /** Browsers unpack and show these. Other packed files, such as the data of nodes, are downloads. */
    private static final Pattern PACKED_TEXT = Pattern.compile(".*\\.(log|txt|edn)\\.gz");

    /** {@code <experiment>/<run-id>} */
    static final int DEPTH_OF_RUN = 2;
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
                return Response.page(ArchiveReport.live(archive), Response.REPORT_POLICY);
            }
            Optional<Response> rendered = ofPackedRun(names);
            if (rendered.isPresent()) {
                return rendered.get();
            }
            Optional<Path> found = servedFiles.find(request.path());
            if (found.isEmpty()) {
                return Response.words(404, "Found nothing at " + request.path());
            }
            return Files.isDirectory(found.get()) ? directory(found.get(), names, request) : file(found.get());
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
        if (!request.path().endsWith("/")) {
            return Response.moved(DirectoryName.encoded(names.get(names.size() - 1)) + "/");
        }
        DirectoryPage page = DirectoryPage.of(directory, names, servedFiles);
        Response response = Response.page(Assets.render("folder.jte", page), Response.DIRECTORY_POLICY);
        return page.progress().isEmpty() ? response : response.with("Refresh", REFRESH_SECONDS);
    }

    private Response file(Path file) throws IOException {
        String name = String.valueOf(file.getFileName());
        String policy =
                servedFiles.depth(file) <= DEPTH_OF_REPORTS ? Response.REPORT_POLICY : Response.UNTRUSTED_POLICY;
        if (name.equals("spacetime.html") && Files.size(file) <= MAX_DIAGRAM_BYTES) {
            return Response.page(SpacetimeScript.renewIn(textOf(file)), policy);
        }
        if (PACKED_TEXT.matcher(name).matches()) {
            return Response.file(file, PLAIN_TEXT, policy).with("Content-Encoding", "gzip");
        }
        return Response.file(file, TYPES.getOrDefault(extension(name), isBinary(file) ? DOWNLOAD : PLAIN_TEXT), policy);
    }

    private static String textOf(Path page) throws IOException {
        try (InputStream in = Response.open(page)) {
            return new String(in.readNBytes(MAX_DIAGRAM_BYTES), StandardCharsets.UTF_8);
        }
    }

    /** Guesses from the beginning, as git does. A log is text even if a node has written binary data into it. */
    private static boolean isBinary(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return !file.toString().endsWith(".log")
                    && new String(in.readNBytes(PROBED_BYTES), StandardCharsets.ISO_8859_1).contains("\0");
        }
    }
}
