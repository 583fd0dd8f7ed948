package dev.glomers.runner.archive.query;

import dev.glomers.bench.support.TimeWithUnit;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import org.sqlite.Collation;

/** Orders the values of a node's argument, which keep their spelling: {@code 20ms}, {@code 100ms}, {@code 1s}, and then other texts. */
final class TimeCollation extends Collation {
    static final String NAME = "times";

    private TimeCollation() {}

    static void addTo(Connection connection) throws SQLException {
        create(connection, NAME, new TimeCollation());
    }

    @Override
    protected int xCompare(String one, String other) {
        Optional<Duration> first = TimeWithUnit.parse(one);
        Optional<Duration> second = TimeWithUnit.parse(other);
        if (first.isPresent() && second.isPresent()) {
            return first.get().compareTo(second.get());
        }
        return first.isEmpty() && second.isEmpty()
                ? one.compareTo(other)
                : Boolean.compare(first.isEmpty(), second.isEmpty());
    }
}
