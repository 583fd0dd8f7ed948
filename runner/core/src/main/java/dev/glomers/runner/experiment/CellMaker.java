package dev.glomers.runner.experiment;

import dev.glomers.bench.input.lookup.WorkloadLoader;
import dev.glomers.bench.input.system.CommandReader;
import dev.glomers.bench.plan.OptionRules;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.support.Nearest;
import dev.glomers.bench.support.yaml.Location;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.workload.NamedWorkload;
import dev.glomers.bench.workload.WorkloadFactory;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.program.ProgramArgumentException;
import dev.glomers.protocol.Programs;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.experiment.NodesReader.Submission;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes the cells of the cases of one experiment, and checks their values. */
final class CellMaker {
    /** They take about a second. */
    private static final long MAX_COMPARISONS = 20_000_000;

    /** The share of the clients that a cell may leave out, because they do not fill a group. */
    private static final double MAX_SPARE_CLIENTS = 0.1;

    private static final String NO_FAULTS = "none";
    private static final String NO_VARIABLES = "example nodes have arguments, but no environment variables";
    private static final String WORKLOADS =
            "one of " + String.join(", ", Workloads.builtInNames()) + "; or a YAML file with one of your own";

    private final Path file;
    private final Path directory;
    private final Yaml.Position experiment;
    private final Optional<Map<String, Submission>> nodes;
    private final Optional<SystemKeys> system;
    private final Set<String> unknown;
    /** The faults of the cells that match each expectation, by its position: {@code none}, or nothing for a scenario. */
    private final SortedMap<Location, Set<String>> matched = new TreeMap<>();

    private final List<Cell> cells = new ArrayList<>();
    /** Workloads by what the experiment calls them; empty if there is no such workload. */
    private final Map<String, Optional<NamedWorkload>> workloads = new TreeMap<>();

    private boolean hasWorkload = true;
    /** Of combinations with the conditions of excludes and expectations, in all cases so far. */
    private long comparisons;

    /** @param unknown names of parameters that are reported already */
    CellMaker(
            Path file,
            Yaml.Position experiment,
            Optional<Map<String, Submission>> nodes,
            Optional<SystemKeys> system,
            Set<String> unknown) {
        this.system = system;
        this.file = file;
        this.directory = file.resolveSibling("");
        this.experiment = experiment;
        this.nodes = nodes;
        this.unknown = unknown;
    }

    List<Cell> cells(List<Case> cases) {
        hasWorkload = cases.isEmpty() || cases.stream().anyMatch(CellMaker::hasWorkload);
        if (!hasWorkload) {
            // Once, not for each case.
            refuseWithoutWorkload(experiment);
        }
        cases.forEach(this::addCells);
        rejectDuplicates();
        nodes.ifPresent(all -> ofNodes(all, cases.stream().map(Case::name).toList()));
        cases.stream().flatMap(its -> its.expectations().stream()).forEach(this::check);
        ReportKey.checkAxes(cases, cells);
        warnOfReplaced(cases);
        return cells;
    }

    /** Reports a fixed value that no cell has, because a matrix gives each of them another one. */
    private void warnOfReplaced(List<Case> cases) {
        Set<Location> used = new TreeSet<>();
        cells.forEach(cell -> used.addAll(cell.origins().values()));
        for (Case its : cases) {
            SortedMap<String, Yaml.Scalar> fixed = new TreeMap<>(its.options());
            its.workload().ifPresent(name -> fixed.put(Parameters.WORKLOAD, name));
            its.node()
                    .ifPresent(node -> node.arguments()
                            .forEach((name, value) ->
                                    fixed.put(Parameters.argument(name).name(), value)));
            for (Matrix.Axis axis : its.matrix().axes()) {
                Yaml.Scalar value = fixed.get(axis.parameter());
                if (value != null && !cells.isEmpty() && used.add(value.at())) {
                    value.position().warn("a value without effect, since the matrix replaces it", "remove it");
                }
            }
        }
    }

