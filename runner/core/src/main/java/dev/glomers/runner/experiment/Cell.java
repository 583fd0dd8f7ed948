package dev.glomers.runner.experiment;

import static dev.glomers.bench.support.Copy.copy;
import static dev.glomers.bench.support.Copy.set;

import dev.glomers.bench.input.InvalidTestException;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.input.SavedTests;
import dev.glomers.bench.input.TestDraft;
import dev.glomers.bench.input.secret.HiddenValues;
import dev.glomers.bench.plan.Origin;
import dev.glomers.bench.plan.ServiceSettings;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.support.yaml.Location;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.DirectoryName;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.ReportChoice;
import dev.glomers.runner.archive.RunManifest.PlannedCell;
import dev.glomers.runner.archive.RunManifest.PublishedRecord;
import dev.glomers.runner.support.LookalikeNames;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One combination of parameters, which an engine runs once. The options are the harness's, without the workload or
 * {@code nemesis: none}. The parameters are all values of the cell: the options, the node's arguments,
 * {@code workload}, {@code program}. The hard limit is on wall time, and the origins are locations in the file.
 *
 * @param experiment the absolute path of the file that describes the cell
 * @param notes sentences that say how the cell differs from the test that its name promises
 * @param unjudged the limits that {@link #quick} has taken out of the expectations
 * @param sharedSeed present if the cell shares its seed with the other settings of a matrix
 * @param directory the absolute one in which the command that has chosen the cell was started
 */
public record Cell(
        Path experiment,
        String id,
        String name,
        String workload,
        NodeSpec node,
        SortedMap<String, String> options,
        SortedMap<String, String> parameters,
        Optional<Long> seed,
        Optional<Duration> timeout,
        List<Expectation> expectations,
        List<PublishedRecord> records,
        SortedMap<String, Location> origins,
        List<Tunable> tunables,
        ReportChoice report,
        List<String> notes,
        UnjudgedLimits unjudged,
        Optional<SharedSeed> sharedSeed,
        Path directory) {
    /** The time limit of a {@link #quick} test. */
    public static final int QUICK_SECONDS = 5;

    /** Much more than any test needs, since a busy machine must not change what is found. */
    private static final Duration WHILE_TUNING = Duration.ofMinutes(30);

    public Cell {
        options = Collections.unmodifiableSortedMap(new TreeMap<>(options));
        parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
        SortedMap<String, Location> known = new TreeMap<>(origins);
        known.keySet().retainAll(parameters.keySet());
        origins = Collections.unmodifiableSortedMap(known);
    }

    /** A cell that this process has chosen. */
    public Cell(
            Path experiment,
            String id,
            String name,
            String workload,
            NodeSpec node,
            SortedMap<String, String> options,
            SortedMap<String, String> parameters,
            Optional<Long> seed,
            Optional<Duration> timeout,
            List<Expectation> expectations,
            List<PublishedRecord> records,
            SortedMap<String, Location> origins,
            List<Tunable> tunables,
            ReportChoice report,
            List<String> notes,
            UnjudgedLimits unjudged,
            Optional<SharedSeed> sharedSeed) {
        this(
                experiment,
                id,
                name,
                workload,
                node,
                options,
                parameters,
                seed,
                timeout,
                expectations,
                records,
                origins,
                tunables,
                report,
                notes,
                unjudged,
                sharedSeed,
                Path.of("").toAbsolutePath());
    }

    /**
     * The test of this cell with a seed, for any engine. The node must have been built.
     *
     * @throws InvalidTestException if the options do not fit the node or the workload
     */
    public PreparedTest test(long testSeed) {
        Map<TestOption, String> values = new EnumMap<>(TestOption.class);
        options.forEach((label, value) -> TestOption.of(label).ifPresent(option -> values.put(option, value)));
        TestDraft draft = new TestDraft()
                .workload(workload)
                .node(resolvedNode().choice())
                .arguments(node.arguments())
                .values(values)
                .seed(testSeed);
        String scenario = options.get(CaseScenario.KEY);
        PreparedTest test =
                scenario == null ? draft.describe(directory) : SavedTests.read(Path.of(scenario), directory, draft);
        return test.withPlan(
                test.plan().toBuilder().origin(Optional.of(origin(test.plan()))).build());
    }

    /** The node with the variables of the matrix. Its build, its probes and its test all start from this. */
    public NodeSpec resolvedNode() {
        return Tunable.set(node, variables());
    }

    /** The directory, the variables and the build of the {@link #resolvedNode}, if it has any of them. */
    public Optional<NodeSetup> setup() {
        return resolvedNode() instanceof NodeSpec.Command command ? command.workplace() : Optional.empty();
    }

    /** The parameters {@code env.NAME}. */
    public SortedMap<String, String> variables() {
        SortedMap<String, String> variables = new TreeMap<>(parameters);
        variables.keySet().removeIf(parameter -> !Tunable.isVariable(parameter));
        return variables;
    }

    /** Whether the matrix or a tuning chooses variables of the node. */
    public boolean choosesVariables() {
        return !variables().isEmpty() || tunables.stream().map(Tunable::name).anyMatch(Tunable::isVariable);
    }

    private Origin origin(TestPlan plan) {
        if (node instanceof NodeSpec.Services services) {
            ServiceSettings settings = plan.origin().orElseThrow().settings();
            return new Origin(services.file().path(), id, true, services.arguments(), "", settings);
        }
        String build = node instanceof NodeSpec.Command command
                ? command.workplace().map(NodeSetup::builtBy).orElse("")
                : "";
        return new Origin(experiment.normalize(), id, false, List.of(), build, ServiceSettings.NONE);
    }

    /** Whether the cell has this parameter from a matrix, so that its id names it. */
    public boolean varies(String parameter) {
        return ("," + planned().readableId()).contains("," + parameter + "=");
    }

    public boolean hasScenario() {
        return options.containsKey(CaseScenario.KEY);
    }

    public PlannedCell planned() {
        return new PlannedCell(id, name, shownParameters(), records, report.equals(ReportChoice.NONE) ? null : report);
    }

    /** The parameters for the archive, without the secrets among the arguments of a user's node. */
    public SortedMap<String, String> shownParameters() {
        if (node instanceof NodeSpec.Program) {
            return parameters;
        }
        SortedMap<String, String> shown = new TreeMap<>(parameters);
        shown.replaceAll((key, value) -> options.containsKey(key) ? value : HiddenValues.shownParameter(key, value));
        return shown;
    }

    /** Probable mistakes in its node's arguments, its notes, and the limits that are not judged, a sentence each. */
    public List<String> warnings() {
        List<String> ofNode =
                node instanceof NodeSpec.Command command ? NodeArgumentWarnings.of(command.arguments()) : List.of();
        return Stream.of(ofNode, notes, unjudged.warnings())
                .flatMap(List::stream)
                .toList();
    }

    Cell withNote(String note) {
        return copy(
                this,
                set(Cell::notes)
                        .to(Stream.concat(notes.stream(), Stream.of(note)).toList()));
    }

    Cell withSharedSeed(Optional<SharedSeed> shared) {
        return copy(this, set(Cell::sharedSeed).to(shared));
    }

    public Cell with(NodeSpec other) {
        return copy(this, set(Cell::node).to(other));
    }

    /** The cell with a stand-in for the user's program, which may not be built yet. Its options mean the same. */
    public Cell withAnyProgram() {
        return node instanceof NodeSpec.Services || node instanceof NodeSpec.Program
                ? this
                : with(new NodeSpec.Command(Path.of("/usr/bin/env"), List.of()));
    }

    /** A shorter test, for quick answers while somebody writes a node. Faults come more often, so that it has some. */
    public Cell quick() {
        return quick(quickOptions());
    }

    /** A {@link #quick} test with these options. It skips the limits that depend on its conditions. */
    Cell quick(Map<TestOption, String> values) {
        UnjudgedLimits skipped = UnjudgedLimits.ofQuickTest(expectations, parameters, values);
        return copy(
                underConditions(values, skipped.removedFrom(expectations)),
                set(Cell::unjudged).to(skipped));
    }

    /** The options that {@link #quick} changes. */
    public Map<TestOption, String> quickOptions() {
        Map<TestOption, String> changed = new EnumMap<>(TestOption.class);
        if (number(TestOption.TIME_LIMIT) > QUICK_SECONDS) {
            changed.put(TestOption.TIME_LIMIT, Integer.toString(QUICK_SECONDS));
        }
        if (options.containsKey(TestOption.NEMESIS.label()) && number(TestOption.NEMESIS_INTERVAL) > 1) {
            changed.put(TestOption.NEMESIS_INTERVAL, "1");
        }
        return changed;
    }

    /** The cell with options from the command line. Its published records only fit its own conditions. */
    Cell underConditions(Map<TestOption, String> values, List<Expectation> expected) {
        boolean isChanged = !UnjudgedLimits.changes(parameters, values).isEmpty();
        return copy(
                withOptions(values),
                set(Cell::expectations).to(expected),
                set(Cell::records).to(isChanged ? List.of() : records));
    }

    /** The cell with other values of some options. It keeps its id. */
    public Cell withOptions(Map<TestOption, String> values) {
        SortedMap<String, String> newOptions = new TreeMap<>(options);
        SortedMap<String, String> newParameters = new TreeMap<>(parameters);
        values.forEach((option, value) -> {
            newOptions.put(option.label(), value);
            newParameters.put(option.label(), value);
        });
        newOptions.remove(TestOption.NEMESIS.label(), "none");
        return copy(
                this, set(Cell::options).to(newOptions), set(Cell::parameters).to(newParameters));
    }

    public Cell withoutLimits() {
        return with(each -> each instanceof Expectation.Verdict);
    }

    public Cell withoutLimit(Metric metric) {
        return with(each -> !each.metric().equals(metric.label()));
    }

    private Cell with(Predicate<Expectation> kept) {
        List<Expectation> some = expectations.stream().filter(kept).toList();
        return copy(this, set(Cell::expectations).to(some));
    }

    public Cell expecting(Expectation more) {
        List<Expectation> all = new ArrayList<>(expectations);
        all.add(more);
        return copy(this, set(Cell::expectations).to(all));
    }

    /** The cell without {@code repeat} and {@code seed}. */
    public Cell withoutRepetition() {
        SortedMap<String, String> rest = new TreeMap<>(parameters);
        rest.keySet().removeAll(CellGroup.REPETITION);
        return copy(
                this,
                set(Cell::id).to(CellGroup.idWithoutRepetition(id, parameters)),
                set(Cell::parameters).to(rest),
                set(Cell::seed).to(Optional.empty()));
    }

    /**
     * A cell of its own that gives the node these values of {@link #tunables}. Its parameter {@code label} names them
     * all.
     */
    public Cell tuned(SortedMap<String, String> values, String label, String labelled, long fixedSeed) {
        SortedMap<String, String> varying = new TreeMap<>(Map.of(label, labelled, "seed", Long.toString(fixedSeed)));
        SortedMap<String, String> all = new TreeMap<>(parameters);
        tunables.forEach(tunable -> all.remove(tunable.name()));
        all.putAll(varying);
        return copy(
                this,
                set(Cell::id).to(idOf("", varying, workload)),
                set(Cell::name).to(""),
                set(Cell::node).to(Tunable.set(node, values)),
                set(Cell::parameters).to(all),
                set(Cell::seed).to(Optional.of(fixedSeed)),
                set(Cell::timeout).to(timeout.or(() -> Optional.of(WHILE_TUNING))),
                set(Cell::tunables).to(List.of()),
                set(Cell::report).to(new ReportChoice(report.metrics(), "")),
                set(Cell::unjudged).to(UnjudgedLimits.NONE),
                set(Cell::sharedSeed).to(Optional.empty()));
    }

    /**
     * {@code 3d,latency=100,strategy=star}: a case and what varies in it, or else the last text. A safe file name, the
     * same in every run.
     */
    public static String idOf(String name, SortedMap<String, String> varying, String otherwise) {
        Stream<String> parameters = varying.entrySet().stream().map(entry -> entry.getKey() + "=" + entry.getValue());
        String full = Stream.concat(Stream.of(name), parameters)
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(","));
        return DirectoryName.of(full.isEmpty() ? otherwise : full);
    }

    /** The challenge of a case, its name up to the first dash: {@code 3d} for {@code 3d-efficient-I}. */
    public static String challengeOf(String name) {
        return name.split("-", 2)[0];
    }

    /**
     * Whether this is its name, its challenge, or the challenge's number: {@code 3} stands for {@code 3a} to
     * {@code 3e}.
     */
    public boolean isOf(String wanted) {
        return isOf(name, wanted);
    }

    /** The same for the cells of a case of this name. */
    static boolean isOf(String name, String wanted) {
        boolean isNumber = wanted.chars().allMatch(c -> c >= '0' && c <= '9');
        String challenge = challengeOf(name);
        String number = challenge.replaceFirst("[^0-9].*", "");
        return !wanted.isEmpty()
                && (name.equals(wanted) || challenge.equals(wanted) || isNumber && number.equals(wanted));
    }

    /** Whether a pattern matches its id, its case, its challenge or its node; {@code *} stands for anything. */
    public boolean matches(String pattern) {
        return matches(planned(), pattern);
    }

    /** The same for a cell of an archived run. */
    public static boolean matches(PlannedCell cell, String pattern) {
        Pattern glob = Pattern.compile(Stream.of(LookalikeNames.of(pattern).split("\\*", -1))
                .map(Pattern::quote)
                .collect(Collectors.joining(".*")));
        return isOf(cell.name(), pattern)
                || Stream.of(
                                cell.id(),
                                cell.readableId(),
                                cell.name(),
                                cell.parameters().getOrDefault(Parameters.NODE, ""))
                        .filter(each -> !each.isEmpty())
                        .anyMatch(each -> glob.matcher(LookalikeNames.of(each)).matches());
    }

    public String option(TestOption option) {
        return options.getOrDefault(option.label(), option.defaultValue());
    }

    public double number(TestOption option) {
        return Double.parseDouble(option(option));
    }
}
