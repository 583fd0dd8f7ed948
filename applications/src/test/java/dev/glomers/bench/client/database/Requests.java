package dev.glomers.bench.client.database;

import dev.glomers.bench.client.redis.RedisCommands;
import dev.glomers.bench.client.sql.SqlDialect;
import dev.glomers.bench.client.sql.SqlTransaction;
import dev.glomers.wire.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** Makes the requests of tests. */
final class Requests {
    private static final Pattern PARAMETER = Pattern.compile("\\?|\\$row\\.(\\w+)");

    private Requests() {}

    /**
     * A request without its server.
     *
     * @param statements empty for Redis
     */
    record Request(Object operation, List<String> statements, JsonNode values) {
        Request with(JsonNode value) {
            return new Request(operation, statements, Json.array().add(value));
        }
    }

    /** In a statement, {@code ?} stands for the value that {@link Request#with} sets. */
    static Request sql(SqlDialect dialect, String... statements) {
        List<SqlTransaction.Statement> all = new ArrayList<>();
        for (String sql : statements) {
            List<SqlTransaction.Parameter> parameters = new ArrayList<>();
            String bound = PARAMETER.matcher(sql).replaceAll(match -> {
                parameters.add(
                        match.group(1) == null
                                ? new SqlTransaction.OfRequest(0)
                                : new SqlTransaction.OfRow(match.group(1)));
                return Matcher.quoteReplacement(dialect.placeholder(parameters.size()));
            });
            all.add(new SqlTransaction.Statement(bound, sql.split(" ", 2)[0], parameters));
        }
        return new Request(
                new SqlTransaction(dialect, all, Optional.empty(), Duration.ZERO, false),
                List.of(statements),
                Json.array());
    }

    /** @param commands a list of words for each command */
    static Request redis(JsonNode commands) {
        return new Request(new RedisCommands(commands.size() > 1, List.of()), List.of(), commands);
    }

    /** @param commands words that are separated by spaces */
    static Request redis(String... commands) {
        var all = Json.array();
        for (String command : commands) {
            List.of(command.split(" ", -1)).forEach(all.addArray()::add);
        }
        return redis(all);
    }
}