    /** Reports an expectation for no cell, and a limit on recovery for cells without faults, which miss it. */
    private void check(ExpectationReader.Group expectation) {
        Set<String> faults = matched.getOrDefault(expectation.position().at(), Set.of());
        if (faults.isEmpty()) {
            String found = "an expectation that matches no configuration";
            String fix = "compare them with the names of cases and the values in matrix";
            expectation
                    .position()
                    .refuseAsConsequence(found, "cases and when to match at least one configuration", fix);
        } else if (faults.contains(NO_FAULTS)
                && Metric.of(expectation.metric()).filter(Metric::needsFaults).isPresent()) {
            String some = faults.stream()
                    .filter(each -> !each.isEmpty() && !each.equals(NO_FAULTS))
                    .map(each -> each.contains(",") ? '"' + each + '"' : each)
                    .collect(Collectors.joining(", "));
            expectation
                    .position()
                    .warn(
                            "a limit for configurations without faults, which have nothing to recover from",
                            some.isEmpty()
                                    ? "add a nemesis to options"
                                    : "write when: {nemesis: [" + some + "]} beside it");
        }
    }

    /** Sorts the cells by node, and reports challenges without a case. */
    private void ofNodes(Map<String, Submission> all, List<String> caseNames) {
        Map<String, Integer> indexes = new TreeMap<>();
        all.keySet().forEach(name -> indexes.put(name, indexes.size()));
        cells.sort(Comparator.comparing(
                cell -> indexes.getOrDefault(cell.parameters().getOrDefault(Parameters.NODE, ""), 0)));
        for (Submission node : all.values()) {
            node.challenges().forEach((challenge, its) -> {
                if (caseNames.stream().noneMatch(name -> Cell.isOf(name, challenge))) {
                    String found = "the challenge \"" + challenge + "\", which has no case";
                    String expected = "the name of a case, or its beginning: " + String.join(", ", caseNames);
                    its.position().refuse(found, expected, Nearest.hint(challenge, caseNames));
                }
            });
        }
    }

    private static boolean hasWorkload(Case its) {
        return its.workload().isPresent()
                || its.matrix().axes().stream()
                        .anyMatch(axis -> axis.parameter().equals(Parameters.WORKLOAD));
    }

    private static void refuseWithoutWorkload(Yaml.Position position) {
        position.refuseWhole("no workload", WORKLOADS, "add a line such as workload: echo");
    }

    private void addCells(Case its) {
        Matrix matrix = its.matrix();
        long count = (matrix.span() + matrix.includes().size()) * its.runs().size();
        if (cells.size() + count > Matrix.MAX_COMBINATIONS) {
            String found = "more than " + Matrix.MAX_COMBINATIONS + " tests in all";
            experiment.refuseWhole(found, "a matrix that can be run", "remove values or repeats");
            return;
        }
        long excluded =
                matrix.excludes().stream().mapToLong(Matrix.Exclude::size).sum();
        long expected = its.expectations().stream()
                .mapToLong(ExpectationReader.Group::size)
                .sum();
        comparisons += matrix.span() * excluded + count * expected;
        if (comparisons > MAX_COMPARISONS) {
            String found =
                    "more than " + MAX_COMPARISONS + " comparisons of combinations with excludes and expectations";
            experiment.refuseWhole(found, "a matrix that can be run", "remove values, excludes or expectations");
            return;
        }
        if (matrix.span() == 0 || its.runs().isEmpty()) {
            // An axis without values, or seeds without a seed, which is reported already.
            return;
        }
        List<SortedMap<String, Yaml.Scalar>> combinations = matrix.combinations();
        if (combinations.isEmpty()) {
            its.position()
                    .refuseAsConsequence("every combination excluded", "at least one configuration", "exclude less");
        }
        List<Cell> ofCase = new ArrayList<>();
        for (SortedMap<String, Yaml.Scalar> combination : combinations) {
            for (Map<String, String> run : its.runs()) {
                cell(its, combination, run).ifPresent(ofCase::add);
            }
        }
        Optional<SharedSeed> sharedSeed =
                hasSeveralSettings(combinations) ? Optional.of(SharedSeed.of(ofCase)) : Optional.empty();
        its.challenge()
                .map(challenge -> challenge.withNotes(ofCase, its.officialLimits()))
                .orElse(ofCase)
                .forEach(cell -> cells.add(cell.withSharedSeed(sharedSeed)));
    }

