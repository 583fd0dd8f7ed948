package dev.glomers.runner.cli.archive;

import dev.glomers.bench.process.os.DryRun;
import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.Removal;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.cli.common.ArchiveCommand;
import dev.glomers.runner.cli.common.BarLine;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.ProcessArguments;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.report.Reports;
import dev.glomers.runner.run.ScratchDirectory;
import dev.glomers.runner.run.imports.FoundStore;
import dev.glomers.runner.run.imports.StoreImport;
import dev.glomers.runner.run.imports.StoreSource;
import dev.glomers.runner.support.UserError;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "import", description = """
                Copy tests from Maelstrom's stores into the archive.

                A store is the directory that one test leaves. The imported tests become one run. Each
                test has Maelstrom's verdict, and a warning if the checkers of Glomers disagree. The original
                stores do not change.
                """, footer = """
                glomers import store --experiment my-broadcast
                """)
public final class ImportCommand extends ArchiveCommand {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9._-]{0,79}");

    @Parameters(
            arity = "1..*",
            paramLabel = "STORE",
            description = "STORE is the directory of one test, a directory that contains tests, such as"
                    + " Maelstrom's `store`, or a zip or tar file of such a directory.")
    private List<Path> sources = new ArrayList<>();

    @Option(
            names = "--experiment",
            paramLabel = "NAME",
            description = "File the new run under this experiment. Default: the name of the directory that"
                    + " contains `store`.")
    private @Nullable String name;

    @Option(names = "--dry-run", description = "Only list the tests that would be imported.")
    private boolean isDry;

    @Override
    protected ExitCode run() {
        return isDry ? DryRun.during(this::importAll) : importAll();
    }

    private ExitCode importAll() {
        boolean isName = name == null || NAME.matcher(name).matches();
        String expected = "at most 80 letters, digits and ._-, beginning with a letter, a digit or _";
        UserError.require(isName, "--experiment", "\"" + name + "\"", expected);
        Path scratch = ScratchDirectory.create();
        try {
            boolean isRead = false;
            for (Map.Entry<String, List<FoundStore>> each : find(scratch).entrySet()) {
                isRead |= take(each.getKey(), each.getValue());
            }
            return isRead ? ExitCode.MET : ExitCode.BAD_INPUT;
        } finally {
            Removal.remove(scratch);
        }
    }

    private Map<String, List<FoundStore>> find(Path scratch) {
        Map<String, List<FoundStore>> byExperiment = new LinkedHashMap<>();
        List<String> skipped = new ArrayList<>();
        List<String> empty = new ArrayList<>();
        for (Path path : sources) {
            StoreSource source = new StoreSource(path, scratch);
            skipped.addAll(source.leftOut());
            if (source.stores().isEmpty()) {
                empty.add(path + ": found no test by Maelstrom in it");
            } else {
                String experiment = name == null ? safe(source.name()) : name;
                byExperiment
                        .computeIfAbsent(experiment, unseen -> new ArrayList<>())
                        .addAll(source.stores());
            }
        }
        if (byExperiment.isEmpty()) {
            skipped.forEach(line -> empty.add("    " + line));
            throw new UserError(String.join("\n", empty)
                    + "\n    expected a directory with results.edn or jepsen.log, one that contains such"
                    + " directories, or a tar or zip file");
        }
        // In a class, some students may not have run a test yet.
        skipped.addAll(empty);
        skipped.forEach(line -> terminal().text("skipped: " + line));
        return byExperiment;
    }

    /** Turns the name of a directory into a valid name of an experiment. */
    private static String safe(String directory) {
        String valid = directory.replaceAll("[^A-Za-z0-9._-]", "_").replaceFirst("^[.-]", "_");
        return valid.substring(0, Math.min(valid.length(), 80));
    }

    /** Returns false if none of the new tests has a verdict. */
    private boolean take(String experiment, List<FoundStore> stores) {
        StoreImport taken = StoreImport.of(experiment, stores, archive.open());
        taken.leftOut().forEach(line -> terminal().text("skipped: " + line));
        int count = taken.cells().size();
        String all = Plural.of(count, "test") + " as " + experiment;
        if (isDry) {
            taken.cells()
                    .forEach(cell -> out().println(Terminal.printable(
                            cell.path() + "  " + cell.facts().harness())));
            terminal().text("Would import " + all + ".");
            return true;
        }
        if (count == 0) {
            terminal().text("Nothing new for " + experiment + ".");
            return true;
        }
        terminal().text("Importing " + all + " ...");
        Run run;
        try (BarLine line = new BarLine(terminal())) {
            Runnable step = line.counter(" of " + count + " imported");
            run = Archive.read(taken.into(archive.open(), ProcessArguments.get(), Clock.systemUTC(), step));
        }
        Path report = Reports.write(run);
        new ImportSummary(terminal()).print(run.cells());
        archive.printReports(report, out());
        return run.cells().stream().anyMatch(cell -> cell.status().isVerdict());
    }
}
