package dev.glomers.runner.manual;

import static dev.glomers.runner.manual.GeneratedSection.code;
import static dev.glomers.runner.manual.GeneratedSection.paragraph;
import static dev.glomers.runner.manual.GeneratedSection.table;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.check.CheckDefinition;
import dev.glomers.bench.check.CheckerOption;
import dev.glomers.bench.check.LibraryChecker;
import dev.glomers.bench.check.ObjectModel;
import dev.glomers.bench.input.workload.WorkloadLoader;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.session.Session;
import dev.glomers.bench.workload.NamedWorkload;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.checkers.elle.ElleOptions.Assumption;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Generates docs/checks.md from the lists of checks and from checks.yaml, and runs the page's examples. */
final class ChecksPageIT {
    private static final String PAGE = "checks.md";

    static List<String> checks() {
        return CheckDescriptions.names();
    }

    @Test
    void theOverviewHasARowForEachCheck() throws IOException {
        CheckDescriptions.ALL.get("checks").ofExactly(checks());
        List<List<String>> rows = new ArrayList<>();
        for (String check : checks()) {
            rows.add(List.of(Prose.link("", check), CheckDescriptions.of(check).sentences("summary")));
        }
        GeneratedSection.check(PAGE, "overview", table(List.of("check", "what must hold"), rows));
    }

    @Test
    void eachCheckHasASection() throws IOException {
        CheckDescriptions.ALL
                .get("options")
                .ofExactly(LibraryChecker.allOptions().stream()
                        .map(CheckerOption::label)
                        .toList());
        GeneratedSection.check(PAGE, "checks", sections(LibraryChecker.labels()));
        GeneratedSection.check(PAGE, "checks of Maelstrom", sections(Workloads.names()));
    }

    private static String sections(List<String> checks) {
        StringBuilder markdown = new StringBuilder();
        for (String check : checks) {
            Descriptions described = CheckDescriptions.of(check);
            markdown.append("### " + check + "\n\n");
            if (described.has("like")) {
                markdown.append(reference(check, described));
            } else {
                markdown.append(description(check, described))
                        .append(options(check))
                        .append(Prose.block(
                                "yaml", "# Example node: " + described.text("node") + "\n" + example(check)));
            }
        }
        return markdown.toString();
    }

    private static String reference(String check, Descriptions described) {
        return paragraph("This check works like " + Prose.link("", described.text("like")) + ". "
                + described.sentences("guarantee") + " Roles: " + roles(check));
    }

    private static String description(String check, Descriptions described) {
        List<String> topics = List.of(
                "**Roles:** " + (described.has("roles") ? described.sentences("roles") : roles(check)),
                "**Values:** " + described.sentences("values"),
                "**Evidence:** " + described.sentences("evidence"),
                "**Limits:** " + described.sentences("misses"));
        return paragraph(described.sentences("guarantee"))
                + (described.has("details") ? described.paragraphs("details") : "")
                + Prose.bullets(topics);
    }

    private static String roles(String check) {
        List<String> roles = CheckDefinition.named(check).orElseThrow().roles(Map.of());
        if (roles.isEmpty()) {
            return "None. The check examines every request.";
        }
        return Prose.series(Prose.codeSpans(roles), "and") + ".";
    }

    private static String options(String check) {
        List<List<String>> rows = new ArrayList<>();
        for (CheckerOption option : CheckDefinition.named(check).orElseThrow().options()) {
            Descriptions described = CheckDescriptions.ALL.get("options").get(option.label());
            String meaning = described.has("in") ? described.get("in").sentences(check) : described.sentences("text");
            rows.add(List.of(code(option.label()), described.text("type"), described.text("default"), meaning));
        }
        return rows.isEmpty() ? "" : table(List.of("option", "type", "default", "meaning"), rows);
    }

    private static String example(String check) {
        return "workload:\n" + CheckDescriptions.of(check).text("example").indent(2);
    }

    /** A valid verdict shows that the reader accepts the example, and that the example has the evidence it needs. */
    @ParameterizedTest
    @MethodSource("checks")
    void theExampleOfEachCheckPassesWithItsExampleNode(String check) {
        assertTrue(example(check).matches("(?s).*\n  check: \\{?" + check + "[:\n].*"), example(check));
        NamedWorkload workload = WorkloadLoader.ofText(check, check + ".yaml", example(check), Path.of(""));
        Map<TestOption, String> options = Map.of(TestOption.RATE, "20", TestOption.TIME_LIMIT, "5");
        String node = CheckDescriptions.of(check).text("node");

        ExampleNodes.assertValid(Session.run(ExampleNodes.plan(workload, node, 1, 3, options), Optional.empty()));
    }

    @Test
    void eachModelOfAnObjectHasARow() throws IOException {
        List<String> models = labels(ObjectModel.values());
        Descriptions described = CheckDescriptions.ALL.get("models").ofExactly(models);
        List<List<String>> rows = new ArrayList<>();
        for (String model : models) {
            List<String> ops = LibraryChecker.LINEARIZABLE.definition().roles(Map.of(CheckerOption.MODEL, model));
            rows.add(List.of(code(model), String.join(", ", Prose.codeSpans(ops)), described.sentences(model)));
        }
        GeneratedSection.check(PAGE, "models", table(List.of("model", "ops", "behaviour"), rows));
    }

    @Test
    void eachAssumptionHasARow() throws IOException {
        List<String> assumptions = labels(Assumption.values());
        Descriptions described = CheckDescriptions.ALL.get("assumptions").ofExactly(assumptions);
        List<List<String>> rows = new ArrayList<>();
        for (String assumption : assumptions) {
            rows.add(List.of(code(assumption), described.sentences(assumption)));
        }
        GeneratedSection.check(PAGE, "assumptions", table(List.of("assumption", "meaning"), rows));
    }

    private static List<String> labels(Enum<?>[] constants) {
        return Arrays.stream(constants)
                .map(constant -> constant.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                .toList();
    }
}
