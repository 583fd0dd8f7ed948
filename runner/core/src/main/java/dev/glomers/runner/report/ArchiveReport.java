package dev.glomers.runner.report;

import static java.util.stream.Collectors.joining;

import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.AtomicFile;
import dev.glomers.runner.archive.CellDirectory;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.HuntManifest;
import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.archive.IfReadable;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.archive.OutputFile;
import dev.glomers.runner.archive.PackedCells;
import dev.glomers.runner.archive.Reuse;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.archive.RunSummary;
import dev.glomers.runner.archive.RunTable;
import dev.glomers.runner.archive.TestedCommits;
import dev.glomers.runner.report.RenderedSection.RenderedHistory;
import dev.glomers.runner.report.format.Numbers;
import dev.glomers.runner.report.format.ProvenanceLines;
import dev.glomers.runner.report.format.SafeText;
import dev.glomers.runner.report.format.StatusMark;
import dev.glomers.runner.report.index.Highlight;
import dev.glomers.runner.report.index.History;
import dev.glomers.runner.report.index.HistoryChart;
import dev.glomers.runner.report.index.ListedRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code results/index.html}: the newest runs and hunts of all experiments. On a server, also those that still run. */
public record ArchiveReport(
        Archive archive, boolean isLive, String title, List<RenderedSection> experiments, Set<String> problems) {
    public static final String FILE = "index.html";

    /** The maximum number of runs that the page lists for each experiment. Its history has all of them. */
    private static final int SHOWN = 50;

    private static final int HUNTS_SHOWN = 30;
    private static final String COMPARISONS = "*compar*.html";
    private static final DateTimeFormatter DATE =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** The newest runs and hunts of an experiment with one node, with the newest run's question, its answer, and its history. */
    public record Section(
            String name,
            String title,
            String question,
            List<Answer> answers,
            Optional<Highlight> highlight,
            String history,
            List<Row> rows,
            int older,
            List<HuntRow> hunts) {
        /**
         * The user's experiments come first, the most recent one on top. Those whose newest run is packed follow,
         * as after a clone or a build. Nobody chose their order in time, so the one with the most tests leads.
         */
        private long rank(Archive archive) {
            boolean isPacked = hunts.isEmpty()
                    && PackedCells.areIn(archive.folder().resolve(rows.get(0).name()));
            return isPacked
                    ? -rows.stream().mapToLong(row -> row.summary().planned()).sum()
                    : Long.MIN_VALUE;
        }
    }

    /** The histories of an experiment. */
    public record Histories(String name, List<HistoryChart> histories) {
        public String explorerData() {
            return PageData.json(
                    histories.stream().flatMap(chart -> chart.data().stream()).toList());
        }
    }

    /** The verdict of the newest run on one harness, or of the newest hunt. The link may be empty. */
    public record Answer(StatusMark mark, String verdict, String origin, String link) {
        public static Answer of(ListedRun run) {
            String verdict = run.brokenProgram().map(it -> it + " ").orElse("")
                    + RunVerdict.of(run.table()).words();
            // The two engines may have tested different versions of the user's node.
            String version =
                    new TestedCommits(run.summary().provenance()).nodes().isEmpty()
                            ? ""
                            : SafeText.visible(ProvenanceLines.version(
                                            run.summary().provenance())) + ", ";
            String origin = version + (run.summary().isQuick() ? "quick run on " : "on ") + run.harness() + ", "
                    + date(run.summary().start());
            return new Answer(markOf(run), verdict, origin, run.link());
        }
    }

    /**
     * A run. The link leads to its report, or on a server to its directory; without either, it is empty.
     *
     * @param name {@code <experiment>/<run-id>}, as commands take it
     * @param configurations see {@link ListedRun#configurationHashes}
     */
    public record Row(
            String name,
            String link,
            RunSummary summary,
            String grade,
            StatusMark mark,
            String remark,
            List<Link> comparisons,
            String configurations) {}

    public record Link(String text, String href) {}

    /** @param link to the report, or to the directory on a server; may be empty */
    public record HuntRow(String link, HuntManifest hunt) {
        public StatusMark mark() {
            HuntManifest.HuntOutcome outcome = hunt.outcome();
            if (outcome == null) {
                return StatusMark.ABSENT;
            }
            return outcome.found() > 0 ? StatusMark.BAD : outcome.hasGaps() ? StatusMark.UNSURE : StatusMark.GOOD;
        }

        private Answer answer() {
            HuntManifest.HuntOutcome outcome = hunt.outcome();
            String verdict = outcome == null
                    ? "The hunt is incomplete."
                    : "A hunt of " + Plural.of(outcome.played(), "test") + ": " + outcome.describe() + ".";
            return new Answer(mark(), verdict, date(hunt.run().start()), link);
        }
    }

    /** Reads all runs. The same archive always gives the same bytes. */
    public static Path write(Archive archive) {
        return write(archive, Reading.ALL);
    }

    /** Reads only the experiments that have changed since the page was last written, so that a long history slows no run down. */
    public static Path update(Archive archive) {
        return write(archive, Reading.CHANGED);
    }

    private enum Reading {
        ALL,
        CHANGED,
        FOR_SERVER
    }

    private static Path write(Archive archive, Reading reading) {
        List<Path> runs = archive.runs();
        runs.forEach(Reports::writeIfKilled);
        Path file = archive.folder().resolve(FILE);
        // A directory named results may have pages of the user.
        for (int number = 2; !OutputFile.INDEX.mayWrite(file); number++) {
            file = file.resolveSibling("index-" + number + ".html");
        }
        AtomicFile.write(file, html(archive, runs, reading));
        return file;
    }

    /** The page for a server, with the runs that are still running, and links to directories without a report. */
    public static String live(Archive archive) {
        return html(archive, archive.runs(), Reading.FOR_SERVER);
    }

    private static String html(Archive archive, List<Path> runs, Reading reading) {
        Map<String, List<Path>> byExperiment = CellGroup.by(runs, Archive::experimentOf);
        List<Path> hunts = archive.hunts();
        Map<String, List<Path>> huntsByExperiment = CellGroup.by(hunts, Archive::experimentOf);
        huntsByExperiment.keySet().forEach(name -> byExperiment.putIfAbsent(name, List.of()));
        String title = Stream.of(counted(runs.size(), "run"), counted(hunts.size(), "hunt"))
                .filter(part -> !part.isEmpty())
                .collect(joining(" and "))
                .replaceFirst("^one", "One");
        ArchiveReport page = empty(archive, reading == Reading.FOR_SERVER, title);
        byExperiment.forEach((name, its) -> NodeSeries.of(
                        archive, name, its, huntsByExperiment.getOrDefault(name, List.of()), !page.isLive())
                .forEach(series -> page.add(series, reading)));
        page.experiments().sort(Comparator.comparingLong(RenderedSection::rank));
        return Assets.render("index.jte", page);
    }

    private static ArchiveReport empty(Archive archive, boolean isLive, String title) {
        return new ArchiveReport(archive, isLive, title, new ArrayList<>(), new ConcurrentSkipListSet<>());
    }

    private static String counted(int count, String what) {
        return count == 0 ? "" : count == 1 ? "one " + what : Plural.of(count, what);
    }

    private void add(NodeSeries series, Reading reading) {
        String name = series.id();
        List<Path> runs = series.runs();
        List<String> stamps = RenderedSection.stampsOf(runs);
        String stamp = series.title()
                + RenderedSection.joined(stamps)
                + RenderedSection.timesOf(Stream.concat(runs.stream().limit(SHOWN), series.hunts().stream()));
        Optional<RenderedSection> kept =
                reading == Reading.CHANGED ? RenderedSection.keptIn(archive, name) : Optional.empty();
        if (kept.isPresent() && kept.get().stamp().equals(stamp)) {
            experiments.add(kept.get());
            problems.addAll(kept.get().problems());
            return;
        }
        // Each section has its own problems.
        ArchiveReport part = empty(archive, isLive, title);
        List<ListedRun> listed =
                new ArrayList<>(part.listed(runs.stream().limit(SHOWN).toList()));
        Optional<RenderedHistory> history = kept.filter(
                        any -> runs.size() > SHOWN && kept.get().problems().isEmpty())
                .map(RenderedSection::history)
                .filter(earlier -> isCurrent(earlier, stamps, listed));
        Predicate<Path> isNeeded =
                run -> history.isEmpty() || history.get().leading().contains(String.valueOf(run.getFileName()));
        listed.addAll(part.listed(runs.stream().skip(SHOWN).filter(isNeeded).toList()));
        int older = Math.max(0, (history.isEmpty() ? listed.size() : runs.size()) - SHOWN);
        RenderedHistory shown = history.orElseGet(() -> historyOf(name, listed, stamps));
        part.sectionOf(series, listed, older, shown.html()).ifPresent(section -> {
            RenderedSection rendered = new RenderedSection(
                    name,
                    series.title(),
                    stamp,
                    Assets.renderPart("indexSection.jte", section),
                    section.answers().get(0).mark(),
                    section.rank(archive),
                    List.copyOf(part.problems),
                    shown);
            experiments.add(rendered);
            if (!isLive) {
                rendered.keepIn(archive);
            }
        });
        problems.addAll(part.problems);
    }

    private List<ListedRun> listed(List<Path> directories) {
        // In parallel, since an archive may have hundreds.
        return directories.parallelStream()
                .flatMap(directory -> read(directory, RunTable::read).stream()
                        .map(table -> new ListedRun(directory, address(directory), link(directory), table)))
                .toList();
    }

    private static RenderedHistory historyOf(String name, List<ListedRun> runs, List<String> stamps) {
        List<HistoryChart> charts = History.of(runs).stream()
                .map(HistoryChart::of)
                .sorted(Comparator.comparingInt(HistoryChart::rank))
                .toList();
        String html = charts.isEmpty() ? "" : Assets.renderPart("runHistory.jte", new Histories(name, charts));
        List<ListedRun> complete = runs.stream()
                .filter(run -> run.isComplete() && run.summary().planned() > 1)
                .toList();
        List<String> leading = Stream.concat(newestOfEachHarness(runs).stream(), newestOfEachHarness(complete).stream())
                .map(run -> String.valueOf(run.directory().getFileName()))
                .toList();
        return new RenderedHistory(stamps.size(), RenderedSection.joined(stamps), html, leading);
    }

    /** Whether its runs are unchanged, and all later ones have only reused the results of its last one. Such a run can be no step. */
    private static boolean isCurrent(RenderedHistory history, List<String> stamps, List<ListedRun> newest) {
        int later = stamps.size() - history.runs();
        if (later < 0
                || later >= newest.size()
                || !history.stamp().equals(RenderedSection.joined(stamps.subList(later, stamps.size())))) {
            return false;
        }
        Set<String> covered = resultsOf(newest.get(later));
        return newest.stream().limit(later).allMatch(run -> covered.containsAll(resultsOf(run)));
    }

    private static Set<String> resultsOf(ListedRun listed) {
        return IfReadable.get(() -> listed.table().measurements(listed.directory()))
                .map(run -> run.cells().stream()
                        .map(test -> test.id() + " " + Reuse.originOf(run, test) + " " + test.grade())
                        .collect(Collectors.toSet()))
                .orElse(Set.of(listed.address()));
    }

    /** Empty if nothing of the experiment can be read. */
    private Optional<Section> sectionOf(NodeSeries series, List<ListedRun> runs, int older, String history) {
        List<Row> rows = runs.stream().limit(SHOWN).map(this::row).toList();
        List<HuntRow> hunts = series.hunts().stream()
                .limit(HUNTS_SHOWN)
                .flatMap(directory ->
                        read(directory, HuntRecord::manifest).map(hunt -> new HuntRow(link(directory), hunt)).stream())
                .toList();
        if (runs.isEmpty() && hunts.isEmpty()) {
            return Optional.empty();
        }
        String question = runs.isEmpty()
                ? hunts.get(0).hunt().run().question()
                : runs.get(0).summary().question();
        return Optional.of(new Section(
                series.id(),
                series.title(),
                question,
                answers(runs, hunts),
                Highlight.of(runs),
                history,
                rows,
                older,
                hunts));
    }

    /** The newest run on the simulator and the newest one on Maelstrom, the newer one first. */
    private static List<ListedRun> newestOfEachHarness(List<ListedRun> runs) {
        return CellGroup.by(runs, ListedRun::harness).values().stream()
                .map(same -> same.get(0))
                .toList();
    }

    private static List<Answer> answers(List<ListedRun> runs, List<HuntRow> hunts) {
        List<Answer> answers = new ArrayList<>();
        newestOfEachHarness(runs).stream().map(Answer::of).forEach(answers::add);
        hunts.stream().limit(1).map(HuntRow::answer).forEach(answers::add);
        return answers;
    }

    /** Empty if the directory can't be read, which is then a problem on the page. */
    private <T> Optional<T> read(Path directory, Function<Path, T> reader) {
        return IfReadable.get(() -> reader.apply(directory), problem -> problems.add(SafeText.at(problem, 300)));
    }

    private Row row(ListedRun run) {
        long met = run.table().met();
        long missed = run.table().count("grade", "missed");
        long unfinished = run.table().count(Outcome.UNFINISHED);
        StatusMark mark = markOf(run);
        List<String> remarks = new ArrayList<>();
        String grade = met + missed == 0 ? Numbers.NOTHING : met + "/" + (met + missed);
        if (!run.isComplete()) {
            int planned = run.summary().planned();
            grade = Archive.isBeingWritten(run.directory()) ? "running" : "incomplete";
            remarks.add(UnitFormat.count(planned - unfinished) + " of " + Plural.of(planned, "test") + " ran");
            remarks.add(missed == 0 ? "" : UnitFormat.count(missed) + " missed");
        }
        remarks.add(ProvenanceLines.label(run.summary().provenance()));
        ProvenanceLines.ofCommit(run.summary().provenance(), RunManifest.SUBJECT)
                .map(SafeText::visible)
                .ifPresent(remarks::add);
        remarks.removeIf(String::isEmpty);
        String name =
                Archive.experimentOf(run.directory()) + "/" + run.directory().getFileName();
        return new Row(
                name,
                run.link(),
                run.summary(),
                grade,
                mark,
                String.join(", ", remarks),
                comparisonsIn(run.directory()),
                run.configurationHashes());
    }

    /** The comparisons that the user has saved in a directory of the archive. A browser would show Markdown as raw text. */
    public List<Link> comparisonsIn(Path directory) {
        return IfReadable.get(() -> CellDirectory.list(directory, COMPARISONS)).orElse(List.of()).stream()
                .filter(Files::isRegularFile)
                .sorted()
                .map(file -> new Link(String.valueOf(file.getFileName()), "./" + address(file)))
                .toList();
    }

    private static StatusMark markOf(ListedRun run) {
        return run.brokenProgram().isPresent()
                ? StatusMark.BAD
                : RunVerdict.of(run.table()).mark();
    }

    public static String date(Instant start) {
        return DATE.format(start);
    }

    /**
     * The address of the report of a run or hunt, relative to the page; on a server, of its directory if it has no
     * report.
     */
    private String link(Path run) {
        String directory = address(run);
        return Files.exists(run.resolve("report.html")) ? directory + "report.html" : isLive ? directory : "";
    }

    private String address(Path directory) {
        return archive.folder().toUri().relativize(directory.toUri()).getRawPath();
    }
}
