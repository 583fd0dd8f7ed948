package dev.glomers.bench.session;

import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.workload.Tolerance;
import dev.glomers.bench.workload.Workload;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Sends each request that has got server errors since a fault, until these stop or the limit is reached. */
final class ServerErrorRetries {
    /** A single success is not enough, since only one of a server's workers may be broken. */
    private static final int SUCCESSES_IN_A_ROW = 10;

    private static final long SERVICE_UNAVAILABLE = 503;

    private final TestPlan plan;
    private final boolean isEachErrorWrong;
    private final long limitNanos;
    private final List<ServerErrors.Lasting> lasting = new ArrayList<>();

    ServerErrorRetries(TestPlan plan, Workload workload, long limitNanos) {
        this.plan = plan;
        this.isEachErrorWrong = workload.tolerance().onServerError() == Tolerance.OnServerError.FAIL;
        this.limitNanos = limitNanos;
    }

    void run(History history, Overtime test) throws InterruptedException {
        List<Op> symptoms = symptoms(history).stream()
                .filter(symptom -> isEachErrorWrong || !mayBeOfFollower(symptom, history))
                .toList();
        if (symptoms.isEmpty()) {
            return;
        }
        long healedNanos = Overtime.lastNanos(test.endFaults(history), op -> !op.isClient());
        for (Op symptom : symptoms) {
            retry(history.invocation(symptom).orElse(symptom), symptom, healedNanos, test);
        }
    }

    /** Whether the node has never served this request, or says that it is unavailable while another one serves it. */
    private boolean mayBeOfFollower(Op symptom, History history) {
        String node = plan.clients().nodeOfProcess(symptom.process());
        Predicate<Op> isOfNode =
                op -> plan.clients().nodeOfProcess(op.process()).equals(node);
        List<Op> successes =
                history.clientOps().filter(op -> op.isOk(symptom.f())).toList();
        int lastOwn =
                successes.stream().filter(isOfNode).mapToInt(Op::index).max().orElse(-1);
        boolean isReplaced = successes.stream().anyMatch(op -> op.index() > lastOwn);
        return lastOwn < 0 || isReplaced && ServerErrors.status(symptom) == SERVICE_UNAVAILABLE;
    }

    /** The last server error of each request that got one after the last fault, or as its last response. */
    private static List<Op> symptoms(History history) {
        List<Op> faults = history.nemesisOps();
        if (faults.isEmpty()) {
            return List.of();
        }
        Map<String, Op> symptoms = new LinkedHashMap<>();
        int lastFault = faults.get(faults.size() - 1).index();
        for (Op op : history.ops().subList(faults.get(0).index(), history.size())) {
            if (ServerErrors.isIn(op)) {
                symptoms.put(op.f(), op);
            } else if (op.type() == OpType.OK) {
                symptoms.computeIfPresent(op.f(), (f, error) -> error.index() > lastFault ? error : null);
            }
        }
        return List.copyOf(symptoms.values());
    }

    private void retry(Op request, Op symptom, long healedNanos, Overtime test) throws InterruptedException {
        int client = plan.clients().clientOf(request.process());
        int errors = 0;
        int lastIndex = symptom.index();
        long pauseNanos = Overtime.SHORT_PAUSE_NANOS;
        for (int successes = 0; successes < SUCCESSES_IN_A_ROW; ) {
            Overtime.Retry attempt = test.sendAgain(request, client, successes == 0 ? pauseNanos : 0);
            Op last = attempt.completion();
            if (last.index() <= lastIndex) {
                return; // The test has ended, because its nodes have crashed.
            }
            lastIndex = last.index();
            if (!ServerErrors.isIn(last)) {
                successes++;
                continue;
            }
            successes = 0;
            errors++;
            long leftNanos = healedNanos + limitNanos - last.timeNanos();
            if (errors > Overtime.POOLED_CONNECTIONS && leftNanos <= 0) {
                lasting.add(new ServerErrors.Lasting(
                        symptom, attempt.invocation(), last, errors, last.timeNanos() - healedNanos));
                return;
            }
            if (errors > Overtime.POOLED_CONNECTIONS) {
                pauseNanos = Math.min(test.longer(pauseNanos), leftNanos);
            }
        }
    }

    List<ServerErrors.Lasting> lastingErrors() {
        return lasting;
    }

    List<String> failingRequests() {
        return lasting.stream().map(errors -> errors.symptom().f()).toList();
    }
}
