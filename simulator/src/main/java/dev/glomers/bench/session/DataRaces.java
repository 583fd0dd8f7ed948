package dev.glomers.bench.session;

import dev.glomers.bench.explain.Signature;
import dev.glomers.bench.process.nodelog.RaceReport;
import dev.glomers.bench.result.FailureKind;
import dev.glomers.bench.result.ObservedKinds;
import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.sim.TestNode.NodeLog;
import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.EdnList;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.text.Warning;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The data races that the race detectors of nodes report in their logs. Each makes the test invalid. Thread-safe. */
public final class DataRaces {

    private static final int MAX_RACES = 20;

    /** The first report of each race, by its two places. */
    private final Map<String, Sentences> races = new LinkedHashMap<>();

    private final List<Anomaly> anomalies = new ArrayList<>();

    /** Returns a log that also looks for reports. The first race becomes a warning, on the event loop. */
    NodeLog watching(NodeLog log, String node, EventLoop loop, Consumer<Warning> warnings) {
        RaceReport.Reader reader = new RaceReport.Reader();
        return line -> {
            log.line(line);
            synchronized (this) {
                reader.line(line).ifPresent(report -> {
                    Sentences advice = add(node, report);
                    if (advice != null && races.size() == 1) {
                        loop.schedule(0, () -> warnings.accept(new Warning(Warning.Kind.MISTAKE, node, advice)));
                    }
                });
            }
        };
    }

    /** Returns null unless the race is new. */
    private @Nullable Sentences add(String node, RaceReport report) {
        RaceReport.Access later = report.accesses().get(0);
        RaceReport.Access earlier = report.accesses().get(1);
        String places = "the " + later.kind() + " in " + later.where() + " conflicts with the earlier " + earlier.kind()
                + " in " + earlier.where();
        if (races.size() == MAX_RACES || races.containsKey(places)) {
            return null;
        }
        Sentences advice = new Sentences(
                "Node " + node + " has a data race: " + places,
                "guard both accesses with the same lock",
                "The later access: " + later.stack() + ". The earlier access: " + earlier.stack() + ".");
        races.put(places, advice);
        // Either access can be the earlier one.
        String place = String.join(" and ", new TreeSet<>(List.of(later.where(), earlier.where())));
        anomalies.add(Anomaly.of(ObservedKinds.DATA_RACE, advice.text(), List.of())
                .inPart(ObservedKinds.DATA_RACES)
                .withSubject(
                        new FailureKind.Signed(List.of(new Signature(ObservedKinds.DATA_RACE.name(), "", place)))));
        return advice;
    }

    synchronized Verdict addTo(Verdict verdict) {
        if (races.isEmpty()) {
            return verdict;
        }
        List<String> texts = races.values().stream().map(Sentences::text).toList();
        Map<Keyword, @Nullable Object> results = new LinkedHashMap<>(verdict.results());
        results.put(Keyword.of(ObservedKinds.DATA_RACES), Edn.map("valid?", false, "reports", EdnList.copyOf(texts)));
        List<Anomaly> all = new ArrayList<>(verdict.anomalies());
        all.addAll(anomalies);
        return verdict.with(Validity.INVALID, results).withAnomalies(all);
    }
}
