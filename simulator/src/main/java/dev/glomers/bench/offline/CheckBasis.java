package dev.glomers.bench.offline;

import dev.glomers.bench.check.CheckOptions;
import dev.glomers.bench.check.CheckSettings;
import dev.glomers.bench.check.CheckTrait;
import dev.glomers.bench.check.CheckerOption;
import dev.glomers.bench.check.Checkers;
import dev.glomers.bench.check.CompletionsOnly;
import dev.glomers.bench.check.LibraryChecker;
import dev.glomers.bench.check.StoredHistory;
import dev.glomers.bench.check.StoredOptions;
import dev.glomers.bench.input.lookup.WorkloadLoader;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.workload.WorkloadOptions;
import dev.glomers.checkers.Checker;
import dev.glomers.checkers.IndependentChecker;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.text.Warning;
import dev.glomers.checkers.text.Warning.Kind;
import dev.glomers.checkers.warning.CheckerWarnings;
import dev.glomers.checkers.warning.ErrorReplies;
import dev.glomers.checkers.warning.HistoryWarnings;
import dev.glomers.checkers.warning.UncheckedAnomalies;
import dev.glomers.checkers.warning.UnsentValues;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Which checker judges a history, and with which options. They come from the request, from the store, or from a guess.
 *
 * @param kind {@code workload} or {@code checker}
 * @param name one of {@link Checkers#workloads} or {@link LibraryChecker#labels}
 * @param core the part of the checker that judges the workload, without the counts of ops
 * @param history in the form that the checker expects
 * @param values the options of a {@link LibraryChecker}, including those that were assumed
 * @param options those that all checkers have
 * @param isGuessed whether only the names of the ops say that this is the right workload or checker
 * @param lines describe the options that are not from flags, and where they come from
 */
record CheckBasis(
        String kind,
        String name,
        Checker checker,
        Checker core,
        StoredHistory history,
        Map<CheckerOption, String> values,
        CheckOptions options,
        boolean isGuessed,
        List<String> lines) {
    private static final String WORKLOAD = "workload";

    /** @throws InvalidCheckException if nothing tells who judges the history, or an option is missing */
    static CheckBasis of(CheckRequest request, StoredHistory read) {
        StoredHistory found = request.applied(read);
        List<String> lines = new ArrayList<>();
        LibraryChecker chosen = request.checker();
        if (chosen != null) {
            return ofLibrary(chosen, false, request, found, lines);
        }
        Optional<String> known =
                Optional.ofNullable(request.workload()).or(() -> found.asked().map(StoredOptions::workload));
        if (known.isPresent()) {
            return ofWorkload(known.get(), false, request, found, lines);
        }
        Optional<String> guessed = found.guessedWorkload();
        Optional<String> refuted = guessed.filter("lin-kv"::equals).flatMap(registers -> found.refutedRegisters());
        if (refuted.isPresent()) {
            throw new InvalidCheckException(
                    found.name() + ": expected the ops of registers, " + refuted.get() + ", else -w lin-kv");
        }
        List<LibraryChecker> fitting = fitting(found, guessed);
        if (fitting.size() == 1) {
            lines.add("Guessed from the ops: --checker " + fitting.get(0).label() + ".");
            return ofLibrary(fitting.get(0), true, request, found, lines);
        }
        String workload =
                guessed.orElseThrow(() -> new InvalidCheckException(found.name() + ": " + undecided(found, fitting)));
        lines.add("Guessed from the ops: --workload " + workload + ".");
        return ofWorkload(workload, true, request, found, lines);
    }

    /** Whether to judge each key by itself. Adds a line if only the ops say so. */
    private static boolean isIndependent(CheckRequest request, StoredHistory found, List<String> lines) {
        if (request.own().containsKey(CheckerOption.INDEPENDENT)) {
            return true;
        }
        boolean isKeyed = IndependentChecker.isKeyed(found.history());
        lines.addAll(isKeyed ? List.of("Assumed from values of the form [key value]: --independent.") : List.of());
        return isKeyed;
    }

    /**
     * The workload's checker ignores all reads of a counter but the final ones, so it can't judge one without these
     * marks.
     */
    private static List<LibraryChecker> fitting(StoredHistory found, Optional<String> guessed) {
        if (guessed.isEmpty()) {
            return LibraryChecker.fitting(found.history());
        }
        boolean isUnmarkedCounter = guessed.get().equals("g-counter")
                && found.history().clientOps().noneMatch(op -> op.isMarked(Keyword.of("final?")));
        return isUnmarkedCounter ? List.of(LibraryChecker.COUNTER) : List.of();
    }

    private static String undecided(StoredHistory found, List<LibraryChecker> fitting) {
        if (fitting.isEmpty()) {
            return "expected ops that identify the workload, found none; name it with -w: "
                    + String.join(", ", Checkers.workloads()) + "; or a checker with --checker: "
                    + String.join(", ", LibraryChecker.labels());
        }
        String functions =
                found.history().clientOps().map(Op::f).distinct().sorted().collect(Collectors.joining(", "));
        return "expected a --checker, since several judge " + functions + "; choose one:"
                + fitting.stream()
                        .map(each -> "\n    --checker " + each.label() + ": "
                                + each.definition().claim())
                        .collect(Collectors.joining());
    }

    private static CheckBasis ofLibrary(
            LibraryChecker checker, boolean isGuessed, CheckRequest request, StoredHistory found, List<String> lines) {
        Map<CheckerOption, String> values = new LinkedHashMap<>();
        values.putAll(request.own());
        List<String> assumed = new ArrayList<>();
        boolean isIndependent =
                !checker.definition().has(CheckTrait.KNOWS_KEYS) && isIndependent(request, found, lines);
        if (isIndependent) {
            values.put(CheckerOption.INDEPENDENT, "true");
        }
        checker.definition().assumed(found.values()).forEach((option, value) -> {
            // The accounts of a bank, for example, can differ between keys.
            if ((!isIndependent || option.equals(CheckerOption.MODEL)) && values.putIfAbsent(option, value) == null) {
                assumed.add("--" + option.label() + " " + value);
            }
        });
        if (checker.has(CheckerOption.MODEL) && !values.containsKey(CheckerOption.MODEL)) {
            throw new InvalidCheckException(found.name() + ": expected the ops of one object, found others; name it"
                    + " with --model: " + CheckerOption.MODEL.expected());
        }
        if (!assumed.isEmpty()) {
            lines.add("Assumed from the ops: " + String.join(", ", assumed) + ".");
        }
        CheckOptions options = request.over(defaults(found));
        if (checker.definition().has(CheckTrait.USES_CONSISTENCY_MODELS)
                && request.lacks(TestOption.CONSISTENCY_MODELS)) {
            lines.add("Assumed: --consistency-models " + String.join(",", options.consistencyModels()) + ".");
        }
        Checker core = checker.definition().checker(new CheckSettings(values, options));
        Checker whole = found.history().hasOnlyCompletions()
                ? CompletionsOnly.checker(checker.label(), core, options, values)
                : core;
        return new CheckBasis("checker", checker.label(), whole, core, found, values, options, isGuessed, lines);
    }

    private static CheckOptions defaults(StoredHistory found) {
        return found.history().hasOnlyCompletions()
                ? CheckOptions.DEFAULT.withConsistencyModels(CompletionsOnly.DEFAULT_MODEL)
                : CheckOptions.DEFAULT;
    }

    private static CheckBasis ofWorkload(
            String workload, boolean isGuessed, CheckRequest request, StoredHistory found, List<String> lines) {
        Optional<StoredOptions> storedOptions = found.asked();
        CheckOptions options =
                request.over(storedOptions.map(StoredOptions::options).orElse(defaults(found)));
        List<String> taken = new ArrayList<>();
        if (storedOptions.isPresent() && request.workload() == null) {
            taken.add("--workload " + workload);
        }
        if (workload.startsWith("txn-") && request.lacks(TestOption.CONSISTENCY_MODELS)) {
            taken.add("--consistency-models " + String.join(",", options.consistencyModels()));
        }
        if (request.lacks(TestOption.AVAILABILITY)) {
            taken.add(storedOptions
                    .flatMap(StoredOptions::availability)
                    .map(text -> "--availability " + text)
                    .orElse("no --availability"));
        }
        if (!taken.isEmpty()) {
            String source = storedOptions
                    .map(stored -> "From " + stored.file())
                    .orElse("Assumed, as no jepsen.log or test.jepsen beside it says more");
            lines.add(source + ": " + String.join(", ", taken) + ".");
        }
        boolean knowsKeys = workload.equals("lin-kv") || !Checkers.workloads().contains(workload);
        Checker checker = !knowsKeys && isIndependent(request, found, lines)
                ? Checkers.ofKeys(workload, options)
                : WorkloadLoader.checker(workload, options);
        if (found.history().hasOnlyCompletions()) {
            checker = CompletionsOnly.checker(workload, checker, options, Map.of());
        }
        Checker core = WorkloadLoader.find(workload, Path.of(""))
                .create(WorkloadOptions.forChecker(options.consistencyModels(), options.strict()))
                .checker();
        return new CheckBasis(
                WORKLOAD, workload, checker, core, found.forWorkload(workload), Map.of(), options, isGuessed, lines);
    }

    /** Empty if a workload's checker judges the history. */
    Optional<LibraryChecker> library() {
        return kind.equals(WORKLOAD) ? Optional.empty() : LibraryChecker.of(name);
    }

    /** The flag that names the workload or the checker. */
    String flag() {
        return "--" + kind + " " + name;
    }

    CheckBasis withFirstNote(String note) {
        List<String> more = new ArrayList<>(List.of(note));
        more.addAll(lines);
        return new CheckBasis(kind, name, checker, core, history, values, options, isGuessed, more);
    }

    /** All that was assumed about the history and the options, in sentences. */
    List<String> notes() {
        List<String> notes = new ArrayList<>(lines);
        history.assumptions().forEach(line -> notes.add("Assumed: " + line + "."));
        if (history.history().hasOnlyCompletions()) {
            notes.add("The history has only completions, so it does not show which ops were concurrent.");
        }
        return notes;
    }

    /** The warnings that no later op could undo. */
    List<Warning> violations() {
        return kind.equals(WORKLOAD) ? HistoryWarnings.onMalformedResponses(history.history()) : List.of();
    }

    /** What a whole history shows beside its verdict. */
    List<Warning> warnings() {
        List<Warning> warnings = new ArrayList<>(CheckerWarnings.of(core, options.consistencyModels()));
        Optional<StoredOptions> storedOptions = history.asked().filter(test -> test.concurrency() > 0);
        List<String> nodes = storedOptions.map(StoredOptions::clientNodes).orElse(List.of());
        int clients = storedOptions.map(StoredOptions::concurrency).orElse(1);
        History ops = history.history();
        warnings.addAll(HistoryWarnings.onSilence(ops, nodes, clients));
        warnings.addAll(violations());
        // Fixes are for those who write nodes. Only a store shows that the history is that of such a node.
        boolean isOfNodes = history.asked().isPresent();
        if (kind.equals(WORKLOAD)) {
            if (Checkers.workloads().contains(name)) {
                ErrorReplies.of(ops, false).forEach(text -> warnings.add(new Warning(Kind.FAILED_REQUESTS, text)));
            }
            (isOfNodes ? UnsentValues.remark(ops) : UnsentValues.withoutFix(ops))
                    .ifPresent(text -> warnings.add(new Warning(Kind.UNCHECKED_ANOMALY, text)));
            Checkers.nothingJudged(name, ops).ifPresent(text -> warnings.add(new Warning(Kind.FEW_RESULTS, text)));
        }
        HistoryWarnings.onFewResults(ops).ifPresent(warnings::add);
        // The checkers of Maelstrom's other workloads get the ops of one key at a time.
        boolean seesKeys = name.equals("lin-kv") || !Checkers.workloads().contains(name);
        History seen = seesKeys ? ops : history.values();
        CheckerWarnings.onFinalReads(seen, core).ifPresent(warnings::add);
        UncheckedAnomalies unchecked = new UncheckedAnomalies(seen, core);
        (isOfNodes ? unchecked.withFixes() : unchecked.withoutFixes())
                .forEach(text -> warnings.add(new Warning(Kind.UNCHECKED_ANOMALY, text)));
        return warnings;
    }
}
