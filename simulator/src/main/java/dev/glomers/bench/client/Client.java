package dev.glomers.bench.client;

import dev.glomers.bench.sim.ClientSockets;
import dev.glomers.bench.sim.Connector;
import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.support.Seed;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One client of a test. It joins the network with its first request, and its owner must close it. */
public final class Client {
    /** The ports below these are left to HTTP, which may need one for each request. */
    private static final int FIRST_PORT = 60_000;

    private static final int PORTS = 5_000;

    private final String id;
    private final String session;
    private final Clients test;
    private final List<Runnable> closers = new ArrayList<>();
    private @Nullable RpcClient messages;
    private @Nullable ClientSockets machine;
    private @Nullable Connector sockets;

    Client(String id, String session, Clients test) {
        this.id = id;
        this.session = session;
        this.test = test;
    }

    /** The client's id on the simulated network, such as {@code c7}. */
    public String id() {
        return id;
    }

    /** Clients with the same session share their cookies, like two tabs of a browser. */
    public String session() {
        return session;
    }

    /** What the wall clocks of nodes show when the test begins. */
    public Instant startDate() {
        return test.date;
    }

    public EventLoop loop() {
        return test.loop;
    }

    /** How long the client waits at most for a server that turns a request away for now. */
    public Duration patience() {
        return test.patience;
    }

    /** False in a saved test from a release whose clients took each response as it came. */
    public boolean mayRetry() {
        return !test.patience.isZero();
    }

    /** Runs a task after a pause, unless the client is closed by then. */
    public void after(Duration pause, Runnable task) {
        onClose(test.loop.schedule(pause.toNanos(), task)::cancel);
    }

    /** Begins to watch for crashes of the nodes that are running now. */
    public CrashWatch watchCrashes() {
        return new CrashWatch(test.watched);
    }

    public ServiceNodes services() {
        return test.services;
    }

    /** For the random bytes of a protocol, such as a nonce. */
    public Seed seed() {
        return test.seed.fork(id);
    }

    /** Writes a line to the log of the test, which {@code glomers logs} shows. */
    public void log(String line) {
        test.log.accept(line);
    }

    /** Sends Maelstrom's messages. */
    public RpcClient messages() {
        if (messages == null) {
            messages = new RpcClient(id, test.loop, test.network);
        }
        return messages;
    }

    public boolean usesMessages() {
        return messages != null;
    }

    /** Opens TCP connections. */
    public Connector sockets() {
        if (sockets == null) {
            sockets = machine().fromPorts(FIRST_PORT, PORTS);
        }
        return sockets;
    }

    public ClientSockets machine() {
        if (machine == null) {
            machine = new ClientSockets(test.network.connections(), id);
        }
        return machine;
    }

    /** Runs a task when the client is closed, before it leaves the network. */
    public void onClose(Runnable task) {
        closers.add(task);
    }

    public void close() {
        closers.forEach(Runnable::run);
        if (messages != null) {
            messages.close();
        }
        if (machine != null) {
            machine.close();
        }
    }
}
