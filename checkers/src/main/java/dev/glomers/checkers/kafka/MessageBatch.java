package dev.glomers.checkers.kafka;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The messages that an op sent to a log or polled from it, in order. */
final class MessageBatch {
    /** Stands for an unknown offset. */
    static final long UNKNOWN = Long.MIN_VALUE;

    final Log log;
    final List<Message> messages = new ArrayList<>(1);
    private long[] offsets = new long[1];

    MessageBatch(Log log) {
        this.log = log;
    }

    void add(long offset, @Nullable Object value) {
        if (messages.size() == offsets.length) {
            offsets = Arrays.copyOf(offsets, 2 * offsets.length);
        }
        offsets[messages.size()] = offset;
        messages.add(log.message(value));
    }

    @Nullable
    Message first() {
        return messages.isEmpty() ? null : messages.get(0);
    }

    @Nullable
    Message last() {
        return messages.isEmpty() ? null : messages.get(messages.size() - 1);
    }

    /** The offset of the message at this position, or {@link #UNKNOWN}. */
    long offset(int position) {
        return offsets[position];
    }

    /** The greatest offset, at least -1. */
    long greatestOffset() {
        return Math.max(-1, Arrays.stream(offsets, 0, messages.size()).max().orElse(-1));
    }

    /** Notes the known offsets in the log. Returns whether there is one. */
    boolean locate() {
        boolean isAnyKnown = false;
        for (int i = 0; i < messages.size(); i++) {
            if (offsets[i] != UNKNOWN) {
                log.see(offsets[i], messages.get(i));
                isAnyKnown = true;
            }
        }
        return isAnyKnown;
    }
}
