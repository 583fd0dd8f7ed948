package dev.glomers.bench.quality;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import dev.glomers.bench.session.Status;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The order of the bench's packages, as ARCHITECTURE.md describes it. A subpackage belongs to its parent. */
@Tag("short")
class ArchitectureIT {
    private static final String BENCH = "dev.glomers.bench.";
    private static final JavaClasses CLASSES = ProductionClasses.ALL.that(resideInAPackage(BENCH + "."));

    /** A package uses only those before it. */
    private static final List<String> ORDER = List.of(
            "support",
            "sim",
            "picture",
            "process",
            "client",
            "workload",
            "nemesis",
            "scenario",
            "plan",
            "application",
            "serial",
            "explain",
            "check",
            "input",
            "result",
            "jepsen",
            "offline",
            "session",
            "regression",
            "debug",
            "hunt",
            "simulation",
            "junit",
            "cli");

    /** The Java API keeps Status in the package session, although it is a part of the result. */
    private static String packageOf(JavaClass type) {
        return type.isEquivalentTo(Status.class) ? BENCH + "result" : type.getPackageName();
    }

    private static int rank(JavaClass type) {
        String name = packageOf(type).substring(BENCH.length()).split("\\.", -1)[0];
        assertTrue(ORDER.contains(name), "The package " + name + " is not in ORDER.");
        return ORDER.indexOf(name);
    }

    @Test
    void aPackageUsesOnlyThoseBeforeIt() {
        SortedSet<String> violations = new TreeSet<>();
        for (JavaClass type : CLASSES) {
            for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
                JavaClass target = dependency.getTargetClass().getBaseComponentType();
                if (target.getName().startsWith(BENCH) && rank(target) > rank(type)) {
                    violations.add(type.getName() + " uses " + target.getName());
                }
            }
        }
        assertEquals("", String.join("\n", violations));
    }

    @Test
    void thereAreNoCyclesBetweenPackages() {
        slices().matching(BENCH + "(**)")
                .should()
                .beFreeOfCycles()
                .ignoreDependency(alwaysTrue(), equivalentTo(Status.class))
                .check(CLASSES);
    }

    @Test
    void onlyParsersOfFlagsUsePicocli() {
        noClasses()
                .that()
                .resideOutsideOfPackages(BENCH + "cli..", BENCH + "input")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("picocli..")
                .check(CLASSES);
    }

    /**
     * The simulator treats the shipped programs like those of users. Only code that looks them up by name knows them.
     */
    @Test
    void theSimulatorDoesNotKnowTheShippedPrograms() {
        noClasses()
                .that()
                .resideOutsideOfPackages(BENCH + "cli..", BENCH + "input")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("dev.glomers.protocol..", "dev.glomers.program..", "dev.glomers.stdio..")
                .check(CLASSES);
    }
}
