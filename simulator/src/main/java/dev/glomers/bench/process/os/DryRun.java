package dev.glomers.bench.process.os;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Marks work that must change nothing, such as reading an experiment only to show or check it. Whatever would build,
 * unpack or remove something on the way asks {@link #isActive} first.
 */
public final class DryRun {
    /** A thread that the work starts inherits the flag, and may outlive the work. So the flag is cleared at the end. */
    private static final InheritableThreadLocal<AtomicBoolean> ACTIVE = new InheritableThreadLocal<>();

    private DryRun() {}

    public static <T> T during(Supplier<T> work) {
        if (isActive()) {
            return work.get();
        }
        AtomicBoolean active = new AtomicBoolean(true);
        ACTIVE.set(active);
        try {
            return work.get();
        } finally {
            active.set(false);
            ACTIVE.remove();
        }
    }

    public static boolean isActive() {
        AtomicBoolean active = ACTIVE.get();
        return active != null && active.get();
    }
}
