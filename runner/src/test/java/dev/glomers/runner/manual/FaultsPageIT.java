package dev.glomers.runner.manual;

import static dev.glomers.runner.manual.GeneratedSection.code;
import static dev.glomers.runner.manual.GeneratedSection.paragraph;
import static dev.glomers.runner.manual.GeneratedSection.table;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.input.workload.WorkloadLoader;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultDefinition;
import dev.glomers.bench.nemesis.FaultTrait;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.session.Session;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.Op;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Generates docs/faults.md from {@link Fault} and its faults.yaml, and runs the page's scenarios. */
final class FaultsPageIT {
    private static final String PAGE = "faults.md";
    private static final Descriptions FAULTS = Descriptions.beside(Fault.class, "faults.yaml");

    @Test
    void theOverviewHasARowForEachFault() throws IOException {
        FAULTS.ofExactly(Fault.labels());
        List<List<String>> rows = new ArrayList<>();
        for (Fault fault : Fault.values()) {
            rows.add(List.of(
                    Prose.link("", fault.label()),
                    FAULTS.get(fault.label()).sentences("summary"),
                    code(fault.begins()) + ", " + code(fault.ends()),
                    onMaelstrom(fault)));
        }
        GeneratedSection.check(PAGE, "overview", table(List.of("fault", "effect", "ops", "on Maelstrom"), rows));
    }

    private static String onMaelstrom(Fault fault) {
        if (fault == Fault.PARTITION) {
            return "yes";
        }
        return Fault.labelsOfMaelstrom().contains(fault.label()) ? "with our patch" : "no";
    }

    @Test
    void eachFaultHasASection() throws IOException {
        StringBuilder sections = new StringBuilder();
        for (Fault fault : Fault.values()) {
            Descriptions described = FAULTS.get(fault.label());
            sections.append("### " + fault.label() + "\n\n")
                    .append(described.paragraphs("text"))
                    .append(
                            fault.has(FaultTrait.NEEDS_MACHINE)
                                    ? paragraph("Processes have this fault only in virtual time.")
                                    : "")
                    .append(Prose.block("txt", described.text("scenario")));
        }
        GeneratedSection.check(PAGE, "faults", sections.toString());
    }

    /** Returns the targets or shapes of a fault. A form that is a tuple has one as its first element. */
    private static List<String> targets(Fault fault) {
        return FaultDefinition.of(fault).forms().stream()
                .map(form -> Edn.read(form) instanceof List<?> tuple ? Edn.write(tuple.get(0)) : form)
                .toList();
    }

    @ParameterizedTest
    @EnumSource
    void eachTargetAndShapeHasARow(Fault fault) throws IOException {
        String page = Files.readString(Path.of("../docs").resolve(PAGE));
        String targets = page.substring(page.indexOf("\n## Targets\n"), page.indexOf("<!-- generated: faults -->"));
        String rows = fault.has(FaultTrait.PARTITIONS)
                ? targets.substring(targets.indexOf("### Shapes of partitions"))
                : targets;
        for (String target : targets(fault)) {
            assertTrue(rows.contains("\n| `" + target + "` |"), "The section Targets needs a row for " + target);
        }
    }

    @ParameterizedTest
    @EnumSource
    void theScenarioOfEachFaultBeginsAndEndsThatFault(Fault fault) {
        Scenario scenario =
                Scenario.read(fault.label(), FAULTS.get(fault.label()).text("scenario"));
        TestPlan plan = ExampleNodes.plan(WorkloadLoader.find("leader", Path.of("")), "leader", 3, 3, Map.of());

        List<String> ops = Session.run(plan, Optional.of(scenario)).historyOrEmpty().nemesisOps().stream()
                .map(Op::f)
                .distinct()
                .toList();

        assertEquals(List.of(fault.begins(), fault.ends()), ops);
    }
}
