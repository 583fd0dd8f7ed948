package dev.glomers.bench.session;

import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.Readiness;
import dev.glomers.bench.plan.Stop;
import dev.glomers.bench.plan.Supervision;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.plan.TestPlan.Clock;
import dev.glomers.bench.process.image.Container;
import dev.glomers.bench.process.image.Volume;
import dev.glomers.bench.process.program.NodeCommand;
import dev.glomers.bench.process.tracer.TracerProgram;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Builds the command of a node. If anything has to happen around the user's command, the supervisor starts that command.
 * The supervisor is the tracer's executable with the options that tracer/IMAGES.md describes.
 */
final class Supervisor {
    private Supervisor() {}

    static NodeCommand command(Launch.AsProcess launch, Readiness readiness, TestPlan plan) {
        Stop stop = launch.supervision().stop();
        return withoutStop(launch, readiness, plan)
                .stoppedBy(new NodeCommand.StopSignal(stop.signalNumber(), isProcessOne(launch)));
    }

    private static boolean isProcessOne(Launch.AsProcess launch) {
        return launch.container().isPresent() && !launch.supervision().stop().hasInitProcess();
    }

    private static NodeCommand withoutStop(Launch.AsProcess launch, Readiness readiness, TestPlan plan) {
        List<String> options = options(launch, readiness);
        if (launch.container().isPresent()) {
            options.addAll(launch.arguments());
            return new NodeCommand(Path.of(Container.STARTER), options, launch.namedIn())
                    .in(Optional.empty(), launch.environment());
        }
        NodeCommand command = launch.command();
        if (!isNeeded(launch, readiness)) {
            return command;
        }
        // The tracer starts itself under a fixed name, so that a history does not depend on where it is installed.
        options.add(
                0,
                plan.clock() == Clock.VIRTUAL
                        ? Container.STARTER
                        : TracerProgram.ours().file().toString());
        return command.startedBy(options);
    }

    static boolean isNeeded(Launch.AsProcess launch, Readiness readiness) {
        Supervision supervision = launch.supervision();
        return !supervision.files().isEmpty()
                || supervision.mayExit()
                || supervision.init().isPresent()
                || supervision.restart() != Supervision.Restart.NEVER
                || readiness instanceof Readiness.Command
                || readiness instanceof Readiness.Exit;
    }

    /** The text that a node logs when it is ready. Empty if the bench has to ask the node. */
    static Optional<String> readyText(Readiness readiness) {
        if (readiness instanceof Readiness.Command) {
            return Optional.of(Readiness.LogText.COMMAND_SUCCEEDED);
        }
        if (readiness instanceof Readiness.Exit) {
            return Optional.of(Readiness.LogText.COMMAND_EXITED);
        }
        return readiness instanceof Readiness.LogText log ? Optional.of(log.text()) : Optional.empty();
    }

    private static List<String> options(Launch.AsProcess launch, Readiness readiness) {
        List<String> options = new ArrayList<>(List.of("--supervise"));
        if (launch.container().isPresent()) {
            Collections.addAll(
                    options, "-I", launch.directory().map(Path::toString).orElse("/"));
            for (Volume volume : launch.container().get().volumes()) {
                if (volume instanceof Volume.Tmpfs) {
                    Collections.addAll(options, "-e", volume.target());
                }
            }
        }
        if (isProcessOne(launch)) {
            options.add("-1");
        }
        Supervision supervision = launch.supervision();
        supervision.files().forEach((name, text) -> Collections.addAll(options, "-f", name + "=" + text));
        supervision.init().ifPresent(script -> Collections.addAll(options, "-i", script));
        Collections.addAll(options, "-r", supervision.restart().label());
        if (supervision.mayExit()) {
            options.add("-x");
        }
        if (readiness instanceof Readiness.Command check) {
            check.command().forEach(word -> Collections.addAll(options, "-w", word));
        }
        if (readiness instanceof Readiness.Command || readiness instanceof Readiness.Exit) {
            Collections.addAll(options, "-t", readyText(readiness).orElseThrow());
        }
        options.add("--");
        return options;
    }
}
