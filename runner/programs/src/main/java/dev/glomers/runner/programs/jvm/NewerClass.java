package dev.glomers.runner.programs.jvm;

import dev.glomers.bench.support.NodeHost;
import java.util.Optional;

/**
 * A class that the user's JDK has compiled, and that the Java of a container cannot load.
 *
 * @param release the version of Java that it needs
 * @param container names the container, as a noun phrase
 * @param available the version that the container has
 */
public record NewerClass(int release, String container, int available) {
    /** Empty if the container can load it. */
    public static Optional<NewerClass> of(int release, String container, int available) {
        return Optional.of(new NewerClass(release, container, available)).filter(any -> release > available);
    }

    /** The same for the container in which tests run on macOS. Empty in any other process. */
    public static Optional<NewerClass> here(int release) {
        NodeHost machine = NodeHost.here();
        return of(release, "the container for virtual time", machine.java()).filter(any -> machine.isContainerOfMac());
    }

    public String found() {
        return "compiled for Java " + release + ", but " + container + " has Java " + available;
    }

    public String fix() {
        return "compile it with --release " + available
                + " (maven.compiler.release in Maven, options.release in Gradle), or run it on this machine with "
                + NodeHost.here().flagsWithoutContainer();
    }

    /** Why a test cannot start, with the fix. */
    public String refusal() {
        return "the node was " + found() + "; " + fix();
    }
}
