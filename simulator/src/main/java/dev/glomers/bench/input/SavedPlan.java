package dev.glomers.bench.input;

import dev.glomers.bench.plan.DatedInputs;
import dev.glomers.bench.plan.OptionRules;
import dev.glomers.bench.plan.PlanBuilder;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.ServiceSettings;
import dev.glomers.bench.plan.StartDate;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.plan.TestPlan.Clock;
import dev.glomers.bench.support.BuildId;
import dev.glomers.bench.support.json.JsonMistake;
import dev.glomers.bench.support.json.Key;
import dev.glomers.bench.workload.NamedWorkload;
import dev.glomers.wire.Json;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/**
 * Everything that is needed to run a test again. This is the content of plan.json, which docs/results.md describes.
 *
 * @param schema the version of the format
 * @param concurrency the number of clients; by default, one for each node that serves clients
 * @param faults the options of the nemesis, by the names of their flags
 * @param settings all other options of the test, by the names of their flags
 * @param seed decides all random choices; by default, 0
 * @param scenario the file with the scenario that the test replays
 * @param writtenIn the directory in which a store's plan was written
 * @param writtenBy identifies the build of Glomers that wrote a store's plan
 * @param services for each service, the checksums of its keys in the experiment and its Compose files
 * @param fingerprints for each role, what its nodes got from the machine
 */
