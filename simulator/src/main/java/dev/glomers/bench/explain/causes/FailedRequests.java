package dev.glomers.bench.explain.causes;

import dev.glomers.bench.picture.MessageJournal.Message;
import dev.glomers.bench.picture.Outage;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.wire.ErrorCode;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Explains requests that had to succeed, by what their node asked of others before it failed them. */
record FailedRequests(TestTraffic traffic) {
    private static final int MAX_COMPARED = 50;
    private static final int MIN_RETRIES = 20;
    /** A message that follows a request so soon was probably sent for it. */
    private static final long PROMPT_NANOS = 5_000_000;

    /** A node with several clients sends some messages for another request than the one that is looked at. */
    private static final double MIN_SHARE = 0.8;

    Optional<Sentences> find(List<Op> failed) {
        return failed.stream().flatMap(op -> explain(op).stream()).findFirst();
    }

    /** Names the error with which a node answered an op. */
    String errorOf(Op op) {
        return refusalOf(op).map(FailedRequests::error).orElse("an error");
    }

    private Optional<AnsweredRequest> refusalOf(Op op) {
        Span span = Span.of(op, traffic.scene());
        return traffic.ofClients().stream()
                .filter(call -> call.answer().has("code")
                        && call.node().equals(span.node())
                        && call.type().equals(op.f()))
                .filter(call -> span.contains(call.request().sentNanos()))
                .findFirst();
    }

    private static String error(AnsweredRequest call) {
        long code = call.errorCode();
        return "error " + code
                + ErrorCode.of(code).map(known -> " (" + known.label() + ")").orElse("");
    }

    private Optional<Sentences> explain(Op op) {
        Optional<AnsweredRequest> refusal = refusalOf(op);
        Span span = refusal.map(AnsweredRequest::span).orElse(Span.of(op, traffic.scene()));
        boolean wasDown = Outage.of(traffic.scene()).stream()
                .anyMatch(outage -> outage.node().equals(span.node())
                        && outage.fromNanos() < span.toNanos()
                        && outage.toNanos() > span.fromNanos());
        if (wasDown) {
            return Optional.empty();
        }
        String failure = refusal.map(
                        call -> "%s answered a client's %s with %s".formatted(span.node(), op.f(), error(call)))
                .orElse("%s did not answer a client's %s in time".formatted(span.node(), op.f()));
        if (span.toNanos() > traffic.recordedNanos()) {
            return endlessRetries(span, op.f());
        }
        return afterLoss(failure, span, op.f())
                .or(() -> endlessRetries(span, op.f()))
                .or(() -> refusal.flatMap(
                        call -> afterServiceError(failure, span).or(() -> ofTransaction(failure, call))));
    }

    private Optional<Sentences> afterLoss(String failure, Span span, String function) {
        if (span.toNanos() - span.fromNanos() < PROMPT_NANOS) {
            return Optional.empty();
        }
        return traffic.betweenNodes().stream()
                .filter(message -> span.hasSent(message) && !message.isReceived())
                .findFirst()
                .filter(lost -> isAwaited(lost, function))
                .map(lost -> Hint.DO_NOT_WAIT.after(
                        "%s, after its %s to %s was lost".formatted(failure, TestTraffic.typeOf(lost), lost.dest())));
    }

    /** Whether requests for which the node sent such a message succeeded only after it had heard from a node. */
    private boolean isAwaited(Message like, String function) {
        NavigableSet<Long> times = traffic.between(like.src(), like.dest())
                .filter(message -> message.type().equals(like.type()))
                .map(Message::sentNanos)
                .collect(Collectors.toCollection(TreeSet::new));
        List<Span> successes = traffic.acknowledged(function, like.src()).stream()
                .map(AnsweredRequest::span)
                .toList();
        List<Span> alike = successes.stream()
                .filter(span -> !times.subSet(span.fromNanos(), true, span.toNanos(), true)
                        .isEmpty())
                .limit(MAX_COMPARED)
                .toList();
        long awaited = alike.stream().filter(traffic::hasHeard).count();
        // Messages of a timer coincide with no request.
        return alike.isEmpty()
                ? successes.size() < MAX_COMPARED && failsOnlyAfterLosses(function)
                : awaited >= MIN_SHARE * alike.size();
    }

