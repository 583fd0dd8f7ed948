package dev.glomers.runner.experiment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.input.lookup.WorkloadLoader;
import dev.glomers.bench.support.yaml.Problem;
import dev.glomers.runner.experiment.ExperimentReader.ReadResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Workloads that are written out in the cases of an experiment. */
final class CaseWorkloadTest {
    private static final String SHOP = """
        question: q
        node: /bin/true
        cases:
          - name: orders
            workload:
              requests:
                buy: {http: POST /orders, result: $status}
              check: {unique-ids: {generate: buy}}
          - name: users
            workload:
              requests:
                join: {http: POST /users, result: $status}
              check: {unique-ids: {generate: join}}
        """;

    @TempDir
    private Path directory;

    private ReadResult read(String name, String text) throws IOException {
        return new ExperimentReader(new ExperimentFiles(directory))
                .read(Files.writeString(directory.resolve(name), text));
    }

    private List<Cell> cells(String name, String text) throws IOException {
        ReadResult result = read(name, text);
        return assertInstanceOf(ReadResult.Accepted.class, result, result::toString)
                .experiment()
                .cells();
    }

    private String definition(String workload) {
        return WorkloadLoader.find(workload, directory).definition().orElseThrow();
    }

    @Test
    void eachCaseHasItsOwnWorkloadWhoseDefinitionStandsAlone() throws IOException {
        List<Cell> cells = cells("shop.yaml", SHOP);

        assertEquals(
                List.of("orders", "users"),
                cells.stream().map(cell -> cell.parameters().get("workload")).toList());
        String users = definition(cells.get(1).workload());
        assertTrue(users.contains("/users"), users);
        assertFalse(users.contains("/orders"), users);
        Files.writeString(directory.resolve("users.yaml"), users);
        assertEquals(users, definition("users.yaml"));
    }

    @Test
    void theCasesOfAnotherExperimentKeepTheirWorkloads() throws IOException {
        List<Cell> own = cells("shop.yaml", SHOP);

        List<Cell> taken = cells("class.yaml", "question: q\nnodes: {ann: /bin/true}\ncases: ./shop.yaml\n");

        assertEquals(
                own.stream().map(Cell::workload).toList(),
                taken.stream().map(Cell::workload).toList());
    }

    @Test
    void aMistakeIsReportedOnceAtItsPlaceInTheCase() throws IOException {
        ReadResult result = read("shop.yaml", SHOP.replace("generate: join", "generate: joim"));

        List<Problem> problems =
                assertInstanceOf(ReadResult.Rejected.class, result).problems();
        assertEquals(
                List.of("cases[1].workload.check.unique-ids.generate"),
                problems.stream().map(Problem::key).toList());
    }
}
