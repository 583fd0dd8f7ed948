package dev.glomers.bench.quality;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * The bench's packages form layers. A package may use the packages of its own layer and of the layers below, as long as
 * there is no cycle. A new package needs one word in {@link Layer}, and a subpackage belongs to its parent's layer.
 */
class ArchitectureIT {
    private static final String BENCH = "dev.glomers.bench.";
    private static final JavaClasses CLASSES = ProductionClasses.ALL.that(resideInAPackage(BENCH + "."));

    /** The layers, from the bottom to the top. */
    private enum Layer {
        /** Tools that know nothing about tests. The packages checker and history hold former names of public types. */
        TOOLS("random", "text", "json", "yaml", "nodelog", "store", "checker", "history"),
        /** The event loop, the network, and the nodes on it. */
        SIMULATOR("sim", "process", "service", "picture", "races", "stacks"),
        /** What clients and faults do to the nodes, and how the history is checked. */
        WORKLOADS(
                "generator",
                "interpreter",
                "client",
                "workload",
                "nemesis",
                "scenario",
                "check",
                "basis",
                "explain",
                "standin",
                "definition"),
        /** One test, from its plan to its result. */
        TEST("plan", "compose", "system", "session", "judgement"),
        /** Runs with stores, replays, searches over many tests, and the Java API. */
        SEARCHES(
                "run",
                "divergence",
                "recording",
                "replay",
                "compat",
                "shrink",
                "regression",
                "hunt",
                "orders",
                "simulation",
                "junit",
                "debug"),
        /** What parses arguments and prints. */
        COMMAND_LINE("screen", "commandline", "cli");

        private final List<String> packages;

        Layer(String... packages) {
            this.packages = List.of(packages);
        }

        static Layer of(JavaClass type) {
            String name = type.getPackageName().substring(BENCH.length()).split("\\.", -1)[0];
            for (Layer layer : values()) {
                if (layer.packages.contains(name)) {
                    return layer;
                }
            }
            throw new AssertionError("Add the package " + name + " to a layer in " + ArchitectureIT.class.getName());
        }
    }

    @Test
    void noPackageUsesAHigherLayer() {
        SortedSet<String> violations = new TreeSet<>();
        for (JavaClass type : CLASSES) {
            Layer layer = Layer.of(type);
            for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
                JavaClass target = dependency.getTargetClass().getBaseComponentType();
                if (target.getName().startsWith(BENCH) && Layer.of(target).compareTo(layer) > 0) {
                    violations.add("%s in %s uses %s in %s"
                            .formatted(type.getName(), layer, target.getName(), Layer.of(target)));
                }
            }
        }
        assertEquals("", String.join("\n", violations));
    }

    @Test
    void thereAreNoCyclesBetweenPackages() {
        slices().matching(BENCH + "(**)").should().beFreeOfCycles().check(CLASSES);
    }

    @Test
    void onlyParsersOfFlagsUsePicocli() {
        noClasses()
                .that()
                .resideOutsideOfPackages(BENCH + "cli..", BENCH + "commandline..", BENCH + "replay..")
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
                .resideOutsideOfPackages(BENCH + "cli..", BENCH + "replay..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("dev.glomers.protocol..", "dev.glomers.program..", "dev.glomers.stdio..")
                .check(CLASSES);
    }
}
