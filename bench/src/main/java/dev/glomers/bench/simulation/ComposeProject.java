package dev.glomers.bench.simulation;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The services of unchanged Compose files, with the changes that a test makes to them:
 *
 * <pre>{@code
 * ComposeProject shop = ComposeProject.of(Path.of("compose.yaml"))
 *         .with(SimulatedService.named("app").withoutImage().mainClass(Shop.class).count(2))
 *         .without("adminer");
 * Simulation.of("shop.yaml", shop).nemesisOn(Fault.KILL, "app").run().assertValid();
 * }</pre>
 *
 * <p>docs/experiment-file.md says what a test takes from the files. {@code Simulation.of} reads them. Relative paths
 * start at the current directory. A mistake is reported with its line in the Compose file, and each warning is printed
 * to stderr once.
 *
 * <p>A project is immutable: each method returns a changed copy.
 */
public final class ComposeProject {
    private final List<Setting> settings;
    private final List<SimulatedService> changes;
    private final List<Setting> leftOut;

    private ComposeProject(List<Setting> settings, List<SimulatedService> changes, List<Setting> leftOut) {
        this.settings = settings;
        this.changes = changes;
        this.leftOut = leftOut;
    }

    /** Takes the services of these files, which are merged in their order. */
    public static ComposeProject of(Path file, Path... moreFiles) {
        List<String> files = Stream.concat(Stream.of(file), Stream.of(moreFiles))
                .map(Path::toString)
                .toList();
        return new ComposeProject(Setting.after(List.of(), files, "files"), List.of(), List.of());
    }

    /** Lets the services of these profiles take part. */
    public ComposeProject profiles(String... profiles) {
        return set(List.of(profiles), "profiles");
    }

    /** Adds a variable for interpolation, which has precedence over {@code .env}. A test reads none of your shell's. */
    public ComposeProject variable(String name, Object value) {
        return set(value.toString(), "variables", name);
    }

    /** Runs without these keys that are not supported, such as {@code cap_add} or {@code app.extra_hosts}. */
    public ComposeProject ignore(String... keys) {
        return set(List.of(keys), "ignore");
    }

    /**
     * Changes the service with the same name, or adds a service. What the given service sets replaces what the files
     * say, except that environment variables add up. Call this method once for each name.
     */
    public ComposeProject with(SimulatedService service) {
        return new ComposeProject(
                settings, Stream.concat(changes.stream(), Stream.of(service)).toList(), leftOut);
    }

    /** Leaves a service out, so that nothing waits for it. This also discards what {@link #with} says about it. */
    public ComposeProject without(String service) {
        return new ComposeProject(settings, changes, Setting.after(leftOut, Setting.NONE, service));
    }

    private ComposeProject set(Object value, String... path) {
        return new ComposeProject(Setting.after(settings, value, path), changes, leftOut);
    }

    List<Setting> settings() {
        return settings;
    }

    List<SimulatedService> changes() {
        return changes;
    }

    /** Has the name of a service as the path of each setting. */
    List<Setting> leftOut() {
        return leftOut;
    }
}
