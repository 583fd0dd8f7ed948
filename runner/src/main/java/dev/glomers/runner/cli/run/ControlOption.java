package dev.glomers.runner.cli.run;

import dev.glomers.runner.archive.ControlRecord;
import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.cli.common.BarLine;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.ShutdownGuard;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.run.Timing;
import dev.glomers.runner.search.hunt.ControlRun;
import dev.glomers.runner.support.UserError;
import java.util.List;
import picocli.CommandLine.Option;

/** The flag {@code --control} of a hunt, and what it runs. */
final class ControlOption {
    @Option(
            names = "--control",
            paramLabel = "last|only|off",
            description =
                    "Choose when Glomers loses data on purpose, to show whether the workload would notice. With `last`,"
                            + " a passing hunt with crashes ends with one such self-test, which does not change the exit code. With"
                            + " `only`, each configuration with crashes gets one in place of the hunt, and the exit code is 4 unless all"
                            + " of them notice. Default: `last`.")
    private String when = "last";

    private final ControlRun controls = new ControlRun();

    /** Whether the controls take the place of the hunt. Refuses a wrong value of the flag. */
    boolean isAlone() {
        UserError.require(
                List.of("last", "only", "off").contains(when), "--control", "\"" + when + "\"", "last, only or off");
        return when.equals("only");
    }

    ExitCode runAlone(Engine engine, List<Cell> cells, Terminal terminal) {
        List<Cell> candidates = ControlRun.candidates(cells, engine);
        UserError.require(
                !candidates.isEmpty(),
                "--control",
                "no configuration that can have a self-test",
                "one that should pass with the fault kill or power-failure, on the simulator in virtual time");
        return ShutdownGuard.during(this::stop, () -> {
            boolean areAllNoticed = true;
            for (Cell cell : candidates) {
                ControlRecord control = controls.run(cell, 1, List.of(), Timing.limit(cell, engine));
                terminal.text(
                        Terminal.printable(control.describe()),
                        control.isNoticed() ? Terminal.Style.GOOD : Terminal.Style.DOUBTFUL);
                areAllNoticed &= control.isNoticed();
            }
            return areAllNoticed ? ExitCode.MET : ExitCode.NOT_JUDGED;
        });
    }

    /** Adds a control to the archive of a hunt that has passed. */
    void runAfter(HuntRecord hunt, Engine engine, List<Cell> cells, BarLine progress) {
        List<Cell> candidates = when.equals("off") ? List.of() : ControlRun.candidates(cells, engine);
        if (!candidates.isEmpty()) {
            progress.show("Losing data on purpose, to see whether the workload notices");
            controls.after(hunt, candidates, engine).writeInto(hunt.directory());
            progress.clear();
        }
    }

    void stop() {
        controls.stop();
    }
}
