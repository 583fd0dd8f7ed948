package dev.glomers.runner.cli;

import dev.glomers.bench.input.InvalidTestException;
import dev.glomers.bench.plan.FaultPlan;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.tracer.TracerProgram;
import dev.glomers.bench.support.ShellWords;
import dev.glomers.bench.support.yaml.Problem;
import dev.glomers.bench.support.yaml.YamlReader;
import dev.glomers.checkers.history.TextFile;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.Home;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.cli.selection.ExperimentArgument;
import dev.glomers.runner.experiment.ExperimentReader;
import dev.glomers.runner.experiment.ExperimentReader.ReadResult;
import dev.glomers.runner.init.ExperimentText;
import dev.glomers.runner.init.NotRunning;
import dev.glomers.runner.init.WorkloadGeneration;
import dev.glomers.runner.init.WorkloadGeneration.Result;
import dev.glomers.runner.report.format.SafeText;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The second step of {@code glomers init}: replaces the placeholder in an experiment with a workload from the service's
 * OpenAPI description, or from a recording.
 */
record FirstWorkload(Path file, WorkloadGeneration.Choices choices, PrintWriter out) {
    /** Empty unless the file is an experiment that could get a generated workload. */
    Optional<ExperimentText> experiment() {
        try {
            return ExperimentText.of(file.toString(), TextFile.read(file, 4 * YamlReader.MAX_CHARACTERS));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** The command that continues with this file. */
    String command() {
        String name = ShellWords.quoted(file);
        return "glomers init" + (file.equals(ExperimentArgument.FIRST_EXPERIMENT) ? "" : " " + name)
                + (experiment().filter(text -> !text.isPending()).isPresent() ? " --replace" : "")
                + choices.source().recordings().stream()
                        .map(each -> " --har " + ShellWords.quoted(each))
                        .collect(Collectors.joining())
                + choices.source()
                        .openapi()
                        .map(each -> " --openapi " + ShellWords.quoted(each))
                        .orElse("")
                + choices.resources().stream()
                        .map(each -> " --resource " + ShellWords.quoted(each))
                        .collect(Collectors.joining());
    }

    ExitCode generate() {
        String name = ShellWords.quoted(file);
        Result result = result();
        if (result instanceof Result.Generated generated) {
            write(HuntingExperiment.of(generated.experiment()));
            report(generated);
            return ExitCode.MET;
        }
        if (result instanceof Result.NeedsLogin login) {
            say("The service needs a login: " + login.refusal());
            advise(login);
            return ExitCode.BAD_INPUT;
        }
        if (result instanceof Result.NothingWorks nothing) {
            say(nothing.summary());
            say("Wrote no workload to " + file + ", since a test needs a write that has an effect.");
            if (nothing.bodies().isEmpty()) {
                say("Next: remove the causes as in Glomers' docs/init.md#coverage, and run: " + command());
            } else {
                advise(nothing.bodies());
            }
            return ExitCode.BAD_INPUT;
        }
        if (result instanceof Result.Failed failed) {
            say(failed.why());
            say("Wrote no workload to " + file + ". To try again, run: " + command());
            return ExitCode.BAD_INPUT;
        }
        if (result instanceof Result.NotStarted notStarted) {
            say(notStarted.why());
            say(
                    "Wrote " + file
                            + " with only a placeholder request, because the system could not be asked for an OpenAPI description.");
            say("Glomers' docs/application.md says how to change a service or leave it out. Then run: " + command());
            return ExitCode.MET;
        }
        say(((Result.NoDescription) result).why());
        say("Wrote " + file + " with a placeholder request. See whether the system responds: glomers run " + name);
        say("To find bugs, replace that request with your own, as in Glomers' docs/application.md.");
        return ExitCode.MET;
    }

    /** Ends with one next step. A login comes first, since the other causes often only follow from a denial. */
    private void report(Result.Generated generated) {
        say(generated.summary());
        if (!generated.coverage().allowsPass()) {
            say(generated.coverage().howToAccept());
            // The line must stay whole, however long it is.
            out.println(SafeText.visible(generated.coverage().acceptance()) + "\n");
        }
        if (generated.betterLogin().isPresent()) {
            say("Wrote " + file + ". The denied operations may need another user, such as an administrator.");
            advise(generated.betterLogin().get());
        } else if (!generated.bodies().isEmpty()) {
            say("Wrote " + file + ".");
            advise(generated.bodies());
        } else {
            say("Wrote " + file + ". Search for bugs with: glomers hunt " + ShellWords.quoted(file));
        }
    }

    private void advise(List<String> bodies) {
        say("The service has refused these bodies. Their key init stands beside workload:\n");
        bodies.forEach(this::say);
        say("\nNext: add those that you can correct to " + file + ", and run: " + command());
    }

    private void advise(Result.NeedsLogin login) {
        say("Replace the capitals below with values, or with $env.NAME for a variable of your environment or of .env:");
        say("");
        login.lines().forEach(line -> say("  " + line));
        if (!login.registration().isEmpty()) {
            say("\nIf the user does not exist yet, also add:\n");
            login.registration().forEach(line -> say("  " + line));
        }
        say("\nNext: add these lines to the workload in " + file + ", and run: " + command());
    }

    private void write(String text) {
        try {
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to write " + file + ": " + e.getMessage(), e);
        }
    }

    private Result result() {
        // Only a complete experiment can start its system.
        experiment()
                .flatMap(text ->
                        text.completed(FirstExperiment.PLACEHOLDER_KEYS.lines().toList()))
                .ifPresent(this::write);
        ExperimentText text = experiment().orElseThrow();
        Path directory = file.toAbsolutePath().normalize().resolveSibling("");
        return new WorkloadGeneration(text, directory, this::plan, choices, this::say).run();
    }

    private TestPlan plan() throws NotRunning {
        Optional<String> problem = TracerProgram.ourProblem();
        if (problem.isPresent()) {
            throw new NotRunning("Virtual time is not available here: " + problem.get() + ".");
        }
        ReadResult read = new ExperimentReader(Home.find().experiments()).read(file);
        if (read instanceof ReadResult.Rejected rejected) {
            throw new NotRunning(
                    rejected.problems().stream().map(Problem::toString).collect(Collectors.joining("\n")));
        }
        try {
            TestPlan plan = ((ReadResult.Accepted) read)
                    .experiment()
                    .cells()
                    .get(0)
                    .test(1)
                    .onThisMachine()
                    .plan();
            return plan.toBuilder().faults(FaultPlan.NONE).build();
        } catch (InvalidTestException e) {
            throw new NotRunning(String.valueOf(e.getMessage()));
        }
    }

    private void say(String text) {
        out.println(Terminal.multiline(text));
        out.flush();
    }
}
