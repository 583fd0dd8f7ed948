package dev.glomers.bench.client.http;

import dev.glomers.bench.sim.QuotedOutput;
import dev.glomers.checkers.text.Sentences;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Explains the responses that a workload does not account for. {@code absent} and {@code refused} make a checker
 * stricter, and a wrong entry there fails a correct server. So they are only suggested for statuses that have this
 * meaning in the RFCs.
 */
final class UnexpectedResponses {
    private static final List<Integer> NO_VALUE = List.of(204, 404, 410);
    /**
     * The statuses by which a server says that it has rejected a request. A timeout, such as 408 or nginx's 499, does
     * not say that.
     */
    private static final List<Integer> REJECTED =
            List.of(400, 401, 402, 403, 404, 405, 406, 409, 410, 411, 412, 413, 414, 415, 422, 423, 428, 429, 431);

    /** How nginx, Go, Apache and Tomcat answer plain HTTP at a port for TLS. */
    private static final Pattern TLS_REFUSAL =
            Pattern.compile("\\b(HTTPS|SSL-enabled) (port|server)\\b|port requires TLS");

    /** A longer page comes from the application, which the request has thus reached. */
    private static final int MAX_TLS_REFUSAL_LENGTH = 1_000;

    private static final String TOO_LARGE = "a body of more than " + HttpMessage.MAX_BODY_MIB + " MiB";
    private static final String NO_END = "no Content-Length, on a connection that stayed open until the timeout";

    private UnexpectedResponses() {}

    /** A clause that says how a request ended. */
    static String describe(HttpAnswer answer) {
        if (answer instanceof HttpAnswer.Reply reply) {
            return "the response was " + reply.message().quoted();
        }
        if (answer instanceof HttpAnswer.Unsent unsent) {
            return unsent.why();
        }
        if (answer instanceof HttpAnswer.Lost lost) {
            return lost.why();
        }
        if (answer instanceof HttpAnswer.Malformed malformed) {
            return "the response was malformed (" + malformed.why() + ")";
        }
        if (answer instanceof HttpAnswer.Unterminated) {
            return "the response had " + NO_END;
        }
        return answer instanceof HttpAnswer.TooLarge ? "the response had " + TOO_LARGE : "no response came in time";
    }

    /** Says what a port speaks in place of HTTP/1.1, if the answer shows that. */
    static Optional<Sentences> protocolMismatch(int port, HttpAnswer answer) {
        String bytes = answer instanceof HttpAnswer.Lost lost
                ? lost.received()
                : answer instanceof HttpAnswer.Malformed malformed ? malformed.received() : "";
        boolean asksForTls = answer instanceof HttpAnswer.Reply reply
                && reply.message().status() == 400
                && reply.message().body().length() <= MAX_TLS_REFUSAL_LENGTH
                && TLS_REFUSAL.matcher(reply.message().body()).find();
        boolean isTlsAlert = bytes.startsWith("\u0015\u0003");
        if (asksForTls || isTlsAlert) {
            return Optional.of(new Sentences(
                    "port " + port + " needs TLS",
                    "let the server speak plain HTTP for the test",
                    isTlsAlert ? "It responded with a TLS alert" : "In plain HTTP, " + describe(answer)));
        }
        if (bytes.startsWith("HTTP/1.") || "HTTP/1.".startsWith(bytes)) {
            return Optional.empty();
        }
        return Optional.of(new Sentences(
                "port " + port + " does not speak HTTP/1.1",
                "write the port for HTTP below workload, or an adapter for gRPC and other protocols",
                "It responded: " + QuotedOutput.of(bytes)));
    }

    /**
     * Explains a response that the client could not read. A lost connection shows no mistake, since a fault can end
     * one.
     */
    static Optional<Sentences> onFailure(HttpRequestSpec request, String node, HttpAnswer answer) {
        String sent = "Node " + node + " answered " + request.name() + " with ";
        if (answer instanceof HttpAnswer.TooLarge) {
            return Optional.of(new Sentences(
                    sent + TOO_LARGE + ", which is the limit", "request less data, for example one page of it"));
        }
        if (answer instanceof HttpAnswer.Unterminated) {
            return Optional.of(new Sentences(
                    sent + NO_END, "let the server send a Content-Length, or write keep-alive: false below workload"));
        }
        if (answer instanceof HttpAnswer.Malformed malformed) {
            return Optional.of(
                    new Sentences(sent + "a malformed response", "", "The first problem: " + malformed.why()));
        }
        return Optional.empty();
    }

