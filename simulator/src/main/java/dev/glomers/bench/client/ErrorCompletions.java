package dev.glomers.bench.client;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.EdnList;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.edn.Symbol;
import dev.glomers.checkers.history.Completion;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.serial.RoundOps;
import dev.glomers.wire.ErrorCode;
import dev.glomers.wire.RpcError;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Creates the completion of an op that did not succeed, in the form that Maelstrom's clients write into a history.
 *
 * @param value the value with which the op was invoked
 */
record ErrorCompletions(@Nullable Object value, OnError onError) {
    /** @param isDefinite whether the request certainly had no effect */
    Completion of(Cause cause, boolean isDefinite) {
        if (cause instanceof Cause.ErrorMessage message) {
            return ofErrorMessage(message.body(), isDefinite);
        }
        if (cause instanceof Cause.MalformedMessage malformed) {
            Keyword type = Keyword.of("malformed-rpc-response");
            return exceptionInfo(
                    malformed.explanation(), Edn.map("type", type, "body", JsonEdn.body(malformed.body())));
        }
        if (cause instanceof Cause.Described described) {
            return error(isDefinite, List.of(Keyword.of(described.name().label()), described.text()));
        }
        if (cause instanceof Cause.Refusal refusal) {
            return of(new Cause.Described(ErrorCode.PRECONDITION_FAILED, refusal.response()), isDefinite)
                    .with(RoundOps.STATUS, (long) refusal.status());
        }
        if (cause instanceof Cause.ServerError error) {
            return of(new Cause.Described(ErrorCode.CRASH, error.response()), isDefinite)
                    .with(Cause.ServerError.STATUS, (long) error.status());
        }
        if (onError == OnError.CRASH) {
            Keyword type = Keyword.of("maelstrom.client/timeout");
            Keyword name = Keyword.of("timeout");
            return exceptionInfo(
                    "Client read timeout", Edn.map("type", type, "name", name, "definite?", false, "code", 0));
        }
        return error(isDefinite, Keyword.of("net-timeout"));
    }

    private Completion ofErrorMessage(ObjectNode body, boolean isDefinite) {
        ErrorCode known = body.path("code").isIntegralNumber()
                ? ErrorCode.of(RpcError.of(body).code()).orElse(null)
                : null;
        Keyword name = Keyword.of(known == null ? "unknown" : known.label());
        // All clients catch NOT_A_MEMBER, since it can come with any workload.
        if (onError != OnError.CRASH || known == ErrorCode.NOT_A_MEMBER) {
            return error(isDefinite, Arrays.asList(name, JsonEdn.value(body.path("text"))));
        }
        Map<Keyword, @Nullable Object> data = Edn.map(
                "type", Keyword.of("rpc-error"),
                "code", JsonEdn.value(body.path("code")),
                "name", name,
                "definite?", isDefinite,
                "body", JsonEdn.body(body));
        return exceptionInfo("throw+: " + Edn.write(data), data);
    }

    Completion error(boolean isDefinite, Object error) {
        return Completion.error(isDefinite || onError == OnError.FAIL ? OpType.FAIL : OpType.INFO, value, error);
    }

    private Completion exceptionInfo(String explanation, Map<Keyword, @Nullable Object> data) {
        return exception("clojure.lang.ExceptionInfo", explanation, data);
    }

    /** The completion that Jepsen writes after a client has thrown an exception of this class. */
    Completion exception(String type, String explanation, @Nullable Map<Keyword, @Nullable Object> data) {
        Map<Keyword, @Nullable Object> via = Edn.map("type", Symbol.of(type), "message", explanation);
        Map<Keyword, @Nullable Object> exception =
                Edn.map("via", List.of(via), "trace", EdnList.of(), "cause", explanation);
        if (data != null) {
            via.put(Keyword.of("data"), data);
            exception.put(Keyword.of("data"), data);
        }
        return new Completion(
                OpType.INFO, value, Edn.map("exception", exception, "error", "indeterminate: " + explanation));
    }
}