    /** The experiment's {@code nodes} do not count, since they share their seeds in any case. */
    private static boolean hasSeveralSettings(List<SortedMap<String, Yaml.Scalar>> combinations) {
        Set<SortedMap<String, String>> settings = new LinkedHashSet<>();
        for (SortedMap<String, Yaml.Scalar> combination : combinations) {
            SortedMap<String, String> setting = texts(combination);
            setting.remove(Parameters.NODE);
            settings.add(setting);
        }
        return settings.size() > 1;
    }

    /** The values of one cell by what they set. */
    private static final class Values {
        private final SortedMap<String, Yaml.Scalar> options = new TreeMap<>();
        private final SortedMap<String, Yaml.Scalar> arguments = new TreeMap<>();
        /** All of them, and the workload, the program and the node. */
        private final SortedMap<String, Yaml.Scalar> parameters = new TreeMap<>();

        private void put(Parameters.Parameter parameter, Yaml.Scalar value) {
            Optional<TestOption> option = TestOption.of(parameter.name());
            if (parameter.isArgument()) {
                arguments.put(parameter.bare(), value);
            } else if (option.isPresent()) {
                String text = option.get().withoutUnit(value.text());
                // The error for a wrong value quotes it as it is written.
                boolean isValid = OptionRules.mistake(option.get(), text).isEmpty();
                options.put(parameter.name(), isValid ? new Yaml.Scalar(value.position(), text, value.kind()) : value);
            }
            parameters.put(parameter.name(), value);
        }

        private String text(TestOption option) {
            Yaml.Scalar value = options.get(option.label());
            return value == null ? option.defaultValue() : value.text();
        }
    }

    private static SortedMap<String, String> texts(SortedMap<String, Yaml.Scalar> values) {
        SortedMap<String, String> texts = new TreeMap<>();
        values.forEach((name, value) -> texts.put(name, value.text()));
        return texts;
    }

    private Optional<Cell> cell(Case its, SortedMap<String, Yaml.Scalar> combination, Map<String, String> run) {
        Optional<Case.Node> chosen = its.node().or(() -> chosen(its, combination));
        if (chosen.isEmpty()) {
            return Optional.empty();
        }
        Values values = values(its, chosen.get(), combination);
        Optional<NamedWorkload> workload = workload(its, values);
        system.ifPresent(services -> services.check(values.arguments, values.options, workload));
        checkOptions(values);
        checkVariables(chosen.get().spec(), combination);
        Optional<NodeSpec> node = node(chosen.get(), values);
        if (workload.isEmpty() || node.isEmpty()) {
            return Optional.empty();
        }
        String workloadName = workload.get().name();
        fitClients(workloadName, values, combination.containsKey(TestOption.NODE_COUNT.label()));
        SortedMap<String, String> varying = texts(combination);
        varying.putAll(run);
        Optional<Long> seed = Optional.ofNullable(run.get("seed")).map(Long::valueOf);
        SortedMap<String, String> options = texts(values.options);
        options.remove(TestOption.NEMESIS.label(), NO_FAULTS);
        if (node.get() instanceof NodeSpec.Command command) {
            command.workplace().flatMap(NodeSetup::user).ifPresent(user -> options.put(TestOption.USER.label(), user));
        }
        if (its.scenario().isPresent()) {
            CaseScenario played = its.scenario().get();
            options.put(CaseScenario.KEY, played.file().toString());
            values.parameters.put(CaseScenario.KEY, played.name());
            OptionalLong fixed = played.scenario().seed();
            seed = seed.isEmpty() && fixed.isPresent() ? Optional.of(fixed.getAsLong()) : seed;
        }
        SortedMap<String, String> parameters = texts(values.parameters);
        parameters.put(Parameters.WORKLOAD, workloadName);
        parameters.putAll(run);
        Map<String, String> settings = withDefaults(its, parameters, values);
        SortedMap<String, Location> origins = new TreeMap<>();
        values.parameters.forEach((name, value) -> origins.put(name, value.at()));
        return Optional.of(new Cell(
                file,
                Cell.idOf(its.name(), varying, workloadName),
                its.name(),
                workload.get().flag(),
                node.get(),
                options,
                parameters,
                seed,
                its.timeout(),
                expectations(its, parameters, settings),
                its.records(),
                origins,
                tunables(its, node.get(), settings),
                its.report().choice(),
                List.of(),
                UnjudgedLimits.NONE,
                Optional.empty()));
    }

