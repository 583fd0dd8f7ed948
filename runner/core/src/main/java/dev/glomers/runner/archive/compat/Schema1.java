package dev.glomers.runner.archive.compat;

import dev.glomers.bench.result.TestEvidence;
import dev.glomers.checkers.edn.Edn;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Migrates the JSON files of releases up to 1.8 to schema 2. These releases added fields without raising the version, so
 * each step keeps what a file already has. Values of the wrong type are left to the reader's errors.
 */
public final class Schema1 {
    private Schema1() {}

    /** Migrates {@code run.json}. */
    public static void migrateRun(ObjectNode run) {
        run.putIfAbsent("shard", run.nullNode());
        run.putIfAbsent("resumptions", run.arrayNode());
        for (JsonNode cell : run.path("plan")) {
            if (cell instanceof ObjectNode planned) {
                planned.putIfAbsent("records", run.arrayNode());
            }
        }
        if (!run.hasNonNull("clock")) {
            clockOf(run).ifPresent(clock -> run.put("clock", clock));
        }
    }

    /** Some releases named the clock only in the text of {@code engineReason}, and the first ones not at all. */
    private static Optional<String> clockOf(ObjectNode run) {
        String reason = text(run, "engineReason");
        if (reason.contains(", on the real clock")) {
            return Optional.of("real");
        }
        if (reason.contains(", in virtual time")) {
            return Optional.of("virtual");
        }
        if (text(run, "engine").equals("imported")) {
            return Optional.empty();
        }
        // Before runs recorded their clock, only our own programs on the embedded engine had virtual time.
        if (!text(run, "harness").toLowerCase(Locale.ROOT).matches("bench([^a-z].*)?")) {
            return Optional.of("real");
        }
        boolean hasProcesses =
                run.path("provenance").propertyNames().stream().anyMatch(fact -> fact.startsWith("node "));
        return text(run, "engine").equals("embedded") && !hasProcesses ? Optional.of("virtual") : Optional.empty();
    }

    /**
     * Migrates {@code cell.json}.
     *
     * @param results reads the {@code results.edn} beside the file
     */
    public static void migrateCell(ObjectNode cell, Supplier<Optional<String>> results) {
        cell.putIfAbsent("tries", cell.numberNode(1));
        if (!cell.has("warningKinds")) {
            ArrayNode kinds = cell.putArray("warningKinds");
            cell.path("warnings").forEach(warning -> kinds.add(kindOfWarning(warning.stringValue(""))));
        }
        if (cell.path("warningKinds") instanceof ArrayNode kinds) {
            for (int i = 0; i < kinds.size(); i++) {
                if (kinds.path(i).stringValue("").equals("other")) {
                    kinds.set(i, "note");
                }
            }
        }
        // Up to version 1.7.0, a record did not say why its test was unknown. The simulator's results.edn has the gaps
        // in the evidence, but Maelstrom's does not, so such a test of Maelstrom stays undecided.
        if (text(cell, "status").equals("unknown") && !cell.hasNonNull("areNodesToBlame")) {
            results.get()
                    .filter(edn -> TestEvidence.blamesNodesIn(Edn.readOrNull(edn)))
                    .ifPresent(edn -> cell.put("areNodesToBlame", true));
        }
    }

    private static String kindOfWarning(String warning) {
        if (warning.contains("the machine was busy with other things")) {
            return "busy-machine";
        }
        if (warning.startsWith("Our checkers come to another verdict")) {
            return "other-verdict";
        }
        return warning.startsWith("Our checkers did not judge this test: ") ? "not-judged" : "note";
    }

    /** Migrates {@code detail.json}. */
    public static void migrateDetail(ObjectNode detail) {
        detail.putIfAbsent("impacts", detail.arrayNode());
        detail.putIfAbsent("services", detail.arrayNode());
        for (JsonNode impact : detail.path("impacts")) {
            if (impact instanceof ObjectNode fields) {
                fields.putIfAbsent("nodes", detail.arrayNode());
            }
        }
    }

    /** Migrates {@code hunt.json}. */
    public static void migrateHunt(ObjectNode hunt) {
        if (text(hunt, "method").equals("aimed")) {
            hunt.put("method", "swarm");
        }
        hunt.putIfAbsent("isCpuBudget", hunt.booleanNode(false));
        hunt.putIfAbsent("spent", hunt.objectNode().put("wallMs", 0).put("cpuMs", 0));
        hunt.putIfAbsent("warnings", hunt.objectNode());
        hunt.putIfAbsent("checklist", hunt.arrayNode());
        if (!hunt.has("scope")) {
            ObjectNode scope = hunt.putObject("scope").put("powerFailures", "");
            scope.putObject("coverage").put("acceptance", "").put("place", "").putArray("writes");
        }
        if (hunt.path("outcome") instanceof ObjectNode outcome) {
            outcome.putIfAbsent(
                    "evidence",
                    hunt.objectNode()
                            .put("testsWithoutEvidence", 0)
                            .put("ops", 0)
                            .put("okOps", 0));
            outcome.putIfAbsent("avoided", hunt.arrayNode());
            outcome.putIfAbsent("hasGaps", hunt.booleanNode(false));
        }
        if (hunt.path("run") instanceof ObjectNode run) {
            migrateRun(run);
        }
    }

    /** Migrates the file of a failure in {@code finds}. Before signatures, a failure had only its name. */
    public static void migrateFind(ObjectNode find) {
        find.putIfAbsent("signatures", find.arrayNode().add(text(find, "failure")));
    }

    /** Migrates a line of {@code strikes.jsonl}. */
    public static void migrateInjections(ObjectNode row) {
        if (!row.has("causes")) {
            ObjectNode causes = row.putObject("causes");
            causes.putObject("survived");
            causes.putArray("failures");
            causes.putObject("avoided");
        }
    }

    private static String text(JsonNode object, String key) {
        return object.path(key).stringValue("");
    }
}
