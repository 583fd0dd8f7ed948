package dev.glomers.runner.init;

import dev.glomers.bench.support.Nearest;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.checkers.text.Cut;
import dev.glomers.runner.experiment.InitHints;
import dev.glomers.runner.experiment.OperationPattern;
import dev.glomers.runner.init.api.Api;
import dev.glomers.runner.init.api.Operation;
import dev.glomers.runner.init.api.Words;
import dev.glomers.runner.support.UserError;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which operations are tried.
 *
 * @param resources the values of {@code --resource}
 */
record Selection(Api api, InitHints hints, List<String> resources) {
    /** Without the user's choice, more would take long to try, and a hunt would not reach their pairs. */
    private static final int MAX_UNCHOSEN = 60;

    /** @throws UserError if the user has named an operation that the API lacks */
    void check() {
        for (String name : resources) {
            if (isUnknown(name)) {
                String names =
                        writes().stream().map(each -> each.noun()).distinct().collect(Collectors.joining(", "));
                throw UserError.badValue("--resource", name, "a path, or one of " + Cut.at(names, 400));
            }
        }
        Map<String, Yaml.Position> positions = new LinkedHashMap<>();
        Stream.concat(hints.only().stream(), hints.skip().stream())
                .forEach(each -> positions.put(each.text(), each.position()));
        hints.bodies().forEach((name, entry) -> positions.put(name, entry.key()));
        positions.forEach((name, position) -> {
            if (isUnknown(name)) {
                position.refuse(
                        name,
                        "an operation that the service has",
                        Nearest.hint(
                                name, writes().stream().map(Operation::name).toList()));
                throw new UserError(position.problems().inOrder().get(0).toString());
            }
        });
    }

    private boolean isUnknown(String pattern) {
        return api.operations().stream().noneMatch(each -> includes(pattern, each) || isBelow(pattern, each));
    }

    List<Operation> writes() {
        return api.operations().stream().filter(Operation::isWriting).toList();
    }

    /** The operations that may be sent, if only to set up the chosen ones. */
    Catalog allowed() {
        return new Catalog(api.operations().stream()
                .filter(each -> hints.skip().stream().noneMatch(pattern -> includes(pattern.text(), each)))
                .toList());
    }

    /** The writes to test, with the creations first. */
    List<Operation> chosen(Catalog catalog) {
        Map<Operation, Integer> ranks = new LinkedHashMap<>();
        catalog.all().stream()
                .filter(each -> each.isWriting() && (!isExplicit() || isNamed(each)))
                .forEach(each -> ranks.put(
                        each, isNamed(each) || each.recorded().isPresent() ? Integer.MIN_VALUE : rank(each, catalog)));
        List<Operation> best = ranks.entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .limit(isExplicit() ? ranks.size() : MAX_UNCHOSEN)
                .map(Map.Entry::getKey)
                .toList();
        return ranks.keySet().stream()
                .filter(best::contains)
                .sorted(Comparator.comparing(each -> !catalog.isCreation(each)))
                .toList();
    }

    private boolean isExplicit() {
        return !resources.isEmpty() || !hints.only().isEmpty();
    }

    /** Hunts read the paths in {@code skip} themselves, so they owe an operation again once its path is removed there. */
    Omission.Cause whyUnchosen(Operation operation, String base) {
        List<String> patterns = hints.skip().stream()
                .map(Yaml.Scalar::text)
                .filter(each -> includes(each, operation))
                .toList();
        if (patterns.stream().anyMatch(each -> new OperationPattern(each).matches(nameOf(operation), base))) {
            return Omission.Cause.NOT_TRIED;
        }
        return isExplicit() || !patterns.isEmpty() ? Omission.Cause.UNWANTED : Omission.Cause.TOO_MANY;
    }

    /** A recording can have several operations with one method and path. */
    String nameOf(Operation operation) {
        boolean isAmbiguous = operation.recorded().isPresent()
                && writes().stream()
                                .filter(each -> each.name().equals(operation.name()))
                                .count()
                        > 1;
        return isAmbiguous ? (operation.name() + " " + operation.id()).strip() : operation.toString();
    }

    /** Lower for shallow operations on items that can be created and read, and that much of the API is about. */
    private static int rank(Operation operation, Catalog catalog) {
        String pattern = catalog.isCreation(operation) && !operation.endsWithId()
                ? operation.pattern() + "/{}"
                : operation.pattern();
        String item = pattern.substring(0, pattern.lastIndexOf('}') + 1);
        boolean isReadable = !item.isEmpty() && catalog.find("GET", item).isPresent();
        boolean isCreatable = !catalog.producers(Words.noun(item), operation).isEmpty();
        int flaws = (isReadable ? 0 : 1)
                + (isCreatable ? 0 : 1)
                + (item.equals(pattern) ? 0 : 1)
                + (operation.isDeprecated() ? 2 : 0);
        String root = pattern.substring(0, pattern.indexOf('}') + 1);
        boolean isReadablePart = catalog.find("GET", pattern).isPresent() && !item.equals(root);
        int weightOfRoot = (int) Math.log(1 + catalog.pathsBelow(root)) / 2;
        int weightOfPart = isReadablePart ? (int) Math.log(1 + catalog.pathsBelow(item)) : 0;
        return 2 * flaws + Words.literals(pattern).size() - weightOfRoot - weightOfPart;
    }

    private boolean isNamed(Operation operation) {
        return body(operation).isPresent()
                || hints.only().stream().anyMatch(pattern -> includes(pattern.text(), operation))
                || resources.stream().anyMatch(name -> includes(name, operation) || isBelow(name, operation));
    }

    /** The body that the user has given. */
    Optional<Object> body(Operation operation) {
        return hints.bodies().entrySet().stream()
                .filter(entry -> operation.isWriting() && includes(entry.getKey(), operation))
                .findFirst()
                .map(entry -> Templates.of(entry.getValue().value()));
    }

    /** The value that the user has given for each parameter and field of this name. */
    Optional<Object> parameter(String name) {
        return Optional.ofNullable(hints.parameters().get(name)).map(entry -> Templates.of(entry.value()));
    }

    /** Whether the user has decided this field, so that no guess may change it. */
    boolean isGiven(Operation operation, Field field) {
        return parameter(field.name()).isPresent()
                || field.isIn(Request.BODY) && body(operation).isPresent();
    }

    private boolean isBelow(String path, Operation operation) {
        return includes(path.replaceFirst("/?$", "/*"), operation);
    }

    /** @param pattern a word of the path, an operation's id, or a path with an optional method and with stars for any text */
    private boolean includes(String pattern, Operation operation) {
        if (!pattern.contains("/") && !pattern.contains("*")) {
            return pattern.equals(operation.id())
                    || Words.literals(operation.path()).stream().map(Words::key).anyMatch(Words.key(pattern)::equals);
        }
        String name = operation.name() + " " + operation.id();
        return api.basePaths().stream().anyMatch(base -> new OperationPattern(pattern).matches(name, base));
    }
}
