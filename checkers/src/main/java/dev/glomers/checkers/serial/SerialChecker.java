package dev.glomers.checkers.serial;

import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.AnomalyKind;
import dev.glomers.checkers.Checker;
import dev.glomers.checkers.Explained;
import dev.glomers.checkers.MissingEvidence;
import dev.glomers.checkers.ResultMap;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.OpEdn;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks that overlapping requests end as one of their serial orders does, and that a request which a crash cuts off looks
 * done or not done. The serial rounds of the history are the specification, as in Burckhardt and others, <em>Line-Up: A
 * Complete and Automatic Linearizability Checker</em> (PLDI 2010). Unlike a data structure, an application is not
 * deterministic, so a {@link Comparison} learns which fields vary.
 */
public final class SerialChecker implements Checker {
    public static final String NAME = "serial";

    public static final AnomalyKind REQUEST_RACE = new AnomalyKind(
            "request-race", "Requests that overlapped, or one that was delayed, ended as no serial order does.");
    public static final AnomalyKind INCOMPLETE_WRITE = new AnomalyKind(
            "incomplete-write", "After a crash, a request was partly done, or acknowledged and not done.");

    /** The key of the results that has, for each pair, the number of its rounds with an overlap or a crash. */
    public static final String TRIED = "tried-pairs";

    /** The key of the results that lists the anomalies. */
    private static final String FAILED = "failed-pairs";

    @Override
    public Verdict check(History history) {
        Map<Pair, Comparison> comparisons = new LinkedHashMap<>();
        for (Round round : Round.allIn(history)) {
            comparisons.computeIfAbsent(round.plan().pair(), Comparison::new).add(round);
        }
        Map<String, Long> tried = new LinkedHashMap<>();
        List<Anomaly> anomalies = new ArrayList<>();
        comparisons.forEach((pair, comparison) -> {
            if (comparison.comparedRounds() > 0) {
                tried.put(pair.toString(), comparison.comparedRounds());
            }
            comparison.violation().ifPresent(violation -> anomalies.add(anomaly(violation, history)));
        });
        if (tried.isEmpty()) {
            return MissingEvidence.verdict(
                    "No pair was tried. The check needs a write that succeeds, and a read that shows it.");
        }
        Map<Keyword, @Nullable Object> results = Edn.map(TRIED, tried);
        if (!anomalies.isEmpty()) {
            results.putAll(Edn.map(
                    Explained.KEY,
                    summary(anomalies),
                    FAILED,
                    anomalies.stream().map(SerialChecker::toEdn).toList()));
        }
        return Verdict.of(anomalies.isEmpty(), results).withAnomalies(anomalies);
    }

    /** The anomaly's subject is the plan of the round that shows it. */
    private static Anomaly anomaly(Comparison.Violation violation, History history) {
        RoundPlan plan = violation.round().plan();
        AnomalyKind kind = plan.mode() == RoundPlan.Mode.KILL ? INCOMPLETE_WRITE : REQUEST_RACE;
        return Anomaly.of(
                        kind,
                        new ViolationText(violation, history).text(),
                        violation.round().requests())
                .inCheck(plan.pair().name())
                .withSubject(plan);
    }

    private static String summary(List<Anomaly> anomalies) {
        List<String> others = anomalies.stream()
                .skip(1)
                .map(each -> each.kind().name() + " in " + each.check())
                .toList();
        return anomalies.get(0).explanation()
                + (others.isEmpty() ? "" : "\nThe test also found " + String.join(", ", others) + ".");
    }

    private static Map<Keyword, @Nullable Object> toEdn(Anomaly anomaly) {
        return Edn.map(
                "kind",
                anomaly.kind().name(),
                "pair",
                anomaly.check(),
                Explained.KEY,
                anomaly.explanation(),
                "ops",
                anomaly.ops().stream().map(OpEdn::toTagged).toList());
    }

    /** The anomalies in stored results. Empty if these are another checker's. */
    public static List<Anomaly> anomaliesIn(Map<?, ?> results) {
        return ResultMap.items(ResultMap.get(results, FAILED)).stream()
                .map(entry -> Anomaly.of(
                                REQUEST_RACE.name().equals(Edn.at(entry, "kind")) ? REQUEST_RACE : INCOMPLETE_WRITE,
                                String.valueOf(Edn.at(entry, Explained.KEY)),
                                ResultMap.ops(Edn.at(entry, "ops")))
                        .inCheck(String.valueOf(Edn.at(entry, "pair"))))
                .toList();
    }
}
