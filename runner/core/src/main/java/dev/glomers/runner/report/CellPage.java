package dev.glomers.runner.report;

import static java.util.stream.Collectors.joining;

import dev.glomers.bench.process.program.Launchers;
import dev.glomers.bench.support.PrivatePaths;
import dev.glomers.bench.support.store.LogTail;
import dev.glomers.bench.support.store.Store;
import dev.glomers.checkers.text.Listing;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.AtomicFile;
import dev.glomers.runner.archive.CellDetail;
import dev.glomers.runner.archive.CellDirectory;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.IfReadable;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.NodeStorage;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.archive.PackedCells;
import dev.glomers.runner.archive.PartitionShape;
import dev.glomers.runner.archive.Reuse;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.report.analysis.Variation;
import dev.glomers.runner.report.command.FailureHints;
import dev.glomers.runner.report.command.TestHints;
import dev.glomers.runner.report.format.SafeText;
import dev.glomers.runner.report.format.StatusMark;
import java.io.RandomAccessFile;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * {@code cells/<cell-id>/cell.html}, a page for each cell, with links to its neighbours. All share
 * {@code report-files/}.
 */
public record CellPage(
        Run run,
        CellRecord cell,
        String label,
        @Nullable Neighbour previous,
        @Nullable Neighbour next,
        CellDetail detail,
        List<CellFiles.Link> files) {
    static final String FILE = "cell.html";
    static final String SHARED = "report-files";
    static final int MAX_TEXT_LENGTH = 4_000;
    private static final int MAX_WARNINGS = 20;
    private static final String PICTURE = "store/spacetime.html";

    public record Neighbour(String href, String label) {}

    /** Relative to the run's directory. */
    static String href(CellRecord cell) {
        return "cells/" + segment(cell) + "/" + FILE;
    }

    /** The percent sign is the only character in ids that has a meaning in addresses. */
    private static String segment(CellRecord cell) {
        return cell.id().replace("%", "%25");
    }

    /** Writes the pages of these cells, each with links to its neighbours. */
    static void write(Variation variation, List<CellRecord> cells) {
        Path shared = CellDirectory.create(variation.run().directory().resolve(SHARED));
        Assets.shared().forEach((name, text) -> AtomicFile.write(shared.resolve(name), text));
        PrivatePaths paths =
                variation.run().manifest().pathsOfPages(variation.run().directory());
        // In parallel, since there may be a thousand pages, and they don't depend on each other.
        IntStream.range(0, cells.size()).parallel().forEach(index -> {
            Path directory = Archive.cellFolder(
                    variation.run().directory(), cells.get(index).id());
            AtomicFile.write(directory.resolve(FILE), paths.asHere(() -> render(variation, cells, index)));
        });
    }

    static String render(Variation variation, List<CellRecord> cells, int index) {
        CellRecord cell = cells.get(index);
        Run run = variation.run();
        Path directory = Archive.cellFolder(run.directory(), cell.id());
        CellPage page = new CellPage(
                run,
                cell,
                variation.label(cell),
                index == 0 ? null : neighbour(variation, cells.get(index - 1)),
                index + 1 == cells.size() ? null : neighbour(variation, cells.get(index + 1)),
                Archive.detail(run.directory(), cell.id()).orElse(CellDetail.NONE),
                CellFiles.links(directory));
        return Assets.render("cell.jte", page);
    }

    private static Neighbour neighbour(Variation variation, CellRecord cell) {
        return new Neighbour("../" + segment(cell) + "/" + FILE, variation.label(cell));
    }

    /** The address of the report that links to this page. */
    public String report() {
        return "../../" + (PackedCells.areIn(run.directory()) ? PackedRunPages.REPORT : Reports.HTML);
    }

    public String explanation() {
        return SafeText.at(Listing.without(cell.explanation()), MAX_TEXT_LENGTH);
    }

    /** Whether the nodes went wrong, and the page knows why. */
    public boolean beginsWithCause() {
        return cell.showsBrokenNodes() && !explanation().isEmpty();
    }

    /** The part of the explanation that needs a fixed-width font. */
    public String listing() {
        return SafeText.at(String.join("\n", Listing.in(cell.explanation())), 2 * MAX_TEXT_LENGTH);
    }

    /**
     * Where the picture of messages shows the error, at the first lost value if there is one; null without a picture or
     * an error.
     */
    public @Nullable String picture() {
        boolean hasPicture = files.stream().anyMatch(file -> file.path().equals(PICTURE));
        return hasPicture && cell.status() != CellStatus.VALID ? address(PICTURE) + "#value" : null;
    }

    /** The address of one of the test's files. The diagram gets the test's name, for its link back. */
    public String address(String path) {
        String name = URLEncoder.encode(label, StandardCharsets.UTF_8);
        return path.equals(PICTURE) ? path + "?test=" + name : path;
    }

    /** The timeline, and the logs of the nodes that have crashed or hung. */
    public List<CellFiles.Link> logsOfFailure() {
        Stream<CellFiles.Link> timeline = files.stream()
                .filter(file -> file.path().startsWith("store/" + Store.TIMELINE))
                .map(file -> new CellFiles.Link(file.path(), "All logs, ops and faults, with their times"));
        Stream<CellFiles.Link> ofNodes = logs().stream()
                .filter(log ->
                        detail.lastWords().stream().anyMatch(said -> said.node().equals(log.meaning())))
                .map(log -> new CellFiles.Link(log.path(), "The log of " + log.meaning()));
        return Stream.concat(ofNodes, timeline).toList();
    }

    public List<CellFiles.Link> logs() {
        return CellFiles.logs(Archive.cellFolder(run.directory(), cell.id()));
    }

    /** The command that prints the logs with their times; empty if the test has not passed, since it then has a timeline and hints. */
    public String logsCommand() {
        Path directory = Archive.cellFolder(run.directory(), cell.id());
        return cell.outcome() == Outcome.PASSED && Files.isDirectory(directory.resolve("store"))
                ? FailureHints.logs(directory)
                : "";
    }

    /** The page of the test from which this one has its result, or else the report of its run. Null if both are gone. */
    public @Nullable String origin() {
        String name = Reuse.originOf(run, cell);
        if (name.equals(Reuse.nameOf(run.manifest()))) {
            return report();
        }
        Path other = run.directory().resolve("../..").resolve(name);
        String address = "../../../../" + name.replace("%", "%25") + "/";
        if (Files.exists(Archive.cellFolder(other, cell.id()).resolve(FILE))) {
            return address + href(cell);
        }
        return Files.exists(other.resolve(Reports.HTML)) ? address + Reports.HTML : null;
    }

    /** False in the archives of versions that did not record which nodes a fault hit. */
    public boolean knowsVictims() {
        return detail.impacts().stream().anyMatch(impact -> !impact.nodes().isEmpty());
    }

    /** Whether partitions cut links, but left a route between all nodes. */
    public boolean keptAllRoutes() {
        return Objects.equals(cell.metric(Metric.LONGEST_CUT), 0.0)
                && detail.impacts().stream()
                        .anyMatch(impact -> impact.shape() != null && impact.shape() != PartitionShape.NO_CUT);
    }

    public List<String> warnings() {
        return cell.otherWarnings().stream()
                .limit(MAX_WARNINGS)
                .map(warning -> SafeText.at(warning.text(), MAX_TEXT_LENGTH))
                .toList();
    }

    /** How a cell ended, in a sentence or two. */
    public static String verdict(CellRecord cell) {
        String verdict = switch (cell.status()) {
            case VALID -> "Valid: the checkers found nothing wrong.";
            case INVALID -> "Invalid: the history violates the workload's guarantees.";
            case UNKNOWN ->
                cell.showsBrokenNodes()
                        ? "The test fails: its nodes did not serve, so its verdict is unknown."
                        : "Unknown: the checkers could not tell.";
            case HUNG -> "The test fails: a node stopped answering.";
            case CRASHED -> "There is no verdict: the test crashed.";
            case OUT_OF_MEMORY -> "There is no verdict: the engine ran out of memory.";
            case TIMED_OUT -> "There is no verdict: the test was killed at its time limit.";
            case UNREADABLE -> "There is no verdict: the results can't be read.";
            case NOT_BUILT -> "Not run: the node could not be built.";
            case NOT_HANDED_IN -> "Not run: there is no node for it.";
            case NOT_RUN -> "Not run.";
        };
        if (!cell.status().isStarted()) {
            return verdict;
        }
        if (StatusMark.of(cell) == StatusMark.UNFINISHED) {
            return "Unfinished: the checkers found nothing wrong, but the search for races did not end.";
        }
        return switch (cell.grade()) {
            case MET ->
                verdict
                        + (cell.status() == CellStatus.VALID
                                ? " All expectations are met."
                                : " The experiment expects this failure.");
            case MISSED ->
                verdict
                        + (cell.outcome() == Outcome.UNDECIDED
                                ? " The test is undecided."
                                : " Some expectations are missed.");
            case DISTURBED ->
                verdict + (cell.status() == CellStatus.VALID ? " Some limits are" : " That is")
                        + " not judged: other programs kept the machine busy.";
            case NONE -> verdict;
        };
    }

    /** The lines with their times, as far as the store has these. */
    public String text(CellDetail.LastWords said) {
        List<String> lines = said.lines();
        Path store = Archive.cellFolder(run.directory(), cell.id()).resolve("store");
        List<Long> micros = IfReadable.get(() -> LogTail.micros(store, said.node(), lines.size()))
                .filter(times -> times.size() == lines.size() && isEndOfLog(store, said))
                .orElse(List.of());
        return IntStream.range(0, lines.size())
                .mapToObj(i -> (micros.isEmpty() ? "" : String.format(Locale.ROOT, "%10.6fs  ", micros.get(i) / 1e6))
                        + SafeText.at(lines.get(i), MAX_TEXT_LENGTH))
                .collect(joining("\n"));
    }

    /** False for an excerpt that begins with an earlier panic, and for one with lines that were cut or split. */
    private static boolean isEndOfLog(Path store, CellDetail.LastWords said) {
        byte[] text = (String.join("\n", said.lines()) + "\n").getBytes(StandardCharsets.UTF_8);
        return IfReadable.get(() -> {
                    try (RandomAccessFile log = new RandomAccessFile(
                            new Store(store).nodeLog(said.node()).toFile(), "r")) {
                        byte[] end = new byte[(int) Math.min(text.length, log.length())];
                        log.seek(log.length() - end.length);
                        log.readFully(end);
                        return Arrays.equals(end, text);
                    }
                })
                .orElse(false);
    }

    /** The command that unpacks packed files; empty if there are none. */
    public String unpacking() {
        if (files.stream()
                .noneMatch(file -> file.path().endsWith(".gz") && !file.path().endsWith(NodeStorage.PACKED))) {
            return "";
        }
        String name = run.manifest().experiment() + "/" + run.manifest().runId();
        Path archive = run.directory().toAbsolutePath().resolve("../..").normalize();
        String results = Launchers.argument(TestHints.here(), archive);
        return TestHints.glomers(List.of("clean", "--unpack", name, cell.id(), "--results", results));
    }
}
