package dev.glomers.bench.support;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The machine on which this process starts nodes. On Linux, it is the one on which the user types. A Mac and the container that
 * gives its nodes virtual time are two machines, with different systems, Javas, directories and commands.
 *
 * @param system the name of the operating system, such as {@code Linux} or {@code macOS}
 * @param processor as Java names it, such as {@code amd64} or {@code aarch64}
 * @param java the version of the Java that runs this process
 * @param exchange only in the container of a Mac: a directory that the Mac sees at the same path, and deletes
 */
public record NodeHost(String system, String processor, int java, Optional<Path> exchange) {
    public static final String LINUX = "Linux";
    public static final String MACOS = "macOS";

    /** In the container of a Mac, this property names the {@link #exchange}. */
    private static final String EXCHANGE_PROPERTY = "glomers.host-commands";

    public static NodeHost here() {
        String name = System.getProperty("os.name");
        return new NodeHost(
                name.startsWith("Mac") ? MACOS : name,
                System.getProperty("os.arch"),
                Runtime.version().feature(),
                Optional.ofNullable(System.getProperty(EXCHANGE_PROPERTY)).map(Path::of));
    }

    /** The option with which a Mac starts the JVM in its container. */
    public static String optionOfContainer(Path exchange) {
        return "-D" + EXCHANGE_PROPERTY + "=" + exchange;
    }

    /** Whether nodes get virtual time only in a container, which is another machine. */
    public boolean needsContainer() {
        return system.equals(MACOS);
    }

    /** Whether this is that container. Builds and git then still run on the Mac. */
    public boolean isContainerOfMac() {
        return exchange.isPresent();
    }

    /** Whether advice has to name commands that work on macOS. */
    public boolean isUserOnMac() {
        return needsContainer() || isContainerOfMac();
    }

    /** The flags that run a node with the programs of the user's own machine, and not with those of an image. */
    public String flagsWithoutContainer() {
        return "--engine simulator" + (isUserOnMac() ? " --clock real" : "");
    }

    /** The processor of this machine's containers, as Docker and Go name it. */
    public String platformOfContainers() {
        return processor.equals("aarch64") ? "arm64" : "amd64";
    }

    /** Whether each container engine can mount this path. Of a Mac, Colima shares only the home directory by default. */
    public boolean shares(Path path) {
        return !needsContainer() || path.toAbsolutePath().startsWith(System.getProperty("user.home"));
    }
}
