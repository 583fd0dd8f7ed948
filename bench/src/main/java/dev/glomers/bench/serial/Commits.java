package dev.glomers.bench.serial;

import dev.glomers.bench.nemesis.Point;
import dev.glomers.bench.nemesis.Points;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the statements that make a request's writes visible: each COMMIT after a write, and each write outside of a
 * transaction. A request that is held there has made its decision, while another one still reads the old data.
 */
final class Commits {
    private static final Pattern BEGIN = Pattern.compile("(?i)^(BEGIN|START TRANSACTION)\\b");
    private static final Pattern COMMIT = Pattern.compile("(?i)(^|; ?)COMMIT;?$");
    private static final Pattern ROLLBACK = Pattern.compile("(?i)^ROLLBACK;?$");

    private Commits() {}

    /** Writes to a table that the request has not read come last. Most of them only add to a log. */
    static List<Point> among(List<Points.Passage> passages) {
        List<Point> likely = new ArrayList<>();
        List<Point> blind = new ArrayList<>();
        Set<String> inTransaction = new TreeSet<>();
        Set<String> withWrites = new TreeSet<>();
        Set<String> tablesRead = new TreeSet<>();
        for (Points.Passage passage : Footprint.statements(passages)) {
            String text = passage.statement().text();
            String connection = passage.connection();
            boolean begins = BEGIN.matcher(text).find();
            boolean commits = COMMIT.matcher(text).find();
            if (begins) {
                inTransaction.add(connection);
            }
            if (commits || ROLLBACK.matcher(text).find()) {
                boolean isEmpty = inTransaction.contains(connection) && !withWrites.contains(connection) && !begins;
                if (commits && !isEmpty) {
                    likely.add(passage.point());
                }
                inTransaction.remove(connection);
                withWrites.remove(connection);
            } else if (!passage.statement().mayWrite()) {
                tablesRead.add(tableOf(passage));
            } else if (inTransaction.contains(connection)) {
                withWrites.add(connection);
            } else {
                boolean isLikely = passage.statement().isHttp() || tablesRead.contains(tableOf(passage));
                (isLikely ? likely : blind).add(passage.point());
            }
        }
        return Stream.concat(likely.stream(), blind.stream()).toList();
    }

    /** The shape without its verb. */
    private static String tableOf(Points.Passage passage) {
        return passage.point().shape().replaceFirst("^\\S*", "");
    }
}
