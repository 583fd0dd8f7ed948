package dev.glomers.runner.cli.archive;

import dev.glomers.bench.input.InvalidTestException;
import dev.glomers.bench.support.RunScope;
import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.ArchiveException;
import dev.glomers.runner.archive.Baselines;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.DirectoryName;
import dev.glomers.runner.archive.HarnessKind;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.OutputFile;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.RunClock;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.cli.common.ArchiveCommand;
import dev.glomers.runner.cli.common.ArchiveOption;
import dev.glomers.runner.cli.common.CommandErrors;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.cli.common.Terminal.Style;
import dev.glomers.runner.cli.common.Threshold;
import dev.glomers.runner.cli.run.StoredRunRequest;
import dev.glomers.runner.cli.run.UntilDecided;
import dev.glomers.runner.experiment.FurtherRepeats;
import dev.glomers.runner.report.ArchiveReport;
import dev.glomers.runner.report.compare.ComparisonReport;
import dev.glomers.runner.report.compare.ComparisonReport.Format;
import dev.glomers.runner.report.compare.ComparisonScreen;
import dev.glomers.runner.report.compare.RunComparison;
import dev.glomers.runner.report.effects.ChangeRule;
import dev.glomers.runner.support.UserError;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "compare", description = """
                Compare runs with the first one, or with a baseline.

                The command lists the clear differences, the largest first, and says how large a change the repeats
                could have shown. The runs may have used different engines. See docs/experiments.md.

                With --threshold, the exit code is 1 if a verdict got worse, or if a metric is shown to be worse by
                more than the threshold, in one configuration or over the configurations of a case. It is 4 if results are
                missing. Undecided differences do not change the exit code, and --add-seeds runs more tests to
                decide them.
                """, footer = """
                glomers compare broadcast --baseline --threshold 5%
                glomers compare before after --add-seeds
                glomers compare broadcast/RUN-1 broadcast/RUN-2 --output compare.html
                """)