    /** @param target the path that the request went to */
    static Optional<Sentences> onResponse(
            HttpRequestSpec request, String target, HttpMessage response, RequestOutcome outcome) {
        String name = request.name();
        String evidence = "The first response: " + response.quoted();
        if (outcome instanceof RequestOutcome.Page) {
            String alternative = request.isReadOnly()
                    ? "reply: text if the page is the value"
                    : "ok: " + response.status() + " if the page acknowledges the request";
            return Optional.of(new Sentences(
                    name + " got an HTML page", "write the path of the API, or " + alternative, evidence));
        }
        if (outcome instanceof RequestOutcome.WrongBody wrong) {
            Optional<String> syntaxError = ResponseBody.of(response).syntaxError();
            return Optional.of(Sentences.withHint(
                    name + " got a response with " + wrong.problem(),
                    syntaxError.isPresent() ? "" : fixOfBody(request, response),
                    syntaxError.map(error -> "The first problem: " + error).orElse(evidence)));
        }
        // Faults cause 5xx statuses, so these show no mistake.
        if (!(outcome instanceof RequestOutcome.Unmatched) || response.status() >= 500) {
            return Optional.empty();
        }
        String got = name + " got " + response.quotedStart();
        String location = response.header("location");
        if (response.status() / 100 == 3 && !location.isEmpty()) {
            // A redirect to another server or to HTTPS must show as one.
            String destination = UriReference.hasServer(location) ? location : UriReference.resolve(target, location);
            return Optional.of(new Sentences(
                    got + ", a redirect",
                    fixOfRedirect(request, response),
                    "The first one leads to " + QuotedOutput.of(destination)));
        }
        if (response.status() / 100 == 2) {
            got += ", which does not match ok";
        }
        return Optional.of(Sentences.withHint(got, fixOfStatus(request, response.status()), evidence));
    }

    private static String fixOfBody(HttpRequestSpec request, HttpMessage response) {
        if (request.isReadOnly() && NO_VALUE.contains(response.status())) {
            return fixOfStatus(request, response.status());
        }
        return "correct reply: below " + request.name()
                + (request.isReadOnly()
                        ? ""
                        : ", or if the server guarantees that such a request has no effect, write refused: {body: ...}");
    }

    private static String fixOfRedirect(HttpRequestSpec request, HttpMessage response) {
        if (response.header("location").toLowerCase(Locale.ROOT).startsWith("https:")) {
            return "turn off the redirect to HTTPS for the test";
        }
        // After a write, 302 and 303 may lead to a page with its result, which is no path to send the write to.
        boolean mayLeadToResult = !request.isReadOnly() && (response.status() == 302 || response.status() == 303);
        return mayLeadToResult
                ? "clients follow no redirects; if only a request that took effect gets this one, write ok: "
                        + response.status() + " below " + request.name()
                : "write the path that it leads to, since clients do not follow it";
    }

    private static String fixOfStatus(HttpRequestSpec request, int status) {
        String entry = status + " below " + request.name();
        if (request.isReadOnly() && NO_VALUE.contains(status)) {
            return "check the path; if it is right and this status means that there is no value, write absent: "
                    + entry;
        }
        if (status == 401) {
            return request.isPreparation()
                    ? "correct the credentials, or create their account in the setup"
                    : "get the session from login: below workload, which clients repeat when it expires; if the server guarantees that the request has no effect then, also write refused: "
                            + entry;
        }
        if (!REJECTED.contains(status)) {
            return "";
        }
        return request.isReadOnly()
                ? "correct the request, or if this response is expected, write refused: " + entry
                : "correct the request, or if the server guarantees that it has no effect then, write refused: "
                        + entry;
    }
}