    /** Adds the options that a {@code when} asks for and the experiment leaves out, unless a scenario may set them. */
    private static Map<String, String> withDefaults(Case its, Map<String, String> parameters, Values values) {
        Map<String, String> all = new TreeMap<>(parameters);
        if (its.scenario().isEmpty()) {
            Stream.concat(
                            its.expectations().stream().map(ExpectationReader.Group::when),
                            Stream.of(its.tune().when()))
                    .flatMap(when -> when.keySet().stream())
                    .flatMap(name -> TestOption.of(name).stream())
                    .forEach(option -> all.putIfAbsent(option.label(), values.text(option)));
        }
        return all;
    }

    /** What can be tuned in a cell. Our programs check the first and the last value of each range, and all others. */
    private List<Tunable> tunables(Case its, NodeSpec node, Map<String, String> settings) {
        List<Tunable> tunables = its.tune().of(settings);
        if (node instanceof NodeSpec.Program program) {
            for (Tunable tunable : tunables) {
                Yaml.Position position =
                        Objects.requireNonNull(its.tune().tunables().get(tunable));
                refusal(program.name(), tunable)
                        .ifPresent(why -> position.refuse("values that " + program.name() + " does not take", "", why));
            }
        }
        return tunables;
    }

    private static Optional<String> refusal(String program, Tunable tunable) {
        if (Tunable.isVariable(tunable.name())) {
            return Optional.of(NO_VARIABLES);
        }
        String flag = "--" + Parameters.named(tunable.name()).bare();
        return tunable.ends().stream()
                .flatMap(value -> refusal(program, List.of(flag, value)).stream())
                .findFirst();
    }

