package dev.glomers.bench.nemesis.point;

import dev.glomers.checkers.text.Cut;
import dev.glomers.checkers.text.Secrets;
import java.util.regex.Pattern;

/** Reduces files and messages to the shapes of {@link Point}s, by leaving out the ids in which similar ones differ. */
public final class Shapes {
    private static final int MAX_LENGTH = 60;

    /** A word with a digit, a hexadecimal number without one, or the random letters of a temporary file. */
    private static final Pattern ID = Pattern.compile(
            "(?<=tmp)\\w{6,8}+(?!\\w)|(?<!\\p{Alnum})(?:\\p{Alpha}*+\\d\\p{Alnum}*+|\\p{XDigit}{4,}+(?!\\p{Alnum}))");

    private static final Pattern IDS = Pattern.compile("\\*[-_*]*\\*");

    /** Without these, a shape needs no escapes in a scenario, in {@code nemesis-script} or on a terminal. */
    private static final Pattern UNUSUAL = Pattern.compile("[^\\w ./*:-]+");

    /** Files whose loss harms nobody. Whether a runtime writes its caches also depends on earlier tests. */
    private static final Pattern SCRATCH =
            Pattern.compile("^/(dev|run|var/log|var/cache)/|__pycache__|hsperfdata|^/.*cache/|\\.pid$");

    private static final Pattern LOG = Pattern.compile("(^|/)LOG(\\.old.*)?$|\\p{Alpha}[^/]*\\.(log|out|err)$");

    private Shapes() {}

    static String withoutIds(String text) {
        String general = ID.matcher(Secrets.mask(text)).replaceAll("*");
        return plain(IDS.matcher(general).replaceAll("*"));
    }

    static String plain(String text) {
        return Cut.at(UNUSUAL.matcher(text).replaceAll("_"), MAX_LENGTH, "...").strip();
    }

    /** The name with that of its directory. Outside the storage directory, the rest depends on the machine. */
    public static String ofFile(String path) {
        int name = path.lastIndexOf('/');
        return path.startsWith("/")
                ? "..." + withoutIds(path.substring(name))
                : withoutIds(path.substring(path.lastIndexOf('/', name - 1) + 1));
    }

    public static boolean isOutsideStorage(String shape) {
        return shape.startsWith(".../");
    }

    /** A glob for the files of this shape, in which unusual characters are replaced, and whose end may be cut off. */
    public static String toGlob(String shape) {
        return shape.replace("...", "*").replace('_', '*');
    }

    public static boolean isScratch(String path) {
        return SCRATCH.matcher(path).find();
    }

    /** Whether a file is named like a log for people. A write-ahead log mostly has a number for a name. */
    static boolean isNamedLikeLog(String shape) {
        return LOG.matcher(shape).find();
    }

    static boolean isNamedLikeLock(String shape) {
        return shape.endsWith(".lock") || shape.endsWith("LOCK");
    }

    /** In an unknown protocol, only the size tells a heartbeat from an entry or a snapshot. */
    static String ofSize(int bytes) {
        return "under " + Math.max(16, 2 * Integer.highestOneBit(bytes)) + " bytes";
    }
}
