package dev.glomers.runner.run.identity;

import dev.glomers.bench.process.cache.UsedFiles.Use;
import dev.glomers.bench.process.os.OwnedDirectories;
import dev.glomers.bench.process.program.ProgramSources;
import dev.glomers.runner.archive.IfReadable;
import dev.glomers.runner.support.SystemFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * Chooses the times of modification on which a result depends. Runtimes ask for the status of all code that they load, and each
 * build gives that code new times, so not every time that a node has seen can count. These do:
 *
 * <ul>
 *   <li>the time of each examined file, unless the nodes have loaded it as code, or it is on a JVM's class path;
 *   <li>the order of times among rivals, of which the nodes have examined one and then left it unused. Rivals have the same
 *       directory or the same name, as in {@code ls -t target/*.jar} and {@code [ debug/node -nt release/node ]}.
 * </ul>
 *
 * <p>Each clone of a project has its own times, so shards from two clones compare only the order.
 */
final class ObservedTimes {
    /** Each rival is compared with so many of the next newer ones. That fixes the order of any number of them. */
    private static final int COMPARED_RIVALS = 8;

    /** Files of the same name are rivals only if they are at most so many levels below a common directory. */
    private static final int MAX_LEVELS = 3;

    /** Virtual machines from one image share their names, and containers share their kernel. */
    private static final String MACHINE = kernelSetting("hostname") + kernelSetting("random/boot_id");

    private static final int COPY_NAME_LENGTH = 12;

    private final SortedMap<Path, FileTime> examined = new TreeMap<>();
    private final SortedSet<Path> unused = new TreeSet<>();

    /** @param uses by paths without links */
    ObservedTimes(NavigableMap<Path, Set<Use>> uses) {
        uses.forEach((path, how) -> {
            if (how.contains(Use.EXAMINED) && !SystemFiles.include(path)) {
                IfReadable.get(() -> Files.getLastModifiedTime(path)).ifPresent(time -> examined.put(path, time));
            }
        });
        for (Path path : examined.keySet()) {
            Path below = uses.ceilingKey(path.resolve(" "));
            boolean isEntered = below != null && below.startsWith(path);
            if (!isEntered && !uses.getOrDefault(path, Set.of()).contains(Use.READ)) {
                unused.add(path);
            }
        }
    }

    List<Aspect> aspects() {
        List<Aspect> aspects = new ArrayList<>();
        Map<List<Object>, List<Path>> rivals = new LinkedHashMap<>();
        for (Path path : examined.keySet()) {
            boolean isFile = Files.isRegularFile(path);
            // Each checkout of a revision has new times.
            if (isFile && !isLoadedAsCode(path) && !OwnedDirectories.contain(path)) {
                aspects.add(new Aspect(path, Aspect.Kind.TIME, List.of(nameOfCopy(path))));
            }
            rivals.computeIfAbsent(List.of(isFile, path.resolveSibling("")), first -> new ArrayList<>())
                    .add(path);
            if (isFile) {
                rivals.computeIfAbsent(List.of(String.valueOf(path.getFileName())), first -> new ArrayList<>())
                        .add(path);
            }
        }
        rivals.values().forEach(group -> addOrder(group, aspects));
        return aspects;
    }

    private static String nameOfCopy(Path file) {
        Path directory = file.resolveSibling("");
        Object place = IfReadable.get(() -> new TreeMap<>(Files.readAttributes(directory, "unix:dev,ino")));
        return DigestUtils.sha256Hex(MACHINE + directory + place).substring(0, COPY_NAME_LENGTH);
    }

    private static String kernelSetting(String name) {
        return IfReadable.get(() -> Files.readString(Path.of("/proc/sys/kernel", name)))
                .orElse("");
    }

    /** A JVM examines its whole class path, but opens a jar only when it needs a class. */
    private boolean isLoadedAsCode(Path file) {
        if (unused.contains(file)) {
            return file.toString().endsWith(".jar");
        }
        return ProgramSources.isCode(file)
                || Files.isExecutable(file)
                || file.toString().matches(".*/(target/classes|build/resources)/.*");
    }

    private void addOrder(List<Path> rivals, List<Aspect> aspects) {
        if (rivals.stream().noneMatch(unused::contains)) {
            return;
        }
        List<Path> byTime =
                rivals.stream().sorted(Comparator.comparing(examined::get)).toList();
        for (int i = 0; i < byTime.size(); i++) {
            for (int j = i + 1; j < byTime.size() && j <= i + COMPARED_RIVALS; j++) {
                Path older = byTime.get(i);
                Path newer = byTime.get(j);
                boolean isUnused = unused.contains(older) || unused.contains(newer);
                if ((isUnused || byTime.size() > COMPARED_RIVALS) && areNear(older, newer)) {
                    aspects.add(older.compareTo(newer) < 0 ? orderOf(older, newer) : orderOf(newer, older));
                }
            }
        }
    }

    private static boolean areNear(Path one, Path other) {
        Path common = one;
        while (!other.startsWith(common)) {
            common = common.resolveSibling("");
        }
        int levels = Math.max(one.getNameCount(), other.getNameCount()) - common.getNameCount();
        // What only shares a directory such as /tmp or /home does not move together.
        return levels <= MAX_LEVELS && (common.getNameCount() > 1 || levels == 1 && common.getNameCount() == 1);
    }

    /** Git writes the files of a clone in the order of their paths, often within one tick. So the first one is never newer. */
    private static Aspect orderOf(Path first, Path second) {
        String relative = first.resolveSibling("").relativize(second).toString();
        return new Aspect(first, Aspect.Kind.ORDER, List.of(relative));
    }
}
