package dev.glomers.runner.init.api.har;

import dev.glomers.runner.init.api.Api;
import dev.glomers.runner.init.api.Operation;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the paths at which the service has what a recording shows. A development proxy often removes a prefix such as /api,
 * and a test that starts the application in its own process often lacks one.
 */
final class Prefixes {
    private static final int MAX_SEGMENTS = 3;
    private static final int MAX_SAMPLES = 3;
    private static final String UNKNOWN_PATH = "/no/such/path";

    private final Optional<Api> description;
    private final Recording.Service service;
    private final Map<String, Recording.Answer> answers = new TreeMap<>();

    /** The service has {@code actual} where the recorded paths begin with {@code recorded}. Either can be empty. */
    record Change(String recorded, String actual) {
        static final Change NONE = new Change("", "");

        boolean covers(Exchange exchange) {
            return exchange.path().startsWith(recorded + "/");
        }

        Exchange apply(Exchange exchange) {
            return covers(exchange)
                    ? exchange.withPath(actual + exchange.path().substring(recorded.length()))
                    : exchange;
        }

        /** The proxy has served the other paths itself. */
        List<Exchange> apply(List<Exchange> exchanges) {
            return exchanges.stream()
                    .filter(each -> covers(each) || !each.isPage())
                    .map(this::apply)
                    .toList();
        }
    }

    Prefixes(Optional<Api> description, Recording.Service service) {
        this.description = description;
        this.service = service;
    }

    /** @param exchanges the successful ones of one recording */
    Change find(List<Exchange> exchanges) {
        List<String> own = shared(exchanges.stream()
                .filter(each -> !each.isRead())
                .map(Exchange::path)
                .toList());
        Change outermost = new Change(own.get(Math.min(1, own.size() - 1)), "");
        List<Exchange> samples = exchanges.stream()
                .filter(each -> outermost.covers(each)
                        && (each.isRead() || each.method().equals("POST")))
                .filter(each -> each.segments().stream().noneMatch(Names::looksGenerated))
                .toList();
        List<Exchange> reads = firstPaths(samples, "GET");
        for (Exchange read : reads) {
            if (askFor(read).isPresent()) {
                return Change.NONE;
            }
        }
        List<Change> changes = changes(own, exchanges);
        for (Exchange sample : Stream.concat(reads.stream(), firstPaths(samples, "POST").stream())
                .toList()) {
            for (Change change : changes) {
                if (change.equals(Change.NONE) || !change.covers(sample)) {
                    continue;
                }
                // A POST without a body goes to the recorded path only if another path is in question.
                if (askFor(change.apply(sample)).isPresent()) {
                    return askFor(sample).isPresent() ? Change.NONE : change;
                }
            }
        }
        // Some services deny every path before a login, and then only the description can tell.
        return answer("GET", UNKNOWN_PATH).status() == 404 ? Change.NONE : changes.get(0);
    }

    private static List<Exchange> firstPaths(List<Exchange> exchanges, String method) {
        Set<String> paths = new TreeSet<>();
        return exchanges.stream()
                .filter(each -> each.method().equals(method) && paths.add(each.path()))
                .limit(MAX_SAMPLES)
                .toList();
    }

    /** Those that fit the description best come first. */
    private List<Change> changes(List<String> own, List<Exchange> exchanges) {
        List<Description> descriptions = description.stream()
                .flatMap(api -> api.basePaths().stream().map(base -> new Description(api.operations(), base)))
                .toList();
        Set<String> actual = new LinkedHashSet<>(List.of(""));
        descriptions.forEach(each -> actual.addAll(
                shared(each.operations().stream().map(Operation::path).toList())));
        actual.addAll(List.of("/api", "/api/v1", "/v1"));
        Map<Change, Long> matches = new LinkedHashMap<>();
        for (String to : actual) {
            for (String from : own) {
                Change change = from.equals(to) ? Change.NONE : new Change(from, to);
                List<Exchange> changed = change.apply(exchanges);
                matches.put(
                        change,
                        descriptions.stream()
                                .mapToLong(each -> each.matches(changed))
                                .max()
                                .orElse(0));
            }
        }
        return matches.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The prefixes that more than half of these paths have, beginning with the empty one. */
    static List<String> shared(List<String> paths) {
        Map<String, Integer> counts = new TreeMap<>();
        for (String path : paths) {
            IntStream.range(1, path.length() - 1)
                    .filter(end -> path.charAt(end) == '/')
                    .limit(MAX_SEGMENTS)
                    .forEach(end -> counts.merge(path.substring(0, end), 1, Integer::sum));
        }
        counts.values().removeIf(count -> 2 * count <= paths.size());
        return Stream.concat(Stream.of(""), counts.keySet().stream().filter(prefix -> !prefix.contains("{")))
                .toList();
    }

    /** Empty if the service lacks the path. It may then also answer with a refusal, or with the page of its front end. */
    private Optional<Recording.Answer> askFor(Exchange exchange) {
        Recording.Answer answer = answer(exchange.method(), exchange.path());
        if (answer.status() <= 0 || answer.status() == 404) {
            return Optional.empty();
        }
        Recording.Answer toUnknown = answer(exchange.method(), UNKNOWN_PATH);
        return answer.equals(toUnknown) ? Optional.empty() : Optional.of(answer);
    }

    private Recording.Answer answer(String method, String path) {
        return answers.computeIfAbsent(method + " " + path, request -> service.ask(method, path));
    }
}
