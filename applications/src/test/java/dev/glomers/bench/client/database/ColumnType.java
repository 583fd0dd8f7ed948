package dev.glomers.bench.client.database;

import static dev.glomers.bench.client.database.Requests.sql;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.client.sql.SqlDialect;
import dev.glomers.wire.Json;
import java.util.List;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/**
 * A table with different values of one type, and NULL.
 *
 * @param condition compares the column {@code v} with {@code %s}
 * @param isKeptInJson whether a value also names its row after it has been the result of an op
 */
record ColumnType(
        SqlDialect dialect, String table, String type, List<String> literals, String condition, boolean isKeptInJson) {
    private static final String ROW_ONLY = "only $row";

    /**
     * Reads lines such as {@code int | 1 | 2}. After the type, {@code where CONDITION} can replace the equality, and
     * {@code only $row} says that a value of the workload cannot name the row.
     */
    static List<ColumnType> of(SqlDialect dialect, String lines) {
        List<String> all = lines.lines().toList();
        return IntStream.range(0, all.size())
                .mapToObj(i -> of(dialect, "type_" + i, List.of(all.get(i).split(" \\| ", -1))))
                .toList();
    }

    private static ColumnType of(SqlDialect dialect, String table, List<String> cells) {
        String[] head = cells.get(0).replace(", " + ROW_ONLY, "").split(" where ", 2);
        String condition = head.length > 1 ? head[1] : "v = %s";
        boolean isKeptInJson = !cells.get(0).endsWith(ROW_ONLY);
        return new ColumnType(dialect, table, head[0], cells.subList(1, cells.size()), condition, isKeptInJson);
    }

    void create(RealDatabase database) {
        database.administer(sql(dialect, "CREATE TABLE " + table + " (k int, v " + type + " NULL)"));
        for (int k = 0; k <= literals.size(); k++) {
            String literal = k < literals.size() ? literals.get(k) : "NULL";
            database.administer(sql(dialect, "INSERT INTO " + table + " VALUES (" + k + ", " + literal + ")"));
        }
    }

    Requests.Request readAll() {
        return sql(dialect, "SELECT v FROM " + table + " ORDER BY k");
    }

    /** The values are those of the driver, differ from each other, and each names its own row. */
    void assertFaithful(TestClient client, JsonNode ofDriver) {
        JsonNode rows = RealDatabase.throughHistory(TestClient.value(client.call(readAll())));
        RealDatabase.assertSameValue(ofDriver, rows);
        assertEquals(literals.size() + 1, rows.valueStream().distinct().count(), () -> type + ": " + rows);
        String find = "SELECT k FROM " + table + " WHERE " + condition;
        for (int k = 0; k < literals.size(); k++) {
            String expected = "[{\"k\":" + k + "}]";
            String which = type + " " + literals.get(k);
            var byRow = sql(dialect, "SELECT v FROM " + table + " WHERE k = " + k, find.formatted("$row.v"));
            assertEquals(expected, Json.text(TestClient.value(client.call(byRow))), which + " as $row.v");
            if (isKeptInJson) {
                var byValue =
                        sql(dialect, find.formatted("?")).with(rows.path(k).path("v"));
                assertEquals(expected, Json.text(TestClient.value(client.call(byValue))), which + " as a value");
            }
        }
    }

    static void assertAllFaithful(RealDatabase database, List<ColumnType> types) {
        JsonNode answers =
                database.drive(types.stream().map(ColumnType::readAll).toList());
        try (TestClient client = database.client()) {
            assertAll(IntStream.range(0, types.size())
                    .mapToObj(i -> () ->
                            types.get(i).assertFaithful(client, answers.path(i).path("value"))));
        }
    }
}
