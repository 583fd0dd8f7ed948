package dev.glomers.bench.session;

import dev.glomers.bench.check.evidence.TestChecks;
import dev.glomers.bench.result.IdleNodes;
import dev.glomers.bench.scenario.MessageRule;
import dev.glomers.bench.workload.Timeouts;
import dev.glomers.checkers.Checks;
import dev.glomers.checkers.FaultFreePeriods;
import dev.glomers.checkers.ResultMap;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.ProgramOps;
import dev.glomers.checkers.picture.Operation;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.Warning;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds the kinds of requests that the nodes never served in a scenario. Unless a fault explains that, the scenario
 * has not tested them, and is unknown. It is not invalid, because a correct system may serve none of a few writes during its
 * first election, and the shrinker would take that for a failure.
 */
final class UnservedRequests {
    /** A message that takes this long can cause timeouts, like one that is lost. */
    private static final long LONG_DELAY_NANOS = 500_000_000;

    private final Scene scene;
    private final List<MessageRule> rules;
    private final SortedMap<String, List<Operation>> unserved = new TreeMap<>();

    UnservedRequests(Scene scene, List<MessageRule> rules) {
        this.scene = scene;
        this.rules = rules;
        for (Operation op : scene.clientOperations()) {
            unserved.computeIfAbsent(op.invocation().f(), first -> new ArrayList<>())
                    .add(op);
        }
        // These ops are no requests.
        TestChecks.KAFKA_CLIENT_OPS.forEach(unserved::remove);
        ProgramOps.RESERVED.forEach(unserved::remove);
        unserved.values().removeIf(ops -> ops.stream().anyMatch(IdleNodes::wasServed));
    }

    /** Makes a valid verdict unknown if one of the requests had a fair chance. */
    Verdict addTo(Verdict verdict) {
        if (unserved.isEmpty() || rules.stream().anyMatch(UnservedRequests::isFault)) {
            return verdict;
        }
        Set<String> untested = new TreeSet<>(unserved.keySet());
        untested.retainAll(FaultFreePeriods.functions(scene.history()));
        if (untested.isEmpty()) {
            return verdict;
        }
        String why = "No " + String.join(" or ", untested)
                + " succeeded, and no fault explains that, so the scenario proves nothing.";
        Map<@Nullable Object, @Nullable Object> stats =
                new LinkedHashMap<>(ResultMap.map(verdict.results(), Checks.STATS));
        stats.putAll(Verdict.unknown(why).toEdn());
        Map<Keyword, @Nullable Object> results = new LinkedHashMap<>(verdict.results());
        results.put(Keyword.of(Checks.STATS), stats);
        return verdict.with(Validity.UNKNOWN, results);
    }

    private static boolean isFault(MessageRule rule) {
        // A lost message has no delay at all.
        return rule.delaysNanos().stream().allMatch(delay -> delay >= LONG_DELAY_NANOS);
    }

    /** The warning for a scenario that stays valid; empty if each kind of request was served at least once. */
    Optional<Warning> warning() {
        if (unserved.isEmpty()) {
            return Optional.empty();
        }
        List<Operation> ops = unserved.values().stream().flatMap(List::stream).toList();
        long timeouts = ops.stream().filter(op -> Timeouts.timedOut(op.last())).count();
        String text = "No " + String.join(" or ", unserved.keySet()) + " succeeded"
                + (timeouts == 0 ? "" : " (" + timeouts + " of " + Plural.of(ops.size(), "op") + " timed out)")
                + ". The scenario's faults may explain that, so this verdict only says that no response was wrong.";
        return Optional.of(new Warning(Warning.Kind.FAILED_REQUESTS, "", text));
    }
}
