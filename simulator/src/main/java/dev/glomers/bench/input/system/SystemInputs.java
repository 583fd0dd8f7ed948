package dev.glomers.bench.input.system;

import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.process.image.Container;
import dev.glomers.bench.process.image.Volume;
import dev.glomers.bench.process.tracer.NodeInputs;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Finds the programs, files and images that the services of a system need. */
public final class SystemInputs {
    private SystemInputs() {}

    public static NodeInputs of(List<Role> roles) {
        return roles.stream()
                .map(role -> role.launch() instanceof Launch.AsProcess process ? of(process) : NodeInputs.NONE)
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
