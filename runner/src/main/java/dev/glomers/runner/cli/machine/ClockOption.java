package dev.glomers.runner.cli.machine;

import dev.glomers.bench.cli.common.HelpHeading;
import dev.glomers.bench.process.tracer.LinuxContainer;
import dev.glomers.bench.process.tracer.TracerProgram;
import dev.glomers.runner.archive.RunClock;
import dev.glomers.runner.engine.DockerEngine;
import dev.glomers.runner.engine.EmbeddedEngine;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.engine.Tracer;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.support.UserError;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** {@code --clock}: whether tests run in virtual time or on the wall clock. */
@HelpHeading("Engine")
public final class ClockOption {
    public enum Clock {
        auto,
        virtual,
        real
    }

    @Option(
            names = "--clock",
            paramLabel = "NAME",
            description = "Run the tests in `virtual` time or on the `real` clock. In virtual time, waiting"
                    + " takes no time, a test is deterministic, and other programs cannot disturb it. With"
                    + " `auto`, the tests use virtual time where it is available. Default: auto.")
    private Clock clock = Clock.auto;

    Clock wanted() {
        return clock;
    }

    void want(Clock wanted) {
        clock = wanted;
    }

    boolean isReal() {
        return clock == Clock.real;
    }

    /**
     * The clock that a run has got.
     *
     * @param why why it is not the virtual one, as a clause; may be empty
     */
    public record Choice(RunClock clock, String why) {
        /** What to add to the reason for the engine: {@code ", in virtual time"}. Empty if the clock is unknown. */
        public String text() {
            return clock == RunClock.UNKNOWN ? "" : ", " + clock.phrase() + (why.isEmpty() ? "" : ", because " + why);
        }
    }

    /**
     * Sets the engine's clock. The launcher starts our programs on the wall clock.
     *
     * @param problemOfNodes says why the simulator cannot run the user's nodes in virtual time
     */
    Choice apply(
            Engine engine,
            List<Cell> cells,
            Path nodeLauncher,
            Supplier<TracerProgram> tracer,
            Supplier<Optional<String>> problemOfNodes) {
        boolean isBench = !(engine instanceof EmbeddedEngine) && engine.isBench();
        if (isBench && clock != Clock.virtual) {
            return new Choice(RunClock.UNKNOWN, "");
        }
        if (clock == Clock.real) {
            if (engine instanceof EmbeddedEngine bench) {
                bench.useClock("real", Optional.of(nodeLauncher));
            }
            return new Choice(RunClock.REAL, "");
        }
        Optional<String> problem =
                isBench ? Optional.of("this engine is the simulator") : problem(engine, cells, tracer, problemOfNodes);
        if (problem.isPresent() && clock == Clock.virtual) {
            throw UserError.ofMachine("--clock virtual: " + problem.get() + "\n    use --clock real, or auto");
        }
        String loss = engine instanceof EmbeddedEngine ? ". If the tracer is missing, nodes are not isolated" : "";
        return problem.isPresent() ? new Choice(RunClock.REAL, problem.get() + loss) : new Choice(RunClock.VIRTUAL, "");
    }

    /** Starts virtual time, or says why that is not possible. */
    private Optional<String> problem(
            Engine engine,
            List<Cell> cells,
            Supplier<TracerProgram> tracer,
            Supplier<Optional<String>> problemOfNodes) {
        if (engine instanceof EmbeddedEngine bench) {
            if (clock == Clock.virtual) {
                bench.useClock("virtual", Optional.empty());
            }
            boolean hasProcesses = cells.stream().anyMatch(cell -> cell.node().hasProcesses());
            return hasProcesses ? problemOfNodes.get() : Optional.empty();
        }

        Optional<String> problem = engine instanceof DockerEngine docker
                ? docker.tracerProblem(LinuxContainer.TRACER)
                : tracer.get().problem();
        if (problem.isEmpty()) {
            String program = engine instanceof DockerEngine
                    ? LinuxContainer.TRACER
                    : tracer.get().file().toString();
            engine.maelstrom().orElseThrow().trace(new Tracer(program, engine.cores()));
        }
        return problem;
    }
}
