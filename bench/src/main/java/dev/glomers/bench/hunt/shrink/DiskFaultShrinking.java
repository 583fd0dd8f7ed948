package dev.glomers.bench.hunt.shrink;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultDefinition;
import dev.glomers.bench.nemesis.FaultParameters;
import dev.glomers.bench.nemesis.FaultTrait;
import dev.glomers.bench.nemesis.targeting.FaultTarget;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.scenario.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** What the shrinker needs to know about the faults that have {@link FaultParameters}. */
final class DiskFaultShrinking {
    /** An aimed fault is moved past at most this many ops at a time. */
    private static final int MAX_SKIPPED_OPS = 4;

    /** The shrinker tries to aim a fault at one of this many first moments. */
    private static final int MAX_SIMPLER_NUMBER = 8;

    private DiskFaultShrinking() {}

    /** The variants of a run in which the event at this index is a simpler fault. Empty for other events. */
    static Stream<ScenarioRun> simpler(ScenarioRun run, int index) {
        Event event = run.scenario().events().get(index);
        FaultDefinition fault = begunBy(event).map(FaultDefinition::of).orElse(null);
        if (fault == null) {
            return Stream.empty();
        }
        FaultParameters parameters = FaultParameters.of(event.value());
        List<ScenarioRun> variants = new ArrayList<>();
        fault.simpler(parameters).stream()
                .filter(simpler -> !simpler.equals(parameters))
                .distinct()
                .forEach(simpler -> variants.add(moved(run, index, 0, simpler)));
        if (fault.counter().isEmpty()) {
            return variants.stream();
        }
        FaultParameters.Parameter counter = fault.counter().get().parameter();
        int perOp = fault.counter().get().perOp();
        long number = parameters.number(counter).orElse(0);
        for (long earlier = 1; earlier < number && earlier <= MAX_SIMPLER_NUMBER; earlier++) {
            variants.add(moved(run, index, 0, parameters.with(counter, earlier)));
        }
        // The same moment has a lower number if the fault begins to wait later. The skipped ops can then be removed.
        List<Event> events = run.scenario().events();
        for (int skipped = 1; skipped < number && skipped <= MAX_SKIPPED_OPS; skipped++) {
            int next = index + skipped + 1;
            if (next >= events.size() || events.get(next - 1).isFault()) {
                break;
            }
            for (long lower = 1; lower < number && lower <= perOp; lower++) {
                variants.add(moved(run, index, skipped, parameters.with(counter, lower)));
            }
            variants.add(moved(run, index, skipped, parameters.with(counter, number - skipped)));
        }
        return variants.stream();
    }

    /** Gives the fault at this index other parameters, and moves it to just before the event after the skipped ones. */
    private static ScenarioRun moved(ScenarioRun run, int index, int skipped, FaultParameters parameters) {
        List<Event> events = new ArrayList<>(run.scenario().events());
        Event fault = events.remove(index);
        long nanos =
                skipped == 0 ? fault.timeNanos() : events.get(index + skipped).timeNanos();
        events.add(
                index + skipped, fault.at(nanos).withValue(parameters.valueFor(FaultParameters.target(fault.value()))));
        return run.with(events);
    }

    /** Whether the scenario corrupts the files of fewer than half of the nodes of each role. */
    static boolean corruptsOnlyMinority(ScenarioRun run) {
        Set<String> corrupted = new TreeSet<>();
        for (Event event : run.scenario().events()) {
            if (begunBy(event)
                            .filter(kind -> kind.has(FaultTrait.CORRUPTS_FILES))
                            .isPresent()
                    && event.aim() instanceof FaultTarget.Nodes nodes) {
                corrupted.addAll(nodes.ids());
            }
        }
        for (Role role : run.plan().nodeRoles()) {
            List<String> nodes = run.plan().nodesOf(role);
            if (2 * nodes.stream().filter(corrupted::contains).count() >= nodes.size()) {
                return false;
            }
        }
        return true;
    }

    private static Optional<Fault> begunBy(Event event) {
        return event.isFault() ? Fault.begunBy(event.f()) : Optional.empty();
    }
}
