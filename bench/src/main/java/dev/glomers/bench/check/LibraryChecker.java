package dev.glomers.bench.check;

import static dev.glomers.bench.check.CheckerOption.ACCOUNTS;
import static dev.glomers.bench.check.CheckerOption.ANOMALIES;
import static dev.glomers.bench.check.CheckerOption.ASSUME;
import static dev.glomers.bench.check.CheckerOption.GROUP_SIZE;
import static dev.glomers.bench.check.CheckerOption.INDEPENDENT;
import static dev.glomers.bench.check.CheckerOption.IN_ORDER;
import static dev.glomers.bench.check.CheckerOption.MAX_CONFIGURATIONS;
import static dev.glomers.bench.check.CheckerOption.MAX_STALENESS_MS;
import static dev.glomers.bench.check.CheckerOption.MODEL;
import static dev.glomers.bench.check.CheckerOption.NEGATIVE_BALANCES;
import static dev.glomers.bench.check.CheckerOption.TOTAL;

import dev.glomers.bench.text.TimeWithUnit;
import dev.glomers.checkers.AppendOnlyChecker;
import dev.glomers.checkers.BankChecker;
import dev.glomers.checkers.CausalReverseChecker;
import dev.glomers.checkers.Checker;
import dev.glomers.checkers.CheckerWrapper;
import dev.glomers.checkers.Checks;
import dev.glomers.checkers.ConvergenceChecker;
import dev.glomers.checkers.CounterReadsChecker;
import dev.glomers.checkers.CrashSafeChecker;
import dev.glomers.checkers.EmptyResultChecker;
import dev.glomers.checkers.FreshReadsChecker;
import dev.glomers.checkers.IdempotentChecker;
import dev.glomers.checkers.IndependentChecker;
import dev.glomers.checkers.LeaderChecker;
import dev.glomers.checkers.LockChecker;
import dev.glomers.checkers.OnceChecker;
import dev.glomers.checkers.OnceQueueChecker;
import dev.glomers.checkers.OwnerChecker;
import dev.glomers.checkers.QueueChecker;
import dev.glomers.checkers.SameElementsChecker;
import dev.glomers.checkers.SetChecker;
import dev.glomers.checkers.SetFullChecker;
import dev.glomers.checkers.SetWithRemovalChecker;
import dev.glomers.checkers.TotalQueueChecker;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Symbol;
import dev.glomers.checkers.elle.ElleOptions;
import dev.glomers.checkers.elle.ElleOptions.Assumption;
import dev.glomers.checkers.elle.ListAppendChecker;
import dev.glomers.checkers.elle.LongForkChecker;
import dev.glomers.checkers.elle.RwRegisterChecker;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.linearizable.Action;
import dev.glomers.checkers.linearizable.Effort;
import dev.glomers.checkers.linearizable.Linearizability;
import dev.glomers.checkers.linearizable.Models;
import dev.glomers.checkers.workload.FailureSentences;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Judges a history without a workload of Maelstrom's. The flag {@code --checker}, its help and the manual follow from
 * this list. The resource {@code checks.yaml} describes each checker for the manual.
 */
