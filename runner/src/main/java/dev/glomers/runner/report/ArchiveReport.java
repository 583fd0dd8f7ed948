package dev.glomers.runner.report;

import static java.util.stream.Collectors.joining;

import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.AtomicFile;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.HarnessKind;
import dev.glomers.runner.archive.HuntManifest;
import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.archive.IfReadable;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.OutputFile;
import dev.glomers.runner.archive.RunSummary;
import dev.glomers.runner.archive.RunTable;
import dev.glomers.runner.report.analysis.CaseMetrics;
import dev.glomers.runner.report.analysis.RunSteps;
import dev.glomers.runner.report.format.Numbers;
import dev.glomers.runner.report.format.ProvenanceLines;
import dev.glomers.runner.report.format.SafeText;
import dev.glomers.runner.report.format.StatusMark;
import dev.glomers.runner.support.statistics.Spread;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** {@code results/index.html}: the newest runs and hunts of all experiments. On a server, also those that still run. */
public record ArchiveReport(
        Archive archive, boolean isLive, String title, List<Section> experiments, List<String> problems) {
    public static final String FILE = "index.html";

    /** The maximum number of runs that the page reads and shows for each experiment. */
    private static final int SHOWN = RunSteps.MAX_RUNS;

    private static final int HUNTS_SHOWN = 30;
    private static final DateTimeFormatter DATE =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT).withZone(ZoneOffset.UTC);
    /** The latency of ops is not among them, since the harness determines it wherever a node answers at once. */
    private static final List<Metric> KEY_METRICS =
            List.of(Metric.MSGS_PER_OP, Metric.STABLE_P50, Metric.STABLE_MAX, Metric.OK_FRACTION);

    /** The newest runs and hunts of an experiment, with the newest run's question, and the key metrics over time. */
    public record Section(
            String name,
            String question,
            List<Answer> answers,
            List<RunComparisons.Link> comparisons,
            List<Trend> trends,
            String comparable,
            List<Row> rows,
            int older,
            List<HuntRow> hunts) {}

    /** The verdict of the newest run on one harness, or of the newest hunt. The link may be empty. */
    public record Answer(StatusMark mark, String verdict, String origin, String link) {}

    /**
     * A run. The link leads to its report, or on a server to its directory; without either, it is empty.
     *
     * @param name {@code <experiment>/<run-id>}, as commands take it
     */
    public record Row(
            String name,
            String link,
            RunSummary summary,
            String grade,
            StatusMark mark,
            String remark,
            List<RunSteps.Shown> steps) {}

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

    /** The same archive always gives the same bytes. */
    public static Path write(Archive archive) {
        archive.runs().forEach(ArchiveReport::reportIfKilled);
        Path file = archive.folder().resolve(FILE);
        // A directory named results may have pages of the user.
        for (int number = 2; !OutputFile.INDEX.mayWrite(file); number++) {
            file = file.resolveSibling("index-" + number + ".html");
        }
        AtomicFile.write(file, html(archive, false));
        return file;
    }

    /** A killed run could not write its report, so the index would have nothing to link to. */
    private static void reportIfKilled(Path run) {
        // A resumed run may have an older report. The time of a missing file is 0.
        long reported = run.resolve("report.html").toFile().lastModified();
        if (reported >= run.resolve("run.json").toFile().lastModified()) {
            return;
        }
        // If the run can't be read, the page says so. If it can't be written, the page has no link.
        IfReadable.get(() -> RunSummary.read(run).end() == null && !Archive.isBeingWritten(run)
                ? Reports.write(Archive.read(run))
                : run);
    }

    /** The page for a server, with the runs that are still running, and links to directories without a report. */
    public static String live(Archive archive) {
        return html(archive, true);
    }

    private static String html(Archive archive, boolean isLive) {
        List<Path> runs = archive.runs();
        Map<String, List<Path>> byExperiment = CellGroup.by(runs, Archive::experimentOf);
        List<Path> hunts = archive.hunts();
        hunts.forEach(hunt -> byExperiment.putIfAbsent(Archive.experimentOf(hunt), List.of()));
        String title = Stream.of(counted(runs.size(), "run"), counted(hunts.size(), "hunt"))
                .filter(part -> !part.isEmpty())
                .collect(joining(" and "))
                .replaceFirst("^one", "One");
        ArchiveReport page = new ArchiveReport(archive, isLive, title, new ArrayList<>(), new ArrayList<>());
        RunComparisons comparisons = new RunComparisons(archive, isLive);
        byExperiment.forEach((name, directories) -> page.add(name, directories, comparisons));
        return Assets.render("index.jte", page);
    }

    private static String counted(int count, String what) {
        return count == 0 ? "" : count == 1 ? "one " + what : Plural.of(count, what);
    }

    private void add(String name, List<Path> directories, RunComparisons comparisons) {
        List<RunMetrics> runs = new ArrayList<>();
        RunSteps runSteps = new RunSteps();
        for (Path directory : directories.subList(0, Math.min(SHOWN, directories.size()))) {
            read(directory, RunTable::read).ifPresent(table -> {
                runs.add(new RunMetrics(directory, link(directory), table));
                runSteps.add(table);
            });
        }
        Map<Integer, List<RunSteps.Shown>> steps = runSteps.find();
        List<Row> rows = new ArrayList<>();
        runs.forEach(run -> rows.add(row(run, steps.getOrDefault(rows.size(), List.of()))));
        List<HuntRow> hunts = archive.huntsOf(name).stream()
                .limit(HUNTS_SHOWN)
                .flatMap(directory ->
                        read(directory, HuntRecord::manifest).map(hunt -> new HuntRow(link(directory), hunt)).stream())
                .toList();
        if (!runs.isEmpty()) {
            RunMetrics newest = runs.get(0);
            // A median over some of the cells would look like a step in the trend.
            List<RunMetrics> complete =
                    runs.stream().filter(RunMetrics::isComplete).toList();
            List<RunMetrics> comparable = complete.isEmpty()
                    ? List.of(newest)
                    : complete.stream()
                            .filter(complete.get(0)::isComparableWith)
                            .toList();
            List<Trend> trends = trends(comparable);
            String made = trends.isEmpty() ? "" : origin(comparable.get(0), comparable.size());
            int older = Math.max(0, directories.size() - SHOWN);
            experiments.add(new Section(
                    name,
                    newest.summary().question(),
                    answers(runs, hunts),
                    comparisons(runs, comparisons),
                    trends,
                    made,
                    rows,
                    older,
                    hunts));
        } else if (!hunts.isEmpty()) {
            String question = hunts.get(0).hunt().run().question();
            experiments.add(
                    new Section(name, question, answers(runs, hunts), List.of(), List.of(), "", rows, 0, hunts));
        }
    }

    /** The newest run on the simulator and the newest one on Maelstrom, the newer one first. */
    private static List<RunMetrics> newestOfEachHarness(List<RunMetrics> runs) {
        return CellGroup.by(runs, RunMetrics::harness).values().stream()
                .map(same -> same.get(0))
                .toList();
    }

    private static List<Answer> answers(List<RunMetrics> runs, List<HuntRow> hunts) {
        List<Answer> answers = new ArrayList<>();
        for (RunMetrics run : newestOfEachHarness(runs)) {
            RunVerdict verdict = RunVerdict.of(run.table());
            String origin = (run.summary().isQuick() ? "quick run on " : "on ") + run.harness() + ", "
                    + date(run.summary().start());
            answers.add(new Answer(verdict.mark(), verdict.words(), origin, run.link()));
        }
        hunts.stream().limit(1).map(HuntRow::answer).forEach(answers::add);
        return answers;
    }

    private static List<RunComparisons.Link> comparisons(List<RunMetrics> runs, RunComparisons comparisons) {
        RunMetrics newest = runs.get(0);
        List<RunComparisons.Link> links = new ArrayList<>(comparisons.saved(
                newestOfEachHarness(runs).stream().map(RunMetrics::table).toList()));
        for (RunMetrics base : newestOfEachHarness(runs.subList(1, runs.size()))) {
            String words = base.harness().equals(newest.harness()) ? "the run before" : base.harness();
            comparisons.between(base.table(), words, newest.table()).ifPresent(links::add);
        }
        return links;
    }

    /** Empty if the directory can't be read, which is then a problem on the page. */
    private <T> Optional<T> read(Path directory, Function<Path, T> reader) {
        return IfReadable.get(() -> reader.apply(directory), problem -> problems.add(SafeText.at(problem, 300)));
    }

    private static String origin(RunMetrics newest, int comparable) {
        String on = " on " + newest.harness() + (newest.summary().isQuick() ? " with --quick" : "");
        return "Medians of " + Plural.of(comparable, "run") + " with the same cells" + on + ", oldest on the left."
                + " Where only some tests have faults, the others count.";
    }

    /** Each case has its own trend, since a median over different cases would mean nothing. */
    private static List<Trend> trends(List<RunMetrics> newestFirst) {
        RunMetrics newest = newestFirst.get(0);
        List<Trend> trends = new ArrayList<>();
        if (newest.cases().isEmpty()) {
            KEY_METRICS.stream()
                    .filter(metric -> newest.median(metric, "").isPresent())
                    .forEach(metric -> trends.add(trend("", metric, newestFirst)));
        }
        for (String name : newest.cases()) {
            KEY_METRICS.stream()
                    // In some workloads, nodes need no messages. There, the next metric is more useful.
                    .filter(metric -> newest.median(metric, name).orElse(0.0) > 0)
                    .findFirst()
                    .ifPresent(metric -> trends.add(trend(name, metric, newestFirst)));
        }
        trends.removeIf(trend -> !trend.isLine());
        return trends;
    }

    private static Trend trend(String name, Metric metric, List<RunMetrics> newestFirst) {
        List<Double> values = new ArrayList<>();
        newestFirst.forEach(run -> run.median(metric, name).ifPresent(median -> values.add(0, median)));
        return Trend.of(name.isEmpty() ? metric.words() : name + ": " + metric.words(), metric, values);
    }

    private static Row row(RunMetrics run, List<RunSteps.Shown> steps) {
        long met = run.table().count("grade", "met");
        long missed = run.table().count("grade", "missed");
        long notRun = run.table().count("status", "not-run");
        boolean isComplete = run.isComplete();
        StatusMark mark = RunVerdict.of(run.table()).mark();
        List<String> remarks = new ArrayList<>();
        String grade = met + missed == 0 ? Numbers.NOTHING : met + "/" + (met + missed);
        if (!isComplete) {
            int planned = run.summary().planned();
            grade = Archive.isBeingWritten(run.folder()) ? "running" : "incomplete";
            remarks.add(UnitFormat.count(planned - notRun) + " of " + Plural.of(planned, "cell") + " ran");
            remarks.add(missed == 0 ? "" : UnitFormat.count(missed) + " missed");
        }
        remarks.add(ProvenanceLines.label(run.summary().provenance()));
        remarks.removeIf(String::isEmpty);
        String name = Archive.experimentOf(run.folder()) + "/" + run.folder().getFileName();
        return new Row(name, run.link(), run.summary(), grade, mark, String.join(", ", remarks), steps);
    }

    public static String date(Instant start) {
        return DATE.format(start);
    }

    /**
     * The address of the report of a run or hunt, relative to the page; on a server, of its directory if it has no
     * report.
     */
    private String link(Path run) {
        String directory = archive.folder().toUri().relativize(run.toUri()).getRawPath();
        return Files.exists(run.resolve("report.html")) ? directory + "report.html" : isLive ? directory : "";
    }

    private record RunMetrics(Path folder, String link, RunTable table) {
        RunSummary summary() {
            return table.summary();
        }

        /** The harness without its version. */
        String harness() {
            return switch (HarnessKind.of(summary().harness())) {
                case SIMULATOR -> "the simulator";
                case MAELSTROM -> "Maelstrom";
                case UNKNOWN -> summary().harness();
            };
        }

        /** The ids of the planned cells. Only runs with the same cells are comparable. */
        Set<String> cells() {
            return new TreeSet<>(table.column("cell"));
        }

        boolean isComplete() {
            return summary().end() != null && table.count("status", "not-run") == 0;
        }

        boolean isComparableWith(RunMetrics other) {
            return summary().engine().equals(other.summary().engine())
                    && summary().isQuick() == other.summary().isQuick()
                    && cells().equals(other.cells());
        }

        List<String> cases() {
            return table.column("name").stream()
                    .filter(name -> !name.isEmpty())
                    .distinct()
                    .toList();
        }

        Optional<Double> median(Metric metric, String name) {
            int place = table.place(metric.label());
            int names = table.place("name");
            int nemesis = table.place("nemesis");
            List<String[]> ofCase =
                    table.rows().stream().filter(row -> row[names].equals(name)).toList();
            List<String[]> withoutFaults = ofCase.stream()
                    .filter(row -> nemesis < 0 || row[nemesis].isEmpty() || row[nemesis].equals("none"))
                    .toList();
            return Spread.of((withoutFaults.isEmpty() ? ofCase : withoutFaults)
                            .stream()
                                    .filter(row -> !row[place].isEmpty())
                                    .map(row -> RunTable.figure(row[place]))
                                    .toList())
                    .map(Spread::median)
                    .filter(median -> metric.unit() != Metric.Unit.MILLIS || median >= CaseMetrics.HARNESS_DELAY_MS);
        }
    }

    /** A metric over the runs of an experiment, as a line chart with the points {@code 0,12 20,4}, oldest first. */
    public record Trend(String name, String newest, String line, String endX, String endY, String words) {
        /** In pixels. */
        public static final int WIDTH = 140;

        public static final int HEIGHT = 36;

        private static final int MARGIN = 4;
        /** Smaller differences don't fill the height, since they would look large. */
        private static final double SMALLEST_SPAN = 0.1;

        /** @param values oldest first */
        static Trend of(String name, Metric metric, List<Double> values) {
            double low = Collections.min(values);
            double high = Collections.max(values);
            double span = Math.max(high - low, Math.max(Math.abs(high), Math.abs(low)) * SMALLEST_SPAN);
            double middle = (low + high) / 2;
            List<String> points = new ArrayList<>();
            String x = "";
            String y = "";
            for (int i = 0; i < values.size(); i++) {
                double across = values.size() == 1 ? 1 : i / (values.size() - 1.0);
                double up = span == 0 ? 0.5 : 0.5 + (values.get(i) - middle) / span;
                x = pixels(MARGIN + across * (WIDTH - 2 * MARGIN));
                y = pixels(HEIGHT - MARGIN - up * (HEIGHT - 2 * MARGIN));
                points.add(x + "," + y);
            }
            String newest = Numbers.withUnit(metric, values.get(values.size() - 1));
            String all = values.stream().map(it -> Numbers.withUnit(metric, it)).collect(joining(", "));
            return new Trend(name, newest, String.join(" ", points), x, y, name + ", oldest run first: " + all);
        }

        public boolean isLine() {
            return line.contains(" ");
        }

        static String pixels(double value) {
            return BigDecimal.valueOf(value).setScale(1, RoundingMode.HALF_UP).toPlainString();
        }
    }
}
