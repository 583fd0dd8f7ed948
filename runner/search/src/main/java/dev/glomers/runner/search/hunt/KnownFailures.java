package dev.glomers.runner.search.hunt;

import dev.glomers.bench.explain.Signature;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.input.SavedTests;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.regression.RegressionFile;
import dev.glomers.bench.session.Session;
import dev.glomers.bench.support.yaml.Problem;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.FailureName;
import dev.glomers.runner.archive.HuntFailure;
import dev.glomers.runner.archive.HuntManifest;
import dev.glomers.runner.archive.HuntManifest.KnownFailure;
import dev.glomers.runner.archive.HuntManifest.KnownFailure.Standing;
import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.archive.results.CellResult;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.KnownFailuresReader.KnownEntry;
import dev.glomers.runner.run.CellTask;
import dev.glomers.runner.run.Grading;
import dev.glomers.runner.search.compat.FormerKinds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Matches the failures of a hunt with the entries of {@code known-failures.yaml}. An entry names a signature, a kind of
 * failure, or a test by its seed or scenario. The constructor runs each such test, to learn how it fails today, or that
 * it has been fixed.
 */
public final class KnownFailures {
    private static final int MAX_QUOTED = 5;

    private final List<Accepted> all = new ArrayList<>();
    /** The entries that apply to a cell of the hunt. */
    private final Set<KnownEntry> used = new LinkedHashSet<>();
    /** The entries whose test has shown their failure. */
    private final Set<KnownEntry> reproduced = new HashSet<>();

    private final List<Problem> problems = new ArrayList<>();
    /** The entries that have no test which passes now. */
    private final Set<KnownEntry> notPassed = new HashSet<>();
    /** The entries that name a failure, but whose cell is none of the hunt's. */
    private final List<KnownEntry> ofOtherCells = new ArrayList<>();
    /** The failures that each entry has accepted in this session. */
    private final Map<KnownEntry, Set<String>> met = new ConcurrentHashMap<>();

    /**
     * A failure that an entry accepts in a cell.
     *
     * @param names whether a signature of a test is that of the failure
     * @param faults the failure needs one of these; empty if it is accepted with any faults, and without
     */
    private record Accepted(
            KnownEntry entry, String cell, BiPredicate<TestFailure, Signature> names, List<String> faults) {
        private boolean accepts(TestFailure test, Signature signature) {
            return cell.equals(test.cell()) && test.followsAnyOf(faults) && names.test(test, signature);
        }
    }

    public KnownFailures(List<KnownEntry> entries, List<Cell> cells, Engine engine, String method) {
        for (KnownEntry entry : entries) {
            if (entry.failure().isPresent() && cells.stream().noneMatch(cell -> cell.matches(entry.cell()))) {
                ofOtherCells.add(entry);
            }
            for (Cell cell : cells) {
                if (cell.matches(entry.cell())) {
                    add(entry, cell, engine, method);
                }
            }
        }
    }

    private static boolean namesATest(KnownEntry entry) {
        return entry.seed().isPresent() || entry.scenario().isPresent();
    }

    private void add(KnownEntry entry, Cell cell, Engine engine, String method) {
        if (entry.failure().isPresent()) {
            FailureName name = FailureName.parse(entry.failure().get());
            BiPredicate<TestFailure, Signature> names = entry.signature().isPresent()
                    ? (test, signature) -> signature.matches(name.signature())
                            || FormerKinds.namedOutage(name.signature(), signature.kind())
                    : withItsIsolationAnomalies((test, signature) -> test.hasKind(signature, name.signature()));
            all.add(new Accepted(entry, cell.id(), names, name.faults()));
            used.add(entry);
        }
        // On the wall clock, a test can't be repeated.
        if (namesATest(entry) && CellTask.isVirtual(cell, engine)) {
            try {
                addTest(entry, cell, method);
                used.add(entry);
            } catch (IllegalArgumentException | IOException e) {
                problems.add(entry.unplayable(String.valueOf(e.getMessage())));
            }
        } else {
            notPassed.add(entry);
        }
    }

