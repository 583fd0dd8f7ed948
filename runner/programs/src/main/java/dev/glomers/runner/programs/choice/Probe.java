package dev.glomers.runner.programs.choice;

import dev.glomers.bench.check.evidence.TestChecks;
import dev.glomers.bench.explain.Explanation;
import dev.glomers.bench.session.NodeProbe;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a program has shown in one probe.
 *
 * @param hasAnsweredInit even with a malformed response
 * @param exitStatus null unless a node has ended by itself
 * @param earlyEnd why the probe could not go on; may be empty
 * @param sent the kinds of requests, sorted
 * @param succeeded those of them of which one has succeeded
 * @param content what the successful responses had
 * @param response null unless a single request was sent and answered
 * @param error see {@link NodeProbe#error}
 */
public record Probe(
        boolean hasAnsweredInit,
        @Nullable Integer exitStatus,
        String earlyEnd,
        List<String> sent,
        List<String> succeeded,
        List<Content> content,
        @Nullable Response response,
        String error) {
    /** A node that only repeats each request also completes transactions, so some workloads need one of these. */
    public enum Content {
        ELEMENT,
        READ_OF_REGISTER,
        READ_OF_LIST
    }

    /** @param code that of an error, and otherwise 0 */
    public record Response(boolean isError, int code) {}

    static Probe of(NodeProbe ended) {
        History history = ended.result().historyOrEmpty();
        OptionalInt status = ended.exitStatus();
        return new Probe(
                ended.hasAnsweredInit(),
                status.isPresent() ? Integer.valueOf(status.getAsInt()) : null,
                ended.result().earlyEnd().map(Explanation::text).orElse(""),
                requests(history, OpType.INVOKE),
                requests(history, OpType.OK),
                history.clientOps()
                        .filter(op -> op.type() == OpType.OK)
                        .flatMap(op -> op.value() instanceof List<?> list ? list.stream() : Stream.empty())
                        .map(Probe::contentOf)
                        .distinct()
                        .toList(),
                ended.response()
                        .map(body -> new Response(
                                body.path("type").asString("").equals("error"),
                                body.path("code").asInt(0)))
                        .orElse(null),
                ended.error());
    }

    private static Content contentOf(@Nullable Object element) {
        boolean isRead = Keyword.of("r").equals(Edn.at(element, 0));
        if (isRead && Edn.at(element, 2) instanceof Number) {
            return Content.READ_OF_REGISTER;
        }
        return isRead && Edn.at(element, 2, 0) instanceof Number ? Content.READ_OF_LIST : Content.ELEMENT;
    }

    private static List<String> requests(History history, OpType type) {
        return history.clientOps()
                .filter(op -> op.type() == type)
                .map(Op::f)
                .filter(f -> !TestChecks.KAFKA_CLIENT_OPS.contains(f))
                .distinct()
                .sorted()
                .toList();
    }
}