public enum LibraryChecker {
    QUEUE(
            "what leaves a queue was put in before",
            Functions.judging("dequeue").using("enqueue"),
            () -> FailureSentences.explained(new QueueChecker())),
    TOTAL_QUEUE(
            "what was put into a queue leaves it, at the latest with a drain",
            Functions.judging("enqueue", "dequeue", "drain"),
            () -> FailureSentences.explained(new TotalQueueChecker())),
    QUEUE_ONCE(
            "each element leaves a queue once, at the latest with a drain",
            Functions.judging("enqueue", "dequeue", "drain"),
            (values, options) -> FailureSentences.explained(new OnceQueueChecker(values.containsKey(IN_ORDER))),
            IN_ORDER),
    COUNTER(
            "each read of a counter fits the adds before and during it",
            Functions.judging("read").using("add"),
            (values, options) -> counter(new CounterOptions(values)),
            CheckerOption.AT_LEAST,
            CheckerOption.AT_MOST,
            CheckerOption.INITIAL_VALUE),
    SET(
            "the last read shows all elements, and no others",
            Functions.judging("read").using("add"),
            SetChecker::new),
    SET_FULL(
            "each element is in all reads from some time on",
            Functions.judging("read").using("add", "broadcast"),
            () -> CheckerWrapper.choosing(
                    history -> SetFullChecker.of(history.has("broadcast") ? "broadcast" : "add"))),
    SET_WITH_REMOVAL(
            "the last reads agree, and show what was added after all removals had ended",
            Functions.judging("read").using("add", "remove"),
            SetWithRemovalChecker::new),
    LOCK(
            "a lock has one holder at a time, and its tokens grow",
            Functions.judging("acquire").using("release"),
            LockChecker::new),
    OWNER(
            "a thing has one owner at a time, and lists show who it is",
            Functions.judging("acquire", "list").using("release"),
            OwnerChecker::new),
    LEADER("no term has two leaders", Functions.judging("leader"), LeaderChecker::new),
    BANK(
            "the balances of all accounts always have the same sum",
            Functions.judging("read").using("open", "transfer"),
            (values, options) -> bank(values),
            ACCOUNTS,
            TOTAL,
            NEGATIVE_BALANCES),
    APPEND_ONLY(
            "entries of a log keep their places, and none is lost",
            Functions.judging("read").using("append"),
            AppendOnlyChecker::new),
    CONVERGENCE(
            "the last reads agree, and show a write that could be the last one",
            Functions.judging("read").using("write"),
            (values, options) -> convergence(values),
            IN_ORDER,
            MAX_STALENESS_MS),
    FRESH(
            "no read is stale for longer than a limit",
            Functions.judging("read").using("write"),
            (values, options) -> fresh(values),
            CheckerOption.WITHIN),
    ONCE(
            "each request has its effect once, as the last read of effects shows",
            Functions.judging("effects").using("request"),
            OnceChecker::new),
    SAME(
            "two lists have the same elements in the end",
            Functions.judging("first", "second").using("request"),
            SameElementsChecker::new),
    NONE("a query always comes back empty", Functions.judging("read").using("write"), EmptyResultChecker::new),
    IDEMPOTENT("a request that is sent twice gets the same response", Functions.ALL, IdempotentChecker::new),
    LONG_FORK(
            "all reads see the writes in one order",
            Functions.ALL,
            (values, options) -> FailureSentences.explained(
                    LongForkChecker.of(Integer.parseInt(values.getOrDefault(GROUP_SIZE, "1")))),
            GROUP_SIZE),
    CAUSAL_REVERSE(
            "a read that shows a write also shows all writes that had ended before it",
            Functions.judging("read").using("write"),
            () -> FailureSentences.explained(new CausalReverseChecker())),
    LIST_APPEND(
            "transactions that append to lists satisfy the `--consistency-models`",
            Functions.ALL,
            (values, options) -> ListAppendChecker.of(elle(values, options)),
            ANOMALIES,
            ASSUME),
    RW_REGISTER(
            "transactions that write registers satisfy the `--consistency-models`",
            Functions.ALL,
            (values, options) -> RwRegisterChecker.of(elle(values, options)),
            ANOMALIES,
            ASSUME),
    LINEARIZABLE(
            "an object does its ops one after another, each between its call and its return",
            Functions.ALL,
            (values, options) -> linearizable(values),
            MODEL,
            INDEPENDENT,
            MAX_CONFIGURATIONS,
            CheckerOption.INITIAL_VALUE,
            CheckerOption.INITIAL_VALUES);

    /**
     * The functions of ops that a checker looks at.
     *
     * @param judged those whose results it judges; empty for all
     * @param used the others, whose effects the judged ones show
     */
    private record Functions(List<String> judged, List<String> used) {
        static final Functions ALL = judging();

        static Functions judging(String... judged) {
            return new Functions(List.of(judged), List.of());
        }

        Functions using(String... others) {
            return new Functions(judged, List.of(others));
        }
    }

    private final String claim;
    private final Functions functions;
    private final BiFunction<Map<CheckerOption, String>, CheckOptions, Checker> checker;
    private final List<CheckerOption> options;

    LibraryChecker(String claim, Functions functions, Supplier<Checker> checker) {
        this(claim, functions, (values, options) -> checker.get());
    }

    LibraryChecker(
            String claim,
            Functions functions,
            BiFunction<Map<CheckerOption, String>, CheckOptions, Checker> checker,
            CheckerOption... options) {
        this.claim = claim;
        this.functions = functions;
        this.checker = checker;
        this.options = List.of(options);
    }

    /** The name on the command line: {@code total-queue}. */
    public String label() {
        return CheckerOption.label(this);
    }

    public String claim() {
        return claim;
    }

    /** The options that this checker has, besides those in {@link CheckOptions}. */
    public List<CheckerOption> options() {
        return options;
    }

