package dev.glomers.runner.cli.archive;

import dev.glomers.bench.support.ShellWords;
import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.Baselines;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.cli.common.ArchiveCommand;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.support.UserError;
import java.nio.file.Path;
import java.util.SortedMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

@Command(name = "baseline", description = """
                Choose the run that later runs are compared with.

                A baseline is a run of an experiment that `glomers compare --baseline` uses as its base. See
                docs/experiments.md.
                """)
public final class BaselineCommand extends ArchiveCommand {
    @Override
    protected ExitCode run() {
        throw new ParameterException(spec().commandLine(), "expected set or list");
    }

    @Command(name = "set", mixinStandardHelpOptions = true, description = """
                    Make a run the baseline of its experiment.

                    The run replaces the previous baseline of the same name. It must have no unfinished tests.
                    """, footer = """
                    glomers baseline set broadcast
                    """)
    int set(
            @Parameters(
                            paramLabel = "RUN",
                            description =
                                    "RUN is `EXPERIMENT/RUN-ID`, or the directory of a run. An experiment's name or a"
                                            + " label stands for its newest run.")
                    String run,
            @Option(
                            names = "--name",
                            paramLabel = "NAME",
                            defaultValue = Baselines.DEFAULT,
                            description =
                                    "Give the baseline this name, if the experiment needs several baselines. Default:"
                                            + " ${DEFAULT-VALUE}.")
                    String name) {
        Path directory = archive.run(run);
        Run chosen = Archive.read(directory);
        String experiment = chosen.manifest().experiment();
        long unfinished = chosen.count(Outcome.UNFINISHED);
        if (unfinished > 0) {
            throw new UserError(directory + ": found a run with " + Plural.of(unfinished, "unfinished test")
                    + "\n    expected a finished run: name another, or complete it with glomers run --resume "
                    + ShellWords.quoted(directory));
        }
        try {
            Baselines.beside(directory).set(name, directory);
        } catch (IllegalArgumentException e) {
            throw UserError.badValue(
                    "--name",
                    "\"" + name + "\"",
                    "at most 200 letters, digits and ._=,+@~%-, beginning with a letter or digit");
        }
        println(directory.getFileName() + " is the baseline \"" + name + "\" of " + experiment);
        return ExitCode.MET.code();
    }

    @Command(name = "list", mixinStandardHelpOptions = true, description = "List the baselines of an experiment.")
    int list(
            @Parameters(
                            paramLabel = "EXPERIMENT",
                            description = "EXPERIMENT is the name of an experiment in the archive.")
                    String experiment) {
        Path anyRun = archive.folder().resolve(experiment).resolve("run");
        SortedMap<String, String> all = Baselines.beside(anyRun).all();
        all.forEach((name, runId) -> println(name + "  " + experiment + "/" + runId));
        if (all.isEmpty()) {
            println(experiment + " has no baseline in " + archive.folder()
                    + ". Set one with glomers baseline set RUN.");
        }
        return ExitCode.MET.code();
    }

    private void println(String line) {
        out().println(Terminal.printable(line));
    }
}
