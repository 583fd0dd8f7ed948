package dev.glomers.bench.sim;

import java.util.Arrays;
import java.util.Optional;

/**
 * A version of how the simulator's faults, disks, clocks and network behave. A stored failure depends on that behaviour, so
 * plans and scenarios state their version. A change that would make stored failures pass needs a new constant here, and
 * a sentence in options.txt.
 */
public enum FaultModel {
    /** The model of releases up to 1.3. */
    V1(1),
    /** Writes take time, TCP data in flight survives a power failure, and faults have more outcomes. */
    V2(2),
    /**
     * HTTP clients log in again, wait out rate limits and slow starts, and try the host name localhost. The nemesis's
     * kills tear a write after any of its pages.
     */
    V3(3),
    /**
     * Nodes that speak Maelstrom's protocol start one after the other, and their messages have an id and arrive up to a
     * millisecond early, all as on Maelstrom. The first kill comes after some work, and only kills between work count as
     * tested.
     */
    V4(4),
    /**
     * Such nodes see what they would on Maelstrom: its JSON, its writes to stdin, its order of one sender's messages, its
     * pause after init, and its seq-kv and lww-kv. Their threads can lose the processor when they print.
     */
    V5(5),
    /**
     * Such nodes see several processors, and their threads can also lose the processor when they log. Runtimes get the
     * settings that they need for virtual time.
     */
    V6(6);

    /** The model of new tests. */
    public static final FaultModel LATEST = V6;

    private final int version;

    FaultModel(int version) {
        this.version = version;
    }

    /** The value of the option {@code fault-model}. */
    public String label() {
        return Integer.toString(version);
    }

    public int version() {
        return version;
    }

    public boolean isAtLeast(FaultModel other) {
        return version >= other.version;
    }

    public static Optional<FaultModel> of(String label) {
        return Arrays.stream(values())
                .filter(model -> model.label().equals(label))
                .findFirst();
    }
}
