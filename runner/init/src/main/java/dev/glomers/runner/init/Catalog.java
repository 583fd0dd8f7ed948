package dev.glomers.runner.init;

import dev.glomers.runner.init.api.Login;
import dev.glomers.runner.init.api.LoginNames;
import dev.glomers.runner.init.api.Operation;
import dev.glomers.runner.init.api.Procedure;
import dev.glomers.runner.init.api.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Looks up the operations of an API by what their paths suggest. */
final class Catalog {
    private final List<Operation> operations;
    private final Map<String, List<Operation>> byPattern = new TreeMap<>();
    private final Map<String, List<Operation>> byNoun = new TreeMap<>();

    Catalog(List<Operation> operations) {
        this.operations = operations;
        for (Operation operation : operations) {
            byPattern
                    .computeIfAbsent(operation.pattern(), key -> new ArrayList<>())
                    .add(operation);
            // The schema OrderOut tells that POST /checkout creates orders.
            String returned =
                    Words.of(operation.response().name()).replaceFirst("-(out|read|response|dto|schema|public)$", "");
            Stream.of(operation.noun(), returned, collectionOfAction(operation))
                    .map(Words::key)
                    .filter(key -> !key.isEmpty())
                    .distinct()
                    .forEach(key -> byNoun.computeIfAbsent(key, same -> new ArrayList<>())
                            .add(operation));
        }
    }

    /** A POST to {@code /orders/checkout} may create an order. Empty for other kinds of paths. */
    private static String collectionOfAction(Operation operation) {
        boolean isAction = operation.is("POST")
                && operation.hasFixedPath()
                && !Words.isPlural(operation.path())
                && !LoginNames.isLoginPath(operation.path());
        return Words.literals(operation.path()).stream()
                .skip(1)
                .findFirst()
                .filter(word -> isAction && Words.isPlural(word))
                .orElse("");
    }

    List<Operation> all() {
        return operations;
    }

    List<Operation> reads() {
        return operations.stream()
                .filter(each -> !each.isWriting() && !List.of("HEAD", "OPTIONS").contains(each.method()))
                .toList();
    }

    /** The reads that need neither an id nor a body. */
    Stream<Operation> plainReads() {
        return reads().stream().filter(each -> each.is("GET") && each.hasFixedPath());
    }

    /** The writes by POST that need no id in their path. */
    Stream<Operation> plainPosts() {
        return operations.stream().filter(each -> each.is("POST") && each.isWriting() && each.hasFixedPath());
    }

    /** The operation of a request of a {@link Login}, whose path begins with the base path. */
    Optional<Operation> operationOf(Map<String, Object> request) {
        return plainPosts()
                .filter(each -> !each.isGraphQl()
                        && String.valueOf(request.get("http"))
                                .replaceFirst("\\?.*", "")
                                .endsWith(each.path()))
                .max(Comparator.comparing(each -> each.path().length()));
    }

    Optional<Operation> named(String name) {
        return operations.stream().filter(each -> each.isNamed(name)).findFirst();
    }

    Optional<Operation> find(String method, String pattern) {
        return byPattern.getOrDefault(pattern, List.of()).stream()
                .filter(each -> each.is(method) && each.isWriting() != method.equals("GET"))
                .findFirst();
    }

    long pathsBelow(String item) {
        return item.isEmpty()
                ? 0
                : byPattern.keySet().stream()
                        .filter(each -> each.startsWith(item))
                        .count();
    }

    /** The operations that may create a thing of this name for a consumer, the likeliest first. */
    List<Operation> producers(String noun, Operation consumer) {
        return about(noun, consumer)
                .filter(each -> each.endsWithId() ? mayCreateAtItsPath(each) : each.is("POST") && each.isWriting())
                .filter(each -> each.procedure().map(Procedure::creates).orElse(true))
                .filter(each -> !isActionOn(noun, each))
                .sorted(Comparator.comparing(each -> each.endsWithId() && !isCreation(each)))
                .limit(3)
                .toList();
    }

    /** An action on an order returns that order, and does not create one. */
    private static boolean isActionOn(String noun, Operation operation) {
        boolean isInPath =
                Words.literals(operation.path()).stream().map(Words::key).anyMatch(Words.key(noun)::equals);
        return isInPath && !operation.hasFixedPath() && !isNamed(operation, noun);
    }

    /** A POST to an item, as to {@code /users/{name}}, more likely updates it if the collection has a POST too. */
    private boolean mayCreateAtItsPath(Operation operation) {
        String collection = operation.pattern().replaceFirst("/\\{}$", "");
        return operation.is("PUT")
                || isCreation(operation)
                || operation.is("POST") && find("POST", collection).isEmpty();
    }

    /** The operations that may list the things of this name, the likeliest first. */
    List<Operation> lists(String noun, Operation consumer) {
        return about(noun, consumer)
                .filter(each -> each.is("GET") && !each.isWriting() && !each.endsWithId() && isNamed(each, noun))
                .limit(2)
                .toList();
    }

    private Stream<Operation> about(String noun, Operation consumer) {
        return byNoun.getOrDefault(Words.key(noun), List.of()).stream()
                .sorted(Comparator.comparing((Operation each) -> !isNamed(each, noun))
                        .thenComparing(each -> foreignParameters(each, consumer))
                        .thenComparing(Words.nearestTo(consumer)));
    }

    /** How many parents an operation has that the consumer's path lacks. */
    private static long foreignParameters(Operation operation, Operation consumer) {
        return Stream.of(operation.pattern().split("/", -1))
                .skip(Words.closeness(operation, consumer))
                .filter("{}"::equals)
                .count();
    }

    private static boolean isNamed(Operation operation, String noun) {
        return Words.key(operation.noun()).equals(Words.key(noun));
    }

    /** Whether an operation looks as if it added an item to a collection. */
    boolean isCreation(Operation operation) {
        Optional<Procedure> procedure = operation.procedure();
        if (procedure.isPresent()) {
            return operation.isWriting() && procedure.get().creates();
        }
        if (operation.endsWithId()) {
            return operation.is("POST") && operation.statuses().contains(201);
        }
        List<String> literals = Words.literals(operation.route());
        boolean hasItems = byPattern.containsKey(operation.pattern() + "/{}");
        boolean namesCollection = !literals.isEmpty() && !literals.get(0).equals(operation.noun());
        return operation.is("POST") && (hasItems || namesCollection);
    }
}
