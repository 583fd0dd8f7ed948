package dev.glomers.bench.input;

import dev.glomers.bench.input.compat.PlanMigration;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.ServiceSettings;
import dev.glomers.bench.process.program.SearchPath;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.support.ShellWords;
import dev.glomers.bench.support.json.JsonMistake;
import dev.glomers.bench.support.json.RecordReader;
import dev.glomers.bench.support.json.Redaction;
import dev.glomers.bench.workload.Servers;
import dev.glomers.checkers.text.Secrets;
import dev.glomers.wire.Json;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads a plan from its own file, or from the text that a scenario file contains. */
final class PlanFile {
    private PlanFile() {}

    /**
     * Reads a plan file, which may be packed, and the scenario to which it refers.
     *
     * @param name the file's name in messages
     */
    static PreparedTest read(String name, Path file, Path workingDirectory) {
        ObjectNode json = load(name, file);
        PreparedTest test = read(name, json, file, workingDirectory);
        if (!json.has("scenario")) {
            return test;
        }
        String scenario = json.path("scenario").stringValue();
        Path named = file.resolveSibling(scenario);
        String shown = Path.of(name).resolveSibling(scenario).toString();
        return test.withScenario(Scenario.read(shown, SavedStores.text(shown, named)));
    }

    /** Reads a plan whose paths are relative to this file. */
    static PreparedTest read(String name, ObjectNode json, Path file, Path workingDirectory) {
        try {
            PathReader paths = new PathReader(name, file, workingDirectory, writtenIn(json));
            List<String> movedPrograms = InstalledPrograms.locate(json, SearchPath.ours(), name);
            PlanPaths.makeAbsolute(json, paths);
            List<String> changedSecrets = StoredSecrets.restore(json, name);
            List<String> changedServices = new ArrayList<>();
            ServiceSettings settings = StoredServices.restore(
                    json,
                    name,
                    () -> RecordReader.read(json.path("workload"), SavedWorkload.class)
                            .restore(name, workingDirectory, note -> {}),
                    changedServices);
            OptionalInt port = PlanMigration.removeProtocol(json);
            PreparedTest test = RecordReader.read(json, SavedPlan.class).restore(name, workingDirectory, settings);
            Optional<Servers> servers = test.plan().workload().servers();
            if (port.isPresent() && servers.isPresent() && servers.get().port() != port.getAsInt()) {
                test = test.withNotes(List.of(name + " has the port " + port.getAsInt()
                        + " below protocol, but clients use the workload's port "
                        + servers.get().port() + ". To change that, write port: " + port.getAsInt()
                        + " in the workload."));
            }
            Secrets.exempt(test.plan().roles().stream().map(Role::name).toList());
            return test.withNotes(paths.notes())
                    .withNotes(movedPrograms)
                    .withNotes(changedSecrets)
                    .withNotes(changedServices);
        } catch (InvalidPathException e) {
            throw error(name, new JsonMistake("", "a path is not valid: " + e.getReason()));
        } catch (JsonMistake e) {
            throw error(name, e);
        }
    }

    /** What the nodes of each role got from the machine on which this plan was stored. */
    static Map<String, Fingerprint> fingerprints(Path file) {
        String name = file.toString();
        Map<String, Fingerprint> byRole = new TreeMap<>();
        try {
            load(name, file)
                    .path(Fingerprint.KEY)
                    .properties()
                    .forEach(role -> byRole.put(role.getKey(), RecordReader.read(role.getValue(), Fingerprint.class)));
        } catch (JsonMistake e) {
            throw error(name, e);
        }
        return byRole;
    }

    /** The directory in which a store's plan was written. It finds the project if the store alone is moved. */
    static Optional<Path> writtenIn(JsonNode plan) {
        JsonNode directory = plan.path("writtenIn");
        return directory
                .stringValueOpt()
                .map(path -> Path.of(ShellWords.withHome(path)).toAbsolutePath().normalize());
    }

    /** The raw file beside a store's plan, with its private checksums and the absolute path of {@link #writtenIn}. */
    static Path rawFileOf(Path file) {
        return file.resolveSibling(SavedStores.PLAN + Redaction.ENDING);
    }

    /** Parses a plan file, and completes it from its raw file, if that is there. */
    static ObjectNode load(String name, Path file) {
        return Redaction.restore(parse(name, SavedStores.text(name, file)), rawFileOf(file));
    }

    /** Parses the JSON of a plan, and brings it into the current format. */
    static ObjectNode parse(String name, String text) {
        JsonNode json;
        try {
            json = Json.parse(text);
        } catch (IllegalArgumentException e) {
            throw new InvalidTestException(name + ": the plan is damaged: " + e.getMessage()
                    + ". Restore the file, or run the test again to write a new one.");
        }
        JsonNode schema = json.path("schema");
        if (!(json instanceof ObjectNode plan) || schema.isMissingNode()) {
            throw error(name, new JsonMistake("", "this is not a plan, since it has no key \"schema\""));
        }
        if (!Json.isNatural(schema, Integer.MAX_VALUE) || schema.intValue() == 0) {
            throw error(name, JsonMistake.expected("schema", "a whole number from 1 to " + SavedPlan.SCHEMA, schema));
        }
        if (!plan.has("roles") && schema.intValue() <= SavedPlan.SCHEMA) {
            throw error(name, new JsonMistake("", "this is not a plan, since it has no key \"roles\""));
        }
        if (schema.intValue() > SavedPlan.SCHEMA) {
            throw new InvalidTestException(
                    name + ": a newer release of Glomers wrote this plan. It has schema " + schema.intValue()
                            + ", but this release reads schemas up to " + SavedPlan.SCHEMA + ". Upgrade Glomers.");
        }
        PlanMigration.migrate(plan);
        return plan;
    }

    private static InvalidTestException error(String name, JsonMistake mistake) {
        return new InvalidTestException(
                name + ": " + mistake.getMessage() + " See docs/results.md#plan-file for the format of a plan.");
    }
}
