package dev.glomers.bench.input.system;

import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.image.Container;
import dev.glomers.bench.process.image.Volume;
import dev.glomers.bench.process.tracer.NodeInputs;
import dev.glomers.bench.support.yaml.Problems;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.support.yaml.YamlReader;
import dev.glomers.checkers.history.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the programs, files and images that the services of a system need. */
public final class SystemInputs {
    private SystemInputs() {}

    public static NodeInputs of(TestPlan plan) {
        return of(plan.nodeRoles().stream().map(Role::launch));
    }

    /**
     * Leaves out the services that have mistakes, which the test itself reports.
     *
     * @param file has the key services or compose
     * @param arguments pairs such as {@code --db.image postgres:17}
     */
    public static NodeInputs of(Path file, List<String> arguments) {
        Optional<SystemDescription> system = description(file);
        NodeInputs own = NodeInputs.ofFiles(List.of(file));
        if (system.isEmpty()) {
            return own;
        }
        Map<String, Yaml.Scalar> settings = new LinkedHashMap<>();
        for (int i = 0; i + 1 < arguments.size(); i += 2) {
            String value = arguments.get(i + 1);
            Yaml.Kind kind = value.matches("\\d+") ? Yaml.Kind.NUMBER : Yaml.Kind.TEXT;
            settings.put(
                    arguments.get(i).replaceFirst("^--", ""),
                    new Yaml.Scalar(system.get().services().place(), value, kind));
        }
        List<Path> composeFiles = system.get().sources().keySet().stream()
                .map(system.get().directory()::resolve)
                .toList();
        return own.and(NodeInputs.ofFiles(composeFiles))
                .and(of(system.get().read(settings, Optional.empty()).stream().map(Role::launch)));
    }

    private static Optional<SystemDescription> description(Path file) {
        try {
            return new YamlReader(new Problems(file.toString()))
                    .read(TextFile.read(file, 4 * YamlReader.MAX_CHARACTERS))
                    .flatMap(yaml -> yaml.asMap("a map"))
                    .flatMap(root -> SystemDescription.of(file, root));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static NodeInputs of(Stream<? extends Launch> launches) {
        return launches.map(launch -> launch instanceof Launch.AsProcess process ? of(process) : NodeInputs.NONE)
                .reduce(NodeInputs.NONE, NodeInputs::and);
    }

    private static NodeInputs of(Launch.AsProcess process) {
        if (process.container().isEmpty()) {
            return new NodeInputs(
                    List.of(process.executable()), process.directory().stream().toList(), List.of());
        }
        Container container = process.container().get();
        List<Path> files = new ArrayList<>();
        for (Volume volume : container.volumes()) {
            if (volume instanceof Volume.OfUser given) {
                files.add(given.source());
            }
        }
        return new NodeInputs(List.of(), files, List.of(container.image()));
    }
}
