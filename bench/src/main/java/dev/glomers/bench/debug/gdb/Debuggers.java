package dev.glomers.bench.debug.gdb;

import dev.glomers.bench.debug.DebugException;
import dev.glomers.bench.debug.Investigation;
import dev.glomers.bench.process.inspection.StoppedProcess;
import dev.glomers.bench.process.os.TemporaryDirectory;
import dev.glomers.bench.process.program.SearchPath;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Connects a debugger to a process of an investigation. Each method returns when that debugger has finished, and the
 * system then stands where the debugger has left it.
 */
public final class Debuggers {
    private static final int POLL_MILLIS = 50;

    /** Executes what the user writes after gdb's command {@code monitor}, and returns the output. */
    public interface Monitor {
        String execute(String command) throws InterruptedException;
    }

    private final DebuggedProcess process;
    private final Monitor monitor;

    /** @param which names a process of the node, as {@link Investigation#process} takes it */
    public Debuggers(Investigation investigation, String nodeId, String which, Monitor monitor) throws IOException {
        this.process = new DebuggedProcess(investigation, nodeId, investigation.process(nodeId, which));
        this.monitor = monitor;
    }

    /** Runs gdb with these further arguments, on this JVM's terminal. */
    public void runGdb(List<String> arguments) throws IOException, InterruptedException {
        Path gdb = find("gdb", "Install it, as with: sudo apt-get install gdb");
        StoppedProcess state = process.state();
        try (TemporaryDirectory directory = new TemporaryDirectory();
                ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            Path socket = privateDirectoryIn(directory).resolve("gdb");
            listener.bind(UnixDomainSocketAddress.of(socket));
            List<String> command = new ArrayList<>(List.of(gdb.toString(), "-q"));
            if (state.hasFilesOfHost()) {
                Collections.addAll(command, "-iex", "set sysroot /", "-se", state.executable());
            }
            Collections.addAll(command, "-ex", "target remote " + socket);
            command.addAll(arguments);
            Process debugger = new ProcessBuilder(command).inheritIO().start();
            try {
                serve(listener, debugger::isAlive);
                debugger.waitFor();
            } finally {
                end(debugger);
            }
        }
    }

    /**
     * Runs Delve with these further arguments. Delve speaks the remote protocol only to a server that it starts itself,
     * and for which it chooses a port on loopback. So it finds a script under that server's name, which passes the port on.
     */
    public void runDelve(List<String> arguments) throws IOException, InterruptedException {
        Path delve = find("dlv", "Install Delve, as with: sudo apt-get install delve");
        StoppedProcess state = process.state();
        try (TemporaryDirectory temporary = new TemporaryDirectory();
                ServerSocketChannel listener = ServerSocketChannel.open()) {
            Path directory = privateDirectoryIn(temporary);
            Path portFile = directory.resolve("port");
            Files.writeString(directory.resolve("lldb-server"), """
                    #!/bin/sh
                    for port; do :; done
                    echo "${port##*:}" >"${0%/*}/new" && mv "${0%/*}/new" "${0%/*}/port"
                    while [ -e "$0" ]; do sleep 0.2; done
                    """).toFile().setExecutable(true);
            String executable = state.hasFilesOfHost()
                    ? state.executable()
                    : state.procFile("exe").toString();
            List<String> command = new ArrayList<>(
                    List.of(delve.toString(), "--backend=lldb", "attach", Integer.toString(state.pid()), executable));
            command.addAll(arguments);
            ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
            builder.environment().merge("PATH", directory.toString(), (others, ours) -> ours + ":" + others);
            Process debugger = builder.start();
            try {
                while (!Files.exists(portFile)) {
                    if (debugger.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                        throw new DebugException(
                                "Delve has exited with the code " + debugger.exitValue() + " before it attached.");
                    }
                }
                bindToLoopback(
                        listener, Integer.parseInt(Files.readString(portFile).strip()));
                serve(listener, debugger::isAlive);
                debugger.waitFor();
            } finally {
                end(debugger);
            }
        }
    }

    /**
     * Waits for one debugger of this user on loopback, such as that of an editor.
     *
     * @param port 0 for any free one
     * @param onListening gets the address
     */
    public void listen(int port, Consumer<String> onListening) throws IOException, InterruptedException {
        try (ServerSocketChannel listener = ServerSocketChannel.open()) {
            bindToLoopback(listener, port);
            onListening.accept("127.0.0.1:" + listener.socket().getLocalPort());
            serve(listener, () -> true);
        }
    }

    private static Path find(String program, String advice) {
        return SearchPath.ours()
                .find(program)
                .orElseThrow(() -> new DebugException(program + " is not in the PATH. " + advice));
    }

    private static Path privateDirectoryIn(TemporaryDirectory temporary) throws IOException {
        return Files.createDirectory(
                temporary.path().resolve("debug"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    private static void bindToLoopback(ServerSocketChannel listener, int port) throws IOException {
        try {
            listener.bind(new InetSocketAddress("127.0.0.1", port));
        } catch (BindException e) {
            throw new DebugException("The port " + port + " of 127.0.0.1 cannot be used: " + e.getMessage() + ".");
        }
    }

    private void serve(ServerSocketChannel listener, BooleanSupplier mayConnect)
            throws IOException, InterruptedException {
        listener.configureBlocking(false);
        SocketChannel accepted = acceptOwnUser(listener);
        while (accepted == null) {
            if (!mayConnect.getAsBoolean()) {
                throw new DebugException("The debugger has exited before it attached.");
            }
            Thread.sleep(POLL_MILLIS);
            accepted = acceptOwnUser(listener);
        }
        listener.close();
        try (GdbConnection connection = new GdbConnection(accepted)) {
            if (accepted.supportedOptions().contains(StandardSocketOptions.TCP_NODELAY)) {
                accepted.setOption(StandardSocketOptions.TCP_NODELAY, true);
            }
            new GdbServer(connection, process, monitor).serve();
        } catch (ClosedByInterruptException e) {
            throw new InterruptedException();
        } catch (IOException e) {
            // A debugger that exits may reset its connection, which ends the debugging as a detach does.
        }
        process.detach();
    }

    /** Returns null if nobody has connected, or another user. A Unix socket is protected by its directory. */
    private static @Nullable SocketChannel acceptOwnUser(ServerSocketChannel listener) throws IOException {
        SocketChannel accepted = listener.accept();
        if (accepted != null
                && listener.getLocalAddress() instanceof InetSocketAddress
                && !LoopbackPeer.isTrusted(accepted)) {
            accepted.close();
            return null;
        }
        return accepted;
    }

    /** A debugger restores the terminal if it has the time. */
    private static void end(Process debugger) {
        debugger.destroy();
        debugger.onExit()
                .completeOnTimeout(debugger, 2, TimeUnit.SECONDS)
                .join()
                .destroyForcibly();
    }
}
