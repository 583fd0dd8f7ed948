package dev.glomers.runner.experiment.openapi;

import dev.glomers.bench.simulation.Outcome;
import dev.glomers.bench.simulation.RunningSimulation;
import dev.glomers.bench.simulation.SimulatedClient;
import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.OpText;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Sends a draft's requests one at a time. What the checks reject here is the application's ordinary behaviour, and would be
 * a false alarm in a test. Several clients take turns, since each may see other data.
 */
record SequentialRun(List<Request> requests) {
    static final int CLIENTS = 3;

    private static final int ROUNDS = CLIENTS;
    /** More than the usual sizes of a page, so that a list whose pages the client misses fails here. */
    private static final int LISTED_ITEMS = 105;

    /** Enough for a second page of most lists whose paging is known. */
    private static final int PAGED_ITEMS = 32;

    void drive(RunningSimulation simulation) {
        List<SimulatedClient> clients = simulation.clients();
        for (int round = 0; round < LISTED_ITEMS; round++) {
            for (int index = 0; index < requests.size(); index++) {
                Request request = requests.get(index);
                if (request.after().isEmpty() && !request.isFinal() && round < rounds(request)) {
                    send(request, round, clients.get((round + index) % clients.size()));
                }
            }
        }
        simulation.recoverAndFinish();
    }

    private int rounds(Request request) {
        String list = request.name().replaceFirst("^create-", "list-");
        return requests.stream()
                .filter(other -> other.name().equals(list) && other.isFinal())
                .findFirst()
                .map(other -> other.keys().containsKey("pages") ? PAGED_ITEMS : LISTED_ITEMS)
                .orElse(ROUNDS);
    }

    private void send(Request request, int round, SimulatedClient client) {
        if (client.call(request.name(), value(request, round)).type() == OpType.OK) {
            requests.stream()
                    .filter(next -> next.after().equals(Optional.of(request.name())))
                    .findFirst()
                    .ifPresent(next -> send(next, round, client));
        }
    }

    private static @Nullable Object value(Request request, int round) {
        return request.keys().get("value") instanceof String template
                ? Templates.fill(
                        template.replace(ResourceTrial.FEW_NUMBERS, String.valueOf(round % 2)), Map.of("unique", round))
                : null;
    }

    /** The requests that have failed or that a check has rejected, each with the reason. */
    Map<String, String> culprits(Outcome outcome) {
        Map<String, String> culprits = new LinkedHashMap<>();
        outcome.history()
                .clientOps()
                .filter(op -> op.type() == OpType.INFO || op.type() == OpType.FAIL && !mayBeRefused(op))
                .forEach(op -> culprits.putIfAbsent(op.f(), "it failed even alone: " + Probe.error(op)));
        for (Anomaly anomaly : outcome.anomalies()) {
            anomaly.ops().stream()
                    .max(Comparator.comparing(Op::index))
                    .ifPresent(last -> culprits.putIfAbsent(
                            OpText.request(last),
                            "its check fails even without concurrency. "
                                    + anomaly.explanation().replaceFirst("^Check [^:]*: ", "")));
        }
        return culprits;
    }

    private boolean mayBeRefused(Op op) {
        return requests.stream()
                .anyMatch(request ->
                        request.name().equals(op.f()) && request.keys().containsKey("refused"));
    }
}
