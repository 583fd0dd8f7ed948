package dev.glomers.bench.process.inspection;

/**
 * A line of {@code /proc/PID/maps}.
 *
 * @param permissions such as {@code r-xp}
 * @param path the file as the process sees it, a name such as {@code [stack]}, or empty
 */
public record MemoryMapping(long start, long end, String permissions, long fileOffset, String path) {
    static MemoryMapping parse(String line, String root) {
        String[] fields = line.split(" +", 6);
        String[] range = fields[0].split("-", 2);
        return new MemoryMapping(
                Long.parseUnsignedLong(range[0], 16),
                Long.parseUnsignedLong(range[1], 16),
                fields[1],
                Long.parseUnsignedLong(fields[2], 16),
                fields.length > 5 ? StoppedProcess.withoutRoot(fields[5], root) : "");
    }

    public boolean isFile() {
        return path.startsWith("/");
    }

    public boolean isReadable() {
        return permissions.charAt(0) == 'r';
    }

    public boolean isWritable() {
        return permissions.charAt(1) == 'w';
    }

    public boolean isExecutable() {
        return permissions.charAt(2) == 'x';
    }

    public boolean isShared() {
        return permissions.charAt(3) == 's';
    }
}