    /** The clearest anomaly of transactions stands for the weaker ones that come with it. */
    private static BiPredicate<TestFailure, Signature> withItsIsolationAnomalies(
            BiPredicate<TestFailure, Signature> names) {
        return names.or((test, signature) -> {
            Signature clearest = test.signatures().get(0);
            return signature.isIsolationAnomalyLike(clearest) && names.test(test, clearest);
        });
    }

    private void addTest(KnownEntry entry, Cell cell, String method) throws IOException {
        HuntTest test = entry.scenario()
                .map(file -> HuntTest.unvaried(
                        cell, SavedTests.load(file, Path.of("").toAbsolutePath())))
                .orElseGet(() -> HuntTest.of(cell, entry.seed().orElseThrow(), method));
        addTest(entry, cell, method, test, rerun(test));
    }

    private void addTest(KnownEntry entry, Cell cell, String method, HuntTest test, Grading grading)
            throws IOException {
        // Without what its hunt had learned, a seed gives another test, whose pass shows no fix.
        if (!grading.hasPassed()
                || test.learns()
                || test.mayAvoid()
                || entry.seed()
                        .filter(seed -> failsWithOtherMethod(cell, seed, method))
                        .isPresent()) {
            notPassed.add(entry);
        }
        if (!grading.failure().isFailure()) {
            return;
        }
        TestFailure failure = TestFailure.of(test, grading);
        if (entry.signature().isEmpty()) {
            List<Signature> withoutFaults =
                    grading.result().status() == CellStatus.VALID ? failure.signatures() : failuresWithoutFaults(test);
            for (Signature own : writtenFor(entry, failure)) {
                List<String> faults = withoutFaults.contains(own) ? List.of() : failure.faults();
                all.add(new Accepted(
                        entry,
                        cell.id(),
                        withItsIsolationAnomalies((other, signature) -> signature.equals(own)),
                        faults));
            }
        }
        if (accepting(failure).anyMatch(known -> known.entry().equals(entry))) {
            reproduced.add(entry);
        }
    }

    /**
     * The failures of a test that its entry stands for. A regression test names its bug. In another test, a later bug may
     * have added a failure, so only the clearest one counts.
     */
    private static List<Signature> writtenFor(KnownEntry entry, TestFailure test) throws IOException {
        Optional<String> bug = entry.scenario().isPresent()
                ? RegressionFile.read(entry.scenario().get()).map(RegressionFile::bug)
                : Optional.empty();
        Predicate<Signature> isMeant = bug.isPresent()
                ? each -> each.isSameAfterEdits(bug.get()) || test.hasKind(each, bug.get())
                : test.signatures().get(0)::equals;
        return test.signatures().stream().filter(isMeant).toList();
    }

    /** Empty for a test that has no faults to leave out, and for a scenario, whose faults count as needed. */
    private static List<Signature> failuresWithoutFaults(HuntTest test) {
        return test.without(Fault.labels())
                .map(calm -> rerun(calm).failure().signatures())
                .orElse(List.of());
    }

    /**
     * An entry does not say which method has found its seed. A failure with the other one may be another bug, so it is not
     * accepted, but the user must not be told to remove the entry.
     */
    private static boolean failsWithOtherMethod(Cell cell, long seed, String method) {
        HuntTest other = HuntTest.of(cell, seed, method.equals(HuntManifest.SEEDS) ? "swarm" : HuntManifest.SEEDS);
        return !other.isSameTest(HuntTest.of(cell, seed, method)) && other.isFailure(rerun(other));
    }

    private static Grading rerun(HuntTest planned) {
        PreparedTest test = planned.test().onThisMachine();
        return Grading.of(planned.expected().expectations(), CellResult.of(Session.run(test.plan(), test.scenario())));
    }

    public List<Problem> problems() {
        return List.copyOf(problems);
    }

    /** Why one of a test's failures is known; empty if it is new. */
    public Optional<String> reason(TestFailure test, Signature signature) {
        List<KnownEntry> accepting = all.stream()
                .filter(known -> known.accepts(test, signature))
                .map(Accepted::entry)
                .toList();
        accepting.forEach(entry -> met.computeIfAbsent(entry, first -> new ConcurrentSkipListSet<>())
                .add(signature.toString()));
        return accepting.stream().findFirst().map(KnownFailures::reason);
    }

