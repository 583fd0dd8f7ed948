package dev.glomers.runner.init;

import dev.glomers.runner.init.api.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Gets one request of each writing operation to work, and first those of the operations that it needs. */
final class Writes {

    private final Target target;
    private final LockOuts lockOuts;
    private final References references;
    private final Paths paths;

    private final Map<Operation, Request> working = new LinkedHashMap<>();
    private final Map<Operation, Response> failures = new LinkedHashMap<>();
    private final Map<Operation, Request> bestGuesses = new LinkedHashMap<>();
    /** The refused requests of each operation that may only have lacked a state. */
    private final Map<Operation, List<Request>> refused = new LinkedHashMap<>();

    private final Set<Request> firstGuesses = new LinkedHashSet<>();
    private final Set<Request> triedReads = new LinkedHashSet<>();
    private final Set<Request> triedSequences = new LinkedHashSet<>();
    /** Ends the cycles among operations that need each other. */
    private final Set<Operation> begun = new LinkedHashSet<>();

    /** Those of the begun operations that the current attempt must do without. */
    private Set<Operation> unavailable = Set.of();
    /** The producers that the search for each operation could not try, because they did not work at the time. */
    private final Map<Operation, Set<Operation>> missedProducers = new LinkedHashMap<>();

    /** The names of the fields whose numbers have turned out to be no ids. */
    private final Set<String> plainNumbers = new LinkedHashSet<>();

    /** The users of the operations that were denied to the owner of their items. */
    private final Map<Operation, Account> senders = new LinkedHashMap<>();

    private boolean isSearching = true;

