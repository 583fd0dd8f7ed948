package dev.glomers.bench.session.divergence;

import java.util.Optional;

/**
 * One line of a record of syscalls, which {@code tracer/RECORDS.md} describes. All texts are printable ASCII.
 *
 * @param timeNanos the virtual time on the node's clock
 * @param thread the virtual id of the thread
 * @param call the name of the syscall with its arguments, including the data that it writes
 * @param result the return value, followed by the data that the call has read
 */
public record RecordedCall(long timeNanos, int thread, String program, String threadName, String call, String result) {
    private static final int FIELDS = 6;

    /** Returns empty if the line is incomplete, as the last line of a tracer that was killed can be. */
    static Optional<RecordedCall> parse(String line) {
        String[] fields = line.split("\t", -1);
        if (fields.length != FIELDS || !fields[0].matches("[0-9]{1,18}") || !fields[1].matches("[0-9]{1,9}")) {
            return Optional.empty();
        }
        return Optional.of(new RecordedCall(
                Long.parseLong(fields[0]), Integer.parseInt(fields[1]), fields[2], fields[3], fields[4], fields[5]));
    }

    /** Whether the same thread made the same call at the same time, whatever the results were. */
    boolean isSameCall(RecordedCall other) {
        return isSameMoment(other) && call.equals(other.call);
    }

    boolean isSameMoment(RecordedCall other) {
        return timeNanos == other.timeNanos
                && thread == other.thread
                && program.equals(other.program)
                && threadName.equals(other.threadName);
    }
}
