package dev.glomers.bench.definition;

import dev.glomers.bench.client.database.Database;
import dev.glomers.bench.client.database.DatabaseRequest;
import dev.glomers.bench.client.database.RedisCommands;
import dev.glomers.bench.client.database.SqlDialect;
import dev.glomers.bench.client.database.SqlTransaction;
import dev.glomers.bench.client.template.Template;
import dev.glomers.bench.text.EdnJson;
import dev.glomers.bench.workload.Servers;
import dev.glomers.bench.yaml.KeyTable;
import dev.glomers.bench.yaml.Yaml;
import dev.glomers.checkers.edn.Keyword;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Reads the requests that have {@code sql} or {@code redis}.
 *
 * @param settings the entries of {@code databases}, by the names of their services
 * @param references collects the services that the requests name
 */
record DatabaseReader(Map<String, Yaml.Mapping> settings, List<Servers.DatabaseName> references) {
    static final String SQL = "sql";
    static final String REDIS = "redis";
    /** The field of a filled-in request that has its values. */
    static final String VALUES = "values";

    private static final String DATABASES = "databases";
    private static final String REFUSED = "refused";
    private static final int REDIS_PORT = 6379;
    private static final String COMMAND = "a list of words such as [INCRBY, n, $value], or a list of such lists";
    private static final List<String> LEVELS = List.of("read-committed", "repeatable-read", "serializable");
    /** After these, a reply would no longer say what became of the next command. */
    private static final Pattern CHANGES_CONNECTION = Pattern.compile(
            "(?i)MULTI|EXEC|DISCARD|WATCH|[PS]?(UN)?SUBSCRIBE|MONITOR|P?SYNC|HELLO|AUTH|SELECT|RESET|QUIT|CLIENT");

    static DatabaseReader of(Yaml.Mapping workload) {
        Map<String, Yaml.Mapping> settings = new LinkedHashMap<>();
        workload.entries(DATABASES, "a map from services to their users and passwords")
                .forEach((service, entry) -> entry.value()
                        .asMap("a map of " + String.join(", ", WorkloadKeys.DATABASE.names()))
                        .ifPresent(map -> {
                            map.allowOnly(WorkloadKeys.DATABASE.names());
                            settings.put(service, map);
                        }));
        return new DatabaseReader(settings, new ArrayList<>());
    }

    /** The keys of a request to a database. Empty for any other request. */
    static Optional<KeyTable> keysOf(Yaml.Mapping request) {
        return request.has(SQL)
                ? Optional.of(WorkloadKeys.SQL_REQUEST)
                : Optional.of(WorkloadKeys.REDIS_REQUEST).filter(keys -> request.has(REDIS));
    }

    Optional<RequestReader.Sent> read(Yaml.Mapping request, TemplateReader reader, Duration timeout) {
        boolean isSql = request.has(SQL);
        List<Template> values = new ArrayList<>();
        Optional<String> named = request.text(isSql ? SQL : REDIS, "the name of a service");
        named.ifPresent(service -> references.add(
                reference(service, request.get(isSql ? SQL : REDIS).orElseThrow())));
        SqlDialect dialect = named.map(this::dialect).orElse(SqlDialect.POSTGRES);
        DatabaseRequest.Operation operation =
                isSql ? transaction(request, dialect, reader, values) : commands(request, reader, values);
        Template list = listOf(values);
        Template fields = variables -> Map.of(Keyword.of(VALUES), Objects.requireNonNull(list.fill(variables)));
        return named.map(service -> database(service, isSql ? dialect.usualPort() : REDIS_PORT, request.place()))
                .map(database ->
                        new RequestReader.Sent(fields, new RequestForm.ToDatabase(database, timeout, operation)));
    }

    private static Servers.DatabaseName reference(String service, Yaml written) {
        return new Servers.DatabaseName(service, written.at(), written.place().path());
    }

