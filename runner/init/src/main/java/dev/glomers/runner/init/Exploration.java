package dev.glomers.runner.init;

import dev.glomers.runner.init.Omission.Cause;
import dev.glomers.runner.init.api.Body;
import dev.glomers.runner.init.api.Login;
import dev.glomers.runner.init.api.Operation;
import dev.glomers.runner.init.api.Values;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Fills a draft with the requests that work. If the system has to start again, it goes on where it was. */
final class Exploration {
    private static final int MAX_FIRST_READS = 5;
    private static final int MAX_ADVISED_BODIES = 8;
    private static final int OPERATIONS_PER_REPORT = 10;

    private final Target target;
    private final LockOuts lockOuts;
    private final Writes writes;
    private final List<Operation> chosen;
    private final Optional<String> signUpObstacle;
    private final Set<Operation> tried = new LinkedHashSet<>();
    /** Some reads that need no id. */
    private final List<Operation> plainReads;
    /** The responses to the writes whose reads and variants have been searched. */
    private final Map<Operation, Response> finished = new LinkedHashMap<>();

    /** @param maySignUp false if an earlier exploration has found that rounds can have no users of their own */
    Exploration(Selection selection, Probe probe, Users users, boolean maySignUp) {
        Catalog catalog = selection.allowed();
        Draft draft = new Draft(probe, users);

        plainReads = catalog.plainReads()
                .sorted(Comparator.comparing(
                        each -> catalog.find("POST", each.pattern()).isEmpty()))
                .limit(MAX_FIRST_READS)
                .toList();
        String base = Values.literal(findBasePath(selection.api().basePaths(), probe));
        SignUp signUp = new SignUp(new Target(selection, catalog, base, Account.NONE, probe, draft));
        Account account = maySignUp ? users.signUp(signUp::find) : Account.NONE;
        account.steps(draft).forEach(step -> users.recordStep(step, Users.USER));
        if (probe.hasCookies()) {
            users.recordCookies();
        }
        signUpObstacle = signUp.obstacle().filter(any -> !account.exists());
        target = new Target(selection, catalog, base, account, probe, draft);
        chosen = selection.chosen(catalog);
        lockOuts = new LockOuts(target);
        account.requests().stream()
                .skip(1)
                .forEach(login -> lockOuts.exclude(login.operation(), new Omission(Cause.LOGIN)));
        if (!maySignUp || users.hasGivenLogin()) {
            protectSharedSession(selection.api().login());
        }
        writes = new Writes(target, lockOuts);
    }

    private void protectSharedSession(Login login) {
        if (!login.isPlain() && !hasAccount()) {
            exclude(
                    login.registration(),
                    new Omission(Cause.LOCK_OUT, "is the sign-up, which could replace the clients' session"));
        }
        exclude(login.requests(), new Omission(Cause.LOGIN));
    }

    private void exclude(List<Map<String, Object>> requests, Omission reason) {
        requests.stream()
                .flatMap(request -> target.catalog().operationOf(request).stream())
                .filter(operation -> target.account().requests().stream()
                        .map(Request::operation)
                        .noneMatch(operation::equals))
                .forEach(operation -> lockOuts.exclude(operation, reason));
    }

    private String findBasePath(List<String> bases, Probe probe) {
        if (bases.size() > 1) {
            for (String base : bases) {
                for (Operation read : plainReads) {
                    if (probe.get(base + read.path()).status() != 404) {
                        return base;
                    }
                }
            }
        }
        return bases.get(0);
    }

