package dev.glomers.bench.plan;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultTrait;
import dev.glomers.bench.process.image.Volume;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Says for which plans the cached files of a first boot can save time without changing what the test means. */
public final class FirstBootRules {
    /** The databases that take seconds to create their files keep them here. */
    private static final Pattern DATABASE = Pattern.compile(
            "(/var/lib/(postgresql|mysql|clickhouse|cassandra)|/bitnami/(postgresql|mysql|mariadb|mongodb)|/data/db|/var/opt/mssql)(/.*)?");

    private FirstBootRules() {}

    /**
     * Whether a test begins with cached files, provided that its system survives a restart.
     *
     * @param faults those of the test's scenario
     */
    public static boolean mayBeSkipped(TestPlan plan, Set<Fault> faults) {
        // A first boot may leave files unsynced, but those from the cache are durable.
        boolean hitsDisks = Stream.concat(faults.stream(), plan.faults().kinds().stream())
                .anyMatch(fault -> fault.has(FaultTrait.AFFECTS_STORAGE));
        return !plan.settings().environment().bootsFirst()
                && plan.clock() == TestPlan.Clock.VIRTUAL
                && plan.network() != NetworkMode.HOST
                && !hitsDisks
                && plan.roles().size() > 1
                && plan.roles().stream().allMatch(role -> plan.isClientProgram(role) || isServer(role))
                && plan.roles().stream().anyMatch(role -> !plan.isClientProgram(role) && setsItselfUp(role));
    }

    private static boolean isServer(Role role) {
        return !role.speaksMaelstrom() && role.launch() instanceof Launch.AsProcess;
    }

    public static boolean isInImage(Role role) {
        return role.launch() instanceof Launch.AsProcess process
                && process.container().isPresent();
    }

    private static boolean setsItselfUp(Role role) {
        return isInImage(role)
                && (isOneShot(role)
                        || volumesOf(role)
                                .anyMatch(volume ->
                                        DATABASE.matcher(volume.target()).matches()));
    }

    /** Whether the role has a command that runs only in the first boot. */
    public static boolean isOneShot(Role role) {
        return role.readiness() instanceof Readiness.Exit
                || (role.launch() instanceof Launch.AsProcess process
                        && process.supervision().init().isPresent());
    }

    public static Stream<Volume> volumesOf(Role role) {
        return role.launch() instanceof Launch.AsProcess process
                ? process.container().stream().flatMap(container -> container.volumes().stream())
                : Stream.empty();
    }
}
