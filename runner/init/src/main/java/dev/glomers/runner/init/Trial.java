package dev.glomers.runner.init;

import dev.glomers.runner.init.api.Operation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Tests whether guesses for one write would work in every round of a test. Refused guesses share their resources. */
final class Trial {
    private static final int MAX_NEAR_READS = 2;
    /** Each guess without an effect costs two rounds. */
    private static final int MAX_INEFFECTIVE = 10;

    private final Target target;
    private final Writes writes;
    private final LockOuts lockOuts;
    private final List<Request> ineffective = new ArrayList<>();
    private Round round;
    private int roundNumber;

    Trial(Target target, Writes writes, LockOuts lockOuts) {
        this.target = target;
        this.writes = writes;
        this.lockOuts = lockOuts;
        this.round = target.draft().newRound();
    }

    /** The first guess that got the status of a success, but counted as refused. A more distant read may yet show its effect. */
    Optional<Request> ineffective() {
        return ineffective.stream().findFirst();
    }

    void forgetIneffective() {
        ineffective.clear();
    }

    Response send(Request request) {
        boolean isOwn = isAboutOwnData(request);
        if (request.is("DELETE") && !isOwn) {
            return Response.notSent("no request that works creates what it deletes");
        }
        if (ineffective.size() >= MAX_INEFFECTIVE) {
            return Response.notSent("no guess has had an effect");
        }
        // The token of a form may be valid only once, and a later round has replaced the cookie of this one's user.
        boolean hasForm = !target.formsOf(request).isEmpty();
        boolean hasLostCookie =
                target.account().usesCookie() && roundNumber != target.draft().rounds();
        if (hasForm || hasLostCookie) {
            renewRound();
        }
        Response response = round.send(request);
        lockOuts.check(request, response, round);
        if (!response.isOk() || lockOuts.excludes(request.operation())) {
            return response;
        }
        renewRound();
        // A name or a date may be free only once.
        boolean mayCollide = !isOwn
                || Trees.scalars(request.input()).values().stream()
                        .anyMatch(value -> Templates.variables(value).isEmpty());
        List<Request> reads = isInDoubt(request, response) ? nearReads(request) : List.of();
        Response last = mayCollide || !reads.isEmpty() ? sendBetween(reads, request) : response;
        if (last.isOk() && reads.isEmpty() && redirectsElsewhere(request, last)) {
            ineffective.add(request);
            return last.asRefusal();
        }
        return last;
    }

    /** Whether a form has led to another kind of page than its recorded successes have. */
    static boolean redirectsElsewhere(Request request, Response response) {
        return request.operation().recorded().stream()
                .anyMatch(recorded -> !recorded.redirects().isEmpty()
                        && response.header("location")
                                .filter(recorded::redirectsTo)
                                .isEmpty());
    }

    /** Whether the request is about an item or a user of its round, and not about what all rounds share. */
    private boolean isAboutOwnData(Request request) {
        List<Request> named = target.draft().sourcesOf(request.path());
        if (target.isConsumer(request) || named.stream().anyMatch(target.draft().users()::isStep)) {
            return true;
        }
        return target.hasFreshUser(request)
                && (!named.isEmpty() || request.operation().hasFixedPath());
    }

    private void renewRound() {
        round = target.draft().newRound();
        roundNumber = target.draft().rounds();
    }

    /** Some services refuse an input with status 200, or by a redirect. A refusal does not return the new item. */
    private static boolean isInDoubt(Request request, Response response) {
        Collection<Object> sent = Trees.scalars(request.fields()).values();
        boolean isEchoed = sent.stream()
                .filter(Templates::isInvented)
                .map(value -> Templates.filled(value, response.unique()))
                .anyMatch(response.content()::containsValue);
        boolean redirectsAsRecorded = request.operation().recorded().stream()
                .anyMatch(recorded -> response.header("location")
                        .filter(recorded::redirectsTo)
                        .isPresent());
        return (request.isUpdate() || !sent.isEmpty()) && !isEchoed && !redirectsAsRecorded && response.status() != 202;
    }

    /** The reads at the write's path and above it. */
    private List<Request> nearReads(Request write) {
        List<Request> reads = new ArrayList<>();
        String path = write.path().replaceFirst("/$", "");
        for (String pattern = write.operation().pattern();
                pattern.contains("/") && !Templates.isUnique(path);
                pattern = parent(pattern)) {
            Optional<Operation> read = target.catalog().find("GET", pattern);
            if (read.isPresent() && reads.size() < MAX_NEAR_READS) {
                Request near = writes.readAt(read.get(), path);
                reads.add(target.senderOf(write)
                        .map(user -> target.sentBy(user, near))
                        .orElse(near));
            }
            path = parent(path);
        }
        return reads;
    }

    private static String parent(String path) {
        return path.replaceFirst("/[^/]*$", "");
    }

    /** Sends the write in a new round. It counts as refused if these reads work, and none of them changes. */
    private Response sendBetween(List<Request> reads, Request write) {
        Round second = target.draft().newRound();
        target.draft().setUpOf(write).forEach(second::setUp);
        Map<Request, Response> before = new LinkedHashMap<>();
        reads.forEach(read -> before.put(read, second.read(read)));
        Response response = second.send(write);
        if (!response.isOk() || before.values().stream().noneMatch(Response::isOk)) {
            return response;
        }
        for (Map.Entry<Request, Response> old : before.entrySet()) {
            Response now = second.read(old.getKey());
            if (target.probe().differences().exist(old.getValue(), now)) {
                return response;
            }
        }
        boolean omitsAllFields = write.fields().equals(Map.of())
                && !Field.body(write.operation()).properties().isEmpty();
        if (!omitsAllFields) {
            ineffective.add(write);
        }
        return response.asRefusal();
    }
}