    private SqlDialect dialect(String service) {
        List<String> labels =
                Arrays.stream(SqlDialect.values()).map(SqlDialect::label).toList();
        return Optional.ofNullable(settings.get(service))
                .flatMap(map -> oneOf(map, "protocol", labels))
                .map(label -> SqlDialect.values()[labels.indexOf(label)])
                .orElse(SqlDialect.POSTGRES);
    }

    private Database database(String service, long usualPort, Yaml.Place place) {
        Yaml.Mapping map = settings.getOrDefault(service, new Yaml.Mapping(place, Map.of()));
        return new Database(
                service,
                map.get("port")
                        .flatMap(port -> port.asNumber(1, HttpReader.MAX_PORT))
                        .orElse(usualPort)
                        .intValue(),
                map.text("user", "the name of a user").orElse(""),
                map.get("password")
                        .flatMap(value -> value.asValue("a password"))
                        .map(Yaml.Scalar::text)
                        .orElse(""),
                map.text("database", "the name or the number of a database").orElse(""));
    }

    private static SqlTransaction transaction(
            Yaml.Mapping request, SqlDialect dialect, TemplateReader reader, List<Template> values) {
        SqlReader sql = new SqlReader(reader, dialect);
        List<SqlTransaction.Statement> statements = sql.read(request);
        values.addAll(sql.values());
        return new SqlTransaction(
                dialect,
                statements,
                oneOf(request, "isolation", LEVELS)
                        .map(level -> level.replace('-', ' ').toUpperCase(Locale.ROOT)),
                HttpReader.duration(WorkloadKeys.SQL_REQUEST.valueIn(request, "think-time"))
                        .orElse(Duration.ZERO),
                oneOf(request, REFUSED, List.of("no-rows")).isPresent());
    }

    private static Optional<String> oneOf(Yaml.Mapping request, String key, List<String> words) {
        return request.get(key)
                .flatMap(value -> value.asParsed(
                        String.join(" or ", words), text -> Optional.of(text).filter(words::contains)));
    }

    private static RedisCommands commands(Yaml.Mapping request, TemplateReader reader, List<Template> values) {
        Optional<Yaml> written =
                WorkloadKeys.REDIS_REQUEST.names().containsAll(request.entries().keySet())
                        ? request.required("command", COMMAND, "")
                        // The unknown key has been reported, and may be the misspelled command.
                        : request.get("command");
        List<Yaml> items = written.map(value -> value.asList(COMMAND)).orElse(List.of());
        boolean isTransaction = !items.isEmpty() && items.get(0) instanceof Yaml.Sequence;
        if (isTransaction) {
            items.forEach(each -> values.add(command(each.asList(COMMAND), reader)));
        } else {
            values.add(command(items, reader));
        }
        List<JsonNode> refusals = new ArrayList<>();
        request.get(REFUSED).ifPresent(value -> {
            for (Yaml each : value instanceof Yaml.Sequence list ? list.items() : List.of(value)) {
                if (each instanceof Yaml.Scalar reply && !isTransaction) {
                    refusals.add(EdnJson.of(TemplateReader.constant(reply)));
                } else {
                    each.refuse("a number, a string or null that a single command returns", "");
                }
            }
        });
        return new RedisCommands(isTransaction, refusals);
    }

    private static Template command(List<Yaml> words, TemplateReader reader) {
        for (Yaml first : words.subList(0, Math.min(1, words.size()))) {
            String name = first.asText(COMMAND).orElse("");
            if (CHANGES_CONNECTION.matcher(name).matches()) {
                first.refuse(
                        "a command that does not change the connection",
                        "write a list of commands for a transaction, and the password below databases");
            } else if (name.contains(" ") || name.contains("$")) {
                first.refuse("the name of a command", "separate the words with commas, as in [GET, $key]");
            }
        }
        return listOf(words.stream().map(reader::read).toList());
    }

    private static Template listOf(List<Template> items) {
        return variables -> {
            List<@Nullable Object> list = new ArrayList<>();
            items.forEach(item -> list.add(item.fill(variables)));
            return list;
        };
    }
}
