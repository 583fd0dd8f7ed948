package dev.glomers.runner.experiment.init;

import dev.glomers.runner.experiment.api.Body;
import dev.glomers.runner.experiment.api.Operation;
import dev.glomers.runner.experiment.api.Parameter;
import dev.glomers.runner.experiment.api.Schema;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Gets one request of each writing operation to work, and first those of the operations that it needs. */
final class Writes {
    private static final int MAX_PREREQUISITES = 4;
    private static final int MAX_LENDERS = 5;

    private final Target target;
    private final LockOuts lockOuts;
    private final References references;
    private final Paths paths;

    private final Map<Operation, Request> working = new LinkedHashMap<>();
    private final Map<Operation, Response> failures = new LinkedHashMap<>();
    /** The refused requests of each operation that may only have lacked a state. */
    private final Map<Operation, List<Request>> refused = new LinkedHashMap<>();

    private final Set<Request> firstGuesses = new LinkedHashSet<>();
    private final Set<Request> triedSequences = new LinkedHashSet<>();
    /** Ends the cycles among operations that need each other. */
    private final Set<Operation> begun = new LinkedHashSet<>();

    private boolean isSearching = true;

    Writes(Target target, LockOuts lockOuts) {
        this.target = target;
        this.lockOuts = lockOuts;
        this.references = new References(target, this);
        this.paths = new Paths(target, this, references);
        target.account().requests().forEach(each -> working.put(each.operation(), each));
    }

    /** Tries these operations. Each that begins to work can give another its state, as paying does for a refund. */
    void search(List<Operation> operations, Consumer<Operation> done) {
        int before = -1;
        while (isSearching && working.size() > before) {
            before = working.size();
            List.copyOf(failures.keySet()).stream().filter(this::hasBetterGuess).forEach(failures::remove);
            for (Operation operation : operations) {
                working(operation);
                done.accept(operation);
            }
            List.copyOf(refused.keySet()).forEach(this::retryAfterOthers);
        }
        operations.forEach(operation -> working(operation).ifPresent(this::tryOptionalReferences));
        isSearching = false;
    }

    /** Whether a producer that the operation needs has begun to work since it failed. */
    private boolean hasBetterGuess(Operation operation) {
        return pathOf(operation)
                .filter(path -> !firstGuesses.contains(new Inputs(references, operation, path).minimal()))
                .isPresent();
    }

    /** The variants of a write need these producers, even if the user has not chosen them. */
    private void tryOptionalReferences(Request write) {
        if (write.is("POST")) {
            Field.in(write).forEach(inputsOf(write)::refers);
        }
    }

    /** After the search, no further operation is tried. */
    boolean isSearching() {
        return isSearching;
    }

    Optional<Request> working(Operation operation) {
        if (lockOuts.reason(operation).isPresent()) {
            return Optional.empty();
        }
        if (isSearching
                && !working.containsKey(operation)
                && !failures.containsKey(operation)
                && begun.add(operation)) {
            try {
                discover(operation).ifPresent(this::accept);
            } finally {
                begun.remove(operation);
            }
        }
        return Optional.ofNullable(working.get(operation));
    }

    Optional<Response> failure(Operation operation) {
        return Optional.ofNullable(failures.get(operation));
    }

    /** The request of a reading operation, which may never have been sent. */
    Optional<Request> read(Operation operation) {
        if (lockOuts.reason(operation).isPresent() || !begun.add(operation)) {
            return Optional.empty();
        }
        try {
            return pathOf(operation)
                    .map(path ->
                            target.draft().add(Paging.unfiltered(new Inputs(references, operation, path).minimal())));
        } finally {
            begun.remove(operation);
        }
    }

    Optional<String> pathOf(Operation operation) {
        return paths.of(operation).stream().findFirst();
    }

    Inputs inputsOf(Request request) {
        return new Inputs(references, request.operation(), request.path());
    }

    private void accept(Request request) {
        Request named = target.draft().add(request);
        working.put(request.operation(), named);
        failures.remove(request.operation());
        refused.remove(request.operation());
        lockOuts.recordWorking(named);
        paths.recordWorking(named);
    }

    private Optional<Request> discover(Operation operation) {
        List<InputSearch> searches = new ArrayList<>();
        for (String path : paths.of(operation)) {
            Inputs inputs = new Inputs(references, operation, path);
            InputSearch search = new InputSearch(inputs, new Trial(target, lockOuts)::send);
            Optional<Request> found = searches.isEmpty() ? thoroughly(search, inputs) : search.from(inputs.minimal());
            if (found.isPresent()) {
                return found;
            }
            searches.add(search);
        }
        if (searches.isEmpty()) {
            failures.put(operation, Response.notSent("no request that works gives the ids for its path"));
            return Optional.empty();
        }
        InputSearch search = searches.get(0);
        failures.put(operation, search.furthest().response());
        refused.put(
                operation,
                Stream.concat(Stream.of(search.furthest()), search.attempts().stream())
                        .filter(each -> each.response().status() > 401
                                || each.response().status() == 400)
                        .map(InputSearch.Attempt::request)
                        .filter(each -> !target.draft().setUpOf(each).isEmpty())
                        .distinct()
                        .limit(2)
                        .toList());
        return Optional.empty();
    }