    /** A possible producer needs the very operation for which it is being tried. */
    private static final class Cycle extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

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
            List.copyOf(failures.keySet()).forEach(this::reconsider);
            for (Operation operation : operations) {
                working(operation);
                done.accept(operation);
            }
            List.copyOf(refused.keySet()).forEach(this::retryAfterOthers);
        }
        operations.forEach(operation -> working(operation).ifPresent(this::tryOptionalReferences));
        isSearching = false;
    }

    /** Forgets the failure of an operation if a producer that it needs has begun to work since. */
    private void reconsider(Operation operation) {
        Set<Operation> missed = missedProducers.getOrDefault(operation, new LinkedHashSet<>());
        if (missed.removeIf(working::containsKey)) {
            failures.remove(operation);
            return;
        }
        Optional<Request> guess = pathOf(operation).map(path -> new Inputs(references, operation, path).minimal());
        if (guess.isPresent() && !firstGuesses.contains(guess.get())) {
            failures.remove(operation);
        }
    }

    /** The variants of a write need these producers, even if the user has not chosen them. */
    private void tryOptionalReferences(Request write) {
        if (write.is("POST")) {
            inputsOf(write).findReferring(Field.in(write));
        }
    }

    /** After the search, no further operation is tried. */
    boolean isSearching() {
        return isSearching;
    }

    Optional<Request> working(Operation operation) {
        if (lockOuts.excludes(operation)) {
            return Optional.empty();
        }
        if (unavailable.contains(operation)) {
            throw new Cycle();
        }
        boolean isUntried = !working.containsKey(operation) && !failures.containsKey(operation);
        if (isSearching && isUntried && begun.add(operation)) {
            try {
                discover(operation)
                        .or(() -> discoverInOtherRoles(operation))
                        .map(this::afterAddition)
                        .ifPresent(this::accept);
            } finally {
                begun.remove(operation);
            }
        }
        return Optional.ofNullable(working.get(operation)).filter(any -> !lockOuts.excludes(operation));
    }

    /** Gets a possible producer to work, unless that needs its consumer. */
    Optional<Request> workingBefore(Operation consumer, Operation producer) {
        Set<Operation> outer = unavailable;
        unavailable = new LinkedHashSet<>(begun);
        Optional<Request> found;
        try {
            found = working(producer);
        } catch (Cycle e) {
            found = Optional.empty();
        } finally {
            unavailable = outer;
        }
        if (found.isEmpty() && !working.containsKey(producer)) {
            missedProducers
                    .computeIfAbsent(consumer, first -> new LinkedHashSet<>())
                    .add(producer);
        }
        return found;
    }

    /** Lets a variant stand for its operation when other writes need a state. */
    void prefer(Request variant) {
        working.put(variant.operation(), variant);
    }

    void recordPlainNumber(Field field) {
        plainNumbers.add(field.name());
    }

    boolean isPlainNumber(Field field) {
        return plainNumbers.contains(field.name());
    }

    List<Request> allWorking() {
        return working.values().stream()
                .filter(each -> !lockOuts.excludes(each.operation()))
                .toList();
    }

    Optional<Response> failure(Operation operation) {
        return Optional.ofNullable(failures.get(operation));
    }

    boolean isDenied(Operation operation) {
        return failure(operation).filter(Response::isDenied).isPresent();
    }

    /** The guess that came nearest to working. */
    Optional<Request> bestGuess(Operation operation) {
        return Optional.ofNullable(bestGuesses.get(operation));
    }

    /** The request of a reading operation, which may never have been sent. */
    Optional<Request> read(Operation operation) {
        if (lockOuts.excludes(operation) || !begun.add(operation)) {
            return Optional.empty();
        }
        try {
            return pathOf(operation).map(path -> target.draft().add(Paging.unfiltered(permittedRead(operation, path))));
        } finally {
            begun.remove(operation);
        }
    }

    /** @param path a template without a slash at its end */
    Request readAt(Operation read, String path) {
        return permittedRead(read, path + (read.path().endsWith("/") ? "/" : ""));
    }

    /** The shared user sends the reads that work only for that user. */
    private Request permittedRead(Operation operation, String path) {
        Request read = new Inputs(references, operation, path).minimal();
        if (!target.hasSharedUser() || !target.hasFreshUser(read) || !triedReads.add(read)) {
            return read;
        }
        Round round = target.draft().newRound();
        Request shared = target.sentBy(Account.NONE, read);
        Request permitted = round.firstAccepted(List.of(read, shared)).orElse(read);
        if (!permitted.equals(read)) {
            senders.put(operation, Account.NONE);
        }
        return permitted;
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

    Account senderOf(Request request) {
        return senders.getOrDefault(request.operation(), target.ownerOf(request));
    }

    /**
     * After a denial, it keeps the first user to whom the operation is not denied, even if it still lacks a state. Services also
     * deny with other statuses, such as 404, so the shared user gets a try after any refusal.
     */
    private Optional<Request> discoverInOtherRoles(Operation operation) {
        Response first = failures.get(operation);
        Optional<Account> tried = pathOf(operation).map(path -> senderOf(new Request(operation, path, Map.of())));
        if (first == null || tried.isEmpty()) {
            return Optional.empty();
        }
        List<Request> firstRefused = refused.getOrDefault(operation, List.of());
        for (Account user : target.senders()) {
            boolean mayHelp = first.isDenied() || !user.exists();
            if (user.equals(tried.get()) || !mayHelp) {
                continue;
            }
            Optional<Response> ofSharedUser = first.isDenied() ? Optional.empty() : tryAsSharedUser(operation);
            boolean isRefusedAlike = ofSharedUser
                    .filter(response -> !response.isOk() && response.status() == first.status())
                    .isPresent();
            if (isRefusedAlike) {
                continue;
            }
            senders.put(operation, user);
            Optional<Request> found = discover(operation);
            Response last = failures.getOrDefault(operation, first);
            boolean isAdmitted = first.isDenied() && !last.isDenied() && last.status() != Response.NOT_SENT;
            if (found.isPresent() || isAdmitted) {
                return found;
            }
        }
        senders.replace(operation, tried.get());
        failures.put(operation, first);
        refused.put(operation, firstRefused);
        return Optional.empty();
    }

    private Optional<Response> tryAsSharedUser(Operation operation) {
        return bestGuess(operation)
                .map(guess -> new Trial(target, this, lockOuts).send(target.sentBy(Account.NONE, guess)));
    }

    /** A service may accept the removal of a like that nobody has given. */
    private Request afterAddition(Request request) {
        return target.catalog()
                .find("POST", request.operation().pattern())
                .filter(any -> request.is("DELETE"))
                .flatMap(this::working)
                .filter(addition -> addition.path().equals(request.path())
                        && !target.draft().setUpOf(request).contains(addition))
                .map(addition -> request.following(List.of(addition.name())))
                .filter(each -> !lockOuts.excludes(each.operation()))
                .flatMap(each -> target.draft().newRound().firstAccepted(List.of(each)))
                .orElse(request);
    }

    private Optional<Request> discover(Operation operation) {
        List<InputSearch> searches = new ArrayList<>();
        for (String path : paths.of(operation)) {
            Inputs inputs = new Inputs(references, operation, path);
            Trial trial = new Trial(target, this, lockOuts);
            InputSearch search = new InputSearch(inputs, trial::send);
            boolean hadWrongPath = searches.stream()
                    .allMatch(each -> each.furthest().response().isDenied());
            Optional<Request> found = (hadWrongPath
                            ? thoroughly(search, inputs, trial)
                            : search.from(searches.get(0).furthest().request().withPath(path)))
                    .or(trial::ineffective);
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
        bestGuesses.put(operation, search.furthest().request());
        refused.put(
                operation,
                Stream.concat(
                                Stream.of(search.furthest()),
                                search.attempts().stream().sorted(Comparator.comparing(each -> -each.references())))
                        .filter(each -> each.response().status() > Response.NONE
                                && each.response().status() != 401)
                        .map(InputSearch.Attempt::request)
                        .filter(each -> !target.draft().setUpOf(each).isEmpty()
                                || operation.recorded().isPresent())
                        .distinct()
                        .limit(2)
                        .toList());
        return Optional.empty();
    }

    private Optional<Request> thoroughly(InputSearch search, Inputs inputs, Trial trial) {
        firstGuesses.add(inputs.minimal());
        Optional<Request> found = search.fromAny(new FirstGuesses(target, inputs).stream())
                .or(search::wrapped)
                .or(() -> search.fromAny(new UndescribedFields(inputs).guesses(search.attempts())))
                .or(trial::ineffective);
        if (found.isEmpty() && !mayLackIds(search)) {
            return search.blindly();
        }
        IdProducers producers = new IdProducers(target, this);
        Request best = found.orElseGet(() -> search.furthest().request());
        Request bound = best.is("DELETE") ? best : producers.withCountedIds(best, found.isPresent());
        // A guessed number that works is the id of another round's item, which a test will not have.
        if (!bound.equals(best)) {
            trial.forgetIneffective();
            found = search.afresh(bound).or(trial::ineffective);
        }
        return found.or(() -> withGuessedIds(search, producers)).or(search::blindly);
    }

    private Optional<Request> withGuessedIds(InputSearch search, IdProducers producers) {
        InputSearch.Attempt best = search.furthest();
        return search.fromAny(producers.guesses(best.request(), best.refusal()).stream())
                .map(found -> producers.withoutNeedlessIds(found, best.request()));
    }

    /** A denial that names a resource may only be about a guessed id, which is another user's. */
    private boolean mayLackIds(InputSearch search) {
        InputSearch.Attempt best = search.furthest();
        return best.response().isDenied()
                ? allWorking().stream()
                        .anyMatch(each -> !each.hasPassword() && best.refusal().mentionsPathOf(each.operation()))
                : !search.isHopeless();
    }

    private void retryAfterOthers(Operation operation) {
        Prerequisites prerequisites = new Prerequisites(target, this);
        refused.getOrDefault(operation, List.of()).forEach(prerequisites::tryActionsFor);
        for (Request request : refused.getOrDefault(operation, List.of())) {
            for (Iterator<Request> sequences = prerequisites.all(request).iterator(); sequences.hasNext(); ) {
                Request sequence = sequences.next();
                if (triedSequences.add(sequence) && !lockOuts.excludes(operation)) {
                    Trial trial = new Trial(target, this, lockOuts);
                    Response response = trial.send(sequence);
                    if (response.isOk() || trial.ineffective().isPresent()) {
                        accept(sequence);
                        return;
                    }
                }
            }
        }
    }
}
