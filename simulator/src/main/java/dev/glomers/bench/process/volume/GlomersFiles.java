package dev.glomers.bench.process.volume;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.glomers.bench.process.image.ContainerFiles;
import dev.glomers.bench.process.os.OwnedDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Recognizes the directories that Glomers writes, because a mount of a whole project often contains them. */
public final class GlomersFiles {
    private static final Pattern TIME = Pattern.compile("\\d{8}T\\d{6}.*");

    /** A run lies at {@code results/EXPERIMENT/TIME}, and a test at {@code store/WORKLOAD/TIME}. */
    private static final int MAX_DEPTH = 3;

    private GlomersFiles() {}

    public static boolean areIn(Path directory) {
        return OwnedDirectories.isOwned(directory)
                || directory.equals(ContainerFiles.cacheOfUser())
                || hasOnlyResults(directory, MAX_DEPTH);
    }

    private static boolean hasOnlyResults(Path directory, int depth) {
        if (TIME.matcher(String.valueOf(directory.getFileName())).matches()) {
            return List.of("run.json", "hunt.json", "plan.json", "node-logs").stream()
                    .anyMatch(name -> Files.exists(directory.resolve(name)));
        }
        try {
            List<Path> children = depth == 0 ? List.of() : FileTree.children(directory);
            boolean hasResults = false;
            for (Path child : children) {
                if (Files.isDirectory(child, NOFOLLOW_LINKS) && hasOnlyResults(child, depth - 1)) {
                    hasResults = true;
                } else if (!isBesideResults(child)) {
                    return false;
                }
            }
            return hasResults;
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean isBesideResults(Path file) {
        String name = String.valueOf(file.getFileName());
        return name.startsWith(".")
                || TIME.matcher(name).matches()
                || List.of("index.html", "latest", "current").contains(name);
    }
}
