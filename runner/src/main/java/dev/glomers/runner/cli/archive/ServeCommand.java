package dev.glomers.runner.cli.archive;

import dev.glomers.runner.cli.common.ArchiveCommand;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.report.serve.ArchiveServer;
import dev.glomers.runner.support.UserError;
import java.io.IOException;
import java.net.BindException;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "serve", description = """
                Browse the archive on a local web server.

                The server shows reports, histories, logs, and the progress of running commands. It listens only on
                this machine, changes nothing, and runs until you press Ctrl-C. The address that it prints has a random
                token, without which other users of the machine cannot read anything.
                """)
public final class ServeCommand extends ArchiveCommand {
    /** The port of {@code lein run serve} and {@code maelstrom serve}. */
    private static final int USUAL_PORT = 8080;

    private static final int LAST_USUAL_PORT = 8099;
    private static final int HIGHEST_PORT = 65_535;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "Listen on this port. With 0, choose any free port. Default: 8080, or the next free"
                    + " port up to 8099.")
    private @Nullable Integer port;

    @Override
    protected ExitCode run() throws InterruptedException {
        try (ArchiveServer server = start()) {
            out().println(archive.folder() + " is at " + server.address() + " until you press Ctrl-C.");
            new CountDownLatch(1).await();
        }
        return ExitCode.MET;
    }

    private ArchiveServer start() {
        boolean isPort = port == null || port >= 0 && port <= HIGHEST_PORT;
        UserError.require(isPort, "--port", port, "a number from 0 to " + HIGHEST_PORT);
        int last = port == null ? LAST_USUAL_PORT : port;
        for (int candidate = port == null ? USUAL_PORT : port; candidate <= last; candidate++) {
            try {
                return new ArchiveServer(archive.open(), candidate);
            } catch (BindException e) {
                // Another program uses this port, or it needs root.
            } catch (IOException e) {
                throw UserError.ofMachine("serve: can't listen on this machine: " + e.getMessage());
            }
        }
        throw port == null
                ? UserError.badValue("--port", "no free port from " + USUAL_PORT + " to " + last, "one; try --port 0")
                : UserError.badValue(
                        "--port",
                        port + ", which is in use or not allowed",
                        "a free port; without --port, glomers finds one");
    }
}
