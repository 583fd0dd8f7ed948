package dev.glomers.bench.plan;

import java.util.List;
import java.util.Map;

/**
 * What the user's files say about the services of an experiment, after Compose files have been merged and their variables
 * filled in. It has nothing from images, ready-made services or the matrix.
 *
 * @param values by paths such as {@code [services, app, env, MODE]}, in the form that a launch has
 */
public record ServiceSettings(Map<List<String>, String> values) {
    /** The key of an experiment with which each path begins. */
    public static final String KEY = "services";

    public static final ServiceSettings NONE = new ServiceSettings(Map.of());

    /** The Dockerfile and the context of a service, as the experiment's directory sees them. None if it has no build. */
    public List<String> buildInputsOf(String service) {
        List<String> build = List.of(KEY, service, "build");
        if (values.keySet().stream()
                .noneMatch(path -> path.subList(0, build.size()).equals(build))) {
            return List.of();
        }
        String context =
                values.getOrDefault(List.of(KEY, service, "build", "context"), values.getOrDefault(build, "."));
        String dockerfile = values.getOrDefault(List.of(KEY, service, "build", "dockerfile"), "Dockerfile");
        return List.of(dockerfile.startsWith("/") ? dockerfile : context + "/" + dockerfile, context);
    }
}
