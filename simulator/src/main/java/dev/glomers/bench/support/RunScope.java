package dev.glomers.bench.support;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Owns what the tests of one run share, such as what was read from the user's files. So all tests of a run see the same,
 * the next run sees an edit, and runs in one JVM do not affect each other.
 *
 * <p>A run is a command, or a round of {@code watch}. A thread belongs to the run that has created it. All other threads
 * form one run, so the tests that use the Java API in one JVM build each image only once.
 */
public final class RunScope {
    private static final RunScope OUTERMOST = new RunScope();

    private static final ThreadLocal<RunScope> CURRENT = new InheritableThreadLocal<>() {
        @Override
        protected RunScope initialValue() {
            return OUTERMOST;
        }
    };

    private final Map<Key<?>, Object> values = new LinkedHashMap<>();

    private RunScope() {}

    /** What a run does. */
    public interface Work<T, E extends Exception> {
        T get() throws E;
    }

    /** Does the work as a new run, which knows nothing of the caller's. */
    public static <T, E extends Exception> T call(Work<T, E> work) throws E {
        RunScope outer = CURRENT.get();
        CURRENT.set(new RunScope());
        try {
            return work.get();
        } finally {
            CURRENT.set(outer);
        }
    }

    /** The same as {@link #call}, for work without a result. */
    public static void run(Runnable work) {
        call(() -> {
            work.run();
            return true;
        });
    }

    /** A key for a thread-safe map. */
    public static <K extends Comparable<K>, V> Key<Map<K, V>> map() {
        return new Key<>(() -> Collections.synchronizedMap(new TreeMap<>()));
    }

    /** A key for a thread-safe set. */
    public static Key<Set<String>> set() {
        return new Key<>(() -> Collections.synchronizedSet(new TreeSet<>()));
    }

    @SuppressWarnings("unchecked") // Only the key itself creates its value.
    private synchronized <T> T valueOf(Key<T> key) {
        return (T) values.computeIfAbsent(key, missing -> key.initial.get());
    }

    /** Names a value of which each run has its own. A key has no state, so it can be a constant. */
    public static final class Key<T> {
        private final Supplier<T> initial;

        public Key(Supplier<T> initial) {
            this.initial = initial;
        }

        /** The value in the run of the calling thread. */
        public T current() {
            return CURRENT.get().valueOf(this);
        }
    }
}