    /** The functions that it judges, with these values of {@link #options}; empty for all. */
    public List<String> judged(Map<CheckerOption, String> values) {
        return this == LINEARIZABLE && values.containsKey(MODEL)
                ? ObjectModel.of(values.getOrDefault(MODEL, "")).functions
                : functions.judged;
    }

    /** The functions that it looks at, with these values of {@link #options}; empty for all. */
    public List<String> roles(Map<CheckerOption, String> values) {
        return Stream.concat(judged(values).stream(), functions.used.stream()).toList();
    }

    /** Whether a history may have functions that it does not judge. */
    public boolean ignoresOthers() {
        return this != LINEARIZABLE;
    }

    public static List<String> labels() {
        return Arrays.stream(values()).map(LibraryChecker::label).toList();
    }

    public static Optional<LibraryChecker> of(String label) {
        return Arrays.stream(values())
                .filter(each -> each.label().equals(label))
                .findFirst();
    }

    /** The checkers for the ops of a history that belongs to no workload. */
    public static List<LibraryChecker> fitting(History history) {
        List<String> functions = history.clientOps().map(Op::f).distinct().toList();
        return Arrays.stream(values())
                .filter(each -> functions.stream().anyMatch(each.signs()::contains))
                .toList();
    }

    /** If a history has one of these functions, the checker may fit. */
    private List<String> signs() {
        return switch (this) {
            case QUEUE -> List.of("enqueue", "dequeue");
            case TOTAL_QUEUE -> List.of("enqueue", "dequeue", "drain");
            case LEADER -> List.of("leader");
            case BANK -> List.of("transfer");
            case LINEARIZABLE ->
                List.of("enqueue", "dequeue", "push", "pop", "acquire", "release", "put", "remove", "get", "append");
            default -> List.of();
        };
    }

    /** Options that follow from the history, in the form that the command line takes. */
    public Map<CheckerOption, String> assumed(History history) {
        Map<CheckerOption, String> assumed = new EnumMap<>(CheckerOption.class);
        List<Object> reads = history.clientOps()
                .filter(op -> op.type() == OpType.OK)
                .filter(op ->
                        this == LONG_FORK ? isReadOnly(op.value()) : op.f().equals("read") && op.value() instanceof Map)
                .map(op -> Objects.requireNonNull(op.value()))
                .toList();
        Object read = reads.isEmpty() ? null : reads.get(0);
        if (this == BANK && read instanceof Map<?, ?> balances) {
            Stream<?> accounts = reads.stream().flatMap(each -> ((Map<?, ?>) each).keySet().stream());
            assumed.put(ACCOUNTS, accounts.map(Edn::write).distinct().collect(Collectors.joining(",")));
            long total = balances.values().stream()
                    .mapToLong(balance -> balance instanceof Long amount ? amount : 0)
                    .sum();
            assumed.put(TOTAL, Long.toString(total));
        } else if (this == LONG_FORK && read instanceof List<?> steps) {
            assumed.put(GROUP_SIZE, Integer.toString(steps.size()));
        } else if (this == LINEARIZABLE) {
            List<ObjectModel> models = ObjectModel.of(history);
            if (models.size() == 1) {
                assumed.put(MODEL, models.get(0).label());
            }
        }
        return assumed;
    }

    private static boolean isReadOnly(@Nullable Object value) {
        return value instanceof List<?> steps
                && !steps.isEmpty()
                && steps.stream()
                        .allMatch(
                                step -> step instanceof List && Edn.write(step).startsWith("[:r "));
    }

    /**
     * Its results are in {@code :workload}, as those of a workload. If a history has nothing to judge, the verdict is
     * unknown.
     */
    public Checker checker(Map<CheckerOption, String> values, CheckOptions common) {
        Checker named = CheckerWrapper.around(
                judge(values, common),
                (inner, history) -> Verdict.compose(Map.of("workload", inner.check(history)))
                        .withOpsOf(history));
        return named.withWarnings(checker.apply(values, common).warnings());
    }

