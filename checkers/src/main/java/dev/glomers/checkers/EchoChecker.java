package dev.glomers.checkers;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.EdnList;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.picture.Finding;
import dev.glomers.checkers.text.Sentences;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Checks that each response has the request's value in {@code :echo}. A failed op counts as a wrong response;
 * indeterminate ones are ignored. Results have {@code :errors}, a vector of four elements for each wrong response, in
 * the order of the invocations. (Maelstrom has the order of a hash map.)
 */
public final class EchoChecker implements Checker {
    public static final AnomalyKind WRONG_ECHO = new AnomalyKind(
            "wrong-echo", "An echo request failed, or its response did not repeat the value that was sent.");

    @Override
    public Verdict check(History history) {
        List<@Nullable Object> errors = new ArrayList<>();
        List<Anomaly> anomalies = new ArrayList<>();
        history.clientOps().filter(op -> op.type() == OpType.INVOKE).forEach(request -> {
            Op response = history.completion(request).orElse(request);
            boolean hasEnded = response.type() == OpType.OK || response.type() == OpType.FAIL;
            Object echoed = response.value() instanceof Map<?, ?> body ? body.get(Keyword.of("echo")) : null;
            if (hasEnded && !Objects.equals(request.value(), echoed)) {
                errors.add(Arrays.<@Nullable Object>asList(
                        "Expected a message with :echo", request.value(), "But received", response.value()));
                if (anomalies.size() < Anomaly.MAX_PER_KIND) {
                    anomalies.add(Anomaly.deferred(
                            WRONG_ECHO, () -> describe(request.value(), response.value(), List.of(response))));
                }
            }
        });
        return Verdict.of(errors.isEmpty(), Edn.map("errors", EdnList.copyOf(errors)))
                .withAnomalies(anomalies);
    }

    /**
     * Explains a wrong echo.
     *
     * @param received the value of the completion
     * @param completions the ops with these values; empty if they are unknown
     */
    public static Finding describe(@Nullable Object sent, @Nullable Object received, List<Op> completions) {
        String client = completions.isEmpty()
                ? "A client"
                : "Process " + completions.get(0).shownProcess();
        if (!completions.isEmpty() && completions.get(0).type() != OpType.OK) {
            Object error = completions.get(0).extra().get(Keyword.of("error"));
            return new Finding(client + "'s request failed: " + OpText.value(error) + ".", "", completions);
        }
        Object echoed = received instanceof Map<?, ?> body && ResultMap.get(body, "type") != null
                ? ResultMap.get(body, "echo")
                : received;
        String cause = client + " sent " + OpText.value(sent) + ", and got " + OpText.value(echoed) + " back";
        return new Finding(new Sentences(cause, "send the value of echo back as it came").text(), "", completions);
    }
}
