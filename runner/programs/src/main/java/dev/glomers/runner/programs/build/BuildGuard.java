package dev.glomers.runner.programs.build;

import dev.glomers.bench.process.os.ProcessFamily;
import java.io.IOException;
import java.util.Optional;

/** Ends a build's processes when it is closed, or when Glomers ends. They have their own session, which no Ctrl-C reaches. */
final class BuildGuard implements AutoCloseable {
    /** SIGKILL runs no shutdown hook, but closes the pipe that this script reads. */
    private static final String WATCHDOG = "read -r _; kill -s KILL -- \"$0\"";

    private final ProcessFamily build;
    private final Thread hook;
    private Optional<Process> watchdog = Optional.empty();

    BuildGuard(ProcessFamily build, BuildOwner owner) {
        this.build = build;
        this.hook = new Thread(
                () -> {
                    // This comes first, so that the build counts as interrupted, and not as failed.
                    owner.stop();
                    build.end();
                },
                "end the build");
    }

    void start() throws IOException, InterruptedException {
        String target = (build.isLeader() ? "-" : "") + build.root().pid();
        // shell: the script is constant, and its argument is a number
        watchdog = Optional.of(ProcessFamily.start(new ProcessBuilder("/bin/sh", "-c", WATCHDOG, target))
                .root());
        try {
            Runtime.getRuntime().addShutdownHook(hook);
        } catch (IllegalStateException e) {
            throw new InterruptedException("Glomers is ending");
        }
    }

    /** A successful build may leave processes too, and they would disturb the tests. */
    @Override
    public void close() {
        build.end();
        watchdog.ifPresent(process -> process.destroyForcibly().onExit().join());
        try {
            boolean unused = Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // The JVM is already shutting down.
        }
    }
}
