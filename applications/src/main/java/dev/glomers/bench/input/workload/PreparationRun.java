package dev.glomers.bench.input.workload;

import dev.glomers.bench.client.Cause;
import dev.glomers.bench.client.Exchange;
import dev.glomers.bench.client.Mistakes;
import dev.glomers.bench.client.PreparedRequest;
import dev.glomers.bench.client.Reply;
import dev.glomers.bench.client.Response;
import dev.glomers.bench.client.template.TemplateReader;
import dev.glomers.bench.client.template.UnresolvedVariables.Filled;
import dev.glomers.bench.sim.QuotedOutput;
import dev.glomers.bench.support.EdnJson;
import dev.glomers.checkers.text.Secret;
import dev.glomers.checkers.text.Secrets;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.wire.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Sends the requests of a login or a setup in order, and logs each. The first one that does not succeed ends the exchange. */
final class PreparationRun {
    private final Preparation preparation;
    private final RequestSender sender;
    private final Mistakes mistakes;
    private final Exchange exchange;
    private final Map<String, @Nullable Object> variables = new TreeMap<>();
    private final Map<String, @Nullable Object> captured = new TreeMap<>();

    PreparationRun(Preparation preparation, RequestSender sender, Exchange exchange) {
        this.preparation = preparation;
        this.sender = sender;
        this.mistakes = sender.shared().mistakes();
        this.exchange = exchange;
    }

    /** @param done gets the captured values, and those of a login also its result as {@code login} */
    void start(Map<String, ? extends @Nullable Object> known, Consumer<Map<String, @Nullable Object>> done) {
        variables.putAll(known);
        send(0, () -> done.accept(captured));
    }

    private void send(int index, Runnable done) {
        if (index == preparation.requests().size()) {
            done.run();
            return;
        }
        Request request = preparation.requests().get(index);
        Filled fields = sender.fill(request, variables);
        if (fields.problem().isPresent()) {
            fail(request, "not sent", fields.problem().get());
            return;
        }
        JsonNode values = EdnJson.of(fields.value());
        PreparedRequest<Response> call = sender.prepareStep(request, values, exchange.client());
        if (RequestSender.sent(request).protocol() == ClientProtocols.MESSAGES) {
            // Errors of messages keep Maelstrom's form.
            exchange.call(call, response -> done.run());
            return;
        }
        String summary = QuotedOutput.of(RequestSender.sent(request).spec().summary(values));
        call.send(exchange.node(), reply -> {
            if (reply instanceof Reply.Succeeded<Response> succeeded) {
                proceed(request, summary, succeeded.response(), () -> send(index + 1, done));
            } else if (reply.problem().orElseThrow() instanceof Cause.ServerError error) {
                exchange.fail(new Cause.ServerError(error.status(), logFailure(request, summary, error.response())));
            } else if (reply.problem().orElseThrow() instanceof Cause.ErrorMessage thrownByFunction) {
                exchange.fail(thrownByFunction);
            } else {
                String silence = isLogin() ? "no answer" : "there was no response";
                fail(
                        request,
                        summary,
                        reply.problem().orElseThrow() instanceof Cause.Described cause ? cause.text() : silence);
            }
        });
    }

    private void proceed(Request request, String summary, Response response, Runnable next) {
        Map<String, @Nullable Object> ofResponse = new TreeMap<>(variables);
        response.addVariables(ofResponse);
        StringBuilder outcome = new StringBuilder("succeeded");
        for (Capture capture : request.captures()) {
            Filled value = capture.from(ofResponse);
            if (value.problem().isPresent()) {
                String cause = request.name() + " could not capture " + capture.name();
                mistakes.count(
                        cause,
                        Sentences.withHint(
                                cause,
                                "correct the capture, or the request",
                                "The first time, " + value.problem().get()));
                fail(
                        request,
                        summary,
                        "could not capture " + capture.name() + ": "
                                + value.problem().get());
                return;
            }
            captured.put(capture.name(), value.value());
            if (isLogin() || Secret.isCredential(capture.name())) {
                maskIssued(capture.name(), value.value());
            }
            outcome.append(", $")
                    .append(capture.name())
                    .append(" = ")
                    .append(QuotedOutput.of(TemplateReader.asText(value.value())));
        }
        if (isLogin()) {
            sender.noteLoginStep();
            Filled result = sender.result(request, variables, response);
            if (result.problem().isPresent()) {
                fail(request, summary, result.problem().get());
                return;
            }
            captured.put(Preparation.LOGIN, result.value());
            maskIssued(Preparation.LOGIN, result.value());
            sender.cookies()
                    .ifPresent(jar -> maskIssued(
                            "cookie", jar.byName(exchange.client().loop().nowNanos())));
        }
        variables.putAll(captured);
        log(request, summary, outcome.toString());
        next.run();
    }

    /** Masks each text in a value that the service has issued. */
    private static void maskIssued(String name, @Nullable Object value) {
        if (value instanceof String text) {
            Secrets.addIssued(name, text);
        } else if (value instanceof Map<?, ?> fields) {
            fields.forEach((key, field) -> maskIssued(name + "." + TemplateReader.asText(key), field));
        } else if (value instanceof List<?> items) {
            items.forEach(item -> maskIssued(name, item));
        }
    }

    /** After a login, the op has failed for certain, because its own request is never sent. */
    private void fail(Request request, String summary, String why) {
        exchange.fail(new Cause.Described(ErrorCode.TEMPORARILY_UNAVAILABLE, logFailure(request, summary, why)));
    }

    /** Returns the error of the op. */
    private String logFailure(Request request, String summary, String why) {
        log(request, summary, "failed: " + why);
        String which = request.name().equals(preparation.key()) ? "" : request.name() + ", " + summary + ": ";
        return (isLogin() ? "the login failed: " : "") + which + why;
    }

    private void log(Request request, String summary, String outcome) {
        exchange.client()
                .log(request.name() + " of client " + exchange.client().id() + " at " + exchange.node() + ": " + summary
                        + " " + outcome);
    }

    private boolean isLogin() {
        return preparation.key().equals(Preparation.LOGIN);
    }
}
