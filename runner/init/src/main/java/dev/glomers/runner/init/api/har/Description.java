package dev.glomers.runner.init.api.har;

import dev.glomers.runner.init.api.Operation;
import dev.glomers.runner.init.api.Parameter;
import dev.glomers.runner.init.api.UrlText;
import dev.glomers.runner.init.api.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The operations of an OpenAPI description below a base path, and which of them a recorded request belongs to. */
final class Description {
    private final List<Operation> operations = new ArrayList<>();
    /** By the method and the number of segments. A fixed word comes before a parameter, as /users/me before /users/{id}. */
    private final Map<String, List<Route>> routes = new TreeMap<>();

    private record Route(Operation operation, Pattern path) {}

    record Match(Operation operation, List<Call.Argument> arguments) {}

    Description(List<Operation> described, String base) {
        described.forEach(each -> operations.add(each.below(base)));
        // A brace sorts after all letters.
        operations.stream()
                .sorted(Comparator.comparing(Operation::pattern))
                .forEach(each -> routes.computeIfAbsent(key(each.method(), each.path()), key -> new ArrayList<>())
                        .add(new Route(each, regex(each.pattern()))));
    }

    private static String key(String method, String path) {
        return method + path.replaceAll("[^/]|/$", "");
    }

    private static Pattern regex(String pattern) {
        String[] literals = pattern.split("\\{}", -1);
        StringBuilder regex = new StringBuilder(Pattern.quote(literals[0]));
        for (int index = 1; index < literals.length; index++) {
            String next = literals[index];
            regex.append("([^/")
                    .append(next.isEmpty() ? "" : Pattern.quote(next.substring(0, 1)))
                    .append("]++)")
                    .append(Pattern.quote(next));
        }
        // ASP.NET describes /api/Orders, and its clients send /api/orders.
        return Pattern.compile(regex + "/?", Pattern.CASE_INSENSITIVE);
    }

    /** With their whole paths. */
    List<Operation> operations() {
        return operations;
    }

    Optional<Match> match(Exchange exchange) {
        return routes.getOrDefault(key(exchange.method(), exchange.path()), List.of()).stream()
                .flatMap(route -> match(route, exchange.path()).stream())
                .findFirst();
    }

    private static Optional<Match> match(Route route, String path) {
        Matcher found = route.path.matcher(path);
        if (!found.matches()) {
            return Optional.empty();
        }
        List<Call.Argument> arguments = new ArrayList<>();
        for (Parameter parameter : route.operation.parameters(Parameter.In.PATH)) {
            String value = UrlText.decoded(found.group(arguments.size() + 1));
            if (parameter.schema().is("integer") && !value.matches("-?\\d+")
                    || parameter.schema().format().equals("uuid") && !Names.looksGenerated(value)) {
                return Optional.empty();
            }
            String template = route.operation.path();
            List<String> words = Words.literals(template.substring(0, template.indexOf("{" + parameter.name() + "}")));
            // The parameter of /cart/items/{product_id} says more than the word before it.
            boolean namesThing = Names.isPlainId(parameter.name())
                    && !Names.noun(parameter.name()).isEmpty();
            arguments.add(new Call.Argument(
                    parameter.name(), namesThing || words.isEmpty() ? parameter.name() : words.get(0), value));
        }
        return Optional.of(new Match(route.operation, arguments));
    }

    /** How many of the described operations these requests belong to. */
    long matches(List<Exchange> exchanges) {
        return exchanges.stream()
                .flatMap(each -> match(each).stream())
                .map(match -> match.operation.name())
                .distinct()
                .count();
    }
}
