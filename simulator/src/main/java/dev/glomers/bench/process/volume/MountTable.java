package dev.glomers.bench.process.volume;

import dev.glomers.bench.process.image.Volume;
import dev.glomers.bench.process.volume.Mount.Backing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides what each node of a test mounts. A directory is shared only if that makes a difference, because a node's own
 * volumes are on its simulated disk, and an overlay on the user's files needs no copy.
 */
final class MountTable {
    /** A bind mount of a node. Its source has no symbolic links, so that overlapping sources can be recognized. */
    private record Bind(ImageNode node, Volume.OfUser volume, Path source) {}

    private final List<ImageNode> nodes;
    private final List<Bind> binds = new ArrayList<>();
    private final Map<String, List<Mount>> mounts = new LinkedHashMap<>();
    private final Map<Path, Path> originals = new LinkedHashMap<>();

    MountTable(List<ImageNode> nodes) throws IOException {
        this.nodes = nodes;
        for (ImageNode node : nodes) {
            mounts.put(node.id(), new ArrayList<>());
            for (Volume volume : node.container().volumes()) {
                if (volume instanceof Volume.OfUser given) {
                    binds.add(new Bind(node, given, realPath(given.source())));
                } else if (volume instanceof Volume.Shared named) {
                    add(node, mountOf(named));
                } else if (volume instanceof Volume.Own own) {
                    add(node, new Mount(own.target(), Backing.STORAGE, Path.of(own.name()), false, true));
                } else {
                    add(node, new Mount(volume.target(), Backing.MEMORY, Path.of(""), false, false));
                }
            }
        }
        for (Bind bind : binds) {
            addBind(bind);
        }
        mounts.values().forEach(ofNode -> ofNode.sort(Comparator.comparing(Mount::target)));
    }

    /** A mount comes after those in which it lies. */
    List<Mount> mountsOf(String node) {
        return Collections.unmodifiableList(Objects.requireNonNull(mounts.get(node), node));
    }

    /** The shared directories that begin as a copy, by name, with the user's file or directory, which may be missing. */
    Map<Path, Path> originals() {
        return Collections.unmodifiableMap(originals);
    }

    private void add(ImageNode node, Mount mount) {
        Objects.requireNonNull(mounts.get(node.id())).add(mount);
    }

    private static Path realPath(Path path) throws IOException {
        Path parent = path.toAbsolutePath().getParent();
        return Files.exists(path) || parent == null
                ? path.toRealPath()
                : realPath(parent).resolve(path.getFileName());
    }

    private Mount mountOf(Volume.Shared volume) {
        List<ImageNode> users = nodes.stream()
                .filter(node -> usesOf(volume, node).findAny().isPresent())
                .toList();
        boolean isShared = users.size() > 1;
        String name = isShared
                ? "volume-" + volume.name()
                : Volume.Own.anonymous(usesOf(volume, users.get(0))
                                .findFirst()
                                .orElseThrow()
                                .target())
                        .name();
        return new Mount(
                volume.target(),
                isShared ? Backing.SHARED : Backing.STORAGE,
                Path.of(name, volume.subpath()),
                volume.isReadOnly(),
                !volume.startsEmpty());
    }

    private static Stream<Volume> usesOf(Volume.Shared volume, ImageNode node) {
        return node.container().volumes().stream()
                .filter(other ->
                        other instanceof Volume.Shared named && named.name().equals(volume.name()));
    }

    private void addBind(Bind bind) {
        String target = bind.volume().target();
        boolean isReadOnly = bind.volume().isReadOnly();
        Optional<Path> root = rootOf(bind.source());
        Optional<Path> copy = root.flatMap(original -> copyOf(original, bind.node()));
        if (copy.isPresent()) {
            Path source = copy.get().resolve(root.get().relativize(bind.source()));
            add(bind.node(), new Mount(target, Backing.SHARED, source, isReadOnly, false));
        } else if (bind.volume().isShared() && !Files.exists(bind.source())) {
            Path name = Path.of(Volume.Own.anonymous(target).name());
            add(bind.node(), new Mount(target, Backing.STORAGE, name, isReadOnly, false));
        } else {
            add(bind.node(), new Mount(target, Backing.USER, bind.source(), isReadOnly, false));
        }
        if (root.isEmpty()) {
            showCopiesIn(bind);
        }
    }

    /** A read-only mount of the user's directory has to show what nodes write to a part of it. */
    private void showCopiesIn(Bind outer) {
        List<Path> roots = binds.stream()
                .flatMap(bind -> rootOf(bind.source()).stream())
                .filter(root -> root.startsWith(outer.source()))
                .distinct()
                .toList();
        Path outerTarget = Path.of(outer.volume().target());
        for (Path root : roots) {
            Path target = outerTarget.resolve(outer.source().relativize(root));
            boolean isCovered = outer.node().container().volumes().stream()
                    .map(volume -> Path.of(volume.target()))
                    .anyMatch(other -> target.startsWith(other) && !outerTarget.startsWith(other));
            if (!isCovered) {
                copyOf(root, outer.node())
                        .ifPresent(copy ->
                                add(outer.node(), new Mount(target.toString(), Backing.SHARED, copy, true, false)));
            }
        }
    }

    /** Returns the outermost source that contains this one and can change. */
    private Optional<Path> rootOf(Path source) {
        return binds.stream()
                .filter(bind -> source.startsWith(bind.source()) && canChange(bind))
                .map(Bind::source)
                .min(Comparator.comparing(Path::getNameCount));
    }

    /** Docker creates a missing source, which also changes the directories that contain it. */
    private boolean canChange(Bind bind) {
        return !bind.volume().isReadOnly()
                || binds.stream()
                        .anyMatch(inner -> !inner.volume().isReadOnly()
                                && inner.source().startsWith(bind.source())
                                && !Files.exists(inner.source()));
    }

    /** Returns the name of the copy in which a node finds a root. Empty if no other mount has to show its changes. */
    private Optional<Path> copyOf(Path root, ImageNode node) {
        List<Bind> overlapping = binds.stream()
                .filter(bind -> bind.source().startsWith(root) || root.startsWith(bind.source()))
                .toList();
        boolean isOfAllNodes = overlapping.stream()
                .anyMatch(bind ->
                        bind.volume().isShared() || !bind.node().service().equals(node.service()));
        List<Bind> sharing = overlapping.stream()
                .filter(bind -> isOfAllNodes || bind.node().equals(node))
                .toList();
        if (sharing.size() < 2) {
            return Optional.empty();
        }
        Bind first = sharing.stream()
                .filter(bind -> bind.source().equals(root))
                .findFirst()
                .orElseThrow();
        Path name = Path.of("copy-" + binds.indexOf(first));
        originals.put(name, root);
        return Optional.of(name);
    }
}
