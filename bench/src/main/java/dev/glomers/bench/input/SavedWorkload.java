package dev.glomers.bench.input;

import dev.glomers.bench.input.workload.WorkloadLoader.UnusableWorkloadException;
import dev.glomers.bench.support.json.JsonMistake;
import dev.glomers.bench.workload.NamedWorkload;
import dev.glomers.bench.workload.Workloads;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * What the clients request.
 *
 * @param name without source and definition, the name of a built-in workload
 * @param source a YAML file, optionally followed by #CASE, or JAR:CLASS
 * @param definition the YAML text with which the test ran
 * @param directory where the paths of jars in the definition start; by default, the directory of the source
 */
record SavedWorkload(String name, Optional<String> source, Optional<String> definition, Optional<Path> directory) {
    static SavedWorkload of(NamedWorkload workload, boolean includesDefinition) {
        boolean isBuiltIn = Workloads.builtInNames().contains(workload.flag());
        return new SavedWorkload(
                workload.name(),
                WorkloadFiles.file(workload.flag()).map(file -> workload.flag()),
                includesDefinition && !isBuiltIn ? workload.definition() : Optional.empty(),
                includesDefinition ? workload.jarDirectory() : Optional.empty());
    }

    /**
     * Prefers the workload's own file if it is unchanged, so that a scenario that is shrunk from here refers to it.
     *
     * @param onChange is told the source if that has changed
     */
    NamedWorkload restore(Path workingDirectory, Consumer<String> onChange) {
        String flag = source.orElse(name);
        if (definition.isEmpty()) {
            try {
                return WorkloadFiles.find(flag, workingDirectory);
            } catch (UnusableWorkloadException e) {
                throw new JsonMistake(
                        source.isPresent() ? "workload.source" : "workload.name",
                        "can't use the workload " + flag + ": " + e.getMessage());
            }
        }
        if (source.isPresent()) {
            Optional<NamedWorkload> current = usable(flag, workingDirectory);
            if (current.isPresent() && current.get().definition().equals(definition)) {
                return current.get();
            }
            if (WorkloadFiles.file(flag)
                    .filter(file -> Files.exists(Path.of(file)))
                    .isPresent()) {
                onChange.accept(flag);
            }
        }
        if (name.isEmpty() || name.contains("/") || name.equals("..") || name.equals(".")) {
            throw new JsonMistake("workload.name", "expected a name that a directory can have, found \"" + name + "\"");
        }
        Path base = directory
                .or(() -> WorkloadFiles.file(flag).map(file -> Path.of(file).resolveSibling("")))
                .orElse(workingDirectory);
        return JsonMistake.at("workload.definition", () -> WorkloadFiles.ofText(name, definition.get(), base));
    }

    private static Optional<NamedWorkload> usable(String flag, Path workingDirectory) {
        try {
            return Optional.of(WorkloadFiles.find(flag, workingDirectory));
        } catch (UnusableWorkloadException e) {
            return Optional.empty();
        }
    }
}
