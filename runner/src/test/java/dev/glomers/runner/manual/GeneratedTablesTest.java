package dev.glomers.runner.manual;

import static dev.glomers.runner.cli.help.Markup.code;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.support.yaml.KeyTable;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.help.Catalog;
import dev.glomers.runner.cli.help.Descriptions;
import dev.glomers.runner.cli.help.FaultEntries;
import dev.glomers.runner.cli.help.KeyEntries;
import dev.glomers.runner.cli.help.Markup;
import dev.glomers.runner.cli.help.OptionEntries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Fills each {@link GeneratedSection} that a page of the manual has, and fails for a marker that it does not know. */
final class GeneratedTablesTest {
    private static final Pattern MARKER = Pattern.compile("<!-- generated: (.*) -->");
    private static final Catalog CATALOG = Catalog.load();

    static List<Arguments> markers() throws IOException {
        List<Arguments> markers = new ArrayList<>();
        try (Stream<Path> files = Files.list(Path.of("../docs"))) {
            for (Path page : files.filter(file -> file.toString().endsWith(".md"))
                    .sorted()
                    .toList()) {
                MARKER.matcher(Files.readString(page))
                        .results()
                        .forEach(marker ->
                                markers.add(Arguments.of(page.getFileName().toString(), marker.group(1))));
            }
        }
        return markers;
    }

    @ParameterizedTest
    @MethodSource("markers")
    void theTableAgreesWithTheCode(String page, String name) throws IOException {
        GeneratedSection.check(
                page, name, markdown(name.equals("overview") ? page : name).replace("](" + page + "#", "](#"));
    }

    private static String markdown(String name) {
        return switch (name) {
            case "checks.md" -> checks();
            case "faults.md" -> faults();
            case "node-protocol.md" -> workloads();
            case "options" -> options();
            case "statuses" -> meanings("status");
            case "outcomes" -> meanings("outcome");
            case "assumptions" -> meanings("assumption");
            case "exit codes" -> exitCodes(ExitCode.meanings());
            default ->
                keys(KeyEntries.tables().stream()
                        .filter(table -> table.name().equals(name))
                        .findFirst()
                        .orElseThrow(() -> new AssertionError("Nothing generates the section " + name)));
        };
    }

    private static String table(Stream<List<String>> rows, String... header) {
        return GeneratedSection.table(List.of(header), rows.toList());
    }

    private static String summary(String qualifiedName) {
        return CATALOG.named(qualifiedName).get(0).summary();
    }

    private static String keys(KeyTable table) {
        Stream<List<String>> rows = table.keys().stream()
                .map(key -> List.of(code(key.name()), key.defaultValue(), Markup.firstSentence(key.description())));
        return table(rows, "key", "default", "meaning");
    }

    private static String options() {
        Stream<List<String>> rows = Stream.of(TestOption.values())
                .filter(option -> !OptionEntries.isInternal(option))
                .map(option -> List.of(
                        code(option.label()),
                        OptionEntries.defaultOf(option),
                        OptionEntries.onMaelstrom(option).replaceFirst("only .*", "partly"),
                        summary("option." + option.label())));
        return table(rows, "option", "default", "in Maelstrom", "meaning");
    }

    private static String checks() {
        Stream<List<String>> rows = CheckDescriptions.names().stream()
                .map(check -> List.of(code(check), summary("check." + check), mainLimit(CheckDescriptions.of(check))));
        return table(rows, "check", "what must hold", "main limit");
    }

    private static String mainLimit(Descriptions check) {
        return check.has("like")
                ? "As for " + code(check.text("like")) + "."
                : Markup.firstSentence(check.text("misses"));
    }

    private static String faults() {
        Stream<List<String>> rows = Stream.of(Fault.values())
                .map(fault -> List.of(
                        code(fault.label()),
                        summary("fault." + fault.label()),
                        code(fault.begins()) + ", " + code(fault.ends()),
                        FaultEntries.onMaelstrom(fault)));
        return table(rows, "fault", "effect", "operations", "on Maelstrom");
    }

    private static String workloads() {
        Descriptions workloads = Descriptions.ofWorkloads();
        Stream<List<String>> rows = Workloads.builtInNames().stream()
                .map(name -> List.of(
                        code(name),
                        summary("workload." + name),
                        Workloads.isOnlyOurs(name) ? "no" : "yes",
                        code(workloads.get(name).text("node"))));
        return table(rows, "workload", "what must hold", "on Maelstrom", "example node");
    }

    private static String meanings(String qualifier) {
        Stream<List<String>> rows = CATALOG.entries().stream()
                .filter(entry -> entry.section().qualifier().equals(qualifier))
                .map(entry -> List.of(code(entry.name()), entry.markdown()));
        return table(rows, qualifier, "meaning");
    }

    private static String exitCodes(Map<String, String> meanings) {
        return table(
                meanings.entrySet().stream().map(each -> List.of(each.getKey(), each.getValue())), "code", "meaning");
    }
}
