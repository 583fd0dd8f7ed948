package dev.glomers.bench.offline;

import dev.glomers.bench.check.CheckOptions;
import dev.glomers.bench.check.CheckerOption;
import dev.glomers.bench.check.Checkers;
import dev.glomers.bench.check.InitialValues;
import dev.glomers.bench.check.LibraryChecker;
import dev.glomers.bench.check.StoredHistory;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestOption.Mistake;
import dev.glomers.checkers.Availability;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How the user wants a history to be checked. What the request leaves open comes from the store around the history, or
 * is guessed from the operations.
 *
 * @param workload the workload whose checker to use; null if the user named none
 * @param checker a checker that belongs to no workload; null if the user named none
 * @param common the values of those {@link #COMMON_OPTIONS} that the user set
 * @param own the options that only some checkers have
 */
public record CheckRequest(
        @Nullable String workload,
        @Nullable LibraryChecker checker,
        Map<TestOption, String> common,
        Map<CheckerOption, String> own) {
    /** The options of a test that affect its verdict. */
    public static final List<TestOption> COMMON_OPTIONS =
            List.of(TestOption.AVAILABILITY, TestOption.CONSISTENCY_MODELS, TestOption.STRICT);

    private static final String WORKLOAD = "--workload";
    private static final String CHECKER = "--checker";

    /**
     * Validates the values of the flags of a command line.
     *
     * @throws InvalidCheckException if a name or a value is wrong, or if the flags contradict each other
     */
    public static CheckRequest of(
            @Nullable String workload,
            @Nullable String checkerName,
            Map<TestOption, String> common,
            Map<CheckerOption, String> own) {
        if (workload != null && !Checkers.workloads().contains(workload)) {
            throw LibraryChecker.of(workload).isPresent()
                    ? new InvalidCheckException(
                            WORKLOAD, new Mistake(workload, "", "it is a checker; write --checker " + workload))
                    : InvalidCheckException.unknownName(WORKLOAD, workload, Checkers.workloads());
        }
        if (checkerName != null && workload != null) {
            throw new InvalidCheckException(
                    "Found --workload and --checker: expected one of them, since each names a checker");
        }
        LibraryChecker checker = checkerName == null ? null : checkerNamed(checkerName);
        if (checker == null && workload == null && own.keySet().stream().anyMatch(InitialValues::isOption)) {
            // Only one checker has initial values, so they need no --checker.
            checker = LibraryChecker.LINEARIZABLE;
        }
        if (checker != null && common.containsKey(TestOption.AVAILABILITY)) {
            throw new InvalidCheckException(
                    "--availability belongs to workloads, not to " + CHECKER + " " + checker.label() + "; remove it");
        }
        CheckRequest request = new CheckRequest(workload, checker, common, own);
        own.forEach(request::validate);
        return request;
    }

    /** The names of the checkers that have this option. */
    public static List<String> checkersWith(CheckerOption option) {
        return Arrays.stream(LibraryChecker.values())
                .filter(checker -> checker.has(option))
                .map(LibraryChecker::label)
                .toList();
    }

    private static LibraryChecker checkerNamed(String name) {
        if (LibraryChecker.of(name).isEmpty() && Checkers.workloads().contains(name)) {
            throw new InvalidCheckException(CHECKER, new Mistake(name, "", "it is a workload; write -w " + name));
        }
        return LibraryChecker.of(name)
                .orElseThrow(() -> InvalidCheckException.unknownName(CHECKER, name, LibraryChecker.labels()));
    }

    private void validate(CheckerOption option, String value) {
        String flag = "--" + option.label();
        if (checker == null ? !option.equals(CheckerOption.INDEPENDENT) : !checker.has(option)) {
            String fix = workload == null ? "; write that, too" : "; write that instead of --workload";
            throw new InvalidCheckException(
                    flag + " belongs to " + CHECKER + " " + String.join(" or ", checkersWith(option))
                            + (checker == null ? fix : ", not to " + checker.label() + "; remove it"));
        }
        if (!option.takes(value)) {
            throw new InvalidCheckException(flag, new Mistake(value, option.expected(), ""));
        }
    }

    /** Whether the user has named a checker or what it demands, so that its verdict may differ from that of the test. */
    boolean changesCheck() {
        return checker != null || !lacks(TestOption.CONSISTENCY_MODELS) || !lacks(TestOption.AVAILABILITY);
    }

    boolean lacks(TestOption option) {
        return !common.containsKey(option);
    }

    /** This request with another checker, and with more of that checker's options. */
    CheckRequest with(@Nullable LibraryChecker other, Map<CheckerOption, String> more) {
        Map<CheckerOption, String> all = new LinkedHashMap<>();
        all.putAll(own);
        all.putAll(more);
        return new CheckRequest(workload, other, common, all);
    }

    /** The history as this request describes it. */
    StoredHistory applied(StoredHistory found) {
        return own.containsKey(CheckerOption.INDEPENDENT) ? found.withKeysOfResults() : found;
    }

    /** The options that the user set, and the given defaults for the others. */
    CheckOptions over(CheckOptions defaults) {
        String models = String.join(",", defaults.consistencyModels());
        return new CheckOptions(
                Availability.parse(common.getOrDefault(TestOption.AVAILABILITY, ""))
                        .orElse(defaults.availability()),
                List.of(common.getOrDefault(TestOption.CONSISTENCY_MODELS, models)
                        .split(",", -1)),
                lacks(TestOption.STRICT) ? defaults.strict() : Boolean.parseBoolean(common.get(TestOption.STRICT)));
    }
}
