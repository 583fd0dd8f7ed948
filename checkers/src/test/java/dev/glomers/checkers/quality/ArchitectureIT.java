package dev.glomers.checkers.quality;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("short")
class ArchitectureIT {
    private static final String CHECKERS = "dev.glomers.checkers";

    /** The packages from the bottom to the top. The empty name is the root package, which has the simple checkers. */
    private static final List<String> LAYERS = List.of(
            ".text",
            ".edn",
            ".history",
            ".drawing",
            ".picture",
            "",
            ".elle",
            ".kafka",
            ".linearizable",
            ".serial",
            ".workload",
            ".stored",
            ".evidence",
            ".warning");

    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages(CHECKERS);

    @Test
    void theyNeedNothingButThemselves() {
        classes()
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(CHECKERS + "..", "java..", "org.jspecify.annotations..")
                .check(CLASSES);
    }

    @Test
    void eachPackageUsesOnlyTheLayersBelowIt() {
        SortedSet<String> violations = new TreeSet<>();
        for (JavaClass type : CLASSES) {
            for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
                JavaClass target = dependency.getTargetClass().getBaseComponentType();
                if (target.getName().startsWith(CHECKERS) && layerOf(target) > layerOf(type)) {
                    violations.add(type.getName() + " uses " + target.getName());
                }
            }
        }
        assertEquals("", String.join("\n", violations));
    }

    private static int layerOf(JavaClass type) {
        int layer = LAYERS.indexOf(type.getPackageName().substring(CHECKERS.length()));
        assertTrue(layer >= 0, () -> "Add the package " + type.getPackageName() + " to LAYERS");
        return layer;
    }

    @Test
    void thereAreNoCyclesBetweenPackages() {
        slices().matching(CHECKERS + ".(**)").should().beFreeOfCycles().check(CLASSES);
    }
}
