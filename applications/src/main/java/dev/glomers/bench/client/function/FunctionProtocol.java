package dev.glomers.bench.client.function;

import dev.glomers.bench.client.Cause;
import dev.glomers.bench.client.Client;
import dev.glomers.bench.client.ClientProtocol;
import dev.glomers.bench.client.Mistakes;
import dev.glomers.bench.client.Reply;
import dev.glomers.bench.client.RequestSource;
import dev.glomers.bench.client.RequestSpec;
import dev.glomers.bench.client.Response;
import dev.glomers.bench.client.Rpc;
import dev.glomers.bench.client.Schema;
import dev.glomers.bench.client.Transport;
import dev.glomers.bench.client.template.Template;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.wire.ErrorCode;
import dev.glomers.wire.Json;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.databind.node.ObjectNode;

/**
 * Requests that call a function. The message {@code {type: NAME, args: [...], timeout_ms: N}} gets the response
 * {@code {type: NAME_ok, value: RESULT}}, or one of Maelstrom's errors. An error whose field {@code status} is from 500 to 599
 * reports a server error.
 */
public final class FunctionProtocol implements ClientProtocol<FunctionProtocol.Call> {
    public static final String KEY = "call";

    private static final String CALL =
            "the name of a function, or a list of that name and its arguments, such as [add, $value]";

    /** @param template the list of arguments */
    record Call(String function, Template template, Duration timeout) implements RequestSpec {}

    @Override
    public String key() {
        return KEY;
    }

    @Override
    public Optional<Call> read(RequestSource source) {
        List<Yaml> words = source.keys()
                .required(KEY, CALL, "if one request of a workload has call, all need it")
                .map(call -> call instanceof Yaml.Scalar ? List.of(call) : call.asList(CALL))
                .orElse(List.of());
        if (words.isEmpty()) {
            return Optional.empty();
        }
        Template arguments = Template.listOf(
                words.stream().skip(1).map(source.templates()::read).toList());
        return words.get(0)
                .asParsed(CALL, text -> Optional.of(text).filter(name -> name.matches("(?U)\\w[\\w-]*")))
                .map(name -> new Call(name, arguments, source.timeout()));
    }

    @Override
    public Function<Client, Transport<Call>> start(Mistakes mistakes) {
        return client -> (node, call, arguments, done) -> {
            ObjectNode fields = Json.object().put("timeout_ms", call.timeout().toMillis());
            fields.set("args", arguments);
            // A function cannot be stopped, and may return at any time.
            client.messages().allowLateReplies(node);
            Rpc rpc = Rpc.of(call.function(), "value", Schema.ANY);
            client.messages().call(node, rpc, fields, call.timeout().toNanos(), reply -> {
                noteMistake(mistakes, node, call, reply);
                done.accept(withServerError(reply).map(body -> new Response.Value(body.path("value"))));
            });
        };
    }

    private static Reply<ObjectNode> withServerError(Reply<ObjectNode> reply) {
        if (reply.problem().orElse(null) instanceof Cause.ErrorMessage error) {
            int status = error.body().path("status").asInt(0);
            if (status / 100 == 5) {
                return new Reply.Indeterminate<>(
                        new Cause.ServerError(status, error.body().path("text").asString("")));
            }
        }
        return reply;
    }

    private static void noteMistake(Mistakes mistakes, String node, Call call, Reply<ObjectNode> reply) {
        if (reply.problem().orElse(null) instanceof Cause.ErrorMessage error
                && error.body().path("code").asLong(0) == ErrorCode.NOT_SUPPORTED.code()) {
            mistakes.recordCertain(new Sentences(
                    "The test has no verdict, because " + node + " has no function " + call.function() + ": "
                            + error.body().path("text").asString(""),
                    "correct the name after call, or give the function to serve"));
        }
    }
}
