package dev.glomers.bench.input;

import dev.glomers.bench.input.compat.MovedExamples;
import dev.glomers.bench.input.compat.PlanMigration;
import dev.glomers.bench.support.ShellWords;
import dev.glomers.bench.support.json.JsonTexts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;

/** Converts the paths in a plan's JSON between their absolute form and the form that is relative to the plan's file. */
final class PlanPaths {

    /** The keys of a launch whose texts may contain paths. */
    private static final List<String> TEXTS = List.of("arguments", "environment", "files", "init");

    private PlanPaths() {}

    static void makeRelative(JsonNode plan, PathWriter paths) {
        convert(plan, path -> paths.path(Path.of(ShellWords.withHome(path))), paths::text);
    }

    /** Ignores values of the wrong type, which the reader reports afterwards. */
    static void makeAbsolute(JsonNode plan, PathReader paths) {
        for (JsonNode role : plan.path("roles")) {
            JsonNode launch = role.path("launch");
            if (launch.has("image")) {
                for (JsonNode volume : launch.path("volumes")) {
                    List<String> source = strings(List.of(volume.path("source")));
                    if (volume.path("shared").asBoolean(false)) {
                        // Such a source may be missing.
                        source.forEach(path -> paths.expectIn(path, List.of()));
                    } else {
                        paths.expect(source);
                    }
                }
                continue;
            }
            List<String> arguments =
                    new ArrayList<>(strings(launch.path("arguments").values()));
            arguments.addAll(strings(List.of(launch.path("program"))));
            paths.expect(strings(List.of(launch.path("executable"))));
            paths.expectArguments(arguments);
            paths.expectArguments(strings(launch.path("environment").values()));
            strings(List.of(launch.path("directory"))).forEach(directory -> paths.expectIn(directory, arguments));
        }
        strings(List.of(plan.path("origin").path("experiment"))).forEach(file -> paths.expectIn(file, List.of()));
        for (String source : strings(List.of(plan.path("workload").path("source")))) {
            paths.expect(WorkloadFiles.file(source).stream().toList());
        }
        convert(plan, path -> currentFile(paths.path(path)).toString(), paths::text);
        Optional<String> workload =
                WorkloadFiles.file(plan.at("/workload/source").stringValue(""));
        PlanMigration.restoreJars(plan, workload.map(Path::of), paths::text);
    }

    /** A directory that has moved stays as it is, because the launch that runs in it needs more changes. */
    private static Path currentFile(Path path) {
        return MovedExamples.find(path).filter(Files::isRegularFile).orElse(path);
    }

    /** @param inText converts the paths that a longer text, such as an argument, may contain */
    private static void convert(JsonNode plan, UnaryOperator<String> path, UnaryOperator<String> inText) {
        for (JsonNode role : plan.path("roles")) {
            JsonNode launch = role.path("launch");
            replace(launch, "archive", path);
            launch.path("volumes").forEach(volume -> replace(volume, "source", path));
            // In an image, all other paths are those of the image.
            if (!launch.has("image")) {
                replace(launch, "executable", path);
                replace(launch, "directory", path);
                TEXTS.forEach(key -> replace(launch, key, inText));
                replace(role.path("readiness"), "command", inText);
            }
        }
        replace(plan.path("origin"), "experiment", path);
        replace(plan.path("origin"), "arguments", inText);
        replace(plan.path("origin"), "build", inText);
        JsonNode workload = plan.path("workload");
        replace(workload, "source", flag -> WorkloadFiles.mapFile(flag, path));
        replace(workload, "directory", path);
        plan.path(StoredSecrets.KEY).forEach(secrets -> replace(secrets, "source", path));
    }

    private static void replace(JsonNode parent, String key, UnaryOperator<String> conversion) {
        JsonTexts.replace(parent, key, (name, text) -> conversion.apply(text));
    }

    private static List<String> strings(Collection<JsonNode> values) {
        return values.stream()
                .filter(JsonNode::isString)
                .map(JsonNode::stringValue)
                .toList();
    }
}
