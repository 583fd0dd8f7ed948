package dev.glomers.bench.client.sql;

import dev.glomers.bench.client.database.DatabaseConnection;
import dev.glomers.bench.client.database.TextValues;
import dev.glomers.wire.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/** A result set, to which a session adds the rows as they arrive. */
final class SqlRows {
    private final DatabaseConnection connection;
    private final BiFunction<Column, byte[], JsonNode> conversion;
    private final ArrayNode rows = Json.array();

    /** By unique names, in the order of the columns. All values are NULL until there is a row. */
    private final Map<String, SqlValue.OfColumn> firstRow = new LinkedHashMap<>();

    /** The numbers are those of the protocol. Only MySQL has the last three. */
    record Column(String name, int type, int characterSet, long width, int flags) {
        Column(String name, int type) {
            this(name, type, 0, 0, 0);
        }
    }

    SqlRows(DatabaseConnection connection, List<Column> columns, BiFunction<Column, byte[], JsonNode> conversion) {
        this.connection = connection;
        this.conversion = conversion;
        for (Column column : columns) {
            String name = column.name;
            // Columns without an alias can have the same name.
            while (firstRow.containsKey(name)) {
                name += "_" + (firstRow.size() + 1);
            }
            firstRow.put(name, new SqlValue.OfColumn(column, null));
        }
    }

    int width() {
        return firstRow.size();
    }

    /** @param values returns the value of the next column, which is null for NULL */
    void add(Supplier<byte @Nullable []> values) {
        // PostgreSQL allows rows without columns.
        connection.countValues(firstRow.isEmpty() ? 1 : 0);
        ObjectNode row = rows.addObject();
        for (Map.Entry<String, SqlValue.OfColumn> first : firstRow.entrySet()) {
            Column column = first.getValue().column();
            byte[] bytes = values.get();
            connection.countValues(bytes == null ? 1 : TextValues.maxValuesIn(bytes));
            row.set(first.getKey(), bytes == null ? NullNode.instance : conversion.apply(column, bytes));
            if (rows.size() == 1) {
                first.setValue(new SqlValue.OfColumn(column, bytes));
            }
        }
    }

    /** A list with an object for each row. */
    JsonNode json() {
        return rows;
    }

    /** Empty if there is no such column. */
    Optional<SqlValue> ofFirstRow(String column) {
        return Optional.ofNullable(firstRow.get(column));
    }
}