    /**
     * The same without the map around its results, and with options that follow from the history, or from the ops of
     * each key.
     */
    public Checker judge(Map<CheckerOption, String> values, CheckOptions common) {
        String what = functions.judged.isEmpty() ? "op" : String.join(" or ", functions.judged);
        String problem = "There was nothing to judge: no " + what + " succeeded.";
        Checker chosen = CheckerWrapper.choosing(history -> {
            Map<CheckerOption, String> all = assumed(history);
            all.putAll(values);
            Checker made = checker.apply(all, common);
            if (made instanceof Linearizability<?, ?> map
                    && ObjectModel.MAP.label().equals(all.get(MODEL))
                    && IndependentChecker.isKeyed(history)) {
                // Its ops have the same form as those of several objects.
                made = Linearizability.of(Models.map(), LibraryChecker::ofMap)
                        .byKey(op -> Objects.requireNonNull(
                                IndependentChecker.pair(op).get(0)))
                        .with(map.effort());
            }
            return new CrashSafeChecker(Checks.requiringPairs(InitialValues.applied(made, all)));
        });
        Checker judge = CheckerWrapper.around(
                common.strict() ? chosen.strict() : chosen,
                (inner, history) -> hasResults(history) ? inner.check(history) : Verdict.unknown(problem));
        boolean isWhole = !values.containsKey(INDEPENDENT) || knowsKeys() || this == LINEARIZABLE;
        return isWhole ? judge : forKeys(judge, this::hasResults);
    }

    /** An op of the form {@code [key value]} as the model of a map takes it, whose {@code remove} has only the key. */
    private static Action ofMap(Op op) {
        return op.f().equals("remove")
                ? new Action(op.f(), IndependentChecker.pair(op).get(0))
                : Action.of(op);
    }

    private boolean hasResults(History history) {
        return history.clientOps()
                .anyMatch(op ->
                        op.type() == OpType.OK && (functions.judged.isEmpty() || functions.judged.contains(op.f())));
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

    /** Whether it judges keys one by one in any case. */
    public boolean knowsKeys() {
        return this == LOCK || this == OWNER || this == IDEMPOTENT;
    }

    /** Whether it has this option. All can judge each key by itself. */
    public boolean has(CheckerOption option) {
        return option == INDEPENDENT || options.contains(option);
    }

    /** Without options, this is Jepsen's checker. */
    private static Checker counter(CounterOptions options) {
        return options.areDefault() ? FailureSentences.counterReads(new CounterReadsChecker()) : options.checker();
    }

    static FreshReadsChecker fresh(Map<CheckerOption, String> values) {
        return new FreshReadsChecker(TimeWithUnit.parse(values.getOrDefault(CheckerOption.WITHIN, "1 s"))
                .orElseThrow());
    }

    private static Checker bank(Map<CheckerOption, String> values) {
        List<@Nullable Object> accounts = CheckerOption.split(values.getOrDefault(ACCOUNTS, "")).stream()
                .filter(name -> !name.isEmpty())
                .map(LibraryChecker::account)
                .toList();
        BankChecker bank = BankChecker.of(accounts, Long.parseLong(values.getOrDefault(TOTAL, "0")));
        return FailureSentences.explained(values.containsKey(NEGATIVE_BALANCES) ? bank.withNegativeBalances() : bank);
    }

    private static Checker convergence(Map<CheckerOption, String> values) {
        Optional<Duration> maxStaleness =
                Optional.ofNullable(values.get(MAX_STALENESS_MS)).map(ms -> Duration.ofMillis(Long.parseLong(ms)));
        return new ConvergenceChecker(values.containsKey(IN_ORDER), maxStaleness);
    }

    /** An account's name as histories have it: a number, a keyword or a text, also without its quotes. */
    private static Object account(String name) {
        Object read = name.matches("-?[0-9]{1,18}|:.+|\".*\"") ? Edn.read(name) : name;
        return read == null || read instanceof Symbol ? name : read;
    }

    private static ElleOptions elle(Map<CheckerOption, String> values, CheckOptions common) {
        ElleOptions options = ElleOptions.of(common.consistencyModels());
        if (values.containsKey(ANOMALIES)) {
            options = options.withoutAnomalies(CheckerOption.split(values.getOrDefault(ANOMALIES, "")));
        }
        if (values.containsKey(ASSUME)) {
            List<String> names = CheckerOption.split(values.getOrDefault(ASSUME, ""));
            for (Assumption assumption : Assumption.values()) {
                options = names.contains(CheckerOption.label(assumption))
                        ? options.assuming(assumption)
                        : options.notAssuming(assumption);
            }
        }
        return options;
    }

    private static Checker linearizable(Map<CheckerOption, String> values) {
        Linearizability<?, Action> object =
                ObjectModel.of(values.getOrDefault(MODEL, "")).checker.get();
        if (values.containsKey(INDEPENDENT)) {
            object = object.independent();
        }
        return values.containsKey(MAX_CONFIGURATIONS)
                ? object.with(
                        Effort.DEFAULT.configurations(Long.parseLong(values.getOrDefault(MAX_CONFIGURATIONS, ""))))
                : object;
    }
}
