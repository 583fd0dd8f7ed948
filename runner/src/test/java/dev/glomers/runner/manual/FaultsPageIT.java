package dev.glomers.runner.manual;

import static dev.glomers.runner.manual.GeneratedSection.code;
import static dev.glomers.runner.manual.GeneratedSection.paragraph;
import static dev.glomers.runner.manual.GeneratedSection.table;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.input.workload.WorkloadLoader;
import dev.glomers.bench.nemesis.Fault;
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
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Generates docs/reference/faults.md from {@link Fault} and its faults.yaml, and runs the page's scenarios. */
final class FaultsPageIT {
    private static final String PAGE = "reference/faults.md";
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
            return "0.2.4 and main";
        }
        return Fault.labelsOfMaelstrom().contains(fault.label()) ? "only main" : "no";
    }

    @Test
    void eachFaultHasASection() throws IOException {
        StringBuilder sections = new StringBuilder();
        for (Fault fault : Fault.values()) {
            Descriptions described = FAULTS.get(fault.label());
            sections.append("### " + fault.label() + "\n\n")
                    .append(described.paragraphs("text"))
                    .append(table(
                            List.of("kind of node", "effect"),
                            List.of(
                                    List.of("Maelstrom node", described.sentences("messages")),
                                    List.of("service or server", described.sentences("sockets")),
                                    List.of("Java protocol", described.sentences("java")))))
                    .append(paragraph(ops(fault)))
                    .append(Prose.block("txt", described.text("scenario")));
        }
        GeneratedSection.check(PAGE, "faults", sections.toString());
    }

    private static String ops(Fault fault) {
        List<Set<String>> parts = valueParts(fault);
        String value = parts.size() == 1 ? choice(parts.get(0)) : pair(parts);
        String limit = fault.has(FaultTrait.NEEDS_MACHINE)
                ? " Nodes that are processes have this fault only in virtual time."
                : "";
        return "The op " + code(fault.begins()) + " begins the fault, and " + code(fault.ends()) + " ends it. The value"
                + " of " + code(fault.begins()) + " is " + value + "." + limit + " A scenario can name the nodes:";
    }

    private static String pair(List<Set<String>> parts) {
        return "a pair. Its first element is " + choice(parts.get(0)) + ", and its second is " + choice(parts.get(1));
    }

    private static String choice(Set<String> values) {
        boolean isAnyTarget = values.equals(Set.copyOf(Fault.KILL.definition().forms()));
        return isAnyTarget ? "any [target](#targets)" : Prose.series(Prose.codeSpans(values), "or");
    }

    /** Returns the forms of a fault as one set, or as a set for each element if the forms are pairs. */
    private static List<Set<String>> valueParts(Fault fault) {
        Set<String> firsts = new LinkedHashSet<>();
        Set<String> seconds = new LinkedHashSet<>();
        for (String form : fault.definition().forms()) {
            if (Edn.read(form) instanceof List<?> pair) {
                firsts.add(Edn.write(pair.get(0)));
                seconds.add(Edn.write(pair.get(1)));
            } else {
                firsts.add(form);
            }
        }
        return seconds.isEmpty() ? List.of(firsts) : List.of(firsts, seconds);
    }

    @ParameterizedTest
    @EnumSource
    void eachTargetAndShapeHasARow(Fault fault) throws IOException {
        String page = Files.readString(Path.of("../docs").resolve(PAGE));
        String targets = page.substring(page.indexOf("\n## Targets\n"), page.indexOf("<!-- generated: faults -->"));
        String rows = fault.has(FaultTrait.PARTITIONS)
                ? targets.substring(targets.indexOf("### Shapes of partitions"))
                : targets;
        for (String target : valueParts(fault).get(0)) {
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
