package dev.glomers.bench.process.tracer;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.bench.sim.DiskEvent.Kind;
import dev.glomers.bench.sim.DiskMoment;
import dev.glomers.bench.sim.FileCall;
import dev.glomers.bench.sim.NodeDisk;
import java.net.URLDecoder;
import java.util.Optional;

/** The part of the {@link TracerProtocol} for the disk. A fault has the same text in a command and in an option. */
final class DiskProtocol {
    /** A life that begins with this can be held before a change of a file. */
    static final String WATCH_CHANGES = "watch-changes";

    static final String IGNORE_SYNCS = "ignore-syncs";

    private DiskProtocol() {}

    static String watch(DiskMoment moment) {
        return moment instanceof DiskMoment.Change change
                ? "hold-change " + change.number() + " " + (change.skipsWrites() ? 1 : 0)
                : "watch-sync";
    }

    static String powerFailure(NodeDisk.Loss loss) {
        String files = globs("keep=", loss.keptFiles()) + globs("lose=", loss.lostFiles());
        if (loss.seed() == 0 && !loss.tears()) {
            return files + "power-failure";
        }
        return files + (loss.tears() ? "power-failure-torn " : "power-failure ") + loss.seed();
    }

    private static String globs(String key, String globs) {
        return globs.isEmpty() ? "" : key + globs.replace(' ', '?') + " ";
    }

    static String errors(NodeDisk.Errors errors) {
        return (errors.skipsLog() ? "disk-errors-beside-log " : "disk-errors ") + errors.writePercent() + " "
                + errors.syncPercent();
    }

    static String syncDelay(long nanos) {
        return "disk-slow " + nanos;
    }

    /** Parses an event, given as its first word and the rest of its line. */
    static DiskReport parse(String word, String text) {
        String[] words = text.split(" ", -1);
        String path = words[words.length - 1];
        return switch (word) {
            case "lost" ->
                new DiskReport.Lost(
                        loss(words[0], words[1]), decoded(path), Long.parseLong(words[2]), !words[0].equals("mapped"));
            case "powered-off" -> new DiskReport.PoweredOff();
            case "syncing", "syncs" ->
                new DiskReport.Syncing(Long.parseLong(words[0]), decoded(path), word.equals("syncing"));
            case "calls", "asks" -> new DiskReport.Calls(call(words, 0), word.equals("asks"));
            case "torn" -> new DiskReport.Torn(call(words, 0));
            case "held" ->
                new DiskReport.Held(call(words, 0), words.length > 3 ? Optional.of(call(words, 3)) : Optional.empty());
            case "failed" ->
                new DiskReport.Failed(words[0].equals("sync") ? Kind.FAILED_SYNC : Kind.FAILED_WRITE, decoded(path));
            case "elsewhere" -> new DiskReport.Elsewhere(decoded(path), words[0].equals("synced"));
            default -> throw new IllegalArgumentException("unknown event");
        };
    }

    private static DiskReport.Call call(String[] words, int first) {
        FileCall kind = FileCall.of(words[first]).orElseThrow(() -> new IllegalArgumentException("unknown call"));
        return new DiskReport.Call(kind, Long.parseLong(words[first + 1]), decoded(words[first + 2]));
    }

    private static Kind loss(String change, String state) {
        return switch (change) {
            case "write", "mapped" -> state.equals("failed") ? Kind.DROPPED_WRITE : Kind.LOST_WRITE;
            case "torn" -> state.equals("failed") ? Kind.DROPPED_WRITE : Kind.TORN_WRITE;
            case "resize" -> Kind.LOST_RESIZE;
            case "create", "mkdir", "link" -> Kind.LOST_CREATION;
            case "rename" -> Kind.LOST_RENAME;
            case "remove" -> Kind.LOST_DELETION;
            default -> throw new IllegalArgumentException("unknown kind of change");
        };
    }

    /** Control characters stay visible, since the path is shown to the user. */
    private static String decoded(String path) {
        return path.indexOf('%') < 0
                ? path
                : URLDecoder.decode(path.replace("+", "%2B"), UTF_8).replaceAll("\\p{Cntrl}", "?");
    }
}
