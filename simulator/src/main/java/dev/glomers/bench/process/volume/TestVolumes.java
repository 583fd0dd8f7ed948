package dev.glomers.bench.process.volume;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.glomers.bench.process.image.ContainerFiles;
import dev.glomers.bench.process.os.TemporaryDirectory;
import dev.glomers.bench.process.volume.Mount.Backing;
import dev.glomers.checkers.text.Sentences;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * The volumes of all nodes of one test. It creates their directories before the first node that needs them starts, and
 * never changes a file of the user. tracer/IMAGES.md describes the options that it gives the tracers.
 */
public final class TestVolumes {
    /** The name of the directory with volumes, in a node's storage and in the test's temporary directory. */
    private static final String VOLUMES = "volumes";

    private static final String SHARED_TABLE = "shared-files";
    private static final String MAKE_READABLE =
            "let your user read it, for example with sudo chown -R $USER, or delete it if Docker has left it";

    private final Map<String, ImageNode> nodes = new LinkedHashMap<>();
    private final MountTable table;
    private final TemporaryDirectory temporary;

    /**
     * The directories of one node.
     *
     * @param ownStorage the node's path of its storage
     * @param machine where the tracer keeps the node's overlays
     */
    public record NodeDirectories(Path storage, Path ownStorage, Path machine) {}

    /** @param nodes in the order of their start, because the first image that has files for a volume fills it */
    public TestVolumes(List<ImageNode> nodes, TemporaryDirectory temporary) throws IOException {
        nodes.forEach(node -> this.nodes.put(node.id(), node));
        this.table = new MountTable(nodes);
        this.temporary = temporary;
    }

    /** The targets at which a node mounts a shared directory. */
    public List<String> sharedTargets(String node) {
        return nodes.containsKey(node)
                ? mounts(node, Backing.SHARED).stream().map(Mount::target).toList()
                : List.of();
    }

    private List<Mount> mounts(String node, Backing backing) {
        return table.mountsOf(node).stream()
                .filter(mount -> mount.backing() == backing)
                .toList();
    }

    /**
     * Creates what a node mounts, unless an earlier life has, and returns the tracer's options for its image.
     *
     * @param warn takes words that follow the node's name
     */
    public List<String> prepare(String node, NodeDirectories directories, Consumer<Sentences> warn) throws IOException {
        List<String> flags = new ArrayList<>(List.of("-I", imageOf(node).root().toString()));
        Path own = directories.storage().resolve(VOLUMES);
        Path shared = temporary.path().resolve(VOLUMES);
        createOwn(node, own);
        if (!sharedTargets(node).isEmpty()) {
            createShared(shared, warn);
            Collections.addAll(
                    flags, "-S", temporary.path().resolve(SHARED_TABLE).toString());
        }
        List<Mount> mounts = table.mountsOf(node);
        for (int i = 0; i < mounts.size(); i++) {
            Mount mount = mounts.get(i);
            String mode = switch (mount.backing()) {
                case STORAGE -> mount.isReadOnly() ? "own-ro" : "own";
                case SHARED -> mount.isReadOnly() ? "shared-ro" : "shared";
                case USER -> mount.isReadOnly() ? "ro" : "cow";
                case MEMORY -> "tmpfs";
            };
            Path source = switch (mount.backing()) {
                case STORAGE -> directories.ownStorage().resolve(VOLUMES).resolve(checkedSource(own, mount));
                case SHARED -> shared.resolve(checkedSource(shared, mount));
                case USER, MEMORY -> mount.source();
            };
            if (mount.backing() == Backing.USER) {
                prepareOverlay(mount, directories.machine().resolve("volume-" + i), warn);
            }
            Collections.addAll(flags, "-V", mode + ":" + mount.target() + ":" + source);
        }
        return flags;
    }

    private ContainerFiles imageOf(String node) throws IOException {
        return new ContainerFiles(Objects.requireNonNull(nodes.get(node), node).container());
    }

    private void createOwn(String node, Path own) throws IOException {
        List<Mount> missing = mounts(node, Backing.STORAGE).stream()
                .filter(mount -> !Files.exists(own.resolve(mount.source().getName(0)), NOFOLLOW_LINKS))
                .toList();
        for (Mount mount : missing) {
            fill(node, own, mount);
        }
    }