public final class CompareCommand extends ArchiveCommand {
    @Parameters(
            arity = "1..*",
            paramLabel = "RUN",
            description = "RUN is `EXPERIMENT/RUN-ID`, or the directory of a run. An experiment's name or a"
                    + " label stands for its newest run.")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--baseline",
            paramLabel = "NAME",
            arity = "0..1",
            fallbackValue = Baselines.DEFAULT,
            description = "Compare all runs with this baseline of their experiment, which `glomers baseline set`"
                    + " has chosen. Without NAME, use the baseline `${FALLBACK-VALUE}`.")
    private @Nullable String baseline;

    @Option(
            names = "--threshold",
            paramLabel = "FRACTION",
            description = "Fail if a metric is worse than in the base run by more than this fraction, such as"
                    + " `5%%` or `0.05`. Default: no limit.")
    private @Nullable String threshold;

    @Option(
            names = "--add-seeds",
            description = "Add repeats with new seeds to the runs, until each difference is decided or shown to be"
                    + " negligible. The nodes of the runs must still be where they were.")
    private boolean addsSeeds;

    @Option(
            names = "--max-repeats",
            paramLabel = "N",
            description = "With --add-seeds, stop when the undecided configurations have this many repeats. Default: "
                    + ChangeRule.MOST_REPEATS + ".")
    private @Nullable Integer maxRepeats;

    @Option(
            names = "--metric",
            paramLabel = "NAME",
            split = ",",
            description =
                    "Compare these metrics, as in `--metric msgs-per-op,stable-latency.p50`. Default:"
                            + " those that the experiment reports, and throughput, outages, success rates, messages per op, latencies, and lost or duplicated values.")
    private List<String> metrics = new ArrayList<>();

    @Option(
            names = "--format",
            paramLabel = "NAME",
            description = "Write the comparison as `text`, `html`, `markdown`, `csv` or `json`. Default: the"
                    + " format that the extension of --output implies, or else `text`.")
    private @Nullable String format;

    @Option(
            names = "--output",
            paramLabel = "FILE",
            description = "Write the comparison to this file, and also print it as text. Markdown gets its picture"
                    + " in an SVG file beside it.")
    private @Nullable Path output;

    @Option(
            names = "--fidelity",
            description = "Show how close the simulator comes to Maelstrom. Name a run on Maelstrom first, and"
                    + " then a run of the same experiment on the simulator. The output is Markdown, or a"
                    + " picture if the name of the --output file ends in `.svg`.")
    private boolean fidelity;

    @Option(names = "--verbose", description = "Print every difference, also those that are not clear.")
    private boolean isVerbose;

    /** For runner/bin/verify-matrix, whose last lines these are. */
    @Option(
            names = "--agreement",
            hidden = true,
            description = "With --output, print only whether the simulator and Maelstrom agree.")
    private boolean printsAgreement;

    /** {@link ExitCode#MET}, unless a run could not get its repeats. */
    private ExitCode codeOfSeeds = ExitCode.MET;

    @Override
    protected ExitCode run() throws InterruptedException {
        if (output != null) {
            OutputFile.COMPARISON.check("--output", output);
        }
        if (fidelity) {
            compareHarnesses();
            return ExitCode.MET;
        }
        Format wanted = format();
        OptionalDouble limit =
                threshold == null ? OptionalDouble.empty() : OptionalDouble.of(Threshold.share(threshold));
        int mostRepeats = mostRepeats();
        ComparisonReport report = compare(metrics(), limit);
        if (addsSeeds) {
            report = untilDecided(report, mostRepeats);
        }
        Terminal terminal = terminal().fitted();
        ComparisonScreen screen = new ComparisonScreen(report, terminal.columns());
        if (printsAgreement) {
            report.agreement().forEach(terminal::text);
        } else if (output != null || wanted == Format.TEXT) {
            List<String> lines = isVerbose ? screen.verbose() : screen.brief();
            terminal.println(terminal.styled(
                    Terminal.printable(lines.get(0)), report.regressions() > 0 ? Style.BAD : Style.BOLD));
            lines.stream().skip(1).map(Terminal::printable).forEach(terminal::println);
        } else {
            out().print(report.as(wanted));
            report.omissions().stream().map(Terminal::printable).forEach(err()::println);
        }
        if (output != null) {
            Path directory = output.toAbsolutePath().resolveSibling("");
            write(output, wanted == Format.MARKDOWN ? withPictures(report, output) : report.as(wanted, directory));
        }
        if (report.regressions() > 0) {
            return ExitCode.MISSED;
        }
        return codeOfSeeds == ExitCode.MET && limit.isPresent() ? withoutRegression(report) : codeOfSeeds;
    }

    /** Returns the comparison once its runs have got the seeds that it needs. */
    private ComparisonReport untilDecided(ComparisonReport first, int limit) {
        List<ArchivedRun> runs = Stream.concat(
                        Stream.of(first.baseRun()), first.runs().stream().map(RunComparison::run))
                .map(run -> new ArchivedRun(run.directory()))
                .toList();
        Supplier<ComparisonReport> report = () -> ComparisonReport.of(
                runs.get(0).run(),
                first.baseName(),
                runs.stream().skip(1).map(ArchivedRun::run).toList(),
                first.metrics(),
                first.threshold());
        UntilDecided.repeat(runs, () -> UntilDecided.undecidedIn(report.get()), limit);
        return report.get();
    }

    /** A run that is opened again for each round of seeds. */
    private final class ArchivedRun implements UntilDecided.Growing {
        private final Path directory;

        ArchivedRun(Path directory) {
            this.directory = directory;
        }

        @Override
        public Run run() {
            return Archive.read(directory);
        }

        @Override
        public boolean extend(List<CellGroup> groups, int repeats) {
            return addSeeds(run(), groups, repeats);
        }
    }

    /** Asks for the run's tests again, with more repeats of these configurations. False if it has not got them. */
    private boolean addSeeds(Run run, List<CellGroup> groups, int repeats) {
        int tests = groups.stream()
                .mapToInt(it -> repeats - UntilDecided.seedsOf(it))
                .sum();
        err().println(Terminal.printable("Adding %s to %s, for %s repeats in %s"
                .formatted(
                        Plural.of(tests, "test"),
                        run.directory(),
                        repeats,
                        Plural.of(groups.size(), "configuration"))));
        Set<String> ids = groups.stream().map(group -> group.first().id()).collect(Collectors.toSet());
        StoredRunRequest request = new StoredRunRequest(run.directory(), repeats, cell -> ids.contains(cell.id()));
        // The two runs may have other texts of the same files.
        ExitCode ended = RunScope.call(() -> complete(request));
        Run grown = Archive.read(run.directory());
        boolean hasRun = ended == ExitCode.MET || ended == ExitCode.MISSED || ended == ExitCode.NOT_JUDGED;
        if (hasRun && !grown.equals(run)) {
            return true;
        }
        codeOfSeeds = hasRun ? ExitCode.ENGINE_FAILED : ended;
        return false;
    }

    private ExitCode complete(StoredRunRequest request) {
        try {
            return request.completeQuietly(this);
        } catch (StoredRunRequest.Refusal e) {
            err().println(Terminal.multiline("--add-seeds: found that " + request.run() + " can't get more seeds\n    "
                    + e.getMessage() + "\n    restore what the run tested, or run both versions again with"
                    + " --repeats 32; with --revision, glomers run takes a node from git"));
            return ExitCode.BAD_INPUT;
        } catch (UserError | InvalidTestException | ArchiveException e) {
            return CommandErrors.print(e, err());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ExitCode.INTERRUPTED;
        }
    }

    /** A gate passes only if it has compared what it was asked to. */
    private ExitCode withoutRegression(ComparisonReport report) {
        if (baseline != null && report.hasBaseAmongRuns()) {
            err().println("The run is the baseline itself, so nothing was compared. Run the experiment again first.");
            return ExitCode.NOT_JUDGED;
        }
        return report.verdict() == ComparisonReport.Verdict.PASSED ? ExitCode.MET : ExitCode.NOT_JUDGED;
    }

    private int mostRepeats() {
        if (maxRepeats == null) {
            return ChangeRule.MOST_REPEATS;
        }
        UserError.require(addsSeeds, "--max-repeats", "no --add-seeds beside it", "both, or only --add-seeds");
        boolean isInRange = maxRepeats >= 2 && maxRepeats <= FurtherRepeats.HIGHEST_LIMIT;
        UserError.require(isInRange, "--max-repeats", maxRepeats, "2 to " + FurtherRepeats.HIGHEST_LIMIT);
        return maxRepeats;
    }

    /** Markdown can't contain a picture, so it refers to files beside it. They never replace a file of the user's. */
    private static String withPictures(ComparisonReport report, Path markdown) {
        Map<Integer, String> pictures = new TreeMap<>();
        for (int index = 0; index < report.runs().size(); index++) {
            String name = markdown.getFileName() + "." + (index + 1) + ".svg";
            Path file = markdown.resolveSibling(name);
            Optional<String> picture = report.picture(index);
            if (picture.isPresent() && !OutputFile.isShared(markdown) && OutputFile.COMPARISON.mayWrite(file)) {
                OutputFile.write(file, picture.get());
                pictures.put(index, DirectoryName.encoded(name));
            }
        }
        return report.markdown(pictures);
    }

    private void write(Path file, String comparison) {
        OutputFile.write(file, comparison);
        if (file.toAbsolutePath()
                .normalize()
                .startsWith(archive.folder().toAbsolutePath().normalize())) {
            // The index links to the comparisons in its archive.
            ArchiveReport.write(archive.open());
        }
        if (!printsAgreement) {
            out().println("Comparison: " + file);
        }
    }

    private void compareHarnesses() {
        boolean hasSeedFlags = addsSeeds || maxRepeats != null;
        if (names.size() != 2
                || baseline != null
                || threshold != null
                || format != null
                || !metrics.isEmpty()
                || hasSeedFlags) {
            throw new UserError(
                    "--fidelity: found " + Plural.of(names.size(), "run")
                            + ", or another flag\n    expected a run on Maelstrom, a run on the simulator, and at most --output");
        }
        // The number of operations shows whether the engines' clients keep the same pace.
        List<Metric> compared = new ArrayList<>(Metric.key());
        compared.add(Metric.OPS);
        ComparisonReport report = compare(compared, OptionalDouble.empty());
        RunManifest first = report.baseRun().manifest();
        RunManifest second = report.runs().get(0).run().manifest();
        String found = HarnessKind.shown(first.harness()) + " and then " + HarnessKind.shown(second.harness());
        boolean areInOrder = !RunClock.isOfBench(first) && RunClock.isOfBench(second);
        UserError.require(areInOrder, "--fidelity", found, "a run of Maelstrom and then one of the simulator");
        if (output == null) {
            out().println(Terminal.multiline(report.as(Format.MARKDOWN)));
        } else if (output.toString().endsWith(".svg")) {
            write(
                    output,
                    report.picture(0)
                            .orElseThrow(() -> new UserError(
                                    "--output: found no metric to draw\n    name a Markdown file instead")));
        } else {
            write(output, withPictures(report, output));
        }
    }

    /** @param named empty for the usual metrics */
    private ComparisonReport compare(List<Metric> named, OptionalDouble limit) {
        List<Path> directories =
                new ArrayList<>(names.stream().map(archive::run).toList());
        if (baseline == null && directories.size() < 2) {
            throw new UserError("RUN: found one run and no --baseline\n    expected two or more runs, or --baseline");
        }
        Path base = baseline == null ? directories.remove(0) : baseline(directories.get(0), baseline);
        String baseName = baseline == null ? "base" : "baseline " + baseline;
        List<Run> runs = directories.stream().map(Archive::read).toList();
        Run baseRun = Archive.read(base);
        List<Run> all = Stream.concat(Stream.of(baseRun), runs.stream()).toList();
        List<Metric> compared = named.isEmpty() ? ComparisonReport.metricsOf(all) : named;
        ComparisonReport report = ComparisonReport.of(baseRun, baseName, runs, compared, limit);
        if (report.cellsInCommon() == 0) {
            throw new UserError(
                    "RUN: found runs that have no test in common\n    expected runs of the same experiment, or"
                            + " with the same cases; glomers list shows them");
        }
        return report;
    }

    private static Path baseline(Path run, String name) {
        Baselines baselines = Baselines.beside(run);
        Set<String> known = baselines.all().keySet();
        Path directory = baselines
                .folder(name)
                .orElseThrow(
                        () -> new UserError("--baseline: found no baseline \"" + name + "\" of this experiment\n    "
                                + (known.isEmpty() ? "it has none yet" : "expected one of " + String.join(", ", known))
                                + "\n    set one with glomers baseline set RUN --name NAME"));
        if (!ArchiveOption.isRun(directory)) {
            throw new UserError("--baseline: found baseline \"" + name + "\", whose run " + directory.getFileName()
                    + " no longer exists\n    set it again: glomers baseline set RUN --name " + name);
        }
        return directory;
    }

    private List<Metric> metrics() {
        return metrics.isEmpty() ? List.of() : ComparisonOption.metricsNamed(metrics);
    }

    private Format format() {
        String ending =
                output == null ? "" : String.valueOf(output.getFileName()).replaceFirst("^.*\\.", "");
        String wanted = format == null ? ending : format;
        return switch (wanted.toLowerCase(Locale.ROOT)) {
            case "html", "htm" -> Format.HTML;
            case "markdown", "md" -> Format.MARKDOWN;
            case "csv" -> Format.CSV;
            case "json" -> Format.JSON;
            case "text", "txt", "" -> Format.TEXT;
            default ->
                throw new UserError((format == null ? "--output: found the extension \"" : "--format: found \"")
                        + wanted + "\"\n    expected text, html, markdown, csv or json"
                        + (format == null ? "\n    or choose the format with --format" : ""));
        };
    }
}
