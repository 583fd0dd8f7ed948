package dev.glomers.bench.process.cache;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.bench.process.tracer.Monitoring;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The paths of this machine that programs outside of images have used. No description names all of a program's inputs, so
 * the tracer lists them, as tracer/SEALED.md describes.
 */
public final class UsedFiles {
    /** How a program has used a path. */
    public enum Use {
        /** It was opened for reading or executed, or it was missing then. */
        READ('r'),
        /** The program has asked for its status, which has its time of modification. */
        EXAMINED('s'),
        /** The program has only learned whether it exists, or where a link leads. */
        LOOKED_UP('a'),
        /** It existed at one of those three uses. */
        FOUND('f'),
        LISTED('l'),
        /** Python has listed the directory in the way in which it looks for modules. */
        LISTED_FOR_IMPORTS('i'),
        /** It was opened in a way that shows neither its earlier content nor whether it existed. */
        LOGGED_TO('o'),
        /** The directory was made. */
        MADE('m'),
        /** It was changed in any other way. */
        WRITTEN('w');

        private final char letter;

        Use(char letter) {
            this.letter = letter;
        }
    }

    /** Python derives the files of this directory from others, and writes them whenever it can. */
    public static final String DERIVED = "__pycache__";

    private static final String SEPARATOR = "\0";

    /** The tracer has made the paths of a node that begin with this text. */
    private static final String OF_TRACER = "/run/.";

    private final SortedMap<Path, Set<Use>> uses = new TreeMap<>();
    private boolean isComplete = true;
    private boolean dependsOnChance;

    /** Adds the list that tracers have written, if there is one. */
    public void addFrom(Path list) throws IOException {
        addFrom(list, Optional::of);
    }

    /** @param onHost where this machine has a path that the programs have seen; empty if it does not belong in the list */
    public void addFrom(Path list, Function<Path, Optional<Path>> onHost) throws IOException {
        String text = Files.exists(list) ? new String(Files.readAllBytes(list), UTF_8) : "";
        // All nodes of a test append nearly the same entries.
        for (String entry : new LinkedHashSet<>(List.of(text.split(SEPARATOR, -1)))) {
            if (entry.isEmpty() || entry.contains(DERIVED) && entry.charAt(0) != Use.READ.letter) {
                continue;
            }
            if (entry.equals(Monitoring.CHANCE)) {
                noteChance();
                continue;
            }
            Optional<Use> use = Stream.of(Use.values())
                    .filter(each -> each.letter == entry.charAt(0))
                    .findFirst();
            Optional<Path> path = pathOf(withHostName(entry.substring(1)));
            if (use.isEmpty() || path.isEmpty()) {
                noteGap();
            } else if (!path.get().toString().startsWith(OF_TRACER)) {
                onHost.apply(path.get()).ifPresent(file -> add(file, use.get()));
            }
        }
    }

    /** A node finds the host's temporary directories under other names. */
    private static String withHostName(String path) {
        return path.startsWith(OF_TRACER)
                ? path.replaceFirst("^/run/[.]host-tmp/", "/tmp/").replaceFirst("^/run/[.]host-var-tmp/", "/var/tmp/")
                : path;
    }

    public void add(Path path, Use use) {
        // A node has its own temporary directories.
        boolean isOwn = path.toString().matches("(/var)?/(tmp|run)");
        uses.computeIfAbsent(path, first -> EnumSet.noneOf(Use.class)).add(isOwn ? Use.READ : use);
    }

    /** Records that programs have used files which nobody has listed. */
    public void noteGap() {
        isComplete = false;
    }

    /** Records that the real clock, the free memory or another program may have decided the result, and not only these files. */
    public void noteChance() {
        dependsOnChance = true;
    }

    public boolean dependsOnChance() {
        return dependsOnChance;
    }

    public boolean isComplete() {
        return isComplete;
    }

    /** The paths are absolute, and may have {@code ..} behind a link. */
    public SortedMap<Path, Set<Use>> all() {
        return Collections.unmodifiableSortedMap(uses);
    }

    /** Empty for a name that Java has decoded wrongly, or cannot express. */
    private static Optional<Path> pathOf(String name) {
        try {
            return name.startsWith("/") && name.indexOf('\uFFFD') < 0 ? Optional.of(Path.of(name)) : Optional.empty();
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }

    /** Whether the content of a file may be newer than what a program has seen that began at this time. */
    public static boolean hasChangedSince(Path path, Instant start) {
        try {
            return Files.isRegularFile(path)
                    && !((FileTime) Files.getAttribute(path, "unix:ctime"))
                            .toInstant()
                            .isBefore(start);
        } catch (IOException e) {
            return true;
        }
    }
}