    /** Why our program does not take these arguments; empty if it does. */
    private static Optional<String> refusal(String program, List<String> arguments) {
        try {
            var unused = Programs.find(program).orElseThrow().with(arguments);
            return Optional.empty();
        } catch (ProgramArgumentException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** The one of the experiment's {@code nodes} that the matrix names. */
    private Optional<Case.Node> chosen(Case its, SortedMap<String, Yaml.Scalar> combination) {
        Map<String, Submission> all = nodes.orElseThrow();
        Yaml.Scalar name = combination.get(Parameters.NODE);
        if (name == null) {
            // All nodes have mistakes.
            return Optional.empty();
        }
        Submission node = all.get(name.text());
        if (node == null) {
            return name.refuse(
                    "one of nodes: " + String.join(", ", all.keySet()), Nearest.hint(name.text(), all.keySet()));
        }
        return Optional.of(node.of(its.name()));
    }

    private Values values(Case its, Case.Node node, SortedMap<String, Yaml.Scalar> combination) {
        Values values = new Values();
        its.workload().ifPresent(name -> values.put(Parameters.named(Parameters.WORKLOAD), name));
        // One of several nodes has a name of its own.
        if (nodes.isEmpty() && node.spec() instanceof NodeSpec.Program) {
            values.parameters.put(Parameters.PROGRAM, node.written());
        } else if (nodes.isEmpty() && node.spec().hasProcesses()) {
            values.parameters.put(
                    "command",
                    new Yaml.Scalar(node.written().position(), node.spec().label(), Yaml.Kind.TEXT));
        }
        its.options().forEach((name, value) -> values.put(Parameters.named(name), value));
        node.arguments().forEach((name, value) -> values.put(Parameters.argument(name), value));
        combination.forEach((name, value) -> {
            if (!unknown.contains(name)) {
                values.put(Parameters.named(name), value);
            }
        });
        return values;
    }

    private static void checkVariables(NodeSpec node, SortedMap<String, Yaml.Scalar> combination) {
        combination.forEach((name, value) -> {
            if (Tunable.isVariable(name) && node instanceof NodeSpec.Services) {
                value.refuse("a variable without its service", "", "write args.SERVICE." + name);
            } else if (Tunable.isVariable(name) && node instanceof NodeSpec.Program) {
                value.refuse("a variable for " + node.label(), "", NO_VARIABLES);
            }
        });
    }

    private static void checkOptions(Values values) {
        Map<TestOption, String> texts = new EnumMap<>(TestOption.class);
        boolean areAllValid = true;
        for (Map.Entry<String, Yaml.Scalar> each : values.options.entrySet()) {
            TestOption option = TestOption.of(each.getKey()).orElseThrow();
            Yaml.Scalar value = each.getValue();
            texts.put(option, value.text());
            Optional<TestOption.Mistake> mistake = OptionRules.mistakeWithUnit(option, value.text());
            mistake.ifPresent(it -> report(value, it));
            areAllValid &= mistake.isEmpty();
            if (option == TestOption.RATE && mistake.isEmpty() && Double.parseDouble(value.text()) == 0) {
                String fix = "clients make only the final reads; rate: 10 means ten ops a second";
                value.position().warn("a rate of " + value.text(), fix);
            }
        }
        if (areAllValid) {
            texts.keySet()
                    .forEach(option -> OptionRules.conflict(option, texts)
                            .ifPresent(mistake ->
                                    report(Objects.requireNonNull(values.options.get(option.label())), mistake)));
        }
    }

    private static void report(Yaml.Scalar value, TestOption.Mistake mistake) {
        String found = mistake.found().equals(value.text()) ? value.describe() : "\"" + mistake.found() + "\"";
        value.refuse(found, mistake.expected(), MatrixReader.fixForRange(value).orElse(mistake.fix()));
    }

    /**
     * Checks that the clients make up whole groups. Otherwise Maelstrom crashes after its start, and the bench refuses the
     * test. Hardly any number of clients fits several node counts, so such a matrix may leave out a few. The default is one group.
     */
    private static void fitClients(String workload, Values values, boolean variesNodeCount) {
        String clients = values.text(TestOption.CONCURRENCY);
        String nodes = values.text(TestOption.NODE_COUNT);
        if (OptionRules.mistake(TestOption.CONCURRENCY, clients).isPresent()
                || OptionRules.mistake(TestOption.NODE_COUNT, nodes).isPresent()) {
            return;
        }
        int nodeCount = Integer.parseInt(nodes);
        int number = Integer.parseInt(clients.replace("n", ""));
        long count = clients.endsWith("n") ? (long) number * nodeCount : number;
        long spare = count % WorkloadFactory.clientGroup(workload, nodeCount);
        if (spare == 0) {
            return;
        }
        Yaml.Scalar given = values.options.get(TestOption.CONCURRENCY.label());
        if (given == null) {
            Yaml.Scalar named = Objects.requireNonNull(values.parameters.get(Parameters.WORKLOAD));
            String oneGroup = WorkloadFactory.clientGroup(workload, 1) + "n";
            values.options.put(
                    TestOption.CONCURRENCY.label(), new Yaml.Scalar(named.position(), oneGroup, named.kind()));
        } else if (variesNodeCount && spare <= MAX_SPARE_CLIENTS * count) {
            Yaml.Scalar fitted = new Yaml.Scalar(given.position(), Long.toString(count - spare), given.kind());
            values.options.put(TestOption.CONCURRENCY.label(), fitted);
        } else {
            given.refuse(
                    "a concurrency of " + clients + " for " + workload,
                    "twice as many clients as nodes, or a multiple of that, since each key has that many",
                    "write concurrency: 2n below options");
        }
    }

    private Optional<NamedWorkload> workload(Case its, Values values) {
        Yaml.Scalar name = values.parameters.get(Parameters.WORKLOAD);
        if (name != null) {
            return workloads.computeIfAbsent(name.text(), text -> find(name));
        }
        if (hasWorkload) {
            refuseWithoutWorkload(its.position());
        }
        return Optional.empty();
    }

    private Optional<NamedWorkload> find(Yaml.Scalar name) {
        if (name.text().isEmpty()) {
            // The experiment's own workload has mistakes, which are reported.
            return Optional.empty();
        }
        Path file = CommandReader.path(directory, name.text()).orElse(directory);
        try {
            boolean isName = Workloads.builtInNames().contains(name.text());
            return Optional.of(WorkloadLoader.find(isName ? name.text() : file.toString(), directory));
        } catch (WorkloadLoader.UnusableWorkloadException e) {
            boolean isFile = Files.isRegularFile(file);
            return name.refuse(
                    isFile ? "a workload without mistakes:\n" + e.getMessage() : WORKLOADS,
                    isFile ? "" : Nearest.hint(name.text(), Workloads.builtInNames()));
        }
    }

    private static Optional<NodeSpec> node(Case.Node node, Values values) {
        if (node.spec() instanceof NodeSpec.Missing) {
            return Optional.of(node.spec());
        }
        List<String> arguments = new ArrayList<>(node.spec().arguments());
        values.arguments.forEach((name, value) -> arguments.addAll(List.of("--" + name, value.text())));
        if (node.spec().hasProcesses()) {
            return Optional.of(node.spec().withArguments(arguments));
        }
        Yaml.Scalar program = values.parameters.getOrDefault(Parameters.PROGRAM, node.written());
        List<String> names = Programs.names();
        if (!names.contains(program.text())) {
            String found = "the unknown program \"" + program.text() + "\"";
            return program.refuse(found, "one of " + String.join(", ", names), Nearest.hint(program.text(), names));
        }
        return accepts(program, values, arguments)
                ? Optional.of(new NodeSpec.Program(program.text(), arguments))
                : Optional.empty();
    }

    /** Tries each argument alone, to report its position, and then all of them together. */
    private static boolean accepts(Yaml.Scalar program, Values values, List<String> arguments) {
        String name = program.text();
        boolean areGood = true;
        for (Map.Entry<String, Yaml.Scalar> argument : values.arguments.entrySet()) {
            Yaml.Scalar value = argument.getValue();
            List<String> alone = List.of("--" + argument.getKey(), value.text());
            Optional<String> refusal = refusal(name, alone);
            refusal.ifPresent(why -> value.refuse(
                    String.join(" ", alone),
                    "an argument that " + name + " takes",
                    misplaced(argument.getKey(), name).orElse(why)));
            areGood &= refusal.isEmpty();
        }
        Optional<String> refusal = areGood ? refusal(name, arguments) : Optional.empty();
        refusal.ifPresent(
                why -> program.refuse(String.join(" ", arguments), "arguments that " + name + " takes together", why));
        return areGood && refusal.isEmpty();
    }

    private static Optional<String> misplaced(String argument, String program) {
        return TestOption.of(argument)
                .filter(option -> !Parameters.argumentsOf(program).contains(argument))
                .map(option -> option.label() + " is a test option: write it below options");
    }

    /**
     * The expectations for a cell: every limit that matches it, and the last verdict. Without one, the cell should be
     * valid.
     */
    private List<Expectation> expectations(
            Case its, SortedMap<String, String> cellParameters, Map<String, String> settings) {
        Optional<Expectation> verdict = Optional.of(new Expectation.Verdict(CellStatus.VALID));
        List<Expectation> all = new ArrayList<>();
        String faults =
                its.scenario().isPresent() ? "" : cellParameters.getOrDefault(TestOption.NEMESIS.label(), NO_FAULTS);
        Map<String, String> canonical = CanonicalValues.of(settings, Function.identity());
        for (ExpectationReader.Group expectation : its.expectations()) {
            if (expectation.appliesTo(its.name(), canonical)) {
                matched.computeIfAbsent(expectation.position().at(), first -> new LinkedHashSet<>())
                        .add(faults);
                if (expectation.metric().equals(Expectation.Verdict.KEY)) {
                    verdict = expectation.expectation();
                } else {
                    expectation.expectation().ifPresent(all::add);
                }
            }
        }
        verdict.ifPresent(last -> all.add(0, last));
        return all;
    }

    private void rejectDuplicates() {
        Set<String> ids = new LinkedHashSet<>();
        Set<String> configurations = new LinkedHashSet<>();
        for (Cell cell : cells) {
            Map<String, String> values = CanonicalValues.of(cell.parameters(), Function.identity());
            // An include may spell out a fixed option, which gives it an id of its own.
            long named = cell.id().chars().filter(c -> c == '=').count();
            if (!ids.add(cell.id())
                    || !configurations.add(
                            List.of(cell.name(), cell.workload(), values, named).toString())) {
                Stream<Location> locations = cell.origins().values().stream();
                Location at = locations.max(Location::compareTo).orElse(Location.START);
                String found = "the configuration " + cell.id() + " a second time";
                String fix = "an include may repeat a combination of the matrix";
                new Yaml.Position(experiment.problems(), at, "")
                        .refuseAsConsequence(found, "each combination once", fix);
            }
        }
    }
}
