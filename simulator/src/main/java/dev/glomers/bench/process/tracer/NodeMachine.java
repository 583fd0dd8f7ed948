package dev.glomers.bench.process.tracer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.glomers.bench.process.os.TemporaryDirectory;
import dev.glomers.bench.process.tracer.NetworkAccess.Namespace;
import dev.glomers.bench.process.tracer.NetworkAccess.Policy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The machine that the tracer shows a node: its network, its host name and its directories. docs/machine.md
 * describes it. Create one for each life of the node.
 *
 * <p>Even a node that uses no sockets gets one. Servers look at their interfaces, their host name and {@code /tmp}
 * before they bind a port, so the machine has to exist from the first instruction.
 */
final class NodeMachine {
    /** The tracer mounts the directories of the option {@code -g} here. */
    private static final Path GIVEN_DIRECTORIES = Path.of("/run/glomers");

    private static final Path HOSTS_OF_THIS_MACHINE = Path.of("/etc/hosts");
    private static final int MAX_HOST_NAME_LENGTH = 64;
    private static final String HOSTS = "hosts";
    private static final String UNIX_SOCKETS = "unix-sockets";

    private final String id;
    private final String address;
    private final NetworkAccess network;
    private final TemporaryDirectory temporary;
    private final List<Path> given = new ArrayList<>();

    NodeMachine(String id, String address, NetworkAccess network, TemporaryDirectory temporary) {
        this.id = id;
        this.address = address;
        this.network = network;
        this.temporary = temporary;
    }

    /** Writes the test's part of {@code /etc/hosts}. Only nodes that are not isolated get this machine's lines. */
    static void writeHosts(TemporaryDirectory temporary, String hosts, NetworkAccess network) throws IOException {
        boolean addsOthers = network.policy() != Policy.REFUSE && Files.isReadable(HOSTS_OF_THIS_MACHINE);
        String others = addsOthers ? Files.readString(HOSTS_OF_THIS_MACHINE, ISO_8859_1) : "";
        Files.writeString(temporary.path().resolve(HOSTS), hosts + others, ISO_8859_1);
    }

    /** A node that uses this machine's network on purpose also has this machine's name. */
    private boolean isSealed() {
        return network.namespace() != Namespace.NONE;
    }

    /** A node's id may be longer than Linux allows for a host name, and may have other characters. */
    String hostName() {
        String name = id.replaceAll("[^A-Za-z0-9_.-]", "-");
        return name.substring(0, Math.min(name.length(), MAX_HOST_NAME_LENGTH));
    }

    boolean hasOwnDirectories() {
        return hasOwnDirectories(network);
    }

    static boolean hasOwnDirectories(NetworkAccess network) {
        return network.namespace() != Namespace.NONE
                && !network.allowsHostSockets()
                && NamespaceSupport.ofThisMachine().hasMounts();
    }

    /**
     * Makes the parent directory of a file visible to the node under this name, and returns the node's path of the
     * file. That path does not depend on where the file is. Call this before {@link #tracerFlags}.
     */
    Path give(Path file, String name) throws IOException {
        Path linked = temporary.shortened(file, name);
        given.add(temporary.path().resolve(name));
        return hasOwnDirectories() ? GIVEN_DIRECTORIES.resolve(temporary.path().relativize(linked)) : linked;
    }

    /** Makes a directory visible to the node under its own name. Call this before {@link #tracerFlags}. */
    void giveDirectory(Path directory) {
        given.add(directory);
    }

    /** Where the tracer keeps the node's {@code /tmp}, or its changes to an image. */
    Path directory() throws IOException {
        return temporary.path().resolve("machine-" + address);
    }

    /** The node's {@code TMPDIR}. */
    Path temporaryDirectory() throws IOException {
        return hasOwnDirectories() ? Path.of("/tmp") : temporary.path();
    }

    /** @param storage as {@link #give} has returned it */
    List<String> tracerFlags(Path storage) throws IOException {
        List<String> flags = new ArrayList<>(network.tracerFlags());
        Collections.addAll(flags, "-f", temporary.path().resolve(HOSTS).toString());
        Collections.addAll(flags, "-u", temporary.path().resolve(UNIX_SOCKETS).toString());
        if (isSealed()) {
            Collections.addAll(flags, "-H", hostName(), "-o", storage.toString());
        }
        if (hasOwnDirectories()) {
            Collections.addAll(flags, "-m", directory().toString());
            given.forEach(directory -> Collections.addAll(flags, "-g", directory.toString()));
        }
        return flags;
    }
}
