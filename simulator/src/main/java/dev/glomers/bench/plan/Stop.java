package dev.glomers.bench.plan;

import dev.glomers.bench.support.json.Key;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;

/**
 * How a node is stopped gracefully, as by docker stop.
 *
 * @param signal the name or the number of the signal that its main process gets
 * @param gracePeriod how long the node may then take to exit, before it is killed
 * @param hasInitProcess whether an init process passes the signal on. Otherwise, the main process of an image is process
 *     1, which ignores a signal for which it has no handler
 */
public record Stop(
        @Key(absent = "SIGTERM") String signal,
        @Key(absent = "10000") Duration gracePeriod,
        boolean hasInitProcess) {
    public static final String EXPECTED_SIGNAL = "a signal such as SIGTERM, QUIT or 2, other than SIGSTOP";

    /** Linux's signals on x86-64 and arm64, beginning with number 1. */
    private static final List<String> NAMES = List.of(
            ("HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM STKFLT CHLD CONT STOP TSTP TTIN TTOU"
                            + " URG XCPU XFSZ VTALRM PROF WINCH IO PWR SYS")
                    .split(" ", -1));

    private static final int SIGSTOP = 19;
    private static final int SIGRTMIN = 34;
    private static final int SIGRTMAX = 64;

    public static final Stop DEFAULT = new Stop("SIGTERM", Duration.ofSeconds(10), false);

    public Stop {
        if (numberOf(signal).isEmpty()) {
            throw new IllegalArgumentException("Expected " + EXPECTED_SIGNAL + ", but found \"" + signal + "\".");
        }
    }

    public int signalNumber() {
        return numberOf(signal).orElseThrow();
    }

    /** Reads the forms that Docker accepts. Empty if the text names no signal that could end a process gracefully. */
    public static OptionalInt numberOf(String signal) {
        String name = signal.toUpperCase(Locale.ROOT).replaceFirst("^SIG", "");
        int number = NAMES.indexOf(name) + 1;
        if (signal.matches("[0-9]{1,2}")) {
            number = Integer.parseInt(signal);
        } else if (name.matches("RTMIN(\\+[0-9]{1,2})?|RTMAX(-[0-9]{1,2})?")) {
            String offset = name.substring("RTMIN".length());
            number = (name.startsWith("RTMIN") ? SIGRTMIN : SIGRTMAX)
                    + (offset.isEmpty() ? 0 : Integer.parseInt(offset));
        }
        return number < 1 || number > SIGRTMAX || number == SIGSTOP ? OptionalInt.empty() : OptionalInt.of(number);
    }
}
