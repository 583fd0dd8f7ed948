package dev.glomers.bench.input.compat;

import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Brings the JSON of a stored plan into the current format. It leaves values of the wrong type to the reader's errors.
 *
 * <p>Outside an image, schema 1 describes a service with {@code init} as {@code /bin/sh} with a script. Such a launch is
 * still valid, and stays as it is, so that a stored failure keeps its history.
 */
public final class PlanMigration {
    private static final Pattern JAR = Pattern.compile("\\$\\{here}/[^\\s:,\"'\\[\\]{}]+[.]jar(?=:)");

    private PlanMigration() {}

    /**
     * Releases up to 1.3.0, which did not name their build, rewrote the paths of jars in a workload's definition. This makes
     * them relative to the workload's file again, or absolute if it has none.
     *
     * @param source the workload's file
     * @param absolute resolves a path that begins with the plan's directory
     */
    public static void restoreJars(JsonNode plan, Optional<Path> source, UnaryOperator<String> absolute) {
        if (!plan.has("writtenBy")
                && plan.path("workload") instanceof ObjectNode workload
                && !workload.has("directory")
                && workload.path("definition").isString()) {
            workload.put(
                    "definition", withJarsAsWritten(workload.path("definition").stringValue(), source, absolute));
        }
    }

    private static String withJarsAsWritten(String definition, Optional<Path> source, UnaryOperator<String> absolute) {
        return JAR.matcher(definition).replaceAll(found -> {
            Path jar = Path.of(absolute.apply(found.group()));
            return Matcher.quoteReplacement(
                    source.map(file -> file.resolveSibling("").relativize(jar))
                            .orElse(jar)
                            .toString());
        });
    }

    /** Migrates a plan of any schema that this release reads. */
    public static void migrate(ObjectNode plan) {
        if (plan.path("schema").intValue() == 1) {
            fromSchema1(plan);
        }
        if (plan.path("schema").intValue() == 2) {
            fromSchema2(plan);
        }
    }

    private static void fromSchema2(ObjectNode plan) {
        plan.put("schema", 3);
        if (!plan.hasNonNull("settings")) {
            plan.putObject("settings");
        }
        if (plan.path("settings") instanceof ObjectNode settings) {
            // This option had no effect.
            settings.remove("first-boot");
            // The option strict also let the clients of kafka begin at the committed offsets.
            boolean isKafka = plan.at("/workload/name").stringValue("").equals("kafka")
                    && !plan.path("workload").hasNonNull("source");
            if (isKafka && settings.path("strict").asBoolean(false)) {
                settings.put("poll-from-committed", "true");
            }
            if (!settings.has("fault-model")) {
                settings.put("fault-model", FormerModels.UNSTATED);
                if (!settings.has("date") && hasProcessesInVirtualTime(plan)) {
                    settings.put("date", FormerModels.FIRST_DATE);
                }
            }
        }
    }

    private static boolean hasProcessesInVirtualTime(ObjectNode plan) {
        return !plan.path("clock").stringValue("").equals("real")
                && plan.path("roles")
                        .valueStream()
                        .map(role -> role.path("launch"))
                        .anyMatch(launch -> launch.has("executable") || launch.has("image"));
    }

    private static void fromSchema1(ObjectNode plan) {
        plan.put("schema", 2);
        for (JsonNode role : plan.path("roles")) {
            if (role.path("launch") instanceof ObjectNode launch && launch.has("image")) {
                launch.path("volumes").forEach(PlanMigration::addType);
                if (launch.path("environment") instanceof ObjectNode variables) {
                    moveSupervision(variables, launch);
                    moveReadiness(variables, role.path("readiness"));
                }
            }
        }
    }

    /**
     * Removes the key {@code protocol}, in which releases repeated what the workload says. Returns its port, if it has one,
     * since a user may have changed that.
     */
    public static OptionalInt removeProtocol(ObjectNode plan) {
        JsonNode port = plan.path("protocol").path("port");
        plan.remove("protocol");
        return port.isIntegralNumber() && port.canConvertToInt()
                ? OptionalInt.of(port.intValue())
                : OptionalInt.empty();
    }

    private static void addType(JsonNode volume) {
        if (volume instanceof ObjectNode object) {
            object.put("type", object.has("source") ? "of-user" : "own");
        }
    }

    /** In an image, the supervisor got its instructions in variables. */
    private static void moveSupervision(ObjectNode variables, ObjectNode launch) {
        move(variables, "GLOMERS_DIRECTORY", launch, "directory");
        move(variables, "GLOMERS_INIT", launch, "init");
        move(variables, "GLOMERS_RESTART", launch, "restart");
        for (int i = 0; variables.path("GLOMERS_FILE_NAME_" + i).isString(); i++) {
            String name = variables.remove("GLOMERS_FILE_NAME_" + i).stringValue();
            move(
                    variables,
                    "GLOMERS_FILE_" + i,
                    i == 0 ? launch.putObject("files") : launch.withObjectProperty("files"),
                    name);
        }
    }

    private static void moveReadiness(ObjectNode variables, JsonNode readiness) {
        ArrayNode command = variables.arrayNode();
        for (int i = 0; variables.has("GLOMERS_READY_" + i); i++) {
            command.add(variables.remove("GLOMERS_READY_" + i));
        }
        JsonNode text = variables.remove("GLOMERS_READY_TEXT");
        if (readiness instanceof ObjectNode check && check.path("text").equals(text)) {
            check.remove("text");
            check.put("type", command.isEmpty() ? "exit" : "command");
            if (!command.isEmpty()) {
                check.set("command", command);
            }
        }
    }

    private static void move(ObjectNode variables, String variable, ObjectNode target, String key) {
        if (variables.has(variable)) {
            target.set(key, variables.remove(variable));
        }
    }
}
