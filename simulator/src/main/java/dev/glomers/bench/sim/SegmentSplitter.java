package dev.glomers.bench.sim;

import dev.glomers.bench.support.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * Splits TCP data into two or three pieces, which its receiver gets one after the other. The cuts depend only on the
 * seed and on the data, so removing other traffic from a test does not move them.
 */
public final class SegmentSplitter {
    /** Length prefixes and delimiters are this close to the ends of a message, so one cut always falls there. */
    private static final int EDGE_BYTES = 4;

    private final Seed seed;

    public SegmentSplitter(Seed seed) {
        this.seed = seed;
    }

    List<Segment> split(Segment segment) {
        String bytes = segment.bytes();
        if (bytes.length() < 2) {
            return List.of(segment);
        }
        RandomGenerator random = seed.fork(Integer.toString(bytes.hashCode())).stream();
        int fromEdge = 1 + random.nextInt(Math.min(EDGE_BYTES, bytes.length() - 1));
        SortedSet<Integer> ends = new TreeSet<>();
        ends.add(random.nextBoolean() ? fromEdge : bytes.length() - fromEdge);
        ends.add(1 + random.nextInt(bytes.length() - 1));
        ends.add(bytes.length());
        List<Segment> pieces = new ArrayList<>();
        int begin = 0;
        for (int end : ends) {
            pieces.add(Segment.of(segment.from(), segment.to(), bytes.substring(begin, end)));
            begin = end;
        }
        return pieces;
    }
}
