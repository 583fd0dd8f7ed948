package dev.glomers.bench.process.os;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The JVM that owns a process or container: {@code pid+start@host}. Another JVM knows an orphan by it, even if the id
 * was reused.
 */
public final class ProcessOwner {
    /** The label of a container that has its owner. */
    public static final String LABEL = "glomers.owner";

    private static final String HOST = findHost();
    private static final Pattern FORM = Pattern.compile("(\\d{1,18})\\+(\\d{1,18})@(.*)");

    private ProcessOwner() {}

    /** The name of this JVM. It contains no spaces. */
    public static String self() {
        long pid = ProcessHandle.current().pid();
        return pid + "+" + start(pid).orElse(0) + "@" + HOST;
    }

    /** Whether the owner ran on this machine and has ended. An owner on another machine may still run. */
    public static boolean isGone(String owner) {
        Matcher form = FORM.matcher(owner);
        if (!form.matches() || !form.group(3).equals(HOST)) {
            return false;
        }
        OptionalLong start = start(Long.parseLong(form.group(1)));
        return start.isEmpty() || start.getAsLong() != Long.parseLong(form.group(2));
    }

    /** Whether a file belongs to the user who runs this JVM. Root could also remove the files of others. */
    static boolean isOfThisUser(Path file) throws IOException {
        long owner = ((Number) Files.getAttribute(file, "unix:uid", LinkOption.NOFOLLOW_LINKS)).longValue();
        // In a container, a user may have no name. Only Linux has /proc, and its files belong to their process's user.
        Path self = Path.of("/proc/self");
        return Files.exists(self)
                ? owner == ((Number) Files.getAttribute(self, "unix:uid")).longValue()
                : Files.getOwner(file, LinkOption.NOFOLLOW_LINKS).getName().equals(System.getProperty("user.name"));
    }

    /**
     * When a process began: in ticks, which no change of the clock affects, or without /proc in ms of the clock. Empty
     * if it is gone.
     */
    private static OptionalLong start(long pid) {
        Optional<ProcessHandle> handle = ProcessHandle.of(pid).filter(ProcessHandle::isAlive);
        if (handle.isEmpty()) {
            return OptionalLong.empty();
        }
        Optional<ProcessEntry> entry = ProcessEntry.read(pid);
        if (entry.isPresent()) {
            return entry.get().isZombie()
                    ? OptionalLong.empty()
                    : OptionalLong.of(entry.get().startTicks());
        }
        return OptionalLong.of(
                handle.get().info().startInstant().map(Instant::toEpochMilli).orElse(0L));
    }

    /** Names the machine and the namespace of process ids, since containers may share a daemon. */
    private static String findHost() {
        try {
            return machine() + "/" + Files.readSymbolicLink(Path.of("/proc/self/ns/pid"));
        } catch (IOException e) {
            return machine();
        }
    }

    public static String machine() {
        Path ofLinux = Path.of("/proc/sys/kernel/hostname");
        try {
            return Files.exists(ofLinux)
                    ? Files.readString(ofLinux).strip()
                    : InetAddress.getLocalHost().getHostName();
        } catch (IOException e) {
            return "localhost";
        }
    }
}
