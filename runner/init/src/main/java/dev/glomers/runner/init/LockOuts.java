package dev.glomers.runner.init;

import dev.glomers.runner.init.api.Operation;
import dev.glomers.runner.init.api.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Notices a request after which others no longer work: a logout, a changed password, a deleted account, a shutdown. After
 * each write that is not about a fresh item, it sends <em>canaries</em>, which are requests that have worked before.
 */
final class LockOuts {
    /** With these, a canary has only used up a quota by its repetitions. */
    private static final List<Integer> QUOTA_STATUSES = List.of(400, 409, 422);

    private static final int ENOUGH_WRITES = 2;

    private final Target target;
    private final Map<Operation, Omission> reasons = new LinkedHashMap<>();
    /** Without their names. The other requests of their operations stay in the workload. */
    private final Set<Request> harmfulVariants = new LinkedHashSet<>();

    private final List<Request> canaries = new ArrayList<>();
    private Optional<Request> lastUnchecked = Optional.empty();

    /** The system must start again. */
    static final class Found extends RuntimeException {
        private static final long serialVersionUID = 1;

        Found(String message) {
            super(message);
        }
    }

    LockOuts(Target target) {
        this.target = target;
    }

    void recordWorking(Request request) {
        boolean isRepeatable = request.isRead() || target.isCreation(request);
        // A registration works without a session.
        if (isRepeatable && !target.isConsumer(request) && !request.hasPassword()) {
            canaries.add(request);
        }
    }

    void tryAsCanary(Request read) {
        if (tryRead(read).isOk()) {
            recordWorking(read);
        }
    }

    /**
     * Excludes a write that has ended the session of its round.
     *
     * @throws Found if this write, or the last one that was accepted, has locked out later rounds too
     */
    void check(Request write, Response response, Round round) {
        if (response.isOk() && target.isConsumer(write)) {
            lastUnchecked = Optional.of(write);
        } else if (response.isOk() || response.status() == Response.NONE) {
            checkAfter(write, round);
            checkLogin(write, round);
        } else if (response.status() == Response.NOT_SENT || response.isDenied()) {
            lastUnchecked.ifPresent(
                    earlier -> checkAfter(earlier, target.draft().newRound()));
        }
    }

    /** Sends a read that needs no resource. Even that can be a logout, or crash the service. */
    Response tryRead(Request read) {
        Round round = target.draft().newRound();
        Response response = round.send(read);
        if (!response.isOk()) {
            lastUnchecked.filter(Request::isRead).ifPresent(earlier -> checkAfter(earlier, round));
        }
        if (!response.isOk() || Ids.listIn(response.body()).isEmpty()) {
            checkAfter(read, round);
        } else {
            lastUnchecked = Optional.of(read);
        }
        return response;
    }

    private void checkAfter(Request suspect, Round round) {
        lastUnchecked = Optional.empty();
        int logins = target.probe().renewedLogins();
        Optional<String> failure = failedCanary(suspect, round);
        if (failure.isPresent()) {
            if (failedCanary(suspect, target.draft().newRound()).isPresent()) {
                throw new Found(exclude(suspect, "locks the clients out: after it, " + failure.get()));
            }
            exclude(suspect, "ends the session: after it, " + failure.get());
        } else if (target.probe().renewedLogins() > logins) {
            confirmEndOfSession(suspect);
        }
    }

    /** The session may also have expired by itself. */
    private void confirmEndOfSession(Request suspect) {
        Round round = target.draft().newRound();
        round.send(suspect);
        int logins = target.probe().renewedLogins();
        Optional<String> failure = failedCanary(suspect, round);
        if (failure.isPresent() || target.probe().renewedLogins() > logins) {
            exclude(suspect, "ends the session: after it, the client had to log in again");
        }
    }

    /** A session can outlive its credentials. */
    private void checkLogin(Request write, Round round) {
        if (excludes(write.operation()) || target.isCreation(write)) {
            return;
        }
        if (target.account().requests().size() > 1 && hasOtherPassword(write)) {
            Response login = round.send(target.account().session());
            if (!login.isOk()) {
                exclude(write, "changes the credentials: after it, the login " + login);
            }
        }
        Optional<String> error = target.connection().logIn();
        if (error.isPresent()) {
            throw new Found(exclude(write, "changes the credentials: after it, " + error.get()));
        }
    }

    /** A round's user may change its address, for which two users can race. */
    private boolean hasOtherPassword(Request write) {
        return Field.in(write).stream()
                .filter(Field::isPassword)
                .flatMap(field -> field.valueIn(write).stream())
                .anyMatch(password -> !target.account().session().names(password));
    }

    /** Returns the canary with its response. */
    private Optional<String> failedCanary(Request suspect, Round round) {
        List<Request> chosen = target.account()
                .privateRead()
                .filter(any -> target.hasFreshUser(suspect))
                .map(List::of)
                .orElseGet(() -> canariesFor(suspect));
        for (Request canary : chosen) {
            Response answer = round.send(canary);
            boolean isOverQuota =
                    answer.status() == 429 || !canary.isRead() && QUOTA_STATUSES.contains(answer.status());
            if (!answer.isOk() && !isOverQuota) {
                return Optional.of(canary.operation() + " " + answer);
            }
        }
        return chosen.isEmpty()
                ? Optional.of(target.probe().get("/"))
                        .filter(answer -> answer.status() == Response.NONE)
                        .map(answer -> "GET / " + answer)
                : Optional.empty();
    }

    /** Reads may be open to anybody, so writes are the better canaries. Without enough of these, all reads are sent. */
    private List<Request> canariesFor(Request suspect) {
        List<Request> usable = canaries.stream()
                .distinct()
                .filter(each -> target.hasFreshUser(each) == target.hasFreshUser(suspect))
                .filter(each -> !excludes(each.operation()) && !each.operation().equals(suspect.operation()))
                .sorted(Comparator.comparing(Request::operation, Words.nearestTo(suspect.operation())))
                .toList();
        List<Request> writes = usable.stream()
                .filter(each -> !each.isRead())
                .limit(ENOUGH_WRITES)
                .toList();
        return writes.size() == ENOUGH_WRITES ? writes : usable;
    }

    private String exclude(Request request, String reason) {
        if (target.draft().originalOf(request).isEmpty()) {
            return exclude(request.operation(), new Omission(Omission.Cause.LOCK_OUT, reason));
        }
        harmfulVariants.add(request.named(""));
        target.draft().withdraw(request::equals);
        return "one form of " + request.operation() + " " + reason;
    }

    /** Returns the operation with the reason. */
    String exclude(Operation operation, Omission reason) {
        reasons.put(operation, reason);
        lastUnchecked = Optional.empty();
        target.draft().withdraw(each -> each.operation().equals(operation));
        return operation + " " + reason.evidence();
    }

    boolean isHarmful(Request variant) {
        return harmfulVariants.contains(variant.named(""));
    }

    boolean excludes(Operation operation) {
        return reasons.containsKey(operation);
    }

    Optional<Omission> reason(Operation operation) {
        return Optional.ofNullable(reasons.get(operation));
    }
}
