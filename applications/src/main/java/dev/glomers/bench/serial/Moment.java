package dev.glomers.bench.serial;

import dev.glomers.bench.nemesis.point.Point;
import java.util.concurrent.TimeUnit;

/** When the first request of a round meets the second one, the reads, or a crash. */
sealed interface Moment {
    String name();

    /** A node reaches a point, and is held there. */
    record At(Point point) implements Moment {
        @Override
        public String name() {
            return point.toString();
        }
    }

    /** Some time has passed since the request was sent. This reaches into work that needs no messages, such as a sync. */
    record After(long nanos) implements Moment {
        @Override
        public String name() {
            return TimeUnit.NANOSECONDS.toMicros(nanos) + " µs after the start";
        }
    }

    /** Both requests are in their sockets before the server reads either. An event loop then interleaves them step by step. */
    record Together() implements Moment {
        @Override
        public String name() {
            return "the start";
        }
    }

    /** The response has arrived, but a job may still have to run. */
    record Responded() implements Moment {
        @Override
        public String name() {
            return "the response";
        }
    }
}