    /** Like Compose, this fills all volumes before any node uses one. */
    private void createShared(Path shared, Consumer<Sentences> warn) throws IOException {
        if (Files.exists(shared)) {
            return;
        }
        Files.createDirectory(shared);
        for (Map.Entry<Path, Path> copy : table.originals().entrySet()) {
            if (Files.exists(copy.getValue())) {
                readable(copy.getValue(), warn).copyTo(shared.resolve(copy.getKey()));
            }
        }
        for (String node : nodes.keySet()) {
            for (Mount mount : mounts(node, Backing.SHARED)) {
                if (!Files.exists(shared.resolve(mount.source()), NOFOLLOW_LINKS)) {
                    createDirectory(shared.resolve(mount.source()));
                }
                fill(node, shared, mount);
            }
        }
    }

    /** Creates a directory with its parents, and leaves none of them with a real time. */
    private static void createDirectory(Path directory) throws IOException {
        Path parent = directory.resolveSibling("");
        if (!Files.exists(parent, NOFOLLOW_LINKS)) {
            createDirectory(parent);
        }
        Files.setLastModifiedTime(Files.createDirectory(directory), ContainerFiles.FIXED_TIME);
        Files.setLastModifiedTime(parent, ContainerFiles.FIXED_TIME);
    }

    private void fill(String node, Path volumes, Mount mount) throws IOException {
        Path directory = volumes.resolve(checkedSource(volumes, mount));
        if (!mount.isFilled()
                || !Files.isDirectory(directory)
                || !FileTree.children(directory).isEmpty()) {
            return;
        }
        Path content = imageOf(node).resolve(mount.target());
        if (Files.isDirectory(content)) {
            // The tracer would give a file of a recent image another time than it does a day later.
            FileTree.of(content).copyTo(directory, time -> ContainerFiles.FIXED_TIME);
        }
    }

    /**
     * Creates the source of a mount if it is missing. A node may have put a link in its place, which must not lead to
     * the user's files.
     */
    private static Path checkedSource(Path volumes, Mount mount) throws IOException {
        Path source = volumes.resolve(mount.source());
        Path existing = source;
        while (!Files.exists(existing, NOFOLLOW_LINKS) && !existing.equals(volumes)) {
            existing = existing.resolveSibling("");
        }
        boolean staysInside = existing.equals(volumes)
                || (Files.exists(existing)
                        && existing.toRealPath()
                                .startsWith(volumes.toRealPath()
                                        .resolve(mount.source().getName(0))));
        if (!staysInside) {
            throw new IOException("The source of the mount at " + mount.target()
                    + " has become a symbolic link that leads out of its volume. Mount the whole volume instead.");
        }
        if (!Files.exists(source)) {
            Files.createDirectories(source);
        }
        return mount.source();
    }

    /**
     * An ordinary user's namespace lacks the ids of other users and groups, so an overlay could not copy their files when
     * a node changes them. They are therefore copied into its upper directory in advance.
     */
    private static void prepareOverlay(Mount mount, Path layer, Consumer<Sentences> warn) throws IOException {
        String ownIds = FileTree.ownIds();
        if (!Files.exists(mount.source())) {
            throw new IOException("The source of the mount at " + mount.target() + " is missing: " + mount.source());
        }
        requireReadable(mount.source());
        if (mount.isReadOnly()
                || ownIds.startsWith("0:")
                || !Files.isDirectory(mount.source())
                || Files.exists(layer)) {
            return;
        }
        readable(mount.source(), warn)
                .only(entry -> !entry.owner().equals(ownIds))
                .copyTo(Files.createDirectories(layer).resolve("upper"));
    }

    private static void requireReadable(Path source) throws IOException {
        if (!Files.isReadable(source) || (Files.isDirectory(source) && !Files.isExecutable(source))) {
            throw new IOException(
                    new Sentences("A service mounts " + source + ", which you may not read", MAKE_READABLE).text());
        }
    }

    private static FileTree readable(Path source, Consumer<Sentences> warn) throws IOException {
        requireReadable(source);
        FileTree tree = FileTree.ofUser(source);
        if (!tree.unreadable().isEmpty()) {
            int more = tree.unreadable().size() - 1;
            warn.accept(new Sentences(
                    "lacks a part of a mounted directory, because you may not read "
                            + tree.unreadable().get(0) + (more == 0 ? "" : " and " + more + " more"),
                    MAKE_READABLE));
        }
        return tree;
    }
}
