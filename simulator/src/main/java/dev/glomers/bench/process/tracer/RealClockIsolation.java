package dev.glomers.bench.process.tracer;

import dev.glomers.checkers.text.Sentences;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * How the tracer's program isolates nodes that have no simulated machine: those on the real clock, and those of
 * Maelstrom. It needs no ptrace for that.
 */
public enum RealClockIsolation {
    /** The test has a network namespace with only a loopback interface. Its nodes cannot open Unix sockets. */
    LOOPBACK,
    /** The nodes cannot open any socket, because this machine forbids namespaces. */
    NO_SOCKETS,
    /** The user has set {@code network: host}, or the tracer's program is missing. */
    NONE;

    private static final class Tried {
        // The result is kept, so an interrupt of the first test that asks must not decide it.
        static final RealClockIsolation BEST =
                CompletableFuture.supplyAsync(RealClockIsolation::findBest).join();
    }

    private static RealClockIsolation findBest() {
        return Stream.of(LOOPBACK, NO_SOCKETS)
                .filter(each -> TracerProgram.ours().problemWith(each.flags()).isEmpty())
                .findFirst()
                .orElse(NONE);
    }

    /** The best isolation that this machine allows. The first call tries them. */
    public static RealClockIsolation best() {
        return Tried.BEST;
    }

    private List<String> flags() {
        return List.of(this == LOOPBACK ? "--new-network" : "--without-sockets");
    }

    /** The words before a command that isolate it together with its descendants. */
    public List<String> prefix() {
        return this == NONE
                ? List.of()
                : Stream.concat(Stream.of(TracerProgram.ours().file().toString()), flags().stream())
                        .toList();
    }

    /** What may explain why a test has failed. Nobody sees whether its nodes have tried to reach anything. */
    public Optional<Sentences> afterFailure() {
        String host = ", set network: host (--network host)";
        return switch (this) {
            case LOOPBACK ->
                Optional.of(Sentences.withHint(
                        "This test is isolated",
                        "if its nodes need a program outside the test, or Unix sockets" + host));
            case NO_SOCKETS ->
                Optional.of(Sentences.withHint(
                        "This test is isolated, and this machine forbids namespaces",
                        "if its nodes need sockets" + host));
            case NONE -> Optional.empty();
        };
    }
}
