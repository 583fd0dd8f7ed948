package dev.glomers.bench.client.redis;

import dev.glomers.bench.client.Client;
import dev.glomers.bench.client.ClientProtocol;
import dev.glomers.bench.client.Mistakes;
import dev.glomers.bench.client.RequestSource;
import dev.glomers.bench.client.Response;
import dev.glomers.bench.client.Transport;
import dev.glomers.bench.client.database.DatabaseClient;
import dev.glomers.bench.client.database.DatabaseConnection;
import dev.glomers.bench.client.database.DatabaseRequest;
import dev.glomers.bench.client.database.DatabaseSession;
import dev.glomers.bench.client.template.Template;
import dev.glomers.bench.client.template.TemplateReader;
import dev.glomers.bench.support.EdnJson;
import dev.glomers.bench.support.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** Requests that are one command for Redis, or several in a transaction. */
public final class RedisProtocol implements ClientProtocol<DatabaseRequest<RedisCommands>> {
    private static final int PORT = 6379;
    private static final String COMMAND = "a list of words such as [INCRBY, n, $value], or a list of such lists";

    /** After these, a reply would no longer say what became of the next command. */
    private static final Pattern CHANGES_CONNECTION = Pattern.compile(
            "(?i)MULTI|EXEC|DISCARD|WATCH|[PS]?(UN)?SUBSCRIBE|MONITOR|P?SYNC|HELLO|AUTH|SELECT|RESET|QUIT|CLIENT");

    @Override
    public String key() {
        return "redis";
    }

    @Override
    public Optional<DatabaseRequest<RedisCommands>> read(RequestSource source) {
        List<Template> words = new ArrayList<>();
        RedisCommands commands = commands(source.keys(), source.templates(), words);
        return DatabaseRequest.read(source, key(), PORT, commands, Template.listOf(words));
    }

    private RedisCommands commands(Yaml.Mapping request, TemplateReader reader, List<Template> values) {
        Optional<Yaml> written = keys().names().containsAll(request.entries().keySet())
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
        request.get("refused").ifPresent(value -> {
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
        return Template.listOf(words.stream().map(reader::read).toList());
    }

    @Override
    public Function<Client, Transport<DatabaseRequest<RedisCommands>>> start(Mistakes mistakes) {
        return client -> new DatabaseClient<>(client, client.sockets(), mistakes, RedisProtocol::session)
                .asTransport(Response.Value::new);
    }

    public static DatabaseSession<RedisCommands> session(DatabaseConnection connection, RedisCommands first) {
        return new RedisSession(connection);
    }
}
