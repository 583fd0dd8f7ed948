package dev.glomers.runner.report;

import dev.glomers.bench.simulation.Replay;
import dev.glomers.checkers.advice.Plural;
import dev.glomers.checkers.advice.UnitFormat;
import dev.glomers.checkers.drawing.Axis;
import dev.glomers.checkers.drawing.Chart;
import dev.glomers.checkers.drawing.MarkStyle;
import dev.glomers.checkers.drawing.RowPanel;
import dev.glomers.checkers.drawing.Scale;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.AtomicFile;
import dev.glomers.runner.archive.Find;
import dev.glomers.runner.archive.FolderName;
import dev.glomers.runner.archive.Hunt;
import dev.glomers.runner.archive.HuntManifest;
import dev.glomers.runner.archive.IfReadable;
import dev.glomers.runner.report.Figure.Picture;
import dev.glomers.runner.statistics.Interval;
import dev.glomers.runner.statistics.PassRate;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * {@code report.html} and {@code report.md} of a hunt, made from its files in the archive. Parts are null without an earlier hunt,
 * a play, or conditions that varied.
 */
public record HuntReport(
        Hunt hunt,
        @Nullable News news,
        List<HuntFind> finds,
        @Nullable Picture rates,
        String hint,
        @Nullable Chart space) {
    public static final String SPACE = "hunt-space.svg";
    private static final List<Chart.Entry> LEGEND = List.of(
            new Chart.Entry(MarkStyle.ofSeries(1, true), "plays that failed"),
            new Chart.Entry(MarkStyle.ofSeries(0, false), "none did"));

    /** Writes them into the hunt's folder, with what changed since the previous hunt in the archive. */
    public static Path write(Hunt hunt, Archive archive) {
        Coverage coverage = Coverage.of(hunt);
        HuntReport report = new HuntReport(
                hunt,
                News.of(hunt, archive),
                hunt.finds().stream().map(find -> new HuntFind(hunt, find)).toList(),
                rates(hunt),
                coverage.hint(),
                coverage.chart());
        AtomicFile.write(hunt.directory().resolve("report.md"), Markdown.render("hunt.jte", report));
        if (report.space != null) {
            AtomicFile.write(hunt.directory().resolve(SPACE), report.space.file());
        }
        if (report.rates != null) {
            AtomicFile.write(
                    hunt.directory().resolve(report.rates.file()),
                    report.rates.chart().file());
        }
        Path file = hunt.directory().resolve("report.html");
        AtomicFile.write(file, Assets.render("hunt.jte", report));
        return file;
    }

    /** The failure rate of each cell, with its 95 % interval. */
    private static @Nullable Picture rates(Hunt hunt) {
        List<RowPanel.Row> rows = new ArrayList<>();
        List<Double> figures = new ArrayList<>();
        for (Hunt.Tally tally : hunt.cells()) {
            PassRate rate = tally.rate();
            if (!rate.isEmpty()) {
                PassRate failed = new PassRate(rate.total() - rate.passes(), rate.total());
                String plays = UnitFormat.count(failed.passes()) + " of " + UnitFormat.count(failed.total());
                String words = plays + " plays failed, " + failed.percentWithInterval();
                double low = 100 * failed.interval().low();
                double high = 100 * failed.interval().high();
                figures.add(high);
                RowPanel.Mark mark = new RowPanel.Mark(rate.hasFailures() ? 0 : 1, 100 * failed.fraction(), "", words);
                rows.add(new RowPanel.Row(tally.cell().id(), "", new RowPanel.Span(low, high, false), List.of(mark)));
            }
        }
        String title = "How often each cell failed";
        RowPanel panel = RowPanel.of(new Axis("% of plays", Scale.over(figures, false)), rows);
        String caption =
                "The line is where the true rate lies, with 95 % confidence. A hunt that stopped at its finds shows"
                        + " too high a rate: it stopped because of them.";
        return rows.isEmpty()
                ? null
                : new Picture("hunt-rates.svg", title, Chart.of(title, LEGEND, List.of(panel)), caption);
    }

    public boolean isGood() {
        return hunt.news().isEmpty();
    }

    /** {@code 2 failures in 9 of 400 plays; all seeds were tried.} */
    public String headline() {
        int news = hunt.news().size();
        int plays = hunt.news().stream().mapToInt(hunt::count).sum();
        String found = news == 0 ? "Nothing new" : Plural.of(news, "failure");
        String in = news == 0 ? "" : UnitFormat.count(plays) + " of ";
        return "%s in %s%s plays; %s.".formatted(found, in, UnitFormat.count(hunt.played()), hunt.stopInWords());
    }

    public static String standing(HuntManifest.KnownFailure known) {
        return switch (known.standing()) {
            case FAILS -> "fails";
            case NOT_MET -> "not found";
            case PASSES -> "fixed: remove it from known-failures.yaml";
        };
    }

    public Map<String, String> provenance() {
        Map<String, String> facts = new LinkedHashMap<>();
        HuntManifest manifest = hunt.manifest();
        facts.put("seeds", "%s to %s of each cell".formatted(manifest.run().seed(), manifest.lastSeed()));
        facts.put("method", manifest.method());
        facts.put("time spent testing", Numbers.duration(Duration.ofMillis(hunt.spentMs())));
        ProvenanceLines.of(manifest.run()).forEach((fact, value) -> {
            if (!fact.equals("seed")) {
                facts.put(fact.equals("run") ? "hunt" : fact, value);
            }
        });
        return facts;
    }

    /** Changes since the previous hunt: finds, and cells that clearly pass more or less often (95 % intervals). */
    public record News(String since, List<String> changes) {
        /** Null if no earlier hunt ended. */
        private static @Nullable News of(Hunt hunt, Archive archive) {
            return archive.huntsOf(hunt.manifest().run().experiment()).stream()
                    .flatMap(folder -> earlier(folder, hunt).stream())
                    .findFirst()
                    .map(before -> between(before, hunt))
                    .orElse(null);
        }

        private static Optional<Hunt> earlier(Path folder, Hunt hunt) {
            // The page of all hunts reports the ones that can't be read. Here, an older one takes their place.
            return IfReadable.get(() -> Hunt.manifest(folder).run())
                    .filter(run -> run.start().isBefore(hunt.manifest().run().start()))
                    .filter(run -> run.end() != null && run.shard() == null)
                    .flatMap(run -> IfReadable.get(() -> Hunt.read(folder)));
        }

        private static News between(Hunt before, Hunt now) {
            List<String> changes = new ArrayList<>();
            add(changes, "new: ", now.finds(), find -> before.finds().stream().noneMatch(find::isSameAs));
            add(changes, "again: ", now.finds(), find -> before.finds().stream().anyMatch(find::isSameAs));
            List<String> played = now.cells().stream()
                    .filter(tally -> !tally.rate().isEmpty())
                    .map(tally -> tally.cell().id())
                    .toList();
            add(
                    changes,
                    "not found this time: ",
                    before.finds(),
                    find -> played.contains(find.cell()) && now.finds().stream().noneMatch(find::isSameAs));
            for (Hunt.Tally cell : now.cells()) {
                for (Hunt.Tally old : before.cells()) {
                    Interval rise = old.rate().riseTo(cell.rate());
                    if (old.cell().id().equals(cell.cell().id()) && (rise.isAboveZero() || rise.isBelowZero())) {
                        changes.add("%s passes %s often: %s, before %s"
                                .formatted(
                                        old.cell().id(),
                                        rise.isAboveZero() ? "more" : "less",
                                        cell.rate(),
                                        old.rate()));
                    }
                }
            }
            String version = ProvenanceLines.inWords(before.manifest().run().provenance());
            return new News(
                    before.manifest().run().runId() + (version.isEmpty() ? "" : " of " + version),
                    changes.isEmpty() ? List.of("nothing has changed") : changes);
        }

        private static void add(List<String> changes, String what, List<Find> finds, Predicate<Find> which) {
            finds.stream().filter(which).forEach(find -> changes.add(what + find.cell() + ": " + find.failure()));
        }
    }

    /** A find of a hunt, with what the report shows of it. Texts are empty if there is nothing to show. */
    public record HuntFind(Hunt hunt, Find find) {

        /** The page does not show longer scenarios. */
        private static final int MOST_LINES = 100;

        private static final int LONGEST = 2000;
        /** Texts that need no quotes in YAML. */
        private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9][A-Za-z0-9 ._,=<>/()%+*-]*(?<! )");

        public String title() {
            return find.cell() + ": " + find.failure();
        }

        public String met() {
            long plays = hunt.cells().stream()
                    .filter(tally -> tally.cell().id().equals(find.cell()))
                    .mapToLong(tally -> tally.rate().total())
                    .sum();
            return "Found in %s of %s, first with seed %s"
                    .formatted(UnitFormat.count(hunt.count(find)), Plural.of(plays, "play"), find.seed());
        }

        public String explanation() {
            return SafeText.at(find.explanation(), LONGEST);
        }

        /** How often it repeated in real time. In virtual time, it always does. */
        public String again() {
            return find.again() == null && !find.isVirtual()
                    ? "It ran on the real clock, and was not repeated."
                    : find.repetition();
        }

        /** The addresses of the most useful files of the play, by description. */
        public Map<String, String> evidence() {
            Map<String, String> links = new LinkedHashMap<>();
            for (CellPage.CellFiles.Link link : CellPage.CellFiles.links(file(""))) {
                if (!link.meaning().isEmpty()) {
                    links.put(link.meaning(), address("") + "/" + link.path());
                }
            }
            return links;
        }

        private Path file(String ending) {
            return hunt.findsFolder().resolve(find.name() + ending);
        }

        /** The address of a file of the shortened play: {@code .svg} for its picture, {@code .html} for its space-time diagram. */
        public String address(String ending) {
            return hunt.findsFolder().getFileName() + "/" + FolderName.encoded(find.name() + ending);
        }

        /** The shortened play as text, unless it is long. */
        public String scenario() {
            // If the file has been deleted, the find's second command can still repeat the whole play.
            return Optional.ofNullable(find.small())
                    .flatMap(small -> IfReadable.get(() -> Files.readString(file(".txt"))))
                    .filter(scenario -> scenario.lines().count() <= MOST_LINES)
                    .map(SafeText::visible)
                    .orElse("");
        }

        /** The commands that run it again, by description. */
        public Map<String, String> commands() {
            Map<String, String> commands = new LinkedHashMap<>();
            if (find.small() != null) {
                commands.put("The shortened play", Replay.command(file(".txt")));
            }
            commands.put(
                    find.isVirtual()
                            ? "The whole play"
                            : "The same requests and faults as in the whole play, in real time, where the result may"
                                    + " differ",
                    RerunCommands.of(hunt.manifest(), find, hunt.directory()));
            return commands;
        }

        /** An entry for known-failures.yaml. */
        public String entry() {
            LocalDate since =
                    hunt.manifest().run().start().atZone(ZoneOffset.UTC).toLocalDate();
            return "- cell: %s%n  kind: %s%n  why: the reason, or a link to it%n  since: %s%n"
                    .formatted(yaml(find.cell()), yaml(find.failure()), since);
        }

        private static String yaml(String text) {
            String escaped = text.replace("\\", "\\\\").replace("\"", "\\\"");
            return PLAIN.matcher(text).matches() ? text : "\"" + escaped + "\"";
        }
    }
}
