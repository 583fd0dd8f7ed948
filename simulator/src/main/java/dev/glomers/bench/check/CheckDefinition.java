package dev.glomers.bench.check;

import dev.glomers.bench.check.standin.DataType;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.checkers.Checker;
import dev.glomers.checkers.CheckerWrapper;
import dev.glomers.checkers.Checks;
import dev.glomers.checkers.CrashSafeChecker;
import dev.glomers.checkers.IndependentChecker;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.workload.Guarantee;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Everything about one check: its roles, its options, its checker, the evidence that it needs in a workload, and its
 * stand-in. A definition begins with {@link #claiming}, and does not change once it is in {@link LibraryChecker}. The
 * resource {@code checks.yaml} describes each check for the manual.
 */
public final class CheckDefinition {
    private final String claim;
    private Function<Map<CheckerOption, String>, List<String>> judged = values -> List.of();
    private List<String> used = List.of();
    private List<String> signs = List.of();
    private List<CheckerOption> options = List.of();
    private List<CheckTrait> traits = List.of();
    private Function<History, Map<CheckerOption, String>> assumptions = history -> Map.of();
    private Function<CheckSettings, Optional<String>> contradiction = settings -> Optional.empty();
    private String expectedOptions = "";
    private @Nullable Function<CheckSettings, Checker> factory;
    private @Nullable Function<CheckUse, Guarantee> guarantee;
    private @Nullable Function<CheckSettings, DataType> data;

    private CheckDefinition(String claim) {
        this.claim = claim;
    }

    /** @param claim what must hold, as a clause */
    static CheckDefinition claiming(String claim) {
        return new CheckDefinition(claim);
    }

    /** Sets the roles whose results the check judges. Without any role, it judges all ops. */
    CheckDefinition judging(String... roles) {
        return judging(values -> List.of(roles));
    }

    CheckDefinition judging(Function<Map<CheckerOption, String>, List<String>> roles) {
        judged = roles;
        return this;
    }

    /** Sets the other roles, whose effects the judged ones show. */
    CheckDefinition using(String... roles) {
        used = List.of(roles);
        return this;
    }

    /** Lets {@code bench check} suggest this check for a history that has one of these functions. */
    CheckDefinition suggestedBy(String... functions) {
        signs = List.of(functions);
        return this;
    }

    /** In YAML, a single value below the name of the check sets the first option. */
    CheckDefinition withOptions(CheckerOption... all) {
        options = List.of(all);
        return this;
    }

    CheckDefinition withTraits(CheckTrait... all) {
        traits = List.of(all);
        return this;
    }

    /** Derives the options that the user leaves out from the history. */
    CheckDefinition assuming(Function<History, Map<CheckerOption, String>> fromHistory) {
        assumptions = fromHistory;
        return this;
    }

    /** @param found describes options that contradict each other */
    CheckDefinition refusing(Function<CheckSettings, Optional<String>> found, String expected) {
        contradiction = found;
        expectedOptions = expected;
        return this;
    }

    /** The factory applies all settings, also {@linkplain CheckSettings#strictly strict}. */
    CheckDefinition checkedBy(Function<CheckSettings, Checker> checker) {
        factory = checker;
        return this;
    }

    /** Says how the check reads the responses of a workload, and without which evidence its verdict is unknown. */
    CheckDefinition inWorkloads(Function<CheckUse, Guarantee> evidence) {
        guarantee = evidence;
        return this;
    }

    /** Names the stored data that the check is about, whose stand-ins test a workload. */
    CheckDefinition about(DataType type) {
        return about(settings -> type);
    }

    CheckDefinition about(Function<CheckSettings, DataType> type) {
        data = type;
        return this;
    }

    /** The check of the library, or of one of Maelstrom's workloads, with this name. */
    public static Optional<CheckDefinition> named(String name) {
        return Workloads.names().contains(name)
                ? Optional.of(MaelstromChecks.of(name))
                : LibraryChecker.of(name).map(LibraryChecker::definition);
    }

    public String claim() {
        return claim;
    }

    /** The options that this check has, besides those in {@link CheckOptions}. */
    public List<CheckerOption> options() {
        return options;
    }

    public boolean has(CheckTrait trait) {
        return traits.contains(trait);
    }

    /** The functions that it judges, with these values of its options; empty for all. */
    public List<String> judged(Map<CheckerOption, String> values) {
        return judged.apply(values);
    }

    /** The functions that it looks at, with these values of its options; empty for all. */
    public List<String> roles(Map<CheckerOption, String> values) {
        return Stream.concat(judged(values).stream(), used.stream()).distinct().toList();
    }

    boolean isSuggestedBy(String function) {
        return signs.contains(function);
    }

    /** Options that follow from the history, in the form that the command line takes. */
    public Map<CheckerOption, String> assumed(History history) {
        return assumptions.apply(history);
    }

    /** Reports a mistake at this position if no system can satisfy these values of its options. */
    public void refuseContradiction(Map<CheckerOption, String> values, Yaml.Position position) {
        contradiction
                .apply(new CheckSettings(values, CheckOptions.DEFAULT))
                .ifPresent(found -> position.refuse(found, expectedOptions, ""));
    }

    /** Empty if the check is not about stored data. */
    public Optional<DataType> data(Map<CheckerOption, String> values) {
        return data == null
                ? Optional.empty()
                : Optional.of(data.apply(new CheckSettings(values, CheckOptions.DEFAULT)));
    }

    Guarantee guarantee(CheckUse use) {
        return Objects.requireNonNull(guarantee, "A check needs inWorkloads").apply(use);
    }

    /** Its results are in {@code :workload}, as those of a workload. */
    public Checker checker(CheckSettings settings) {
        Checker named = CheckerWrapper.around(
                judge(settings),
                (inner, history) -> Verdict.compose(Map.of("workload", inner.check(history)))
                        .withOpsOf(history));
        return named.withWarnings(create(settings).warnings());
    }

    private Checker create(CheckSettings settings) {
        return Objects.requireNonNull(factory, "A check needs checkedBy").apply(settings);
    }

    /**
     * The checker, with options that follow from the history, or from the ops of each key. If a history has nothing to
     * judge, the verdict is unknown.
     */
    Checker judge(CheckSettings settings) {
        List<String> functions = judged(settings.values());
        String problem = "There was nothing to judge: no "
                + (functions.isEmpty() ? "op" : String.join(" or ", functions)) + " succeeded.";
        Predicate<History> hasResults = history -> history.clientOps()
                .anyMatch(op -> op.type() == OpType.OK && (functions.isEmpty() || functions.contains(op.f())));
        Checker chosen = CheckerWrapper.choosing(history -> {
            Map<CheckerOption, String> all = new LinkedHashMap<>(assumed(history));
            all.putAll(settings.values());
            return new CrashSafeChecker(Checks.requiringInvocations(create(new CheckSettings(all, settings.common()))));
        });
        Checker judge = CheckerWrapper.around(
                chosen, (inner, history) -> hasResults.test(history) ? inner.check(history) : Verdict.unknown(problem));
        boolean handlesKeys = has(CheckTrait.KNOWS_KEYS) || options.contains(CheckerOption.INDEPENDENT);
        return settings.has(CheckerOption.INDEPENDENT) && !handlesKeys ? forKeys(judge, hasResults) : judge;
    }

    /**
     * A checker for ops with values of the form {@code [key value]}. Of the keys, only those count that have a result.
     */
    static Checker forKeys(Checker each, Predicate<History> hasResults) {
        return CheckerWrapper.around(each, (inner, history) -> {
            Checker ofKey = CheckerWrapper.around(
                    inner, (same, part) -> hasResults.test(part) ? same.check(part) : Verdict.of(Validity.VALID));
            return (hasResults.test(history) ? new IndependentChecker(ofKey) : inner).check(history);
        });
    }
}