    private Optional<Request> thoroughly(InputSearch search, Inputs inputs) {
        Request minimal = inputs.minimal();
        firstGuesses.add(minimal);
        Field body = new Field(
                List.of(Request.BODY),
                minimal.operation().body().map(Body::schema).orElse(Schema.ANY),
                true);
        List<Supplier<Request>> starts = new ArrayList<>(List.of(() -> minimal));
        if (!inputs.isGiven(body) && minimal.body().isPresent()) {
            inputs.candidates(body).stream()
                    .filter(each -> !Trees.scalars(each).isEmpty())
                    .forEach(each -> starts.add(() -> minimal.with(body.place(), each)));
        }
        for (Inputs.Extent extent : List.of(Inputs.Extent.RELATED, Inputs.Extent.COMPLETE, Inputs.Extent.REQUIRED)) {
            starts.add(() -> inputs.request(extent, Optional.empty()));
        }
        List<Supplier<Request>> borrowing = lenders(minimal.operation()).stream()
                .<Supplier<Request>>map(lender -> () -> inputs.request(Inputs.Extent.MINIMAL, working(lender)))
                .toList();
        // A made-up number can be the id of another round's resource, so real ids come before it.
        boolean hasMadeUpId = Field.in(minimal).stream()
                .anyMatch(field ->
                        References.mayRefer(field) && field.valueIn(minimal).orElse("") instanceof Number);
        if (Field.in(minimal).stream()
                .anyMatch(field ->
                        References.mayBorrow(field) && field.valueIn(minimal).isPresent())) {
            starts.addAll(hasMadeUpId ? 0 : 1, borrowing);
        }
        for (Supplier<Request> start : starts) {
            Optional<Request> found = search.isHopeless() ? Optional.empty() : search.from(start.get());
            if (found.isPresent()) {
                return found;
            }
        }
        return search.blindly();
    }

    /** The creations whose ids an operation may take under other names, with those that its path mentions first. */
    private List<Operation> lenders(Operation operation) {
        return target.catalog().all().stream()
                .filter(each -> target.catalog().isCreation(each)
                        && each.parameters(Parameter.In.PATH).isEmpty()
                        && !each.equals(operation))
                .sorted(Comparator.comparing((Operation each) -> !Words.has(operation.path(), Words.noun(each.path())))
                        .thenComparing(each -> !working.containsKey(each)))
                .limit(MAX_LENDERS)
                .toList();
    }

    /** The write in which an optional field refers to a further resource, as {@code promo_code} does to a coupon. */
    Optional<Request> withReference(Request write, Field field) {
        Inputs inputs = inputsOf(write);
        Stream<Object> ids = inputs.refers(field)
                ? inputs.candidates(field).stream().limit(References.looksLikeId(field) ? 1 : 2)
                : lenders(write.operation()).stream()
                        .flatMap(lender -> working(lender).stream())
                        .filter(lender -> !References.mayRefer(field))
                        .flatMap(lender ->
                                references.borrowed(field, lender).stream().limit(1));
        return ids.map(id -> write.with(field.place(), id))
                .filter(each -> !target.resourcesOf(each).equals(target.resourcesOf(write)))
                .filter(each -> target.draft().newRound().send(each).isOk())
                .findFirst();
    }

    /** Tries the actions on a request's innermost resource, which may give it its state even if the user has not chosen them. */
    private void tryActionsFor(Request request) {
        target.resourcesOf(request).stream().reduce((outer, inner) -> inner).stream()
                .flatMap(resource -> target.catalog().all().stream()
                        .filter(each -> each.method().equals("POST")
                                && each.pattern()
                                        .startsWith(resource.operation().pattern() + "/{}/")))
                .sorted(Words.nearestTo(request.operation()))
                .limit(MAX_PREREQUISITES)
                .forEach(this::working);
    }

    private void retryAfterOthers(Operation operation) {
        refused.getOrDefault(operation, List.of()).forEach(this::tryActionsFor);
        refused.getOrDefault(operation, List.of()).stream()
                .flatMap(request -> afterOthers(request).stream())
                .filter(triedSequences::add)
                .filter(each -> lockOuts.reason(operation).isEmpty()
                        && new Trial(target, lockOuts).send(each).isOk())
                .findFirst()
                .ifPresent(this::accept);
    }

    /** The request after each of the nearest other writes on its resources, and at last after several together. */
    List<Request> afterOthers(Request request) {
        List<Request> setUp = target.draft().setUpOf(request);
        String complaint = failure(request.operation())
                .map(each -> Refusal.of(request, each).message())
                .orElse("");
        List<String> others = working.values().stream()
                .filter(each -> !each.is("DELETE")
                        && !setUp.contains(each)
                        && !each.operation().equals(request.operation()))
                .filter(each -> lockOuts.reason(each.operation()).isEmpty()
                        && !target.draft().setUpOf(each).contains(request))
                .filter(each -> !Collections.disjoint(target.draft().setUpOf(each), setUp))
                .sorted(Comparator.comparing((Request each) -> -Words.closeness(request.operation(), each.operation()))
                        .thenComparing(each -> Words.literals(each.operation().path()).stream()
                                .noneMatch(word -> Words.has(complaint, Words.singular(word))))
                        .thenComparing(
                                each -> target.catalog().isCreation(each.operation()) && !target.isConsumer(each))
                        .thenComparing(each -> !setUp.containsAll(target.draft().setUpOf(each))
                                && each.after().isEmpty())
                        // The newest link of a chain of states is the one that has not been tried yet.
                        .thenComparing(each -> -each.after().size())
                        .thenComparing(Request::isUpdate))
                .limit(MAX_PREREQUISITES)
                .map(Request::name)
                .toList();
        // What has given one write on these resources its state often does so for another.
        Stream<List<String>> proven = working.values().stream()
                .map(Request::after)
                .filter(names -> target.draft().ownersOf(names).stream()
                        .allMatch(each -> !setUp.contains(each)
                                && !each.equals(request)
                                && setUp.containsAll(target.draft().setUpOf(each))));
        return Stream.concat(
                        Stream.concat(proven, others.stream().map(List::of)),
                        Stream.of(others.stream().limit(2).toList(), others))
                .filter(names -> !names.isEmpty())
                .distinct()
                .map(request::following)
                .toList();
    }
}
