package dev.glomers.bench.offline;

import dev.glomers.bench.check.CheckerOption;
import dev.glomers.bench.check.Checkers;
import dev.glomers.bench.check.GuessMismatches;
import dev.glomers.bench.check.InitialValueSearch;
import dev.glomers.bench.check.InitialValues;
import dev.glomers.bench.check.LibraryChecker;
import dev.glomers.bench.check.StoredHistory;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.support.ShellWords;
import dev.glomers.checkers.CounterChecker;
import dev.glomers.checkers.CrashSafeChecker;
import dev.glomers.checkers.IndependentChecker;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The verdict on a stored history. A history is invalid only if that does not depend on a guess. If another reading
 * of the file would make it valid, or the file does not fit the guess, the verdict is unknown, and its sentence names
 * the flag that decides.
 *
 * @param basis the one that the verdict belongs to
 */
record Judgement(CheckBasis basis, Verdict verdict) {
    private static final String CAS_REGISTER = "cas-register";
    private static final String G_COUNTER = "g-counter";

    /** @param basis follows from the flags and the history as it was found */
    static Judgement of(CheckBasis basis, CheckRequest request, StoredHistory found) {
        Judgement ofLines = inGivenOrder(basis, request, found);
        return found.sortedByTime()
                .map(sorted -> ofLines.unlessOrderDecides(request, sorted))
                .orElse(ofLines);
    }

    /**
     * If the times contradict the order of the lines, either can be wrong: logs may have been joined, or clocks may differ.
     * So a verdict must hold for both orders.
     */
    private Judgement unlessOrderDecides(CheckRequest request, StoredHistory sorted) {
        if (verdict.validity() == Validity.UNKNOWN) {
            return this;
        }
        Validity byTime = inGivenOrder(CheckBasis.of(request, sorted), request, sorted)
                .verdict
                .validity();
        if ((byTime == Validity.VALID) == (verdict.validity() == Validity.VALID)) {
            return this;
        }
        return unknown("The times in the history go back. It is " + label(verdict.validity())
                + " in the order of its lines, but "
                + label(byTime)
                + " if its ops are sorted by :time. If all times come from one clock, sort the lines by them."
                + " If the lines are in the real order, remove the times.");
    }

    private static String label(Validity validity) {
        return validity.name().toLowerCase(Locale.ROOT);
    }

    private static Judgement inGivenOrder(CheckBasis basis, CheckRequest request, StoredHistory found) {
        Judgement first = of(basis);
        if (first.verdict.validity() != Validity.INVALID) {
            return first;
        }
        if (first.isLinearizableRegister()) {
            // That each kind of op must succeed once is a rule of Maelstrom's. Knossos has no such rule.
            CheckRequest register =
                    request.with(LibraryChecker.LINEARIZABLE, Map.of(CheckerOption.MODEL, CAS_REGISTER));
            return of(CheckBasis.of(register, found)
                    .withFirstNote("Guessed from the ops: --checker linearizable --model " + CAS_REGISTER + "."));
        }
        Optional<String> doubt = basis.isGuessed() ? first.doubtAboutChecker(request, found) : Optional.empty();
        if (doubt.isEmpty() && first.isGuessedCounter()) {
            return first.ofEventualCounter(request, found);
        }
        return doubt.or(() -> first.doubtAboutModel(request, found))
                .map(first::unknown)
                .orElseGet(() -> first.withBestInitialValues(request, found));
    }

    private static Judgement of(CheckBasis basis) {
        return new Judgement(
                basis,
                new CrashSafeChecker(basis.checker()).check(basis.history().history()));
    }

    private boolean isGuessedRegister() {
        return basis.isGuessed() && basis.name().equals("lin-kv");
    }

    /** Whether the only error of a guessed register is that a kind of op, other than its reads, never succeeded. */
    private boolean isLinearizableRegister() {
        return isGuessedRegister()
                && Stream.of("workload", "availability")
                        .allMatch(part -> Boolean.TRUE.equals(Edn.at(verdict.results(), part, "valid?")))
                && basis.history()
                        .history()
                        .clientOps()
                        .anyMatch(op -> op.isOk("read") && Edn.at(op.value(), 1) != null);
    }

    private boolean isGuessedCounter() {
        return basis.isGuessed() && basis.library().equals(Optional.of(LibraryChecker.COUNTER));
    }

    /**
     * Only marked final reads show that a counter is one of Maelstrom's, and a shortened history has lost them. So a stale
     * read proves nothing, and only a read that no counter could return does.
     */
    private Judgement ofEventualCounter(CheckRequest request, StoredHistory found) {
        CheckRequest eventual = new CheckRequest(G_COUNTER, null, Map.of(TestOption.STRICT, "true"), request.own());
        Judgement weaker = of(CheckBasis.of(eventual, found));
        if (weaker.verdict.anomalies().stream()
                .anyMatch(anomaly -> anomaly.kind().equals(CounterChecker.IMPOSSIBLE_READ))) {
            String note = "Guessed from the ops: --workload " + G_COUNTER + " --strict.";
            return new Judgement(weaker.basis.withFirstNote(note), weaker.verdict);
        }
        return unknown(sentence(
                basis.flag(),
                "its only errors are stale reads, which an eventually consistent counter such as " + G_COUNTER
                        + " may return"));
    }

