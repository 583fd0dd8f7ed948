package dev.glomers.runner.cli.single;

import dev.glomers.bench.offline.CheckReport;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.support.EdnJson;
import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.text.ControlCharacters;
import dev.glomers.checkers.text.Warning;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.run.Grading;
import dev.glomers.wire.Json;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The output of {@code --format json} for one test or history. */
final class VerdictJson {
    private VerdictJson() {}

    static ObjectNode of(TestPlan plan, Grading grading, Path store) {
        TestResult result = grading.result().test();
        ObjectNode json = Json.object();
        json.put("verdict", result.status().label());
        json.put("outcome", grading.outcome().label());
        json.put("passed", grading.hasPassed());
        json.put("workload", plan.workload().name());
        json.put("seed", plan.seed());
        json.put("clock", plan.clock().name().toLowerCase(Locale.ROOT));
        json.set("anomalies", anomalies(result.anomalies()));
        json.set("findings", EdnJson.of(TestSummary.reasons(grading, store)));
        json.set(
                "warnings",
                EdnJson.of(result.warnings().stream().map(Warning::text).toList()));
        ArrayNode expectations = json.putArray("expectations");
        for (CellRecord.ExpectationResult each : grading.results()) {
            expectations
                    .addObject()
                    .put("metric", each.metric())
                    .put("expected", each.expected())
                    .put("found", each.found())
                    .put("met", each.met());
        }
        return json.put("store", store.toString());
    }

    static ArrayNode anomalies(List<Anomaly> anomalies) {
        ArrayNode all = Json.object().arrayNode();
        for (Anomaly anomaly : anomalies) {
            ObjectNode json = all.addObject().put("kind", anomaly.kind().name());
            anomaly.key().ifPresent(key -> json.set("key", EdnJson.of(key)));
            json.put("explanation", anomaly.explanation());
            ArrayNode indexes = json.putArray("ops");
            anomaly.ops().forEach(op -> indexes.add(((Number) op.shownIndex()).longValue()));
        }
        return all;
    }

    /** Prints JSON or EDN, which may quote nodes, without characters that control a terminal. */
    static void print(String text, PrintWriter out) {
        out.println(ControlCharacters.escaped(text.stripTrailing()));
    }

    static void print(ObjectNode json, PrintWriter out) {
        out.println(CheckReport.pretty(json));
    }
}
