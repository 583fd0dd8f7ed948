package dev.glomers.bench.input.workload;

import dev.glomers.checkers.Checker;
import dev.glomers.checkers.CheckerWrapper;
import dev.glomers.checkers.OpText;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Shows a history to a checker in the checker's own terms: only the requests that have a role, each under the name of
 * its role.
 *
 * @param roles the role of each request, by the request's name
 * @param tokenOnly reduces the result of acquiring a lock to its fencing token, and leaves other operations unchanged
 */
record RolesView(Map<String, String> roles, UnaryOperator<Op> tokenOnly) {
    /** Whether the checker sees all of these requests under their own names. */
    boolean isWhole(Collection<String> requests) {
        return requests.stream().allMatch(request -> request.equals(roles.get(request)));
    }

    /** Wraps a checker so that it accepts the workload's whole history. The results name the requests that it saw. */
    Checker around(Checker checker) {
        return CheckerWrapper.around(checker, (inner, history) -> {
            Verdict verdict = inner.check(of(history).withClientsOf(history));
            Map<Keyword, @Nullable Object> results = new LinkedHashMap<>(verdict.results());
            results.put(Keyword.of("requests"), List.copyOf(roles.keySet()));
            return verdict.with(verdict.validity(), results);
        });
    }

    private History of(History history) {
        return History.part(history.ops().stream()
                .filter(op -> !op.isClient() || roles.containsKey(op.f()))
                .map(op -> op.isClient() ? inRole(tokenOnly.apply(op)) : op)
                .toList());
    }

    /** The op keeps the name of its request, for explanations. */
    private Op inRole(Op op) {
        String role = roles.getOrDefault(op.f(), op.f());
        if (role.equals(op.f())) {
            return op;
        }
        Map<Keyword, @Nullable Object> extra = new LinkedHashMap<>(op.extra());
        extra.put(OpText.REQUEST, op.f());
        return new Op(op.index(), op.timeNanos(), op.type(), op.process(), role, op.value(), extra);
    }
}
