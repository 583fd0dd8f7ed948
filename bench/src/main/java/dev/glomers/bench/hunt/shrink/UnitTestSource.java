package dev.glomers.bench.hunt.shrink;

import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.plan.TestSettings;
import dev.glomers.bench.process.program.Launchers;
import dev.glomers.bench.sim.DiskOptions;
import dev.glomers.bench.sim.Latency;
import dev.glomers.bench.sim.Machine;
import dev.glomers.bench.workload.Topology;
import dev.glomers.checkers.Availability;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Writes a JUnit test that replays a scenario file. It fails until the bug that the scenario shows is fixed. */
final class UnitTestSource {
    private UnitTestSource() {}

    static String of(TestPlan plan, Path scenario) {
        List<String> calls = new ArrayList<>();
        calls.add("    Simulation.of(" + quoted(workload(plan)) + ", "
                + nodes(plan.nodeRoles().get(0).launch()) + ")");
        calls.add("nodes(" + plan.nodes().size() + ")");
        calls.add("clients(" + plan.concurrency() + ")");
        calls.addAll(environment(plan));
        calls.addAll(checks(plan));
        calls.addAll(List.of("scenario(Path.of(" + quoted(scenario.toString()) + "))", "run()", "assertValid();"));
        return "@Test\nvoid " + name(scenario) + "() throws Exception {\n" + String.join("\n            .", calls)
                + "\n}\n";
    }

    /** The calls that set the network and the machines. Without them, the scenario may not reproduce its failure. */
    private static List<String> environment(TestPlan plan) {
        List<String> calls = new ArrayList<>();
        Latency latency = plan.latency();
        if (latency.distribution() != Latency.Distribution.CONSTANT || latency.overtakes()) {
            calls.add("latency(new Latency(Latency.Distribution."
                    + latency.distribution().name() + ", " + latency.meanMillis() + ", " + latency.overtakes() + "))");
        } else if (latency.meanMillis() > 0) {
            calls.add("latency(Duration.ofMillis(" + latency.meanMillis() + "))");
        }
        if (plan.settings().environment().hasStaleReads()) {
            calls.add("staleReads()");
        }
        if (plan.settings().environment().splitsTcp()) {
            calls.add("splitTcp()");
        }
        Machine machine = plan.machine();
        if (!machine.equals(Machine.IDEAL)) {
            calls.add("machine(new Machine(" + machine.jitterMillis() + ", " + machine.stallMillis() + ", "
                    + machine.stallIntervalSeconds() + ", " + machine.clockDriftPpm() + "))");
        }
        DiskOptions disk = plan.faults().disk();
        if (disk.fileSystem() != DiskOptions.DEFAULT.fileSystem()) {
            calls.add("fileSystem(DiskOptions.FileSystem." + disk.fileSystem().name() + ")");
        }
        if (disk.syncDelayNanos() > 0) {
            calls.add("syncDelay(Duration.ofNanos(" + disk.syncDelayNanos() + "L))");
        }
        Topology topology = plan.settings().load().topology();
        if (topology != TestSettings.DEFAULT.load().topology()) {
            calls.add("topology(Topology." + topology.name() + ")");
        }
        return calls;
    }

    private static List<String> checks(TestPlan plan) {
        List<String> calls = new ArrayList<>();
        if (plan.workload().name().startsWith("txn-")
                || !plan.consistencyModels()
                        .equals(TestSettings.DEFAULT.checking().consistencyModels())) {
            calls.add("consistencyModels(" + quoted(plan.consistencyModels()) + ")");
        }
        if (!plan.strict()) {
            calls.add("strict(false)");
        }
        if (plan.settings().checking().pollsFromCommitted()) {
            calls.add("pollFromCommitted()");
        }
        if (plan.availability() instanceof Availability.AtLeast least) {
            calls.add("availability(new Availability.AtLeast(" + least.fraction() + "))");
        } else if (plan.availability() instanceof Availability.Total) {
            calls.add("availability(new Availability.Total())");
        }
        return calls;
    }

    /** The workload's name, or its file relative to the current directory, in which a build runs its tests. */
    private static String workload(TestPlan plan) {
        String flag = plan.workload().flag();
        return flag.startsWith("/") ? Launchers.argument(Path.of("").toAbsolutePath(), Path.of(flag)) : flag;
    }

    /** The name of the test's method: the letters and digits of the file's name. */
    private static String name(Path scenario) {
        String words = String.valueOf(scenario.getFileName()).replaceFirst("\\.txt$", "");
        StringBuilder name = new StringBuilder("replays");
        for (String word : words.split("[^A-Za-z0-9]+", -1)) {
            if (!word.isEmpty()) {
                name.append(Character.toUpperCase(word.charAt(0))).append(word, 1, word.length());
            }
        }
        return name.toString();
    }

    private static String nodes(Launch launch) {
        return launch instanceof Launch.InThisJvm program && !program.command().isEmpty()
                ? "Programs.parse(List.of(" + quoted(program.command()) + "))"
                : "MyNode::new";
    }

    private static String quoted(List<String> words) {
        return words.stream().map(UnitTestSource::quoted).collect(Collectors.joining(", "));
    }

    private static String quoted(String word) {
        return '"' + word.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
