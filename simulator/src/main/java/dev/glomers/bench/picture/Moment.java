package dev.glomers.bench.picture;

import java.util.List;

/** An event at a time, with its position among all events. At the same time, causes come before their effects. */
final class Moment {
    enum Kind {
        RECEIVED,
        LOGGED,
        COMPLETED,
        FAULT,
        INVOKED,
        SENT
    }

    /** The time of an event that did not happen, such as the arrival of a lost message. */
    static final Moment NEVER = new Moment(Long.MAX_VALUE, Kind.SENT, Moment.EVERYWHERE);

    /** The lane of faults, which affect all lanes. */
    static final int EVERYWHERE = -1;

    private final long timeNanos;
    private final Kind kind;
    private final int lane;
    private int index = -1;

    Moment(long timeNanos, Kind kind, int lane) {
        this.timeNanos = timeNanos;
        this.kind = kind;
        this.lane = lane;
    }

    static void number(List<Moment> all) {
        all.sort((a, b) ->
                a.timeNanos == b.timeNanos ? a.kind.compareTo(b.kind) : Long.compare(a.timeNanos, b.timeNanos));
        for (int index = 0; index < all.size(); index++) {
            all.get(index).index = index;
        }
    }

    long timeNanos() {
        return timeNanos;
    }

    Kind kind() {
        return kind;
    }

    int lane() {
        return lane;
    }

    /** The event's position, from 0; -1 for {@link #NEVER}, and before a call of {@link #number}. */
    int index() {
        return index;
    }
}
