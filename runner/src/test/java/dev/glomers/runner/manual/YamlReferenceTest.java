package dev.glomers.runner.manual;

import static dev.glomers.runner.manual.GeneratedSection.code;
import static dev.glomers.runner.manual.GeneratedSection.described;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.glomers.bench.client.WorkloadKeys;
import dev.glomers.bench.input.compose.ComposeSystem;
import dev.glomers.bench.input.system.ServiceKeys;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.plan.OptionDomain;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.support.yaml.Key;
import dev.glomers.bench.support.yaml.KeyTable;
import dev.glomers.runner.experiment.ExperimentKeys;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Generates the manual's tables of the keys of experiments and workloads, and of the test options. */
final class YamlReferenceTest {
    @Test
    void theExperimentPageHasEveryKey() throws IOException {
        for (KeyTable table : ExperimentKeys.all()) {
            String page = List.of("init", "coverage").contains(table.name())
                    ? "init.md"
                    : "experiment-file.md";
            GeneratedSection.check(page, table.name(), markdown(table));
        }
    }

    @Test
    void theServicesPageHasEveryKey() throws IOException {
        for (KeyTable table : ServiceKeys.all()) {
            GeneratedSection.check("experiment-file.md", table.name(), markdown(table));
        }
    }

    @Test
    void theComposePageHasEveryKey() throws IOException {
        GeneratedSection.check("experiment-file.md", ComposeSystem.KEY, markdown(ComposeSystem.KEYS));
    }

    @Test
    void thePagesOfWorkloadsAndDatabasesHaveEveryKey() throws IOException {
        for (KeyTable table : WorkloadKeys.all()) {
            if (List.of("sql-request", "redis-request", "database").contains(table.name())) {
                String markdown = markdown(table, "in an [HTTP request](workload.md#http-requests)");
                GeneratedSection.check("workload-file.md", table.name(), markdown);
            } else {
                GeneratedSection.check("workload-file.md", table.name(), markdown(table));
            }
        }
    }

    @Test
    void everyKeyHasATypeASchemaADefaultAnExampleAndADescription() {
        for (KeyTable table : YamlSchemas.tables()) {
            for (Key key : table.keys()) {
                String entry = "The key " + key.name() + " of [" + table.name() + "] in keys.txt";
                Map.of(
                                "type",
                                key.type(),
                                "schema",
                                key.schema(),
                                "default",
                                key.defaultValue(),
                                "example",
                                key.example())
                        .forEach((attribute, text) -> assertFalse(text.isBlank(), entry + " has no " + attribute));
                var unused = described(entry, key.description());
            }
        }
    }

    @Test
    void theOptionsPageHasEveryOption() throws IOException {
        List<List<String>> rows = new ArrayList<>();
        for (TestOption option : TestOption.values()) {
            String description = described("The option " + option.label(), option.help())
                    .replaceAll("docs/reference/([\\w-]+\\.md)", "[$1]($1)");
            String byDefault = option.defaultValue().isEmpty() ? "not set" : code(option.defaultValue());
            rows.add(List.of(code(option.label()), values(option), byDefault, inMaelstrom(option), description));
        }
        List<String> header = List.of("option", "values", "default", "in Maelstrom", "description");
        GeneratedSection.check("experiment-file.md", "options", GeneratedSection.table(header, rows));
    }

    private static String markdown(KeyTable table) {
        return markdown(table, "above");
    }

    /** A table of the keys that are described here, and a sentence that lists those that are described elsewhere. */
    private static String markdown(KeyTable table, String elsewhere) {
        List<List<String>> rows = new ArrayList<>();
        List<String> shared = new ArrayList<>();
        for (Key key : table.keys()) {
            if (key.table().equals(table.name())) {
                String description = key.description() + "<br>Example: " + code(key.example());
                rows.add(List.of(code(key.name()), key.type(), key.defaultValue(), description));
            } else {
                shared.add(key.name());
            }
        }
        if (rows.isEmpty()) {
            return GeneratedSection.paragraph("Its only keys are " + enumerate(shared) + ".");
        }
        String own = GeneratedSection.table(List.of("key", "type", "default", "description"), rows);
        if (shared.isEmpty()) {
            return own;
        }
        String keys = shared.size() == 1 ? "the key " : "the keys ";
        return own
                + GeneratedSection.paragraph("The map can also have " + keys + enumerate(shared)
                        + ", with the same meaning as " + elsewhere + ".");
    }

    private static String values(TestOption option) {
        if (option == TestOption.NEMESIS) {
            return "`none`, or one or more [faults](faults.md)";
        }
        if (option.domain() instanceof OptionDomain.OneOf choice) {
            return enumerate(choice.names(), " or ");
        }
        if (option.domain() instanceof OptionDomain.SomeOf) {
            return "one or more [names](#values-of-" + option.label() + ")";
        }
        return option.expected();
    }

    @Test
    void theOptionsPageListsTheConsistencyModels() throws IOException {
        OptionDomain.SomeOf models = (OptionDomain.SomeOf) TestOption.CONSISTENCY_MODELS.domain();
        String sentence = "The models are " + enumerate(models.names()) + ".";
        GeneratedSection.check("experiment-file.md", "consistency-models", GeneratedSection.paragraph(sentence));
    }

    /** Says whether Maelstrom has the option, or which of the option's values it has. */
    private static String inMaelstrom(TestOption option) {
        List<String> values = List.of(option.defaultValue());
        if (option.domain() instanceof OptionDomain.OneOf choice) {
            values = choice.names();
        } else if (option.domain() instanceof OptionDomain.SomeOf choices) {
            values = choices.names();
        }
        List<String> supported = values.stream()
                .filter(value -> option.isInMaelstrom(value, Fault::labelsOfMaelstrom))
                .toList();
        if (supported.isEmpty()) {
            return "no";
        }
        return supported.size() == values.size() ? "yes" : "only " + enumerate(supported);
    }

    private static String enumerate(List<String> names) {
        return enumerate(names, " and ");
    }

    private static String enumerate(List<String> names, String conjunction) {
        List<String> spans = names.stream().map(GeneratedSection::code).toList();
        int last = spans.size() - 1;
        return last == 0 ? spans.get(0) : String.join(", ", spans.subList(0, last)) + conjunction + spans.get(last);
    }
}
