package dev.glomers.bench.sim;

import dev.glomers.bench.sim.DiskEvent.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Says what one op of the nemesis has done to the files of one node. The bench does not know which bytes hold which
 * data, so the words state all that happened, and blame no single change.
 */
public final class DiskWords {
    private static final int MAX_NAMED_LOSSES = 6;

    private DiskWords() {}

    /**
     * A clause such as {@code the write to wal/0001 was not synced when the power failed at 2.30 s}.
     *
     * @param events at least one event, all of the same node and op
     * @param faultNanos the time of that op
     */
    public static String clause(List<DiskEvent> events, long faultNanos) {
        String faultTime = Seconds.hundredths(faultNanos);
        List<String> parts = new ArrayList<>();
        List<DiskEvent> losses = new ArrayList<>();
        for (DiskEvent event : events) {
            String time = Seconds.hundredths(event.firstNanos());
            switch (event.kind()) {
                case FAILED_WRITE, FAILED_SYNC -> parts.add(event.subject() + " failed with an I/O error at " + time);
                case FLIPPED_BIT ->
                    parts.add(event.subject() + " was flipped in byte " + event.offset() + " at " + time);
                case TRUNCATED ->
                    parts.add(event.subject() + " was cut off after " + event.offset() + " bytes at " + time);
                case DROPPED_WRITE ->
                    parts.add(event.subject() + ", whose sync had failed, was lost when the power failed at "
                            + faultTime);
                case NEXT_CALL -> parts.add(event.node() + " was killed at " + faultTime + position(events));
                case LAST_CALL, TORN_CALL -> {
                    // The clause of the next call names this one too.
                }
                default -> losses.add(event);
            }
        }
        if (!losses.isEmpty()) {
            parts.add(unsynced(losses, faultTime));
        }
        return String.join(", and ", parts);
    }

    /**
     * Words such as {@code , after the truncation of a and before a write to a}, to follow the time of a kill. Empty if
     * these events do not say where the kill has struck.
     */
    public static String position(List<DiskEvent> events) {
        String after = first(events, Kind.LAST_CALL)
                .map(last -> "after " + last.subject() + " and ")
                .orElse("");
        String relation = first(events, Kind.TORN_CALL).isPresent() ? "in the middle of " : "before ";
        return first(events, Kind.NEXT_CALL)
                .map(next -> ", " + after + relation + next.subject())
                .orElse("");
    }

    private static Optional<DiskEvent> first(List<DiskEvent> events, Kind kind) {
        return events.stream().filter(event -> event.kind() == kind).findFirst();
    }

    private static String unsynced(List<DiskEvent> losses, String faultTime) {
        List<DiskEvent> visible =
                losses.stream().filter(loss -> !isMoot(loss, losses)).toList();
        List<DiskEvent> named = named(visible);
        List<String> subjects =
                new ArrayList<>(named.stream().map(DiskEvent::subject).toList());
        if (named.size() < visible.size()) {
            subjects.add("others");
        }
        String torn = named.stream()
                .filter(loss -> loss.kind() == Kind.TORN_WRITE)
                .map(DiskEvent::file)
                .collect(Collectors.joining(" and "));
        String data = subjects.size() == 1 ? "the data" : "the data for " + torn;
        return series(subjects) + (subjects.size() == 1 ? " was" : " were") + " not synced when the power failed at "
                + faultTime + (torn.isEmpty() ? "" : ", and only a part of " + data + " survived");
    }

    /** Undoing a deletion brings nothing back if the earlier change that made the name was undone as well. */
    private static boolean isMoot(DiskEvent loss, List<DiskEvent> all) {
        return loss.kind() == Kind.LOST_DELETION
                && all.stream()
                        .filter(other -> other.kind() == Kind.LOST_CREATION || other.kind() == Kind.LOST_RENAME)
                        .anyMatch(other -> other.file().equals(loss.file()) && other.firstNanos() <= loss.firstNanos());
    }

    /** Chooses among too many losses. Deletions are left out first, because undoing one only brings a file back. */
    private static List<DiskEvent> named(List<DiskEvent> losses) {
        List<DiskEvent> chosen = losses.stream()
                .sorted(Comparator.comparing((DiskEvent loss) -> loss.kind() == Kind.LOST_DELETION)
                        .thenComparingLong(loss -> -loss.lastNanos()))
                .limit(MAX_NAMED_LOSSES)
                .toList();
        return losses.stream().filter(chosen::contains).toList();
    }

    private static String series(List<String> items) {
        int last = items.size() - 1;
        return last == 0 ? items.get(0) : String.join(", ", items.subList(0, last)) + " and " + items.get(last);
    }
}
