package dev.glomers.runner.cli.single;

import dev.glomers.bench.cli.common.CheckFlags;
import dev.glomers.bench.explain.ShownText;
import dev.glomers.bench.input.OptionFlags;
import dev.glomers.bench.input.SavedStores;
import dev.glomers.bench.offline.CheckReport;
import dev.glomers.bench.offline.CheckRequest;
import dev.glomers.bench.offline.HistoryCheck;
import dev.glomers.bench.offline.InvalidCheckException;
import dev.glomers.bench.process.program.Launchers;
import dev.glomers.bench.result.FailureKind;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.history.StoreFile;
import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.cli.common.ArchiveCommand;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.cli.help.HelpPointer;
import dev.glomers.runner.cli.selection.CellSelection;
import dev.glomers.runner.cli.selection.ExperimentArgument;
import dev.glomers.runner.cli.selection.TestOptionFlags;
import dev.glomers.runner.support.UserError;
import dev.glomers.wire.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

@Command(name = "check", customSynopsis = "glomers check HISTORY [OPTIONS]", description = """
                Check an existing history, and explain the verdict.

                A history lists the ops of a test with their outcomes. The command reads the histories of Glomers,
                Maelstrom, Jepsen, Knossos and Elle, and starts no nodes. It takes the checker and its options from
                the flags, or else from the store that contains the history, or else guesses them from the ops.

                The exit code is 0 if the history is valid, 1 if it is invalid, and 4 if there is no verdict. See
                docs/checks.md.
                """, footer = """
                glomers check history.edn --checker linearizable --model cas-register
                glomers check my-experiment.yaml --cell nemesis=partition --strict
                """)
public final class CheckCommand extends ArchiveCommand {
    public static final String LABEL = "HISTORY";

    @Parameters(
            index = "0",
            paramLabel = LABEL,
            description = "HISTORY is a file in EDN, JSON or Jepsen's text format, which may be compressed with"
                    + " gzip. It can also be a store, the directory of a test or of a hunt's failure, or a"
                    + " run or an experiment together with --cell.")
    private Path written = Path.of("");

    @Mixin
    private final CellSelection selection = new CellSelection();

    @Option(
            names = {"-w", "--workload"},
            paramLabel = "NAME",
            description = "Use the checker of this workload.")
    private @Nullable String workload;

    @Mixin
    private final VerdictFormat format = new VerdictFormat();

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Write the results, and pictures of the ops and the anomalies, to this directory. The"
                    + " directory must be new or empty.")
    private @Nullable Path out;

    @Override
    public void addOptions(CommandSpec command) {
        OptionFlags.addTo(command, CheckRequest.COMMON_OPTIONS);
        CheckFlags.addTo(command);
    }

    @Override
    protected ExitCode run() {
        UserError.require(!written.toString().isBlank(), LABEL, "an empty string", "a history, a store or a test");
        Path history;
        CheckReport report;
        try {
            CheckRequest request = CheckFlags.request(spec(), workload, TestOptionFlags.values(spec()));
            history = history();
            report = HistoryCheck.run(
                    history, request, Optional.ofNullable(out), Path.of("").toAbsolutePath());
        } catch (InvalidCheckException e) {
            throw new UserError(HelpPointer.below(
                    String.valueOf(e.getMessage()),
                    e.wrongValue().flatMap(wrong -> HelpPointer.forFlag(wrong.flag()))));
        } catch (IOException e) {
            throw UserError.ofMachine("--out " + out + ": the results can't be written: " + e.getMessage());
        } catch (RuntimeException | Error e) {
            SingleTestCommand.explainFullHeap(e);
            throw e;
        }
        switch (format.get()) {
            case text -> print(history, report);
            case json -> VerdictJson.print(toJson(report), out());
            case edn -> VerdictJson.print(report.toEdn(), out());
        }
        return exitCode(report.verdict().validity());
    }

    static ExitCode exitCode(Validity validity) {
        return switch (validity) {
            case VALID -> ExitCode.MET;
            case INVALID -> ExitCode.MISSED;
            case UNKNOWN -> ExitCode.NOT_JUDGED;
        };
    }

    /** The history, or the store that has it. */
    private Path history() {
        String target = written.toString();
        Path path = new ArchivedTests(archive, selection).locate(target).orElse(written);
        boolean isFailure = ArchivedTests.failureFile(path).isPresent();
        Path directory = ArchivedTests.isFailureFile(path) ? ArchivedTests.directoryOfFailure(path) : path;
        if (path.endsWith("plan.json")) {
            return path.resolveSibling("");
        }
        if (Files.isDirectory(directory) && StoreFile.history(directory).isEmpty()) {
            Path store = directory.resolve("store");
            // The directory store of Jepsen and Maelstrom has many tests, and a link to the last one.
            for (Path candidate : List.of(store, directory.resolve("latest"))) {
                if (SavedStores.findStore(candidate).filter(candidate::equals).isPresent()
                        || StoreFile.history(candidate).isPresent()) {
                    return candidate;
                }
            }
        }
        if (isFailure || ArchivedTests.cellIn(path).isPresent()) {
            throw new UserError(path + ": found a test whose history was not kept\n    to run and check it again: "
                    + Terminal.command(List.of(Launchers.GLOMERS, "replay", path.toString())));
        }
        if (ExperimentArgument.isYaml(target) && Files.exists(path)) {
            throw new UserError(target + ": found no run of it in " + archive.folder()
                    + ", so there is no history to check\n    to run and check a test: "
                    + Terminal.command(List.of(Launchers.GLOMERS, "test", target)));
        }
        return path;
    }

    private void print(Path history, CheckReport report) {
        VerdictScreen screen = new VerdictScreen(terminal());
        Verdict verdict = report.verdict();
        // The notes have the whole path of a workload's file.
        String name = report.name().substring(report.name().lastIndexOf('/') + 1);
        terminal()
                .title(history + ": " + Plural.of(report.operations(), "operation") + ", checked with --"
                        + report.kind() + " " + name);
        report.notes().forEach(screen::paragraph);
        terminal().println();
        String failure = verdict.validity() == Validity.INVALID ? ": " + FailureKind.of(verdict) : "";
        screen.headline(verdict.validity(), verdict.validity().name().toLowerCase(Locale.ROOT) + failure);
        ShownText shown = new ShownText();
        report.explanations().forEach(text -> screen.paragraph(shown.add(text)));
        screen.anomalies(verdict.anomalies(), shown);
        report.otherWarnings().forEach(screen::warning);
        if (verdict.validity() != Validity.VALID && out == null) {
            terminal().println();
            terminal().text("--out DIR draws the ops and the anomalies. --format edn prints the checker's results.");
        }
    }

    private static ObjectNode toJson(CheckReport report) {
        ObjectNode json =
                Json.object().put("verdict", report.verdict().validity().name().toLowerCase(Locale.ROOT));
        json.set("anomalies", VerdictJson.anomalies(report.verdict().anomalies()));
        return json.setAll(report.toJson());
    }
}