    /** @throws LockOuts.Found if the caller must restart the system, and call this again */
    void run(Consumer<String> progress) {
        plainReads.stream()
                .filter(each -> !lockOuts.excludes(each))
                .map(target::bare)
                .flatMap(this::asCanaries)
                .forEach(lockOuts::tryAsCanary);
        writes.search(chosen, operation -> {
            if (tried.add(operation)) {
                report("Tried", tried.size(), progress);
            }
        });
        if (writes.allWorking().stream().map(Request::operation).noneMatch(chosen::contains)) {
            return;
        }
        Reads reads = new Reads(target, writes, lockOuts);
        new Queries(target, writes, reads).find().forEach(reads::add);
        Variants variants = new Variants(target, writes, reads, lockOuts);
        for (Operation operation : chosen) {
            boolean isOpen = !finished.containsKey(operation) && !draft().usesAsRead(operation);
            if (isOpen && !draft().isFull()) {
                writes.working(operation).ifPresent(write -> finished.put(operation, variants.test(write)));
                report("Searched the reads and variants for", chosen.indexOf(operation) + 1, progress);
            }
        }
        reads.completeLists();
    }

    /** The read for each user whose session no other read shows to work. */
    private Stream<Request> asCanaries(Request read) {
        return Stream.concat(
                Stream.of(read).filter(any -> target.account().privateRead().isEmpty()),
                Stream.of(target.account().unsigned(read)).filter(any -> target.hasSharedUser()));
    }

    private void report(String step, int count, Consumer<String> progress) {
        if (count % OPERATIONS_PER_REPORT == 0 && count < chosen.size()) {
            progress.accept(step + " " + count + " of " + chosen.size() + " writing operations.");
        }
    }

    /** Leaves out an operation during which the system has crashed, and returns a sentence that says so. */
    String blame(Operation operation, String why) {
        return lockOuts.exclude(
                operation,
                new Omission(
                        Cause.SERVER_ERROR,
                        "was the last request before a crash: "
                                + why.lines().findFirst().orElse("")));
    }

    boolean hasAccount() {
        return target.account().exists();
    }

    Draft draft() {
        return target.draft();
    }

    /** Why rounds have no user of their own, if a registration or its login was refused. */
    Optional<String> signUpObstacle() {
        return signUpObstacle;
    }

    /** The login that has worked for the users of the rounds, with placeholders for another user. */
    Optional<Login> provenLogin() {
        return target.account().asLogin(draft());
    }

    /** The key {@code init} with the best guesses that the service has refused, for the user to correct. Empty without any. */
    List<String> refusedBodies() {
        List<String> bodies = chosen.stream()
                .filter(each -> !draft().tests(each) && omissionOf(each).cause() == Cause.REFUSED)
                // No body can give the content of an uploaded file.
                .filter(each -> each.body().filter(Body::isMultipart).isEmpty())
                .filter(each ->
                        !each.isGraphQl() && target.selection().body(each).isEmpty())
                .flatMap(each -> writes.bestGuess(each).stream())
                .filter(guess -> guess.body().isPresent())
                .limit(MAX_ADVISED_BODIES)
                .map(guess -> "    " + YamlText.scalar(guess.operation().name()) + ": " + YamlText.flow(guess.fields()))
                .toList();
        return bodies.isEmpty()
                ? bodies
                : Stream.concat(Stream.of("init:", "  bodies:"), bodies.stream())
                        .toList();
    }

    Coverage coverage() {
        Map<String, String> tested = new LinkedHashMap<>();
        Map<String, Omission> omitted = new LinkedHashMap<>();
        for (Operation operation : target.selection().writes()) {
            String name = target.selection().nameOf(operation);
            draft().testOf(operation)
                    .ifPresentOrElse(
                            request -> tested.put(name, request.name()),
                            () -> omitted.put(name, omissionOf(operation)));
        }
        return new Coverage(target.base(), tested, omitted);
    }

    private Omission omissionOf(Operation operation) {
        if (!chosen.contains(operation)) {
            return new Omission(target.selection().whyUnchosen(operation, target.base()));
        }
        if (draft().usesAsRead(operation)) {
            return lockOuts.reason(operation).orElse(new Omission(Cause.QUERY));
        }
        return lockOuts.reason(operation)
                .or(() -> writes.failure(operation).map(Omission::after))
                .or(() -> Optional.ofNullable(finished.get(operation)).map(Omission::after))
                .orElse(new Omission(Cause.TOO_MANY));
    }
}
