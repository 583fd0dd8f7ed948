package dev.glomers.runner.manual;

import static dev.glomers.runner.manual.GeneratedSection.code;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.glomers.bench.result.EvidenceGap;
import dev.glomers.bench.result.FailureKind;
import dev.glomers.checkers.AnomalyKind;
import dev.glomers.checkers.AvailabilityChecker;
import dev.glomers.checkers.Checks;
import dev.glomers.checkers.ClientExitChecker;
import dev.glomers.checkers.StatsChecker;
import dev.glomers.checkers.elle.ElleKinds;
import dev.glomers.checkers.kafka.KafkaKinds;
import dev.glomers.checkers.serial.SerialChecker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates docs/checks.md from the kinds that the checkers declare. */
final class AnomaliesPageTest {
    private static final String PAGE = "checks.md";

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
    void eachKindHasARow() throws IOException {
        // The page explains these suffixes once.
        List<AnomalyKind> cycles = ElleKinds.all().stream()
                .filter(CheckDescriptions::isCycle)
                .filter(kind -> !kind.name().matches(".*-(process|realtime|cycle-exists)"))
                .toList();
        List<AnomalyKind> ofTransactions = AnomalyKind.declaredBy(ElleKinds.class);
        List<AnomalyKind> ofKafka = AnomalyKind.declaredBy(KafkaKinds.class);
        List<AnomalyKind> others = new ArrayList<>(KINDS);
        others.removeAll(ElleKinds.all());
        others.removeAll(ofKafka);
        List<AnomalyKind> ofPairs = AnomalyKind.declaredBy(SerialChecker.class);
        others.removeAll(ofPairs);

        GeneratedSection.check(PAGE, "objects", tableWithChecks(others));
        GeneratedSection.check(PAGE, "transactions", tableWithChecks(ofTransactions));
        GeneratedSection.check(PAGE, "cycles", table(cycles));
        GeneratedSection.check(PAGE, "kafka", table(ofKafka));
        GeneratedSection.check(PAGE, "serial", table(ofPairs));
    }

    private static String table(List<AnomalyKind> kinds) {
        List<List<String>> rows = kinds.stream().map(AnomaliesPageTest::row).toList();
        return GeneratedSection.table(List.of("kind", "meaning"), rows);
    }

    private static String tableWithChecks(List<AnomalyKind> kinds) {
        List<List<String>> rows = new ArrayList<>();
        for (AnomalyKind kind : kinds) {
            List<String> row = new ArrayList<>(row(kind));
            row.add(OF_ANY_TEST.contains(kind) ? "any" : checks(kind));
            rows.add(row);
        }
        return GeneratedSection.table(List.of("kind", "meaning", "checks"), rows);
    }

    private static List<String> row(AnomalyKind kind) {
        String storedName = kind.storedName().equals(kind.name()) ? "" : " (" + code(kind.storedName()) + ")";
        return List.of(code(kind.name()) + storedName, GeneratedSection.described(kind.name(), kind.description()));
    }

    private static String checks(AnomalyKind kind) {
        List<String> links = CheckDescriptions.names().stream()
                .filter(check -> CheckDescriptions.anomalies(check).contains(kind.name()))
                .map(check -> Prose.link("", check))
                .toList();
        assertFalse(links.isEmpty(), "checks.yaml must name the checks that report " + kind);
        return String.join(", ", links);
    }

    @Test
    void eachOtherNameOfAFailureHasARow() throws IOException {
        List<String> names = new ArrayList<>(
                List.of(Checks.STATS, Checks.AVAILABILITY, FailureKind.ofCrash().toString()));
        for (EvidenceGap.Kind gap : EvidenceGap.Kind.values()) {
            names.add(gap.label());
        }
        String page = Files.readString(Path.of("../docs").resolve(PAGE));
        for (String name : names) {
            assertTrue(page.contains("\n| `" + name + "` |"), "docs/" + PAGE + " needs a row for " + name);
        }
    }
}
