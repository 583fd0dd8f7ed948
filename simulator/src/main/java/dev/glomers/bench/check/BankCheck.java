package dev.glomers.bench.check;

import static dev.glomers.checkers.workload.Requirements.acknowledged;
import static dev.glomers.checkers.workload.Requirements.finalOpIfSent;
import static dev.glomers.checkers.workload.Requirements.succeeded;

import dev.glomers.bench.check.CheckerOption.Values;
import dev.glomers.bench.check.standin.DataType;
import dev.glomers.checkers.BankChecker;
import dev.glomers.checkers.Checker;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Symbol;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.workload.AdaptedCheckers;
import dev.glomers.checkers.workload.FailureSentences;
import dev.glomers.checkers.workload.Guarantee;
import dev.glomers.checkers.workload.Requirements;
import dev.glomers.checkers.workload.TransfersChecker;
import dev.glomers.checkers.workload.ValueTypes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The check of transfers between accounts. */
final class BankCheck {
    private static final CheckerOption ACCOUNTS = new CheckerOption(
            "accounts",
            "NAMES",
            Values.ANY,
            "Expect these accounts, separated by commas. Default: all accounts that reads show.");
    private static final CheckerOption TOTAL = new CheckerOption(
            "total", "NUM", Values.WHOLE, "Expect this sum of all balances. Default: the sum in the first read.");
    private static final CheckerOption NEGATIVE_BALANCES =
            new CheckerOption("negative-balances", "", Values.SWITCH, "Allow balances below 0.");

    static final CheckDefinition BANK = CheckDefinition.claiming(
                    "the balances of all accounts always have the same sum")
            .judging("read")
            .using("open", "transfer")
            .suggestedBy("transfer")
            .withOptions(ACCOUNTS, TOTAL, NEGATIVE_BALANCES)
            .assuming(BankCheck::assumed)
            .withTraits(CheckTrait.NEEDS_NO_INVOCATIONS)
            .checkedBy(BankCheck::checker)
            .inWorkloads(BankCheck::guarantee)
            .about(settings -> DataType.bank(settings.list(ACCOUNTS), settings.number(TOTAL, 0)));

    private BankCheck() {}

    private static Map<CheckerOption, String> assumed(History history) {
        List<Map<?, ?>> reads = history.clientOps()
                .filter(op -> op.isOk("read") && op.value() instanceof Map)
                .<Map<?, ?>>map(op -> (Map<?, ?>) Objects.requireNonNull(op.value()))
                .toList();
        Map<CheckerOption, String> assumed = new LinkedHashMap<>();
        if (!reads.isEmpty()) {
            Stream<?> accounts = reads.stream().flatMap(read -> read.keySet().stream());
            assumed.put(ACCOUNTS, accounts.map(Edn::write).distinct().collect(Collectors.joining(",")));
            long total = reads.get(0).values().stream()
                    .mapToLong(balance -> balance instanceof Long amount ? amount : 0)
                    .sum();
            assumed.put(TOTAL, Long.toString(total));
        }
        return assumed;
    }

    private static Checker checker(CheckSettings settings) {
        List<@Nullable Object> accounts = settings.list(ACCOUNTS).stream()
                .filter(name -> !name.isEmpty())
                .map(BankCheck::account)
                .toList();
        BankChecker bank = BankChecker.of(accounts, settings.number(TOTAL, 0));
        return FailureSentences.explained(settings.has(NEGATIVE_BALANCES) ? bank.withNegativeBalances() : bank);
    }

    /** An account's name as histories have it: a number, a keyword or a text, also without its quotes. */
    private static Object account(String name) {
        Object read = name.matches("-?[0-9]{1,18}|:.+|\".*\"") ? Edn.read(name) : name;
        return read == null || read instanceof Symbol ? name : read;
    }

    private static Guarantee guarantee(CheckUse use) {
        CheckSettings settings = use.settings();
        Checker checker = BANK.judge(
                settings.has(ACCOUNTS) ? settings.with(ACCOUNTS, asFieldNames(settings.list(ACCOUNTS))) : settings);
        return use.separate(use.seesAllWrites() ? AdaptedCheckers.both(checker, new TransfersChecker()) : checker)
                .withTypes(ValueTypes.returnsBalances())
                .needing(succeeded("read"))
                .needing(acknowledged("transfer").unless(history -> !history.has("transfer")))
                .needingForEachKey(finalOpIfSent("read"))
                .needing(Requirements.balanceChanged());
    }

    /** The accounts are the fields of a JSON object, whose names are strings even if they look like numbers. */
    private static String asFieldNames(List<String> accounts) {
        return accounts.stream()
                .map(name -> name.isEmpty() || name.startsWith("\"") ? name : Edn.write(name.replaceFirst("^:", "")))
                .collect(Collectors.joining(","));
    }
}
