package dev.glomers.bench.check;

import dev.glomers.bench.check.CheckerOption.Values;
import dev.glomers.bench.check.standin.DataType;
import dev.glomers.checkers.Checker;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.elle.AnomalyReport;
import dev.glomers.checkers.elle.ConsistencyModels;
import dev.glomers.checkers.elle.ElleOptions;
import dev.glomers.checkers.elle.ElleOptions.Assumption;
import dev.glomers.checkers.elle.ListAppendChecker;
import dev.glomers.checkers.elle.LongForkChecker;
import dev.glomers.checkers.elle.RealtimeOrder;
import dev.glomers.checkers.elle.RwRegisterChecker;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.workload.AdaptedCheckers;
import dev.glomers.checkers.workload.FailureSentences;
import dev.glomers.checkers.workload.Guarantee;
import dev.glomers.checkers.workload.Requirements;
import dev.glomers.checkers.workload.ValueTypes;
import dev.glomers.checkers.workload.Views;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The checks of transactions, which follow Elle. */
final class TransactionChecks {
    private static final CheckerOption GROUP_SIZE = new CheckerOption(
            "group-size",
            "NUM",
            Values.POSITIVE,
            "Expect this many keys in each read. Default: the number in the first read.");
    private static final CheckerOption ANOMALIES = new CheckerOption(
            "anomalies",
            "NAMES",
            Values.someOf(ConsistencyModels.anomalies()),
            "Reject these anomalies even if --consistency-models allows them, such as `G1a,G-single`.");
    private static final CheckerOption ASSUME = new CheckerOption(
            "assume",
            "NAMES",
            Values.someOf(assumptions()),
            "Assume these facts about the registers: " + String.join(", ", assumptions())
                    + ". Default: writes-follow-reads.");

    static final CheckDefinition LONG_FORK = CheckDefinition.claiming("all reads see the writes in one order")
            .withOptions(GROUP_SIZE)
            .assuming(TransactionChecks::assumedGroupSize)
            .withTraits(CheckTrait.NEEDS_NO_INVOCATIONS)
            .checkedBy(settings -> FailureSentences.explained(LongForkChecker.of((int) settings.number(GROUP_SIZE, 1))))
            .inWorkloads(use -> transactions(use, use.checker()))
            .about(DataType.TRANSACTIONS);

    static final CheckDefinition LIST_APPEND = CheckDefinition.claiming(
                    "transactions that append to lists satisfy the `--consistency-models`")
            .withOptions(ANOMALIES, ASSUME)
            .withTraits(CheckTrait.NEEDS_NO_INVOCATIONS, CheckTrait.USES_CONSISTENCY_MODELS)
            .checkedBy(settings -> settings.strictly(ListAppendChecker.of(elle(settings))))
            .inWorkloads(use -> transactions(use, FailureSentences.anomalies(use.checker())))
            .about(DataType.TRANSACTIONS);

    static final CheckDefinition RW_REGISTER = CheckDefinition.claiming(
                    "transactions that write registers satisfy the `--consistency-models`")
            .withOptions(ANOMALIES, ASSUME)
            .withTraits(CheckTrait.NEEDS_NO_INVOCATIONS, CheckTrait.USES_CONSISTENCY_MODELS)
            .checkedBy(settings -> settings.strictly(RwRegisterChecker.of(elle(settings))))
            .inWorkloads(use -> transactions(use, FailureSentences.anomalies(use.checker())))
            .about(DataType.TRANSACTIONS);

    private TransactionChecks() {}

    private static List<String> assumptions() {
        return Arrays.stream(Assumption.values()).map(CheckerOption::label).toList();
    }

    private static Map<CheckerOption, String> assumedGroupSize(History history) {
        return history.clientOps()
                .filter(op -> op.type() == OpType.OK && isReadOnly(op.value()))
                .findFirst()
                .map(op -> Map.of(GROUP_SIZE, Integer.toString(((List<?>) Objects.requireNonNull(op.value())).size())))
                .orElse(Map.of());
    }

    private static boolean isReadOnly(@Nullable Object value) {
        return value instanceof List<?> steps
                && !steps.isEmpty()
                && steps.stream()
                        .allMatch(
                                step -> step instanceof List && Edn.write(step).startsWith("[:r "));
    }

    private static ElleOptions elle(CheckSettings settings) {
        ElleOptions options = ElleOptions.of(settings.common().consistencyModels());
        if (settings.has(ANOMALIES)) {
            options = options.withoutAnomalies(settings.list(ANOMALIES));
        }
        if (settings.has(ASSUME)) {
            for (Assumption assumption : Assumption.values()) {
                options =
                        assumes(settings, assumption) ? options.assuming(assumption) : options.notAssuming(assumption);
            }
        }
        return options;
    }

    private static boolean assumes(CheckSettings settings, Assumption assumption) {
        return settings.list(ASSUME).contains(CheckerOption.label(assumption));
    }

    /** Whether these settings need to know which transactions were concurrent. */
    static boolean needRealTime(CheckSettings settings, History history) {
        return assumes(settings, Assumption.LINEARIZABLE_KEYS)
                || new AnomalyReport(elle(settings)).orders(history).stream().anyMatch(RealtimeOrder.class::isInstance);
    }

    static Guarantee transactions(CheckUse use, Checker checker) {
        return use.separate(AdaptedCheckers.transactions(checker))
                .viewing(Views::microOps)
                .withTypes(ValueTypes.writesDistinctValues())
                .needing(Requirements.transactionObserved());
    }
}
