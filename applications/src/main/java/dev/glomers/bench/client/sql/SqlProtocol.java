package dev.glomers.bench.client.sql;

import dev.glomers.bench.client.Client;
import dev.glomers.bench.client.ClientProtocol;
import dev.glomers.bench.client.JsonEdn;
import dev.glomers.bench.client.Mistakes;
import dev.glomers.bench.client.RequestSource;
import dev.glomers.bench.client.Response;
import dev.glomers.bench.client.Transport;
import dev.glomers.bench.client.WorkloadValues;
import dev.glomers.bench.client.database.Database;
import dev.glomers.bench.client.database.DatabaseClient;
import dev.glomers.bench.client.database.DatabaseConnection;
import dev.glomers.bench.client.database.DatabaseRequest;
import dev.glomers.bench.client.database.DatabaseSession;
import dev.glomers.bench.client.template.Template;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.wire.Json;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/** Requests that are transactions for PostgreSQL, MySQL or MariaDB. */
public final class SqlProtocol implements ClientProtocol<DatabaseRequest<SqlTransaction>> {
    private static final List<String> LEVELS = List.of("read-committed", "repeatable-read", "serializable");

    @Override
    public String key() {
        return "sql";
    }

    @Override
    public Optional<DatabaseRequest<SqlTransaction>> read(RequestSource source) {
        Yaml.Mapping request = source.keys();
        SqlDialect dialect = dialect(Database.entry(
                source.workload(), request.text(key(), "the name of a service").orElse("")));
        SqlReader sql = new SqlReader(source.templates(), dialect);
        SqlTransaction transaction = new SqlTransaction(
                dialect,
                sql.read(request),
                WorkloadValues.oneOf(request, "isolation", LEVELS)
                        .map(level -> level.replace('-', ' ').toUpperCase(Locale.ROOT)),
                WorkloadValues.duration(keys().valueIn(request, "think-time")).orElse(Duration.ZERO),
                WorkloadValues.oneOf(request, "refused", List.of("no-rows")).isPresent());
        return DatabaseRequest.read(source, key(), dialect.usualPort(), transaction, Template.listOf(sql.values()));
    }

    private static SqlDialect dialect(Yaml.Mapping database) {
        List<String> labels =
                Arrays.stream(SqlDialect.values()).map(SqlDialect::label).toList();
        return WorkloadValues.oneOf(database, "protocol", labels)
                .map(label -> SqlDialect.values()[labels.indexOf(label)])
                .orElse(SqlDialect.POSTGRES);
    }

    @Override
    public Function<Client, Transport<DatabaseRequest<SqlTransaction>>> start(Mistakes mistakes) {
        return client ->
                new DatabaseClient<>(client, client.sockets(), mistakes, SqlProtocol::session).asTransport(Rows::new);
    }

    public static DatabaseSession<SqlTransaction> session(DatabaseConnection connection, SqlTransaction first) {
        return switch (first.dialect()) {
            case POSTGRES -> new PostgresSession(connection);
            case MYSQL -> new MysqlSession(connection);
        };
    }

    /** @param rows a list of objects, or null if no statement has a result set */
    private record Rows(JsonNode rows) implements Response {
        @Override
        public @Nullable Object defaultResult(@Nullable Object sent, boolean isOneValue) {
            if (rows.isNull()) {
                return sent;
            }
            ArrayNode values = Json.array();
            rows.forEach(row -> values.add(row.size() == 1 ? row.iterator().next() : row));
            return JsonEdn.exactValue(isOneValue && values.size() <= 1 ? values.path(0) : values);
        }

        @Override
        public void addVariables(Map<String, @Nullable Object> variables) {
            variables.put(Template.REPLY, JsonEdn.exactValue(rows));
        }
    }
}
