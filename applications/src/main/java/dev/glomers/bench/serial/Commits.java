package dev.glomers.bench.serial;

import dev.glomers.bench.nemesis.point.Point;
import dev.glomers.bench.nemesis.point.Points;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds the statements that make a request's writes visible: each COMMIT after a write, and each write outside of a
 * transaction. A request that is held there has made its decision, while another one still reads the old data.
 */
final class Commits {
    private Commits() {}

    /** Writes to a table that the request has not read come last. Most of them only add to a log. */
    static List<Point> among(List<Points.Passage> passages) {
        List<Point> likely = new ArrayList<>();
        List<Point> blind = new ArrayList<>();
        Set<String> tablesRead = new TreeSet<>();
        for (Points.Passage passage : Footprint.statements(passages)) {
            switch (passage.statement().access()) {
                case READ -> tablesRead.add(tableOf(passage));
                case COMMIT -> likely.add(passage.point());
                case WRITE -> {
                    boolean isLikely = passage.statement().isHttp() || tablesRead.contains(tableOf(passage));
                    (isLikely ? likely : blind).add(passage.point());
                }
                default -> {}
            }
        }
        return Stream.concat(likely.stream(), blind.stream()).toList();
    }

    /** The shape without its verb. */
    private static String tableOf(Points.Passage passage) {
        return passage.point().shape().replaceFirst("^\\S*", "");
    }
}
