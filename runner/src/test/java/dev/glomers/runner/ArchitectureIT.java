package dev.glomers.runner;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** The dependencies between the runner's packages, as ARCHITECTURE.md describes them. */
final class ArchitectureIT {
    private static final String RUNNER = "dev.glomers.runner.";
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("dev.glomers.runner");

    /** Asserts that a package, with its subpackages, uses no packages of the runner except these. */
    private static void assertUsesOnly(String name, String... allowed) {
        String[] patterns =
                Arrays.stream(allowed).map(each -> RUNNER + each + "..").toArray(String[]::new);
        noClasses()
                .that()
                .resideInAPackage(RUNNER + name + "..")
                .should()
                .dependOnClassesThat(resideInAPackage(RUNNER + ".")
                        .and(resideOutsideOfPackage(RUNNER + name + ".."))
                        .and(resideOutsideOfPackages(patterns)))
                .check(CLASSES);
    }

    private static void assertOnlyUsedBy(String name, String packagePattern) {
        noClasses()
                .that()
                .resideOutsideOfPackage(RUNNER + name + "..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage(packagePattern)
                .check(CLASSES);
    }

    @Test
    void thereAreNoCyclesBetweenPackages() {
        slices().matching(RUNNER + "(**)").should().beFreeOfCycles().check(CLASSES);
    }

    @Test
    void aPackageUsesOnlyThoseBeforeIt() {
        assertUsesOnly("support");
        assertUsesOnly("archive", "support");
        assertUsesOnly("experiment", "support", "archive");
        assertUsesOnly("engine", "support", "archive");
        assertUsesOnly("run", "support", "archive", "experiment", "engine");
        assertUsesOnly("search", "support", "archive", "experiment", "engine", "run");
    }

    @Test
    void reportsAndComparisonsNeedOnlyTheArchive() {
        assertUsesOnly("report", "support", "archive");
    }

    @Test
    void nothingDependsOnTheCommandLine() {
        assertOnlyUsedBy("cli", RUNNER + "cli..");
    }

    /** The runner calls the bench through its Java types. Only the two command lines share flags and usage errors. */
    @Test
    void theRunnerDoesNotUseTheCommandLineOfTheBench() {
        noClasses()
                .should()
                .dependOnClassesThat()
                .resideInAPackage("dev.glomers.bench.cli")
                .check(CLASSES);
        assertOnlyUsedBy("cli", "dev.glomers.bench.cli.common..");
    }

    @Test
    void onlyEnginesUseTestcontainers() {
        assertOnlyUsedBy("engine", "org.testcontainers..");
    }
}