    private Stream<Accepted> accepting(TestFailure test) {
        return all.stream().filter(known -> test.signatures().stream().anyMatch(each -> known.accepts(test, each)));
    }

    /** The faults that the known failures of a test need; all faults if their entries name none. */
    public List<String> faultsOf(TestFailure test) {
        List<String> named =
                accepting(test).flatMap(known -> known.faults().stream()).toList();
        return named.isEmpty() ? Fault.labels() : named;
    }

    /** Whether the entries of today name all failures of a find that an earlier session has accepted. */
    public boolean stillAccepts(HuntFailure find) {
        List<Signature> signatures =
                find.signatures().stream().map(Signature::parse).toList();
        TestFailure test = new TestFailure(find.cell(), find.failure(), signatures, Fault.labels());
        return signatures.stream().allMatch(each -> reason(test, each).isPresent());
    }

    /** Names the entries that may be mistakes, or may hide new bugs. */
    public List<String> warnings(HuntRecord hunt) {
        List<String> warnings = nearMisses(hunt);
        Set<String> needingFaults = new HashSet<>();
        hunt.readTests(test -> {
            if (test.passesWithoutFaults()) {
                needingFaults.add(test.signature());
            }
        });
        for (KnownEntry entry : used) {
            Set<String> accepted = met.getOrDefault(entry, Set.of());
            String written = entry.failure()
                    .map(text -> FailureName.parse(text).signature())
                    .orElse("");
            if (!written.contains("*") && !accepted.stream().allMatch(written::equals)) {
                String examples = accepted.stream().limit(MAX_QUOTED).collect(Collectors.joining("\", \"", "\"", "\""));
                warnings.add(entry.location()
                        + ": this entry lacks a whole signature, so it can also accept a new bug. It has accepted "
                        + examples + ". Write the one that you know as its signature.");
            } else if (namesNoFaults(entry)
                    && accepted.stream().anyMatch(each -> needingFaults.contains(each) && !isLimit(each, hunt))) {
                warnings.add(
                        entry.location()
                                + ": a test with this failure has passed without faults, but the entry also accepts a bug"
                                + " that needs none. If your bug needs a fault, name it at the end of the signature, as in (after kill).");
            }
        }
        return warnings;
    }

    private boolean namesNoFaults(KnownEntry entry) {
        return all.stream()
                .anyMatch(known -> known.entry().equals(entry) && known.faults().isEmpty());
    }

    /** A test without its faults has no limits, so it says nothing about one. */
    private static boolean isLimit(String signature, HuntRecord hunt) {
        return hunt.finds().stream()
                .anyMatch(find ->
                        find.status() == CellStatus.VALID && find.signatures().contains(signature));
    }

    /** Says of each entry that would accept a new failure that its cell matches none of the hunt's, which may be a mistake. */
    private List<String> nearMisses(HuntRecord hunt) {
        List<String> sentences = new ArrayList<>();
        for (KnownEntry entry : ofOtherCells) {
            String name = FailureName.parse(entry.failure().orElseThrow()).signature();
            hunt.news().stream()
                    .filter(find -> name.equals(find.failure())
                            || find.signatures().stream()
                                    .anyMatch(each -> Signature.parse(each).matches(name)))
                    .findFirst()
                    .ifPresent(find ->
                            sentences.add(entry.location() + ": this entry is for the configuration \"" + entry.cell()
                                    + "\", so it does not accept the failure of the configuration " + find.cell()
                                    + ". In a configuration's name, * stands for anything."));
        }
        return sentences;
    }

    private static String reason(KnownEntry entry) {
        return entry.why() + " (since " + entry.since() + ")";
    }

    public List<KnownFailure> standing() {
        return used.stream()
                .map(entry -> new KnownFailure(entry.words(), entry.why(), entry.since(), standing(entry)))
                .toList();
    }

    private Standing standing(KnownEntry entry) {
        if (reproduced.contains(entry) || met.containsKey(entry)) {
            return Standing.FAILS;
        }
        return notPassed.contains(entry) ? Standing.NOT_MET : Standing.PASSES;
    }
}