    private Judgement unknown(String why) {
        return new Judgement(basis, Verdict.compose(Map.of("workload", Verdict.unknown(why))));
    }

    private Optional<String> doubtAboutChecker(CheckRequest request, StoredHistory found) {
        List<String> known = basis.library()
                .map(checker -> checker.definition().roles(basis.values()))
                .orElseGet(() -> Checkers.roles(basis.name()));
        GuessMismatches misfits = new GuessMismatches(found);
        return doubtInResults()
                .or(() -> doubtAboutKeys(request, found))
                .or(() -> misfits.ofChecker(known))
                .or(() -> found.history().has("add") ? misfits.ofCounter() : Optional.empty())
                .map(sign -> sentence(basis.flag(), sign));
    }

    private Optional<String> doubtAboutModel(CheckRequest request, StoredHistory found) {
        String model = basis.values().get(CheckerOption.MODEL);
        if (model == null || request.own().containsKey(CheckerOption.MODEL)) {
            return Optional.empty();
        }
        return new GuessMismatches(found)
                .ofModel(model)
                .map(sign -> sentence("--checker linearizable --model " + model, sign));
    }

    private static String sentence(String guess, String sign) {
        return "The guess " + guess + " rejects the history, but may not fit it: " + sign
                + ". If the guess is right, add " + guess + ".";
    }

    /** Errors that only Maelstrom's conventions or a default of the checker make errors. */
    private Optional<String> doubtInResults() {
        Object workload = Edn.at(verdict.results(), "workload");
        if (!Boolean.FALSE.equals(Edn.at(workload, "valid?"))) {
            return Boolean.FALSE.equals(Edn.at(verdict.results(), "availability", "valid?"))
                    ? Optional.empty()
                    : Optional.of("the only error is that one kind of op never succeeded");
        }
        if (List.of(Keyword.of("empty-transaction-graph")).equals(Edn.at(workload, "anomaly-types"))) {
            return Optional.of("the only error is that no transaction depends on another one");
        }
        if (Edn.at(workload, "errors") instanceof Map<?, ?> errors
                && List.copyOf(errors.keySet()).equals(List.of(Keyword.of("negative-value")))) {
            return Optional.of("the only errors are balances below 0, which --negative-balances allows");
        }
        return Optional.empty();
    }

    private Optional<String> doubtAboutKeys(CheckRequest request, StoredHistory found) {
        boolean isOpen = !request.own().containsKey(CheckerOption.INDEPENDENT)
                && !IndependentChecker.isKeyed(found.history())
                && found.mayHaveKeys();
        return isOpen && isValid(request.with(request.checker(), Map.of(CheckerOption.INDEPENDENT, "true")), found)
                ? Optional.of("it is valid with --independent, which reads its values as [key value]")
                : Optional.empty();
    }

    private static boolean isValid(CheckRequest request, StoredHistory history) {
        try {
            return of(CheckBasis.of(request, history)).verdict.validity() == Validity.VALID;
        } catch (InvalidCheckException e) {
            // No checker fits this reading of the file.
            return false;
        }
    }

    /** Only Maelstrom's workload defines that registers start empty. For other histories, that is a guess, too. */
    private Judgement withBestInitialValues(CheckRequest request, StoredHistory found) {
        Map<CheckerOption, String> options = new LinkedHashMap<>();
        options.putAll(basis.values());
        if (isGuessedRegister()) {
            options.put(CheckerOption.MODEL, CAS_REGISTER);
        }
        if (!options.containsKey(CheckerOption.MODEL) || InitialValues.areAmong(options)) {
            return this;
        }
        StoredHistory objects = request.applied(found);
        if (IndependentChecker.isKeyed(objects.history())) {
            options.put(CheckerOption.INDEPENDENT, "true");
        }
        Map<CheckerOption, String> best = new InitialValueSearch(objects.history(), options).best();
        if (best.isEmpty()) {
            return this;
        }
        options.putAll(best);
        Judgement started = of(CheckBasis.of(request.with(LibraryChecker.LINEARIZABLE, options), found));
        Map.Entry<CheckerOption, String> option = best.entrySet().iterator().next();
        String flag = "--" + option.getKey().label() + " " + ShellWords.quoted(option.getValue());
        if (started.verdict.validity() == Validity.INVALID) {
            // The error that remains is the real one: the first verdict may blame a correct read of the initial value.
            String note = "Assumed from the ops: --checker linearizable --model " + options.get(CheckerOption.MODEL)
                    + " " + flag + ". The other initial values that were tried fail no later.";
            return new Judgement(started.basis.withFirstNote(note), started.verdict);
        }
        String outcome = started.verdict.validity() == Validity.VALID ? "it is linearizable" : "no error was found";
        return unknown("The verdict depends on the initial value, which the history does not record. It is not"
                + " linearizable if it starts empty, but " + outcome + " with " + flag
                + ". Add that flag, or --initial-value nil if it starts empty.");
    }
}
