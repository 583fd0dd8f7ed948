package dev.glomers.runner.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.glomers.bench.check.CheckerOption;
import dev.glomers.bench.check.LibraryChecker;
import dev.glomers.bench.check.ObjectModel;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultDefinition;
import dev.glomers.bench.nemesis.FaultTrait;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.result.FailureKind;
import dev.glomers.bench.support.yaml.Key;
import dev.glomers.bench.support.yaml.KeyTable;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.checkers.AnomalyKind;
import dev.glomers.checkers.AvailabilityChecker;
import dev.glomers.checkers.ClientExitChecker;
import dev.glomers.checkers.StatsChecker;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.elle.ConsistencyModels;
import dev.glomers.checkers.elle.ElleKinds;
import dev.glomers.checkers.elle.ElleOptions.Assumption;
import dev.glomers.checkers.kafka.KafkaKinds;
import dev.glomers.runner.cli.help.Catalog;
import dev.glomers.runner.cli.help.Descriptions;
import dev.glomers.runner.cli.help.HelpEntry;
import dev.glomers.runner.cli.help.KeyEntries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Everything that the code declares has a description, and descriptions name only what exists. */
final class DescriptionsTest {
    private static final Catalog CATALOG = Catalog.load();

    /** The kinds that do not belong to a particular check. */
    private static final List<AnomalyKind> OF_ANY_TEST = List.of(
            AnomalyKind.UNNAMED,
            AvailabilityChecker.LOW_AVAILABILITY,
            ClientExitChecker.CLIENT_FAILED,
            ClientExitChecker.CLIENT_TIMEOUT,
            StatsChecker.NEVER_SUCCEEDED);

    /** The kinds of anomalies that the library of checkers declares, ordered by name. */
    private static final List<AnomalyKind> KINDS = Stream.concat(
                    new ClassFileImporter()
                                    .withImportOption(new ImportOption.DoNotIncludeTests())
                                    .importPackages("dev.glomers.checkers")
                                    .stream()
                                    .filter(type -> type.getFields().stream()
                                            .anyMatch(
                                                    field -> field.getRawType().isEquivalentTo(AnomalyKind.class)))
                                    .flatMap(type -> AnomalyKind.declaredBy(type.reflect()).stream()),
                    ElleKinds.all().stream())
            .distinct()
            .sorted(Comparator.comparing(AnomalyKind::name))
            .toList();

    @Test
    void noTwoKindsHaveTheSameName() {
        assertEquals(
                KINDS.size(), KINDS.stream().map(AnomalyKind::name).distinct().count());
    }

    @Test
    void theChecksNameOnlyKindsThatExist() {
        List<String> known = new ArrayList<>(List.of(CheckDescriptions.CYCLES));
        KINDS.forEach(kind -> known.add(kind.name()));
        for (String check : CheckDescriptions.names()) {
            assertTrue(known.containsAll(CheckDescriptions.anomalies(check)), check);
        }
    }

    @Test
    void eachAnomalyHasAnEntryThatNamesItsChecks() {
        for (AnomalyKind kind : KINDS) {
            List<HelpEntry> entries = CATALOG.named("anomaly." + kind.name());
            assertEquals(1, entries.size(), kind.name());
            if (!OF_ANY_TEST.contains(kind)
                    && !AnomalyKind.declaredBy(KafkaKinds.class).contains(kind)) {
                assertTrue(
                        entries.get(0).markdown().contains("Checks that report it"),
                        "checks.yaml must name the checks that report " + kind);
            }
        }
    }

    @Test
    void eachNameOfAFailureAndOfAConsistencyModelHasAnEntry() {
        List<String> names = new ArrayList<>(FailureKind.builtInNames());
        names.add(FailureKind.ofCrash().toString());
        names.addAll(ConsistencyModels.checked());
        assertEquals(
                List.of(),
                names.stream().filter(name -> CATALOG.named(name).isEmpty()).toList());
    }

    @Test
    void theFilesDescribeExactlyWhatTheCodeHas() {
        Descriptions checks = Descriptions.ofChecks();
        assertDescribes(checks.get("checks"), CheckDescriptions.names());
        assertDescribes(
                checks.get("options"),
                LibraryChecker.allOptions().stream().map(CheckerOption::label).toList());
        assertDescribes(checks.get("models"), labels(ObjectModel.values()));
        assertDescribes(checks.get("assumptions"), labels(Assumption.values()));
        assertDescribes(Descriptions.ofFaults(), Fault.labels());
        assertDescribes(Descriptions.ofWorkloads(), Workloads.builtInNames());
    }

    private static void assertDescribes(Descriptions described, List<String> names) {
        assertEquals(new TreeSet<>(names), new TreeSet<>(described.keys()), described.location());
    }

    private static List<String> labels(Enum<?>[] constants) {
        return Arrays.stream(constants)
                .map(constant -> constant.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                .toList();
    }

    @Test
    void theWorkloadsNameOnlyChecksAndOptionsThatExist() {
        Descriptions workloads = Descriptions.ofWorkloads();
        for (String name : workloads.keys()) {
            assertTrue(CheckDescriptions.names().containsAll(workloads.get(name).list("checks")), name);
            assertTrue(TestOption.labels().containsAll(workloads.get(name).list("options")), name);
        }
    }

    @Test
    void eachEntryBeginsWithASentenceAndHasAQualifiedNameOfItsOwn() {
        for (HelpEntry entry : CATALOG.entries()) {
            var unused = GeneratedSection.described(entry.qualifiedName(), entry.summary());
            assertEquals(List.of(entry), CATALOG.named(entry.qualifiedName()));
        }
    }

    @Test
    void everyKeyHasATypeASchemaADefaultAnExampleAndADescription() {
        for (KeyTable table : KeyEntries.tables()) {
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
                var unused = GeneratedSection.described(entry, key.description());
            }
        }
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
        String page = Files.readString(Path.of("../docs/faults.md"));
        String targets = page.substring(page.indexOf("\n## Targets\n"), page.indexOf("# Scenario file\n"));
        String rows = fault.has(FaultTrait.PARTITIONS)
                ? targets.substring(targets.indexOf("### Shapes of partitions"))
                : targets;
        for (String target : targets(fault)) {
            assertTrue(rows.contains("\n| `" + target + "` |"), "The section Targets needs a row for " + target);
        }
    }
}
