package dev.glomers.bench.input;

import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.Origin;
import dev.glomers.bench.plan.Readiness;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.plan.TestPlan.Clock;
import dev.glomers.bench.process.program.Launchers;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.support.ShellWords;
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
                || plan.origin().filter(Origin::hasServices).isPresent()
                || WorkloadFiles.isOnlyText(plan.workload())
                || !role.name().equals(Role.DEFAULT_NAME)
                || !role.readiness().equals(Readiness.of(plan.workload()))) {
            return false;
        }
        if (role.launch() instanceof Launch.AsProcess process) {
            return process.equals(new Launch.AsProcess(
                    process.program(),
                    process.arguments(),
                    process.directory(),
                    process.environment(),
                    process.namedIn()));
        }
        return role.launch() instanceof Launch.InThisJvm program
                && !program.command().isEmpty();
    }

    /** All flags of a test, for a command that starts in this directory. Empty if flags can't express the plan. */
    public static Optional<List<String>> forCommand(TestPlan plan, Path directory) {
        List<String> conditions = new ArrayList<>(conditions(plan));
        Collections.addAll(conditions, "--seed", Long.toString(plan.seed()));
        return forDirectory(plan, conditions, directory);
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
        Node node = node(plan, Path::toString, text -> text);
        words.addAll(node.flags());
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
        addArguments(words, node.arguments());
        return Optional.of(List.copyOf(words));
    }

    /** The same as {@link #forCommand} without the seed, ops and faults, which a scenario has itself. */
    public static Optional<List<String>> forScenario(TestPlan plan, Path directory) {
        return forDirectory(plan, conditions(plan, false), directory);
    }

    /** The flags for the {@code test} line of a scenario file, with paths that are relative to that file. */
    static List<String> forScenario(TestPlan plan, PathWriter paths) {
        SecretNames names = new SecretNames(plan);
        List<String> words = new ArrayList<>(
                words(plan, conditions(plan, false), paths::path, text -> paths.text(names.hideWord(text))));
        if (words.contains("--")) {
            List<String> arguments = words.subList(words.indexOf("--"), words.size());
            Collections.copy(arguments, names.hideCredentials(List.copyOf(arguments)));
        }
        words.addAll(words.contains("--") ? words.indexOf("--") : words.size(), names.flags(paths::path));
        return words;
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
                case NEMESIS_WARMUP -> plan.faults().warmup().isPresent();
                case BURSTS -> plan.settings().load().hasBursts();
                case MAX_TXN_LENGTH -> !plan.value(option).equals(option.defaultValue());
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

    /**
     * The command line of a harness, as an archive records it. It has only the flags that differ from their defaults,
     * since Maelstrom lacks many of ours.
     *
     * @param node how this harness starts the plan's nodes
     * @param more further flags that only this harness has
     */
    public static List<String> forHarness(PreparedTest test, Node node, List<String> more) {
        TestPlan plan = test.plan();
        SortedMap<String, List<String>> flags = new TreeMap<>();
        List<String> ofScenario = test.scenario().map(Scenario::flags).orElse(List.of());
        for (TestOption option : TestOption.values()) {
            boolean isDefault = switch (option) {
                case NODE_COUNT -> true;
                case CONCURRENCY -> plan.concurrency() == plan.clients().nodes().size() && ofScenario.isEmpty();
                default ->
                    plan.value(option).equals(option.defaultValue()) && !ofScenario.contains("--" + option.label());
            };
            if (!isDefault && !(option.isOfPatch() && plan.faults().isEmpty())) {
                // Maelstrom splits this list only at commas with white space on both sides.
                String value = option == TestOption.CONSISTENCY_MODELS
                        ? String.join(" , ", plan.consistencyModels())
                        : plan.value(option);
                addOption(flags.computeIfAbsent(option.label(), label -> new ArrayList<>()), option, value);
            }
        }
        flags.put(TestOption.NODE_COUNT.label(), plan.nodes().equals(NodeIds.JEPSEN_NODES) ? List.of() : nodeIds(plan));
        test.scenario().ifPresent(scenario -> flags.put("scenario", List.of("--scenario", scenario.name())));
        List<String> words =
                new ArrayList<>(List.of("test", "-w", plan.workload().flag()));
        words.addAll(node.flags());
        words.addAll(more);
        flags.values().forEach(words::addAll);
        addArguments(words, node.arguments());
        return words;
    }

    /** The flags that name the nodes of a test, and the words after {@code --}. */
    public record Node(List<String> flags, List<String> arguments) {}

    /** The nodes of a plan that flags can express, or whose services are as its origin describes them. */
    public static Node node(TestPlan plan) {
        return node(plan, Path::toString, text -> text);
    }

    private static Node node(TestPlan plan, Function<Path, String> path, UnaryOperator<String> text) {
        Optional<Origin> system = plan.origin().filter(Origin::hasServices);
        if (system.isPresent()) {
            return new Node(
                    List.of("--system", path.apply(system.get().experiment())),
                    system.get().arguments().stream().map(text).toList());
        }
        Launch launch = plan.roleOf(plan.clients().nodes().get(0)).launch();
        if (launch instanceof Launch.InThisJvm program) {
            return new Node(
                    List.of("--program", program.command().get(0)),
                    program.command().stream().skip(1).map(text).toList());
        }
        Launch.AsProcess process = (Launch.AsProcess) launch;
        List<String> flags = new ArrayList<>();
        if (process.directory().isPresent()) {
            Collections.addAll(
                    flags,
                    "--bin",
                    text.apply(process.program().toString()),
                    "--cwd",
                    path.apply(process.directory().get()));
        } else {
            Collections.addAll(flags, "--bin", path.apply(process.program()));
        }
        process.environment()
                .forEach((name, value) -> Collections.addAll(flags, "--env", text.apply(name + "=" + value)));
        return new Node(flags, process.arguments().stream().map(text).toList());
    }

    private static Optional<List<String>> forDirectory(TestPlan plan, List<String> conditions, Path directory) {
        return canExpress(plan)
                ? Optional.of(words(plan, conditions, file -> Launchers.argument(directory, file), text -> text))
                : Optional.empty();
    }

    private static List<String> words(
            TestPlan plan, List<String> conditions, Function<Path, String> path, UnaryOperator<String> text) {
        String workload =
                WorkloadFiles.mapFile(plan.workload().flag(), file -> path.apply(Path.of(ShellWords.withHome(file))));
        List<String> words = new ArrayList<>(List.of("-w", workload));
        Node node = node(plan, path, text);
        words.addAll(node.flags());
        if (plan.hasProcesses() && plan.clock() == Clock.REAL) {
            Collections.addAll(words, "--clock", "real");
        }
        words.addAll(conditions);
        addArguments(words, node.arguments());
        return List.copyOf(words);
    }

    /** Nothing for a system, whose services have their own counts. */
    private static List<String> nodeIds(TestPlan plan) {
        if (!plan.namedRoles().isEmpty()
                || plan.origin().filter(Origin::hasServices).isPresent()) {
            return List.of();
        }
        List<String> ids = plan.nodes();
        return ids.equals(IntStream.range(0, ids.size()).mapToObj(i -> "n" + i).toList())
                ? List.of("--node-count", Integer.toString(ids.size()))
                : List.of("--nodes", String.join(",", ids));
    }

    private static void addArguments(List<String> words, List<String> arguments) {
        if (!arguments.isEmpty()) {
            words.add("--");
            words.addAll(arguments);
        }
    }

    /** Adds nothing for a switch at its default, and for an option without a value. */
    private static void addOption(List<String> words, TestOption option, String value) {
        if (!option.isSwitch() && !value.isEmpty()) {
            Collections.addAll(words, "--" + option.label(), value);
        } else if (option.isSwitch() && !value.equals(option.defaultValue())) {
            words.add(option.negatedFlag().orElse("--" + option.label()));
        }
    }

    private static List<String> conditions(TestPlan plan, boolean hasOpsAndFaults) {
        List<String> words = new ArrayList<>(nodeIds(plan));
        Collections.addAll(words, "--concurrency", Integer.toString(plan.concurrency()));
        plan.values().forEach((option, value) -> {
            // A scenario of pairs leaves its faults to the test.
            if (hasOpsAndFaults || !option.isOfScenario() || plan.workload().sendsPairs()) {
                addOption(words, option, value);
            }
        });
        plan.pinnedValues().forEach((option, value) -> {
            if (!hasOpsAndFaults && !plan.values().containsKey(option)) {
                addOption(words, option, value);
            }
        });
        return List.copyOf(words);
    }
}
