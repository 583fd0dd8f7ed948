package dev.glomers.bench.process.tracer;

import java.util.List;

/** The tracer's way to isolate a node on the real clock: the node cannot open sockets. It needs neither ptrace nor namespaces. */
public final class SocketFilter {
    private static final String FLAG = "--without-sockets";

    private static final class Tried {
        static final boolean WORKS =
                TracerProgram.ours().problemWith(List.of(FLAG)).isEmpty();
    }

    private SocketFilter() {}

    /** False without the tracer's program, and where the kernel has no seccomp. */
    public static boolean isAvailable() {
        return Tried.WORKS;
    }

    /** The words that go before a node's command. */
    public static List<String> prefix() {
        return List.of(TracerProgram.ours().file().toString(), FLAG);
    }
}
