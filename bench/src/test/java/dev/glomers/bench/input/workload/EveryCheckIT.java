package dev.glomers.bench.input.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.glomers.bench.check.LibraryChecker;
import dev.glomers.bench.check.ObjectModel;
import dev.glomers.bench.check.standin.Defect;
import dev.glomers.bench.check.standin.Response;
import dev.glomers.bench.check.standin.StandIn;
import dev.glomers.bench.input.lookup.WorkloadLoader;
import dev.glomers.bench.input.workload.CheckTable.Row;
import dev.glomers.bench.input.workload.CheckTable.Values;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.Readiness;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.simulation.Outcome;
import dev.glomers.bench.simulation.Simulation;
import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.NamedWorkload;
import dev.glomers.bench.workload.WorkloadOptions;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs every check against a correct service and three broken ones, with values of each JSON type. The requests take
 * the whole way from a workload's YAML through JSON messages, and writes are answered with a version number.
 */
final class EveryCheckIT {
    private static final int CLIENTS = 3;

    @TempDir
    private Path folder = Path.of("");

    static List<Row> rows() {
        return CheckTable.ROWS;
    }

    /** The long tests try every type. The others try the first type of each row, and objects. */
    private static List<Values> valuesToTry(Row row) {
        boolean isLong = Boolean.getBoolean("glomers.long");
        return row.values().stream()
                .filter(type -> isLong || type == row.values().get(0) || type == Values.OBJECTS)
                .toList();
    }

    private NamedWorkload workload(Row row, Values values) throws IOException {
        Path file = Files.writeString(folder.resolve("workload.yaml"), row.yaml(values));
        return WorkloadLoader.find(file.toString(), Path.of(""));
    }

    /** The self-test would take longer than the test itself, so only {@link #warns} runs it. */
    private static Simulation withoutSelfTest(NamedWorkload workload, StandIn service) {
        NamedWorkload silent = new NamedWorkload(
                workload.name(),
                workload.flag(),
                workload.definition(),
                workload.source(),
                options -> List.of(),
                workload.servers(),
                workload.clientProgram(),
                Optional.empty(),
                Optional.empty());
        Launch launch = new Launch.InThisJvm(List.of(), () -> new StandInNode(service));
        Role role = Role.serving(Role.DEFAULT_NAME, 1, launch, Readiness.of(silent));
        return Simulation.of(TestPlan.builder(silent).roles(List.of(role)).build());
    }

    private static Verdict verdict(NamedWorkload workload, StandIn service) {
        return verdict(withoutSelfTest(workload, service));
    }

    private static Verdict strictVerdict(NamedWorkload workload, StandIn service) {
        return verdict(withoutSelfTest(workload, service).strict());
    }

    private static Verdict verdict(Simulation simulation) {
        Outcome outcome = simulation
                .clients(CLIENTS)
                .rate(20)
                .timeLimit(Duration.ofSeconds(4))
                .seed(1)
                .run();
        return assertInstanceOf(Outcome.Judged.class, outcome).verdict();
    }

    private static boolean warns(NamedWorkload workload) {
        WorkloadOptions options = WorkloadOptions.defaults(List.of("n0", "n1", "n2"), new Seed(1));
        return !workload.selfTest().apply(options).isEmpty();
    }

    private static String shown(Verdict verdict) {
        return verdict.validity() + " " + Edn.excerpt(verdict.results().get(Keyword.of("workload")), 400);
    }