    /** If such a request also failed while no message was lost, the losses are a coincidence. */
    private boolean failsOnlyAfterLosses(String function) {
        NavigableSet<Long> losses = traffic.betweenNodes().stream()
                .filter(message -> !message.isReceived())
                .map(Message::sentNanos)
                .collect(Collectors.toCollection(TreeSet::new));
        // A node that blocks on a lost message fails all later requests, so only those of nodes that still work count.
        return traffic.clientOps()
                .filter(op -> op.f().equals(function) && (op.type() == OpType.FAIL || op.type() == OpType.INFO))
                .limit(MAX_COMPARED)
                .map(op -> Span.of(op, traffic.scene()))
                .filter(span -> losses.subSet(span.fromNanos(), true, span.toNanos(), true)
                        .isEmpty())
                .noneMatch(span -> traffic.journal().messages().stream().anyMatch(span::hasSent));
    }

    private Optional<Sentences> endlessRetries(Span span, String function) {
        List<KeyAccess> attempts = traffic.services().during(span).stream()
                .filter(KeyAccess::isCas)
                .toList();
        if (attempts.size() < MIN_RETRIES || !attempts.stream().allMatch(KeyAccess::isRefusedCas)) {
            return Optional.empty();
        }
        KeyAccess last = attempts.get(attempts.size() - 1);
        String cause =
                "%s tried a cas of %s at least %s times during one %s request, and the last one still failed with %s"
                        .formatted(span.node(), last.location(), attempts.size(), function, error(last.call));
        if (has(last.call, ErrorCode.KEY_DOES_NOT_EXIST)) {
            return Optional.of(Hint.CREATE_KEY.after(cause));
        }
        // Other requests of the node may read the key now and then.
        boolean isUnchanged = attempts.stream()
                        .filter(cas -> cas.expected().equals(last.expected()))
                        .count()
                >= MIN_RETRIES;
        long reads = traffic.services().during(span).stream()
                .filter(access -> access.isRead() && access.register().equals(last.register()))
                .count();
        return Optional.of(Hint.READ_AGAIN.afterIf(isUnchanged && 2 * reads < attempts.size(), cause));
    }

    private Optional<Sentences> afterServiceError(String failure, Span span) {
        return traffic.services().during(span).stream()
                .filter(access -> access.call.response().isReceived()
                        && span.contains(access.call.response().receivedNanos()))
                .max(Comparator.comparingLong(access -> access.call.response().receivedNanos()))
                .filter(access -> !access.call.isOk())
                .map(access -> afterError(failure, access));
    }

    private Sentences afterError(String failure, KeyAccess access) {
        String cause = "%s, after its %s of %s had failed with %s"
                .formatted(failure, TestTraffic.shown(access.call.type()), access.location(), error(access.call));
        return has(access.call, ErrorCode.KEY_DOES_NOT_EXIST)
                ? Hint.CREATE_KEY.after(cause)
                : Hint.RETRY_CAS.afterIf(access.isCas() && traffic.habits().neverRetriesCas(), cause);
    }

    private static boolean has(AnsweredRequest call, ErrorCode code) {
        return call.errorCode() == code.code();
    }

    private Optional<Sentences> ofTransaction(String failure, AnsweredRequest call) {
        if (has(call, ErrorCode.TXN_CONFLICT)) {
            return Optional.of(Hint.none(failure + ", but an aborted transaction counts as unavailable"));
        }
        if (!has(call, ErrorCode.KEY_DOES_NOT_EXIST)) {
            return Optional.empty();
        }
        Set<JsonNode> written = new LinkedHashSet<>();
        traffic.acknowledged("txn").stream()
                .filter(other -> other.answeredNanos() < call.answeredNanos())
                .forEach(other -> keys(other, false).forEach(written::add));
        boolean hasReturnedNull = ObservedStep.in(traffic.scene().history())
                .anyMatch(step -> step.txn().type() == OpType.OK && step.isRead() && step.value() == null);
        return keys(call, true)
                .filter(key -> !written.contains(key))
                .findFirst()
                .map(key -> Hint.NULL_FOR_MISSING_KEY.afterIf(
                        !hasReturnedNull,
                        failure + ". It reads key " + key + ", to which no transaction had committed a write"));
    }

    private static Stream<JsonNode> keys(AnsweredRequest call, boolean areRead) {
        return call.asked()
                .path("txn")
                .valueStream()
                .filter(step -> step.path(0).asString("").equals("r") == areRead)
                .map(step -> step.path(1));
    }
}
