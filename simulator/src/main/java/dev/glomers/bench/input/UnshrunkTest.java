package dev.glomers.bench.input;

import dev.glomers.bench.plan.Origin;
import dev.glomers.bench.plan.PlanBuilder;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.scenario.ScenarioException;
import dev.glomers.bench.support.ShellWords;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The test with random ops and faults from which a scenario was shrunk. It has the workload and the programs of the
 * scenario, so one comment in the scenario's file describes it: {@code #: unshrunk --rate 100 --seed 7}.
 *
 * @param flags the options and the seed. After {@code --} come the sizes of a system's services, as in {@code --app.count 3}
 */
public record UnshrunkTest(List<String> flags) {
    public static final String SETTING = "unshrunk";

    private static final Pattern LINE = Pattern.compile("(?m)^[ \\t]*#:[ \\t]*" + SETTING + " (.*)$");
    private static final Pattern COUNT = Pattern.compile("--(.+)[.]count ([1-9]\\d{0,3})");

    /** The whole test itself, or the one that the file of its scenario names. */
    public static Optional<UnshrunkTest> of(TestPlan plan, Optional<Scenario> scenario) {
        if (scenario.isPresent()) {
            return LINE.matcher(ScenarioFile.textOf(scenario.get()))
                    .results()
                    .findFirst()
                    .map(line -> parse(scenario.get().name() + ": ", line.group(1)));
        }
        List<String> flags = new ArrayList<>(PlanFlags.conditions(plan));
        Collections.addAll(flags, "--seed", Long.toString(plan.seed()));
        if (!plan.namedRoles().isEmpty()
                || plan.origin().filter(Origin::hasServices).isPresent()) {
            flags.add("--");
            // Shrinking never adds a node, so a service with one node still has it.
            plan.nodeRoles().stream()
                    .filter(role -> role.count() > 1)
                    .forEach(role ->
                            Collections.addAll(flags, "--" + role.name() + ".count", Integer.toString(role.count())));
        }
        return Optional.of(new UnshrunkTest(
                flags.get(flags.size() - 1).equals("--") ? flags.subList(0, flags.size() - 1) : flags));
    }

    /**
     * Reads the flags of the comment.
     *
     * @param location the beginning of an error message
     * @throws ScenarioException if they are wrong
     */
    public static UnshrunkTest parse(String location, String text) {
        UnshrunkTest test = new UnshrunkTest(ShellWords.split(text)
                .filter(words -> !words.isEmpty())
                .orElseThrow(
                        () -> new ScenarioException(location + "expected flags such as --rate 100 --seed 7 after #: "
                                + SETTING + ", found \"" + text + "\"")));
        try {
            test.options();
            test.counts();
        } catch (InvalidTestException e) {
            throw new ScenarioException(location + "in the line \"#: " + SETTING + "\": " + e.getMessage());
        }
        return test;
    }

    public String line() {
        return "#: " + SETTING + " " + ShellWords.join(flags);
    }

    /** Returns this test with the workload, the programs, the date and the fault model of the shrunk one. */
    public TestPlan applyTo(TestPlan shrunk) {
        PlanBuilder plan = shrunk.toBuilder().options(shrunk.pinnedValues());
        Map<String, Integer> counts = counts();
        if (!counts.isEmpty()) {
            List<Role> roles = shrunk.nodeRoles().stream()
                    .map(role -> role.withCount(counts.getOrDefault(role.name(), role.count())))
                    .toList();
            plan.roles(roles)
                    .nodeIds(roles.stream()
                            .flatMap(role -> role.namedIds().stream())
                            .toList());
        }
        return options().applyTo(PreparedTest.of(plan.build()), Path.of("")).plan();
    }

    private int endOfOptions() {
        return flags.contains("--") ? flags.indexOf("--") : flags.size();
    }

    private TestDraft options() {
        return TestFlags.parse(flags.subList(0, endOfOptions())).draft(Path.of(""));
    }

    private Map<String, Integer> counts() {
        Map<String, Integer> counts = new TreeMap<>();
        for (int i = endOfOptions() + 1; i < flags.size(); i += 2) {
            String pair = String.join(" ", flags.subList(i, Math.min(i + 2, flags.size())));
            Matcher count = COUNT.matcher(pair);
            if (!count.matches()) {
                throw new InvalidTestException("expected a size such as --app.count 3, found " + pair);
            }
            counts.put(count.group(1), Integer.valueOf(count.group(2)));
        }
        return counts;
    }
}