    @ParameterizedTest
    @MethodSource("rows")
    void aCorrectServicePassesAndNoBrokenOnePassesSilently(Row row) throws IOException {
        List<String> wrong = new ArrayList<>();
        for (Values values : valuesToTry(row)) {
            NamedWorkload workload = workload(row, values);
            Verdict correct = verdict(workload, row.correct().get());
            // A check that needs distinct values, or a cas that matches, must say so and not blame the service.
            boolean mayBeUnknown = !values.areDistinct() && (row.needsDistinctValues() || row.hasRole("cas"));
            if (correct.validity() != Validity.VALID && !(mayBeUnknown && correct.validity() == Validity.UNKNOWN)) {
                wrong.add(values + ": the correct service is " + shown(correct));
            }
            if (verdict(workload, call -> Response.REFUSED).validity() == Validity.VALID) {
                wrong.add(values + ": the service that refuses everything passes");
            }
            boolean isWarned = warns(workload);
            for (Defect defect : Defect.values()) {
                boolean passes = verdict(workload, row.broken().apply(defect)).validity() == Validity.VALID;
                boolean isAllowed = row.allowed().contains(defect);
                // Among a few values that repeat, an old value is often the same as the current one.
                boolean isExcused = !values.areDistinct() && (isWarned || defect == Defect.STALE);
                if (passes && !isAllowed && !isExcused) {
                    wrong.add(values + ": the service with the defect " + defect + " passes");
                }
                if (!passes && isAllowed && values.areDistinct()) {
                    wrong.add(values + ": the check detects " + defect + ", although the table says that it can't");
                }
            }
            boolean mustWarn = row.isAboutData() && !row.allowed().isEmpty();
            if (values.areDistinct() && isWarned != mustWarn) {
                wrong.add(values + ": the self-test " + (isWarned ? "warns" : "does not warn"));
            }
        }
        assertEquals("", String.join("\n", wrong));
    }

    @ParameterizedTest
    @MethodSource("rows")
    void withStrictACorrectServiceStillPassesAndOneThatForgetsStillDoesNot(Row row) throws IOException {
        NamedWorkload workload = workload(row, row.values().get(0));
        Verdict correct = strictVerdict(workload, row.correct().get());
        assertEquals(Validity.VALID, correct.validity(), () -> shown(correct));
        assertNotEquals(
                Validity.VALID,
                strictVerdict(workload, row.broken().apply(Defect.FORGETS)).validity());
    }

    static Stream<Row> rowsOfSetFull() {
        return rows().stream()
                .filter(row -> List.of("set-full", "g-set", "broadcast").contains(row.check()));
    }

    @ParameterizedTest
    @MethodSource("rowsOfSetFull")
    void onlyStrictRejectsInventedAndRepeatedElements(Row row) throws IOException {
        NamedWorkload workload = workload(row, Values.INTEGERS);
        for (UnaryOperator<List<?>> added : List.<UnaryOperator<List<?>>>of(all -> List.of(-1L), all -> all)) {
            Simulation lenient =
                    withoutSelfTest(workload, readingMore(row, added)).strict(false);
            assertEquals(Validity.VALID, verdict(lenient).validity());
            // Maelstrom's workloads let a read repeat a value.
            boolean isAllowed = added.apply(List.of()).isEmpty() && !row.check().equals("set-full");
            assertEquals(
                    isAllowed ? Validity.VALID : Validity.INVALID,
                    strictVerdict(workload, readingMore(row, added)).validity());
        }
    }

    private static StandIn readingMore(Row row, UnaryOperator<List<?>> added) {
        StandIn correct = row.correct().get();
        return call -> {
            Response response = correct.handle(call);
            return call.role().equals("read") && response.result() instanceof List<?> elements
                    ? Response.of(Stream.concat(elements.stream(), added.apply(elements).stream())
                            .toList())
                    : response;
        };
    }

    @Test
    void theTableHasEveryCheckAndEveryModel() {
        Set<String> missing = new TreeSet<>(LibraryChecker.labels());
        missing.addAll(Workloads.names());
        Arrays.stream(ObjectModel.values())
                .map(model -> "model " + model.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                .forEach(missing::add);
        CheckTable.ROWS.stream()
                .flatMap(row -> Stream.of(row.check(), "model " + row.options().get("model")))
                .forEach(missing::remove);

        // The requests of kafka depend on each client's earlier polls, which YAML can't describe.
        assertEquals(Set.of("kafka"), missing);
    }
}
