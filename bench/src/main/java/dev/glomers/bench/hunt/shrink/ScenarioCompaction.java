package dev.glomers.bench.hunt.shrink;

import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.scenario.Event;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.workload.WorkloadFactory;
import dev.glomers.checkers.history.ClientAssignment;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Moves the ops of a run to fewer clients, or into less time. */
final class ScenarioCompaction {
    private static final long NANOS_PER_MILLI = 1_000_000;

    private ScenarioCompaction() {}

    /**
     * Keeps only some nodes, each in its own role. They get the first ids, as if the test had begun with them. Returns
     * the run unchanged if a role would have no node left, or if the workload needs more nodes.
     *
     * @param kept in the order of the plan's nodes
     */
    static ScenarioRun withNodes(ScenarioRun run, List<String> kept) {
        TestPlan plan = run.plan();
        if (plan.nodeRoles().stream().anyMatch(role -> Collections.disjoint(plan.nodesOf(role), kept))) {
            return run;
        }
        TestPlan smaller = plan.withOnlyNodes(kept);
        Map<String, String> newIds = new TreeMap<>();
        for (int i = 0; i < kept.size(); i++) {
            newIds.put(kept.get(i), smaller.nodes().get(i));
        }
        Scenario renamed = run.scenario().withNodes(plan.nodes(), newIds);
        return renumberClients(plan.clients(), new ScenarioRun(smaller, renamed), newIds)
                .orElse(run);
    }

    /**
     * Lets nodes swap their parts, together with their clients, and removes the clients that invoke no op.
     *
     * @param swapped the new id of each node that does not keep its own
     */
    static ScenarioRun withNames(ScenarioRun run, Map<String, String> swapped) {
        TestPlan plan = run.plan();
        Map<String, String> newIds = new TreeMap<>();
        plan.nodes().forEach(id -> newIds.put(id, swapped.getOrDefault(id, id)));
        Scenario renamed = swapped.isEmpty() ? run.scenario() : run.scenario().withNodes(plan.nodes(), newIds);
        return renumberClients(plan.clients(), new ScenarioRun(plan, renamed), newIds)
                .orElse(run);
    }

    /**
     * Gives the active clients the lowest numbers with which they still talk to their nodes. A client whose node was
     * removed moves to another node. Empty if the workload accepts no such number of clients.
     *
     * @param before which client talked to which node in the larger run
     * @param newIds the ids that the remaining nodes of the larger run have now
     */
    private static Optional<ScenarioRun> renumberClients(
            ClientAssignment before, ScenarioRun run, Map<String, String> newIds) {
        ClientAssignment after = run.plan().clients();
        Map<Integer, Integer> numbers = new TreeMap<>();
        int min = 1;
        for (Event event : run.scenario().events()) {
            if (!event.isFault() && !numbers.containsKey(event.client())) {
                String node =
                        newIds.getOrDefault(before.nodeOfClient(event.client()), after.nodeOfClient(event.client()));
                int turn = 0;
                while (numbers.containsValue(after.clientAt(node, turn))) {
                    turn++;
                }
                int number = after.clientAt(node, turn);
                numbers.put(event.client(), number);
                min = Math.max(min, number + 1);
            }
        }
        List<Event> events = run.scenario().events().stream()
                .map(event -> event.isFault() ? event : event.by(numbers.getOrDefault(event.client(), 0)))
                .toList();
        int servingNodes = after.nodes().size();
        for (int count = min; count <= min + 2 * servingNodes; count++) {
            if (WorkloadFactory.problem(run.plan().workload().name(), servingNodes, count)
                    .isEmpty()) {
                return Optional.of(new ScenarioRun(
                        run.plan().withConcurrency(count), run.scenario().withEvents(events)));
            }
        }
        return Optional.empty();
    }

    /**
     * Shortens the time before the events {@code from} to {@code to}, but keeps the pause that the quiet ending
     * requires.
     */
    static List<Event> closer(List<Event> events, int from, int to, long gapMs, QuietEnding quietEnding) {
        List<Event> moved = new ArrayList<>();
        long before = 0;
        long now = 0;
        int end = quietEnding.begin(events);
        for (int i = 0; i < events.size(); i++) {
            long gap = events.get(i).timeNanos() - before;
            before = events.get(i).timeNanos();
            long max = i == end ? quietEnding.restNanos() : gapMs * NANOS_PER_MILLI;
            now += i >= from && i <= to ? Math.min(gap / NANOS_PER_MILLI * NANOS_PER_MILLI, max) : gap;
            moved.add(events.get(i).at(now));
        }
        return moved;
    }
}
