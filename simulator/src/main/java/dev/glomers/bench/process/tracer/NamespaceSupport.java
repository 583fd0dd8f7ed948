package dev.glomers.bench.process.tracer;

import dev.glomers.bench.process.os.TemporaryDirectory;
import dev.glomers.bench.process.tracer.NetworkAccess.Namespace;
import dev.glomers.bench.process.tracer.NetworkAccess.Policy;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The namespaces that this machine allows a node.
 *
 * @param best the best network namespace
 * @param hasMounts whether a node can have a mount namespace, for its own {@code /tmp} and {@code /run}
 * @param problem what is missing, and the fix, in the tracer's words; empty if nothing is missing
 */
public record NamespaceSupport(Namespace best, boolean hasMounts, String problem) {
    private static final class Tried {
        static final NamespaceSupport SUPPORT = find();
    }

    private static NamespaceSupport find() {
        // The result is kept, so an interrupt of the first test that asks must not decide it.
        return CompletableFuture.supplyAsync(() -> of(TracerProgram.ours())).join();
    }

    /** Tries the namespaces at the first call. */
    public static NamespaceSupport ofThisMachine() {
        return Tried.SUPPORT;
    }

    /** Lets this tracer start a program in each kind of namespace. Where all are allowed, one start is enough. */
    public static NamespaceSupport of(TracerProgram tracer) {
        try (TemporaryDirectory temporary = new TemporaryDirectory()) {
            String directory = temporary.path().toString();
            List<String> mounts = List.of("-H", "n0", "-m", directory, "-g", directory);
            Optional<String> problem = problemOf(tracer, Namespace.CONNECTED, mounts);
            if (problem.isEmpty()) {
                return new NamespaceSupport(Namespace.CONNECTED, true, "");
            }
            Optional<String> ofNetwork = problemOf(tracer, Namespace.CONNECTED, List.of());
            if (ofNetwork.isEmpty()) {
                return new NamespaceSupport(Namespace.CONNECTED, false, problem.get());
            }
            boolean hasLoopback =
                    problemOf(tracer, Namespace.LOOPBACK, List.of()).isEmpty();
            Namespace best = hasLoopback ? Namespace.LOOPBACK : Namespace.FORBIDDEN;
            return new NamespaceSupport(best, problemOf(tracer, best, mounts).isEmpty(), ofNetwork.get());
        } catch (IOException e) {
            return new NamespaceSupport(Namespace.FORBIDDEN, false, "Cannot create " + e.getMessage());
        }
    }

    private static Optional<String> problemOf(TracerProgram tracer, Namespace namespace, List<String> moreFlags) {
        List<String> flags = new ArrayList<>(List.of("-a", "198.18.0.1"));
        flags.addAll(new NetworkAccess(namespace, Policy.REFUSE).tracerFlags());
        flags.addAll(moreFlags);
        return tracer.problemWith(flags);
    }
}
