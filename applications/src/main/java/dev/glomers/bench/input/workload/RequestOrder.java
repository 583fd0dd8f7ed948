package dev.glomers.bench.input.workload;

import dev.glomers.bench.client.template.Template;
import dev.glomers.bench.input.workload.Request.AtEnd;
import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.generator.OpRule;
import dev.glomers.bench.workload.generator.Plan;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What follows another request comes directly after it, about the same key, and what is only sent at the end comes
 * last.
 *
 * @param unchecked the requests that no check looks at
 */
record RequestOrder(Map<String, Request> requests, boolean isKeyed, List<String> retriedWrites, List<String> unchecked)
        implements OpRule {
    /** Marks an op of the end. */
    static final String FINAL = "final?";

    /** The requests of which a client sends one next, now that this op has ended. Earlier releases always took the first. */
    List<Request> after(Op op) {
        return requests.values().stream()
                .filter(request -> op.type() == OpType.OK && request.after().equals(Optional.of(op.f())))
                .toList();
    }

    @Override
    public List<String> unreachableRequests() {
        return requests.values().stream()
                .filter(request -> request.atEnd() == AtEnd.NO && !followsUsualRequest(request))
                .map(Request::name)
                .toList();
    }

    private boolean followsUsualRequest(Request request) {
        Request first = request;
        // Requests may follow each other in a circle.
        for (int i = 0; i < requests.size(); i++) {
            first = first.after().map(requests::get).orElse(first);
        }
        return first.isUsual();
    }

    @Override
    public Plan sentBy(int client, Plan op) {
        Request request = requests.get(op.f());
        if (request == null || isKeyed && !(op.value() instanceof List)) {
            return op; // the client refuses it
        }
        return op.withValue(
                changed(isKeyed, op.value(), value -> request.value().sentBy(op.process(), client, value)));
    }

    @Override
    public List<Plan> readsForCheck() {
        return requests.values().stream()
                .filter(request -> request.form() instanceof RequestForm.MockEffects)
                .map(request -> Plan.invoke(request.name(), null).with(FINAL, true))
                .toList();
    }

    @Override
    public List<String> requestNames() {
        return requests.values().stream()
                .filter(request -> request.weight() > 0)
                .map(Request::name)
                .toList();
    }

    @Override
    public boolean isWrite(String f) {
        Request request = requests.get(f);
        return request != null && (!request.isReadOnly() || unchecked.contains(f));
    }

    /** A request without a value, such as one that drains a queue, gives a check no second write to count. */
    @Override
    public boolean isRepeatable(String f) {
        Request request = requests.get(f);
        return request != null && (request.isReadOnly() || request.value().draw(new Seed(0), 0, 0, 0) == null);
    }

    @Override
    public Plan withNewValue(Op invocation, int client, Seed seed, long unique) {
        Request request = Objects.requireNonNull(requests.get(invocation.f()));
        Object value = request.value().draw(seed, unique, invocation.process(), client);
        return Plan.invoke(request.name(), changed(isKeyed, invocation.value(), old -> value));
    }

    /** Changes an op's value, but not its key. */
    static @Nullable Object changed(
            boolean isKeyed, @Nullable Object value, Function<@Nullable Object, @Nullable Object> change) {
        return isKeyed
                ? Ops.withKey(key(value), change.apply(Template.part(value, List.of("1"))))
                : change.apply(value);
    }

    @Override
    public Optional<String> problem(@Nullable Op before, Plan op) {
        if (isOfEnd(op.f(), op.extra())) {
            return Optional.empty();
        }
        if (before != null && isOfEnd(before.f(), before.extra())) {
            return Optional.of("never follows " + before.f() + " at the end");
        }
        List<String> due = before == null
                ? List.of()
                : after(before).stream().map(Request::name).toList();
        if (before == null || due.isEmpty()) {
            return Optional.ofNullable(requests.get(op.f()))
                    .flatMap(Request::after)
                    .map(first -> "only follows " + first + " that succeeded");
        }
        boolean isDue = due.contains(op.f()) && (!isKeyed || Objects.equals(key(before.value()), key(op.value())));
        return isDue
                ? Optional.empty()
                : Optional.of("never follows " + before.f() + ": first comes its " + String.join(" or ", due));
    }

    private boolean isOfEnd(String name, Map<Keyword, @Nullable Object> extra) {
        Request request = requests.get(name);
        return request != null && request.atEnd() == AtEnd.ONLY || extra.containsKey(Keyword.of(FINAL));
    }

    /** The key of an op's value; null for workloads without keys. */
    static @Nullable Object key(@Nullable Object value) {
        return Template.part(value, List.of("0"));
    }
}
