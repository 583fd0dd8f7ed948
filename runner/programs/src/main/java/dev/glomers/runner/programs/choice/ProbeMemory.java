package dev.glomers.runner.programs.choice;

import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.process.cache.UsedFiles;
import java.util.Optional;

/** Spares a program the probes that it has had before, unless something that it depends on has changed. */
public interface ProbeMemory {
    /** Each probe runs. */
    ProbeMemory NONE = (program, question, probe) -> probe.run(Optional.empty());

    /** Runs a probe. */
    interface Runner {
        /**
         * @param used gets what the nodes depend on; empty if nobody needs that
         * @return empty if the probe had to be stopped
         */
        Optional<Probe> run(Optional<UsedFiles> used) throws InterruptedException;
    }

    /** @param question tells the probes of one program apart */
    Optional<Probe> recallOrRun(Launch.AsProcess program, String question, Runner probe) throws InterruptedException;
}