public record SavedPlan(
        int schema,
        List<SavedRole> roles,
        SavedWorkload workload,
        Optional<Integer> concurrency,
        Map<String, JsonNode> faults,
        Map<String, JsonNode> settings,
        Optional<Long> seed,
        @Key(absent = "auto") SavedClock clock,
        Optional<SavedOrigin> origin,
        Optional<String> scenario,
        Optional<Path> writtenIn,
        Optional<String> writtenBy,
        List<SavedSecrets> secrets,
        Map<String, Map<String, String>> services,
        Map<String, Fingerprint> fingerprints) {
    /** The version of the format. It changes whenever an earlier release would misread a new file. */
    public static final int SCHEMA = 3;

    private static final int MAX_CLIENTS = 999_999;

    private static final List<TestOption> FAULT_OPTIONS = List.of(
            TestOption.NEMESIS,
            TestOption.NEMESIS_INTERVAL,
            TestOption.NEMESIS_TIMING,
            TestOption.PARTITION_SHAPE,
            TestOption.NEMESIS_WARMUP,
            TestOption.NEMESIS_BACKLOG,
            TestOption.NEMESIS_TARGETS,
            TestOption.NEMESIS_SCRIPT,
            TestOption.NEMESIS_LEDGER,
            TestOption.NEMESIS_AVOID,
            TestOption.FIRST_WRITES,
            TestOption.LEADER_LOG);

    private static final List<TestOption> SETTING_OPTIONS = Arrays.stream(TestOption.values())
            .filter(option -> option != TestOption.NODE_COUNT && option != TestOption.CONCURRENCY)
            .filter(option -> !FAULT_OPTIONS.contains(option))
            .toList();

    enum SavedClock {
        VIRTUAL,
        REAL,
        /** Virtual where that works. */
        AUTO
    }

    /**
     * The plan for a store. It also has the options that are at their defaults, and the workload's definition, so that
     * later changes of either do not change the test.
     */
    static SavedPlan forStore(TestPlan plan, Optional<String> scenario) {
        return new SavedPlan(
                SCHEMA,
                roles(plan),
                SavedWorkload.of(plan.workload(), true),
                Optional.of(plan.concurrency()),
                options(plan, FAULT_OPTIONS, option -> true),
                options(plan, SETTING_OPTIONS, option -> true),
                Optional.of(plan.seed()),
                plan.clock() == Clock.REAL ? SavedClock.REAL : SavedClock.VIRTUAL,
                plan.origin().map(SavedOrigin::of),
                scenario,
                Optional.empty(),
                Optional.of(BuildId.CURRENT),
                List.of(),
                Map.of(),
                Fingerprint.ofRoles(plan));
    }

    /** The plan for a scenario file. It leaves out the default options, and what the scenario's own lines decide. */
    static SavedPlan forScenario(TestPlan plan) {
        Predicate<TestOption> isNeeded = option -> plan.values().containsKey(option)
                // A client program is told the time limit, also in a scenario.
                && (!option.isOfScenario()
                        || plan.workload().sendsPairs()
                        || option == TestOption.TIME_LIMIT
                                && plan.workload().clientProgram().isPresent());
        return new SavedPlan(
                SCHEMA,
                roles(plan),
                SavedWorkload.of(plan.workload(), WorkloadFiles.isOnlyText(plan.workload())),
                Optional.of(plan.concurrency()),
                options(plan, FAULT_OPTIONS, isNeeded),
                options(plan, SETTING_OPTIONS, isNeeded.or(plan.pinnedValues()::containsKey)),
                Optional.empty(),
                plan.clock() == Clock.REAL ? SavedClock.REAL : SavedClock.AUTO,
                plan.origin().map(SavedOrigin::of),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Map.of(),
                Map.of());
    }

    private static List<SavedRole> roles(TestPlan plan) {
        return plan.roles().stream()
                .map(role -> SavedRole.of(role, plan.nodesOf(role)))
                .toList();
    }

    private static Map<String, JsonNode> options(
            TestPlan plan, List<TestOption> options, Predicate<TestOption> isWanted) {
        Map<String, JsonNode> values = new LinkedHashMap<>();
        for (TestOption option : options) {
            if (isWanted.test(option) && !plan.value(option).isEmpty()) {
                values.put(option.label(), StringNode.valueOf(plan.value(option)));
            }
        }
        return values;
    }

    /**
     * Returns the test, without its scenario. Its clock is the saved one, whether or not this machine has virtual time.
     *
     * @param file the name of the plan's file in notes
     * @throws JsonMistake if the parts do not fit together
     */
    PreparedTest restore(String file, Path workingDirectory, ServiceSettings ofServices) {
        List<String> notes = new ArrayList<>();
        NamedWorkload found = workload.restore(file, workingDirectory, notes::add);
        PlanBuilder plan = TestPlan.builder(found)
                .seed(seed.orElse(0L))
                .clock(clock == SavedClock.REAL ? Clock.REAL : Clock.VIRTUAL)
                .origin(origin.map(saved -> saved.restore(ofServices)));
        List<String> ids = new ArrayList<>();
        for (int i = 0; i < roles.size(); i++) {
            Role role = roles.get(i).restore("roles[" + i + "]", found, workingDirectory);
            plan.role(role);
            if (!role.isMock()) {
                addIds("roles[" + i + "].nodes", roles.get(i).nodes(), ids);
            }
        }
        Map<TestOption, String> values = new EnumMap<>(TestOption.class);
        addOptions("faults", faults, FAULT_OPTIONS, values);
        addOptions("settings", settings, SETTING_OPTIONS, values);
        if (concurrency.isPresent() && (concurrency.get() < 1 || concurrency.get() > MAX_CLIENTS)) {
            throw new JsonMistake(
                    "concurrency", "expected a whole number from 1 to " + MAX_CLIENTS + ", found " + concurrency.get());
        }
        concurrency.ifPresent(plan::concurrency);
        TestPlan built = JsonMistake.at("roles", plan.nodeIds(ids).options(values)::build);
        if (StartDate.AUTO.equals(values.get(TestOption.DATE))) {
            built = DatedInputs.chooseDate(built);
        }
        return new PreparedTest(built, Optional.empty(), Optional.empty(), clock == SavedClock.AUTO, notes);
    }

    private static void addIds(String key, List<String> nodes, List<String> ids) {
        for (int i = 0; i < nodes.size(); i++) {
            String id = nodes.get(i);
            Optional<String> problem =
                    ids.contains(id) ? Optional.of("two nodes can't have the same id") : NodeIds.problem(id);
            if (problem.isPresent()) {
                throw new JsonMistake(
                        key + "[" + i + "]", "found " + Json.shown(StringNode.valueOf(id)) + ", but " + problem.get());
            }
            ids.add(id);
        }
    }

    private static void addOptions(
            String key, Map<String, JsonNode> saved, List<TestOption> known, Map<TestOption, String> values) {
        List<String> labels = known.stream().map(TestOption::label).toList();
        saved.forEach((label, value) -> {
            if (!labels.contains(label)) {
                throw JsonMistake.unknownKey(key + "." + label, label, labels);
            }
            TestOption option = known.get(labels.indexOf(label));
            String text = value.isString() ? value.stringValue() : Json.text(value);
            String fix = OptionRules.mistake(option, text)
                    .map(TestOption.Mistake::fix)
                    .orElse("");
            if (option == TestOption.FAULT_MODEL && !fix.isEmpty()) {
                throw new JsonMistake(
                        key + "." + label, "expected " + option.expected() + ", found " + text + "; " + fix);
            }
            if (text.contains("\0") || OptionRules.mistake(option, text).isPresent()) {
                throw JsonMistake.expected(key + "." + label, option.expected(), value);
            }
            values.put(option, text);
        });
    }
}
