package dev.glomers.runner.run.imports;

import dev.glomers.checkers.history.StoreFile;
import dev.glomers.runner.support.UserError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The stores in a directory, a zip or a tar. Follows no links: {@code store/latest} is not a second test, and nothing
 * outside is read.
 */
public final class StoreSource {
    private static final int MAX_DEPTH = 12;
    private static final Pattern PACKED = Pattern.compile("(?i)\\.(tar|tgz|tbz2?|txz|tzst|zip|tar\\.(gz|bz2|xz|zst))$");

    private final Path root;
    /** The root in messages. It differs if the stores were unpacked from an archive. */
    private final Path shownRoot;

    private final List<FoundStore> stores = new ArrayList<>();
    private final List<String> leftOut = new ArrayList<>();

    /**
     * Looks for stores, and unpacks an archive into the scratch directory, which must exist until they are imported.
     */
    public StoreSource(Path named, Path scratch) {
        try {
            shownRoot = named.toRealPath();
        } catch (IOException e) {
            throw unusable(
                    named, "no such file or directory", "a store, a directory that contains stores, or an archive");
        }
        if (Files.isDirectory(shownRoot)) {
            root = shownRoot;
        } else {
            try {
                root = Files.createTempDirectory(scratch, "unpacked");
            } catch (IOException e) {
                throw new UncheckedIOException("temporary files can't be written: " + e.getMessage(), e);
            }
            StoreArchive.unpack(named, root).ifPresent(leftOut::add);
        }
        visit(root, 0);
        removeCopies();
    }

    static UserError unusable(Path named, String found, String expected) {
        return new UserError(named + ": found " + found + "\n    expected " + expected);
    }

    /** The default name of the experiment. */
    public String name() {
        Path home = stores.size() == 1 && stores.get(0).folder().equals(root)
                ? stores.get(0).home()
                : FoundStore.homeOf(shownRoot);
        return PACKED.matcher(Objects.toString(home.getFileName(), "imported")).replaceFirst("");
    }

    public List<FoundStore> stores() {
        return stores;
    }

    /** A reason for each skipped directory. */
    public List<String> leftOut() {
        return leftOut;
    }

    /** Copying or zipping a store often turns the links {@code latest} and {@code current} into copies of a test. */
    private void removeCopies() {
        List<FoundStore> renamed =
                stores.stream().filter(store -> store.start().isEmpty()).toList();
        stores.removeAll(renamed);
        for (FoundStore store : renamed) {
            if (stores.stream().noneMatch(store::isCopyOf)) {
                stores.add(store);
            }
        }
    }

    /** Adds the stores in a directory and its subfolders, in alphabetical order. */
    private void visit(Path directory, int depth) {
        Path shown = shownRoot.resolve(root.relativize(directory)).normalize();
        FoundStore store = new FoundStore(directory, shown);
        Optional<String> link = store.link();
        if (link.isPresent()) {
            leftOut.add(shown + ": its " + link.get() + " is a symbolic link, which is not followed");
        } else if (Files.exists(directory.resolve("run.json"))) {
            leftOut.add(shown + ": is a run of Glomers, which --results finds in its archive");
        } else if (FoundStore.FILES.stream()
                .anyMatch(file -> StoreFile.find(directory.resolve(file)).isPresent())) {
            stores.add(store);
        } else if (FoundStore.startOf(directory).isPresent()) {
            leftOut.add(shown + ": is empty: no " + String.join(", ", FoundStore.FILES));
        } else if (depth < MAX_DEPTH) {
            try (Stream<Path> entries = Files.list(directory)) {
                entries.filter(entry -> Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS))
                        .filter(entry -> !entry.getFileName().toString().startsWith("."))
                        // macOS adds this directory to archives.
                        .filter(entry -> !entry.endsWith("__MACOSX"))
                        .sorted()
                        .forEach(entry -> visit(entry, depth + 1));
            } catch (IOException e) {
                leftOut.add(shown + ": may not be read");
            }
        }
    }
}
