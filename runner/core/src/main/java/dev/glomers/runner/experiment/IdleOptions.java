package dev.glomers.runner.experiment;

import dev.glomers.bench.input.BuiltInPrograms;
import dev.glomers.bench.input.InvalidTestException;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.nemesis.FaultTiming;
import dev.glomers.bench.plan.OptionNeeds;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.scenario.ScenarioException;
import dev.glomers.bench.support.yaml.Location;
import dev.glomers.bench.support.yaml.Problem;
import dev.glomers.runner.archive.CellGroup;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Names the keys, axes and flags that have no effect: options that lack their {@link OptionNeeds}, and arguments that an
 * example node does not read. A value that several tests share is idle only if it has no effect on any of them. The tests of
 * an idle axis also get a warning of their own, so that it stands beside every comparison of them.
 */
public final class IdleOptions {
    /** Why {@code --seed} can have no effect. */
    public static final String FIXED_SEEDS = "each test has its seed from the key seeds, or from its scenario";

    /** Why {@code --quick} can have no effect. */
    public static final String SHORT_TESTS = "no test is longer than " + Cell.QUICK_SECONDS + " s";

    private final boolean isRealClock;
    private final Map<List<Object>, Optional<OptionNeeds>> needs = new HashMap<>();
    private final Map<NodeSpec, List<String>> unread = new HashMap<>();

    /** One value of a parameter in the experiment's file. */
    private record Written(String parameter, Location at) {
        static Written in(Cell cell, String parameter) {
            return new Written(parameter, cell.origins().getOrDefault(parameter, Location.WHOLE_FILE));
        }
    }

    /** Values that are idle for the same reason get one warning. */
    private record Idle(String parameter, String why) {}

    private IdleOptions(boolean isRealClock) {
        this.isRealClock = isRealClock;
    }

    /** The experiment, with a warning for each idle key and axis. */
    public static Experiment in(Experiment experiment) {
        return ofFile(experiment, experiment.cells(), Set.of());
    }

    /**
     * The same for an experiment that a command line has changed, and for the flags of that line.
     *
     * @param whole its cells before that. A key is no mistake if it has an effect on them
     * @param flags the options that the command line sets
     */
    public static Experiment ofRun(Experiment changed, List<Cell> whole, Set<TestOption> flags, boolean isRealClock) {
        IdleOptions idle = new IdleOptions(isRealClock);
        Experiment named = changed;
        for (TestOption flag : flags) {
            // A flag that names a value of an axis selects the tests with that value.
            if (changed.cells().stream().noneMatch(cell -> cell.varies(flag.label()))) {
                named = idle.whyIdle(flag.label(), changed.cells())
                        .map(why -> flagWarning("--" + flag.label(), why))
                        .map(named::withWarning)
                        .orElse(named);
            }
        }
        return idle.nameKeys(named, whole, flags);
    }

    /** Like {@link #ofRun} without the warnings about flags, for a command that knows its whole test only later. */
    public static Experiment ofFile(Experiment changed, List<Cell> whole, Set<TestOption> flags) {
        return new IdleOptions(false).nameKeys(changed, whole, flags);
    }

    /** Like {@link #ofFile} for a hunt, which gives its tests latencies of its own. */
    public static Experiment ofHunt(Experiment selected, List<Cell> whole) {
        return ofFile(selected, alsoWith(whole, TestOption.LATENCY, "1"), Set.of());
    }

    /** The warning about any flag without effect. */
    public static Problem flagWarning(String flag, String why) {
        return new Problem(flag, Location.WHOLE_FILE, "", "a flag without effect", "", why);
    }

    static boolean isIdle(TestOption option, Cell cell) {
        return new IdleOptions(false).whyIdle(option.label(), cell).isPresent();
    }

    private Experiment nameKeys(Experiment changed, List<Cell> whole, Set<TestOption> flags) {
        Map<Written, List<Cell>> values = byValue(changed.cells());
        values.keySet()
                .removeIf(written ->
                        TestOption.of(written.parameter).filter(flags::contains).isPresent());
        Map<Idle, List<Cell>> idleCells = new LinkedHashMap<>();
        values.forEach((written, cells) -> whyIdle(written.parameter, cells)
                .ifPresent(why -> idleCells
                        .computeIfAbsent(new Idle(written.parameter, why), first -> new ArrayList<>())
                        .addAll(cells)));
        // The same file serves hunts, which use episodes without being told to.
        Map<Written, List<Cell>> inFile = idleCells.isEmpty()
                ? Map.of()
                : byValue(alsoWith(whole, TestOption.NEMESIS_TIMING, FaultTiming.EPISODES.label()));
        Experiment named = changed;
        for (Map.Entry<Idle, List<Cell>> each : idleCells.entrySet()) {
            named = name(each.getKey(), each.getValue(), named, inFile);
            values.keySet().removeIf(written -> written.parameter.equals(each.getKey().parameter));
        }
        return nameSynonyms(named, values);
    }

