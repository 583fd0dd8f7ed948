package dev.glomers.runner.programs.build;

import dev.glomers.runner.programs.project.BuildFailedException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** The command for which a build runs. It shows the build's progress, and can stop it. */
public interface BuildOwner {
    void began(String description);

    void warn(String warning);

    /** @param isPartial whether other programs of the node can still be tested after the failure */
    void ended(Duration took, Optional<BuildFailedException> failure, boolean isPartial);

    /** Waits for a process of the build, and returns whether it has ended in time. Throws if the owner is stopped. */
    boolean await(Process process, Duration limit) throws InterruptedException;

    /** Glomers is ending. */
    void stop();

    /** Names a time limit, and how the user can change it. */
    String describe(Duration limit);

    /** The error with which the command ends if the build's log cannot be written. */
    RuntimeException logNotWritten(IOException cause);
}
