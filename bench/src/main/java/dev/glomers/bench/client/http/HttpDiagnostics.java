package dev.glomers.bench.client.http;

import dev.glomers.checkers.advice.Advice;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Collects the mistakes in a workload that the HTTP traffic of one test reveals, such as a wrong path or port. If no
 * request gets a valid response, the most frequent mistake ends the test. Otherwise, the mistakes become warnings.
 */
public final class HttpDiagnostics {
    /** A successful request of this name does not show that the workload's other requests are right. */
    public static final String LOGIN = "login";

    /** After this many mistakes without a valid response, further requests would show nothing new. */
    private static final int MAX_MISTAKES = 20;

    /** By a key that is the same for all occurrences of a mistake. */
    private final Map<String, Mistake> mistakes = new TreeMap<>();

    private boolean sawValidResponse;

    private record Mistake(Advice advice, int count) {
        Advice counted() {
            String times = count == 1 ? "" : " (" + count + " times)";
            return new Advice(advice.cause() + times, advice.fix(), advice.evidence());
        }
    }

    void recordResponse(HttpRequest request, int port, HttpMessage response, Outcome outcome) {
        Optional<Advice> mistake = HttpAdvice.onResponse(request, response, outcome);
        if (mistake.isPresent()) {
            Advice advice = HttpAdvice.protocolMismatch(port, new HttpAnswer.Reply(response))
                    .orElse(mistake.get());
            recordMistake(advice.cause(), advice);
        } else if (!request.name().equals(LOGIN)) {
            sawValidResponse = true;
        }
    }

    /** Records a request that got no usable response. */
    void recordFailure(HttpRequest request, String node, int port, HttpAnswer answer) {
        Optional<Advice> mistake = HttpAdvice.protocolMismatch(port, answer);
        if (mistake.isEmpty()) {
            mistake = HttpAdvice.onFailure(request, node, answer);
        }
        mistake.ifPresent(advice -> recordMistake(advice.cause(), advice));
    }

    /** Counts a mistake. Of all mistakes with the same key, the user sees the first one. */
    public void recordMistake(String key, Advice advice) {
        mistakes.merge(key, new Mistake(advice, 1), (first, again) -> new Mistake(first.advice, first.count + 1));
    }

    /**
     * Says why no request can succeed, if enough responses have shown that.
     *
     * @param isConclusive whether the test has ended and had no faults, so that a single mistake is enough
     */
    public Optional<Advice> fatalConfigError(boolean isConclusive) {
        if (sawValidResponse || mistakes.isEmpty()) {
            return Optional.empty();
        }
        int total = mistakes.values().stream().mapToInt(Mistake::count).sum();
        if (!isConclusive && total < MAX_MISTAKES) {
            return Optional.empty();
        }
        return mistakes.values().stream()
                .max(Comparator.comparingInt(Mistake::count))
                .map(Mistake::counted);
    }

    /** One warning for each kind of mistake. */
    public List<String> warnings() {
        return mistakes.values().stream().map(each -> each.counted().text()).toList();
    }
}
