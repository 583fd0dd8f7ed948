package dev.glomers.bench.replay;

import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.Readiness;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.plan.TestPlan.Clock;
import dev.glomers.bench.process.program.Launchers;
import dev.glomers.bench.text.ShellWords;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Converts a plan to the flags from which {@code bench test} creates the same plan. */
public final class PlanFlags {
    private PlanFlags() {}

    /** Whether flags can describe a plan: it has one role, which starts and is reached in the default way. */
    public static boolean canExpress(TestPlan plan) {
        List<Role> roles = plan.nodeRoles();
        Role role = roles.get(0);
        if (roles.size() > 1
                || WorkloadFiles.isOnlyText(plan.workload())
                || !role.name().equals(Role.DEFAULT_NAME)
                || !role.readiness().equals(Readiness.of(plan.workload()))) {
            return false;
        }
        if (role.launch() instanceof Launch.AsProcess process) {
            return process.directory().isEmpty()
                    && process.environment().isEmpty()
                    && process.user().isEmpty();
        }
        return role.launch() instanceof Launch.InThisJvm program
                && !program.command().isEmpty();
    }

    /** All flags of a test, for a command that starts in this directory. Empty if flags can't express the plan. */
    public static Optional<List<String>> forCommand(TestPlan plan, Path directory) {
        List<String> conditions = new ArrayList<>(conditions(plan));
        Collections.addAll(conditions, "--seed", Long.toString(plan.seed()));
        return words(plan, conditions, file -> Launchers.argument(directory, file), argument -> argument);
    }

    /**
     * The same with absolute paths and all default values.
     *
     * @param scenario the name of the scenario that the test replays
     */
    public static Optional<List<String>> complete(TestPlan plan, Optional<String> scenario) {
        if (!canExpress(plan)) {
            return Optional.empty();
        }
        List<String> words =
                new ArrayList<>(List.of("--workload", plan.workload().flag()));
        List<String> command = command(plan, Path::toString);
        words.addAll(command.subList(0, 2));
        Collections.addAll(words, "--nodes", String.join(",", plan.nodes()));
        Collections.addAll(words, "--concurrency", Integer.toString(plan.concurrency()));
        Collections.addAll(words, "--seed", Long.toString(plan.seed()));
        Collections.addAll(words, "--clock", plan.clock() == Clock.REAL ? "real" : "virtual");
        scenario.ifPresent(name -> Collections.addAll(words, "--scenario", name));
        for (TestOption option : TestOption.values()) {
            if (option != TestOption.NODE_COUNT && option != TestOption.CONCURRENCY) {
                addOption(words, option, plan.value(option));
            }
        }
        addArguments(words, command.subList(2, command.size()));
        return Optional.of(List.copyOf(words));
    }

    /** The same as {@link #forCommand} without the seed, ops and faults, which a scenario has itself. */
    public static Optional<List<String>> forScenario(TestPlan plan, Path directory) {
        return words(plan, conditions(plan, false), file -> Launchers.argument(directory, file), argument -> argument);
    }

    /** The flags for the {@code test} line of a scenario file, with paths that are relative to that file. */
    static Optional<List<String>> forScenario(TestPlan plan, PathWriter paths) {
        return words(plan, conditions(plan, false), paths::path, paths::text);
    }

    /** All flags of the test except its workload, program and seed. */
    public static List<String> conditions(TestPlan plan) {
        return conditions(plan, true);
    }

    /** The values that a hunt may change, by flag without its dashes. */
    public static SortedMap<String, String> hunted(TestPlan plan) {
        SortedMap<String, String> conditions = new TreeMap<>();
        for (TestOption option : TestOption.values()) {
            boolean isHunted = switch (option) {
                case RATE, TIME_LIMIT, LATENCY, LATENCY_DIST, OVERTAKING -> true;
                case NEMESIS, NEMESIS_INTERVAL, NEMESIS_TIMING -> !plan.faults().isEmpty();
                case NEMESIS_WARMUP -> plan.faults().warmupSeconds() > 0;
                case SPLIT_TCP -> plan.settings().environment().splitsTcp();
                case PREEMPT -> plan.settings().environment().preempts();
                default -> false;
            };
            if (isHunted) {
                conditions.put(option.label(), plan.value(option));
            }
        }
        return conditions;
    }

    private static Optional<List<String>> words(
            TestPlan plan, List<String> conditions, Function<Path, String> path, UnaryOperator<String> argument) {
        if (!canExpress(plan)) {
            return Optional.empty();
        }
        String workload =
                WorkloadFiles.mapFile(plan.workload().flag(), file -> path.apply(Path.of(ShellWords.withHome(file))));
        List<String> words = new ArrayList<>(List.of("-w", workload));
        List<String> command = command(plan, path);
        words.addAll(command.subList(0, 2));
        if (plan.hasProcesses() && plan.clock() == Clock.REAL) {
            Collections.addAll(words, "--clock", "real");
        }
        words.addAll(conditions);
        addArguments(words, command.stream().skip(2).map(argument).toList());
        return Optional.of(List.copyOf(words));
    }

    /** The flag that names the node, its value, and the node's arguments. */
    private static List<String> command(TestPlan plan, Function<Path, String> path) {
        Launch launch = plan.nodeRoles().get(0).launch();
        List<String> words = new ArrayList<>();
        if (launch instanceof Launch.AsProcess process) {
            Collections.addAll(words, "--bin", path.apply(process.program()));
            words.addAll(process.arguments());
        } else {
            words.add("--program");
            words.addAll(((Launch.InThisJvm) launch).command());
        }
        return words;
    }

    private static void addArguments(List<String> words, List<String> arguments) {
        if (!arguments.isEmpty()) {
            words.add("--");
            words.addAll(arguments);
        }
    }

    /** Adds nothing for a switch that is off, and for an option without a value. */
    private static void addOption(List<String> words, TestOption option, String value) {
        if (option.isSwitch() ? value.equals("true") : !value.isEmpty()) {
            words.add("--" + option.label());
            if (!option.isSwitch()) {
                words.add(value);
            }
        }
    }

    private static List<String> conditions(TestPlan plan, boolean hasOpsAndFaults) {
        List<String> ids = plan.nodes();
        List<String> words = new ArrayList<>();
        if (ids.equals(IntStream.range(0, ids.size()).mapToObj(i -> "n" + i).toList())) {
            Collections.addAll(words, "--node-count", Integer.toString(ids.size()));
        } else {
            Collections.addAll(words, "--nodes", String.join(",", ids));
        }
        Collections.addAll(words, "--concurrency", Integer.toString(plan.concurrency()));
        plan.values().forEach((option, value) -> {
            if (hasOpsAndFaults || !option.isOfScenario()) {
                addOption(words, option, value);
            }
        });
        return List.copyOf(words);
    }
}
