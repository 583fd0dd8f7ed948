package dev.glomers.bench.client.http;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Chooses the name by which clients address a server. That is its node's name, unless the server accepts only {@code
 * localhost}, as Django and Rails do in development.
 *
 * <p>After a response that may refuse the name, the client sends a GET with each of the two names. Only if these show
 * that the name was the reason, so that the application has not seen the request, does it send the request again.
 */
final class HostHeader {
    /** Django, Rails, a proxy without a route for the name, and RFC 9110 refuse a name with these. */
    private static final List<Integer> REFUSALS = List.of(400, 403, 404, 421);

    private static final String HOST = "host";

    /** The statuses for which the name has not been ruled out as the reason. */
    private final Set<Integer> suspects = new TreeSet<>(REFUSALS);

    private boolean usesLocalhost;

    /** The way to a server. */
    record Route(HttpClient client, String node, HttpClient.Options options) {
        private void send(HttpMessage request, Consumer<HttpAnswer> done) {
            client.send(node, request, options, done);
        }
    }

    /** @param isExpected whether a response counts as a success, whatever its status */
    void send(Route route, HttpMessage request, Predicate<HttpMessage> isExpected, Consumer<HttpAnswer> done) {
        if (request.headers().containsKey(HOST) || !route.client.mayRetry()) {
            route.send(request, done);
        } else if (usesLocalhost) {
            route.send(toLocalhost(route, request), done);
        } else {
            route.send(request, answer -> {
                boolean isAccepted = answer instanceof HttpAnswer.Reply reply && isExpected.test(reply.message());
                // A proxy may serve pages under any name, but a write reaches the application.
                if (isAccepted && !request.isGetRequest()) {
                    suspects.clear();
                }
                if (!isAccepted && suspects.contains(status(answer))) {
                    compareNames(route, request, answer, done);
                } else {
                    done.accept(answer);
                }
            });
        }
    }

    private void compareNames(Route route, HttpMessage request, HttpAnswer refusal, Consumer<HttpAnswer> done) {
        boolean mayGetWrite = request.isGetRequest() && !route.options.isReadOnly();
        HttpMessage harmless = new HttpMessage("GET " + (mayGetWrite ? "/" : request.path()), Map.of(), "");
        route.send(
                toLocalhost(route, harmless),
                local -> route.send(harmless, named -> {
                    boolean areAnswered = local instanceof HttpAnswer.Reply && named instanceof HttpAnswer.Reply;
                    if (areAnswered && status(named) == status(refusal) && status(local) != status(refusal)) {
                        usesLocalhost = true;
                        route.send(toLocalhost(route, request), done);
                        return;
                    }
                    if (areAnswered) {
                        suspects.remove(status(refusal));
                    }
                    done.accept(refusal);
                }));
    }

    /** Checks against CSRF compare {@code Origin} and {@code Referer} with the host, so these change too. */
    private static HttpMessage toLocalhost(Route route, HttpMessage request) {
        String host = "localhost" + (route.options.port() == 80 ? "" : ":" + route.options.port());
        Map<String, String> headers = new LinkedHashMap<>(request.headers());
        headers.put(HOST, host);
        if (!request.isGetRequest()) {
            headers.putIfAbsent("origin", "http://" + host);
            headers.putIfAbsent("referer", "http://" + host + "/");
        }
        String ofNode = "^http://" + Pattern.quote(route.node) + "(:\\d+)?(?=/|$)";
        for (String name : List.of("origin", "referer")) {
            headers.computeIfPresent(name, (same, url) -> url.replaceFirst(ofNode, "http://" + host));
        }
        return new HttpMessage(request.start(), headers, request.body());
    }

    /** Zero without a response. */
    private static int status(HttpAnswer answer) {
        return answer instanceof HttpAnswer.Reply reply ? reply.message().status() : 0;
    }
}