    private Experiment name(Idle idle, List<Cell> cells, Experiment experiment, Map<Written, List<Cell>> inFile) {
        List<Cell> compared = compared(idle.parameter, cells);
        if (!compared.isEmpty()) {
            String note = "The axis " + idle.parameter + " has no effect, because " + idle.why
                    + ". So the results say nothing about it.";
            return withNote(experiment, compared, note)
                    .withWarning(warning(experiment, Written.in(compared.get(0), idle.parameter), "an axis", idle.why));
        }
        return cells.stream()
                .map(cell -> Written.in(cell, idle.parameter))
                .distinct()
                .filter(written -> whyIdle(idle.parameter, inFile.getOrDefault(written, List.of()))
                        .isPresent())
                .findFirst()
                .map(written -> experiment.withWarning(warning(experiment, written, "a value", idle.why)))
                .orElse(experiment);
    }

    /** The cells of the cases in which a matrix gives the parameter several values. */
    private static List<Cell> compared(String parameter, List<Cell> cells) {
        return CellGroup.by(cells, Cell::name).values().stream()
                .filter(ofCase -> CellGroup.by(ofCase, cell -> Written.in(cell, parameter))
                                .size()
                        > 1)
                .flatMap(Collection::stream)
                .toList();
    }

    /** Names each value of an axis that gives the same tests as an earlier one. */
    private Experiment nameSynonyms(Experiment experiment, Map<Written, List<Cell>> values) {
        Map<List<?>, String> seen = new HashMap<>();
        Experiment named = experiment;
        for (Map.Entry<Written, List<Cell>> each : values.entrySet()) {
            String axis = each.getKey().parameter;
            List<Cell> cells = each.getValue();
            if (!cells.get(0).varies(axis) || testOf(cells.get(0), axis).isEmpty()) {
                continue;
            }
            String value = cells.get(0).parameters().getOrDefault(axis, "");
            String earlier = seen.putIfAbsent(
                    cells.stream().map(cell -> testOf(cell, axis)).toList(), value);
            if (earlier != null) {
                String why = value + " gives the same tests as " + earlier;
                named = withNote(named, cells, "In the axis " + axis + ", " + why + ".")
                        .withWarning(warning(named, each.getKey(), "a value", why));
            }
        }
        return named;
    }

    /** What a cell tests, whichever value of the axis says so. */
    private Optional<List<Object>> testOf(Cell cell, String axis) {
        Map<String, String> others = new TreeMap<>(cell.parameters());
        others.remove(axis);
        return TestOption.of(axis)
                .flatMap(option -> needsOf(cell).flatMap(its -> its.meaning(option)))
                .map(meaning -> List.of(cell.name(), others, meaning));
    }

    private static Problem warning(Experiment experiment, Written written, String what, String why) {
        return new Problem(
                experiment.file().toString(), written.at, written.parameter, what + " without effect", "", why);
    }

    private static Experiment withNote(Experiment experiment, List<Cell> cells, String note) {
        Set<String> ids = cells.stream().map(Cell::id).collect(Collectors.toSet());
        return experiment.only(experiment.cells().stream()
                .map(cell -> ids.contains(cell.id()) ? cell.withNote(note) : cell)
                .toList());
    }

    private static List<Cell> alsoWith(List<Cell> cells, TestOption option, String value) {
        return cells.stream()
                .flatMap(cell -> Stream.of(cell, cell.withOptions(Map.of(option, value))))
                .toList();
    }

    private static Map<Written, List<Cell>> byValue(List<Cell> cells) {
        Map<Written, List<Cell>> byValue = new LinkedHashMap<>();
        for (Cell cell : cells) {
            cell.origins()
                    .forEach((parameter, at) -> byValue.computeIfAbsent(
                                    new Written(parameter, at), first -> new ArrayList<>())
                            .add(cell));
        }
        return byValue;
    }

    /** The reason of the first cell, if the parameter is idle in all of them. */
    private Optional<String> whyIdle(String parameter, List<Cell> cells) {
        boolean isIdle = !cells.isEmpty()
                && cells.stream().allMatch(cell -> whyIdle(parameter, cell).isPresent());
        return isIdle ? whyIdle(parameter, cells.get(0)) : Optional.empty();
    }

    private Optional<String> whyIdle(String parameter, Cell cell) {
        Parameters.Parameter named = Parameters.named(parameter);
        if (named.isArgument() && cell.node() instanceof NodeSpec.Program program) {
            List<String> ignored = unread.computeIfAbsent(
                    program, first -> BuiltInPrograms.unread(program.name(), program.arguments()));
            return Optional.of(BuiltInPrograms.whyUnread(program.name())).filter(any -> ignored.contains(named.bare()));
        }
        return TestOption.of(parameter).flatMap(option -> needsOf(cell).flatMap(its -> its.whyIdle(option)));
    }

    /** Empty for a cell without a test, whose mistake is reported when it runs. */
    private Optional<OptionNeeds> needsOf(Cell cell) {
        // Faults that are played from another run have followed the options of that run.
        String script = TestOption.NEMESIS_SCRIPT.label();
        boolean isPlayed =
                cell.options().containsKey(script) && !cell.parameters().containsKey(script);
        Cell ready = (isPlayed ? RecordedFaults.withScript(cell, "") : cell).withAnyProgram();
        return needs.computeIfAbsent(List.of(ready.workload(), ready.options(), ready.node()), first -> {
            try {
                PreparedTest test = ready.test(0);
                return Optional.of(OptionNeeds.of((isRealClock ? test.onRealClock() : test).plan(), test.scenario()));
            } catch (InvalidTestException | ScenarioException e) {
                return Optional.empty();
            }
        });
    }
}
