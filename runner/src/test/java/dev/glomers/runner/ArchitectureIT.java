package dev.glomers.runner;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethodReference;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.glomers.bench.result.EarlyEnd;
import dev.glomers.bench.support.RunScope;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The dependencies between the runner's packages, as ARCHITECTURE.md describes them. */
@Tag("short")
final class ArchitectureIT {
    private static final String RUNNER = "dev.glomers.runner.";
    private static final String BENCH = "dev.glomers.bench.";
    private static final JavaClasses WITH_BENCH = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            // That option knows only directories, and Maven gives us the helpers of the bench's tests in a jar.
            .withImportOption(location -> !location.contains("-tests.jar"))
            .importPackages("dev.glomers.runner", "dev.glomers.bench");
    private static final JavaClasses CLASSES = WITH_BENCH.that(resideInAPackage(RUNNER + "."));

    /**
     * The surface of the bench: the runner uses nothing else of it. A name is a type or a package, and includes the
     * subpackages only if it ends with two dots. Before you add a name, try to move the logic into the bench.
     */
    private static final List<String> SURFACE = List.of(
            // Tools, and the machine on which tests run.
            "support..",
            "process.os",
            "process.load",
            "process.program",
            "process.TestThreads",
            "process.cache.{StartupCache,UsedFiles}",
            "process.volume.GlomersFiles",
            "process.image.{Image,Images}",
            "process.tracer.{Handover,LinuxContainer,NamespaceSupport,NodeInputs,RealClockIsolation}",
            "process.tracer.{TracerFailure,TracerProgram}",
            // Describing a test.
            "plan",
            "input",
            "input.compat",
            "input.compose",
            "input.secret",
            "input.lookup",
            "input.system.{CommandReader,PublishedPort,SystemDescription}",
            "input.workload.HttpProbe",
            "application.PairRun",
            "client.http.{HtmlPage,UrlEncoding}",
            "client.template.{TemplateReader,TemplateText,ValuePath}",
            "nemesis.{Fault,FaultScopes}",
            "scenario.{Event,FaultScript,Scenario,ScenarioException}",
            "sim.{EngineRules,FaultModel,ServiceCounts}",
            "workload.{NamedWorkload,Timeouts,WorkloadFactory,WorkloadOptions,Workloads}",
            // Running it.
            "session.{NodeProbe,Recovery,Session,SessionObserver}",
            "session.output",
            "session.recording.{RaceExplanation,Recording}",
            "simulation",
            "cli.common",
            "cli.screen",
            // Its result, which may come from a store.
            "result",
            "session.Status",
            "jepsen",
            "offline",
            "check.{MemoryErrors,StoredHistory,StoredSpacetime}",
            "check.evidence.{BasisText,TestChecks,VerdictBasis}",
            "explain.compat",
            "explain.{ActiveFaults,Cost,Explanation,FailedOps,ProvingOps,ShownText,Signature}",
            "nemesis.{FaultEffect,FaultEffects,FaultHits,TestedFaults}",
            "picture.SpacetimeScript",
            // Finding, keeping and examining a failure.
            "hunt..",
            "nemesis.FaultTiming",
            "nemesis.avoid.{FaultPattern,Injection}",
            "nemesis.coverage.{InjectionCounts,PointLedger}",
            "process.SearchBudget",
            "process.os.ProcessCpu",
            "regression",
            "session.divergence",
            "debug..");

    /** The lists of names that {@code glomers help} describes, in the notation of {@link #SURFACE}. */
    private static final List<String> FOR_HELP = List.of(
            "check.{CheckDefinition,CheckerOption,LibraryChecker}",
            "client.WorkloadKeys",
            "input.system.{ReadyMade,ServiceKeys}",
            "nemesis.FaultTrait");

    /**
     * All that reports and the archive may reach in the bench, even indirectly, in the notation of {@link #SURFACE}. Add only
     * names, data and readers of files, and nothing that runs a test.
     */
    private static final List<String> FOR_REPORTS = List.of(
            // Tools, locks, temporary directories, and the spelling of commands.
            "support..",
            "process.os.{DryRun,OwnedDirectories,TemporaryDirectory,Uninterrupted}",
            "process.os.{MachineLimits,ProcessEntry,ProcessOwner}",
            "process.program.{DirectoryShell,Launchers,SearchPath}",
            "input.compat.DisguisedNodes",
            // The names and values of options, faults and workloads.
            "plan.{NetworkMode,OptionDomain,OptionType,StartDate,StrictFlags,TestOption,Validity}",
            "nemesis.{Fault,FaultReach,FaultScopes,FaultTiming,FaultTrait,Split}",
            "nemesis.{avoid.FaultPattern,compat.FormerPatterns,coverage.InjectionCounts,point.ShortHash}",
            "sim.{DiskOptions,EngineRules,FaultModel,Latency}",
            "workload.{CheckScope,Timeouts,Topology,WorkloadOptions,Workloads}",
            // What a test has recorded.
            "nemesis.{FaultHits,NodeResults,avoid.Injection,coverage.PointLedger}",
            "nemesis.targeting.{FaultTarget,Grudge,Targets}",
            "sim.{DiskEvent,FileCall,NetworkStats,NodeNames,PeerTraffic,QuotedOutput,Seconds,ServiceCounts}",
            "nemesis.{FaultEffect,FaultEffects,FaultTraffic}",
            "client.Cause",
            "picture.{Outage,SpacetimeScript}",
            "process.{LogTail,load.MachineLoad}",
            "process.nodelog",
            "jepsen.NodeLogs",
            "input.{FileErrors,SavedStores}",
            // Its result, or why it has none.
            "result",
            "explain",
            "explain.compat",
            "session.Status",
            "check.evidence.{BasisText,TestChecks,VerdictBasis}",
            "check.MemoryErrors",
            "cli.screen.{Abort,ExitCodes}",
            "input.{InvalidTestException,UnplayableWorkloadException}",
            "scenario.ScenarioException",
            // The former names of the checkers' types.
            "{checker,history}");

    /** The static fields that may change, because their owner is the process or a thread. None depends on the user's files. */
    private static final List<String> STATE_OF_PROCESS = List.of(
            // These tell a thread what it works for.
            "RunScope.CURRENT",
            "RunScope.OUTERMOST",
            "DryRun.ACTIVE",
            "SeedSeries.CURRENT",
            // These are the command line, the stderr and a system property of the process.
            "ProcessArguments.arguments",
            "Images.progress",
            "Tuning.overridden",
            // The kernel gives a file lock to the whole process.
            "OldBuilds.IN_USE",
            "StartupCache.LOCK_FILES",
            "WriteLock.OURS",
            // All runs share the cores, the threads, the child processes and the temporary directories.
            "OneCore.TESTS",
            "OneCore.started",
            "TestThreads.NODES",
            "TestThreads.WAITS",
            "ProcessCpu.ORPHAN_TICKS",
            "OwnedDirectories.SWEPT",
            "ImageHandover.notes",
            "StartupCache.ofUser",
            // These make names that are unique in the process.
            "AtomicFile.COUNT",
            "ProcessFamily.COUNT",
            // These are computed once from the installation of Glomers.
            "AgentJar.packed",
            "CacheKey.ofInstallation",
            // Only its constructor fills its list.
            "Schema.ANY");

    /** The readers of stored data, which alone may use the packages {@code compat}. */
    private static final Set<String> READERS = Set.of(
            // The archive's JSON files, and plays.csv.
            "ArchiveJson",
            "RunSummary",
            "HuntLog",
            "HuntRecord",
            "RunTable",
            // What older runs lack, or call otherwise.
            "TestList",
            "RunComparison",
            "ReportCommand",
            "CleanCommand",
            "Cost",
            // Plans.
            "PlanFile",
            "PlanPaths",
            "SavedLaunch",
            "StoredServices",
            "KeptTest",
            "RegressionExperiment",
            // Scenarios, recorded flags, and stores without a plan.
            "SavedTests",
            "ScenarioFormat",
            "RecordedTest",
            "HarnessLog",
            // The names of failures and their causes.
            "FailureNames",
            "KnownFailures",
            "TestFailure",
            "Signature",
            "HuntFailure",
            "Trial",
            "FaultPattern");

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
        assertUsesOnly("programs");
        assertUsesOnly("support");
        assertUsesOnly("archive", "programs.fate", "support");
        assertUsesOnly("experiment", "programs", "support", "archive");
        assertUsesOnly("init", "support", "experiment");
        assertUsesOnly("engine", "programs", "support", "archive");
        assertUsesOnly("run", "programs", "support", "archive", "experiment", "engine");
        assertUsesOnly("search", "programs", "support", "archive", "experiment", "engine", "run");
    }

    @Test
    void reportsAndComparisonsNeedOnlyTheArchive() {
        assertUsesOnly("report", "programs.fate", "support", "archive");
    }

    @Test
    void reportsAndTheArchiveReachOnlyNamesAndResults() {
        assertEquals(
                "", chainsBeyondReports(CLASSES.that(resideInAnyPackage(RUNNER + "report..", RUNNER + "archive.."))));
    }

    @Test
    void theRuleAboutReportsFollowsIndirectUses() {
        // The package of EarlyEnd is listed, but that class uses a plan.
        String chains = chainsBeyondReports(new ClassFileImporter()
                .importClasses(Indirect.class, EarlyEnd.class)
                .that(equivalentTo(Indirect.class)));

        assertTrue(chains.contains(EarlyEnd.class.getName() + " -> " + BENCH + "plan.TestPlan"), chains);
    }

    record Indirect(EarlyEnd end) {}

    /** The compiler would accept any other method of the record too. */
    @Test
    void copiesSetOnlyTheComponentsOfRecords() {
        // The compiler repeats each serializable reference of a class in this method, or since Java 28 in several.
        List<JavaMethodReference> references = WITH_BENCH.stream()
                .flatMap(type -> type.getMethodReferencesFromSelf().stream())
                .filter(each -> each.getOrigin().getName().startsWith("$deserializeLambda$"))
                .toList();

        assertTrue(references.stream()
                .anyMatch(each -> each.getTargetOwner().getName().startsWith(BENCH)));
        for (JavaMethodReference each : references) {
            assertTrue(each.getTargetOwner().tryGetField(each.getName()).isPresent(), each::getDescription);
        }
    }

    /** One line for each shortest chain of uses that leads from these types out of {@link #FOR_REPORTS}. */
    private static String chainsBeyondReports(JavaClasses roots) {
        Map<JavaClass, String> chains = new LinkedHashMap<>();
        roots.forEach(root -> chains.put(root, root.getName()));
        Queue<JavaClass> open = new ArrayDeque<>(chains.keySet());
        SortedSet<String> violations = new TreeSet<>();
        while (!open.isEmpty()) {
            JavaClass type = open.remove();
            if (type.getName().startsWith(BENCH) && FOR_REPORTS.stream().noneMatch(entry -> isIn(type, entry))) {
                violations.add(chains.get(type));
                continue;
            }
            for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
                JavaClass target = dependency.getTargetClass().getBaseComponentType();
                if (target.getName().startsWith("dev.glomers.") && !chains.containsKey(target)) {
                    chains.put(target, chains.get(type) + " -> " + target.getName());
                    open.add(target);
                }
            }
        }
        return String.join("\n", violations);
    }

    @Test
    void onlyTheReadersOfStoredDataUseItsMigrations() {
        SortedSet<String> users = new TreeSet<>();
        for (JavaClass type : WITH_BENCH.that(resideOutsideOfPackage("..compat"))) {
            if (type.getDirectDependenciesFromSelf().stream()
                    .anyMatch(use -> use.getTargetClass().getPackageName().endsWith(".compat"))) {
                // A nested class counts as the class around it.
                users.add(type.getName().replaceAll(".*\\.|\\$.*", ""));
            }
        }
        assertEquals(new TreeSet<>(READERS), users, "Migrate stored data where it is read");
    }

    @Test
    void classesForEarlierReleasesAreInAPackageCompat() {
        noClasses()
                .that()
                .resideOutsideOfPackage("..compat")
                .should()
                .haveNameMatching(".*[.$](Former|Legacy)[A-Z]\\w*")
                .check(WITH_BENCH);
    }

    @Test
    void nothingDependsOnTheCommandLine() {
        assertOnlyUsedBy("cli", RUNNER + "cli..");
    }

    private static boolean isIn(JavaClass type, String entry) {
        if (entry.endsWith("..")) {
            return resideInAPackage(BENCH + entry).test(type);
        }
        String names = (BENCH + entry)
                .replace(".", "\\.")
                .replace('{', '(')
                .replace(',', '|')
                .replace('}', ')');
        return type.getPackageName().matches(names) || type.getName().matches(names + "(\\$.*)?");
    }

    @Test
    void theRunnerUsesOnlyTheSurfaceOfTheBench() {
        SortedSet<String> violations = new TreeSet<>();
        for (JavaClass type : CLASSES) {
            for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
                JavaClass target = dependency.getTargetClass().getBaseComponentType();
                boolean isDescribed = type.getPackageName().equals(RUNNER + "cli.help")
                        && FOR_HELP.stream().anyMatch(entry -> isIn(target, entry));
                if (target.getName().startsWith(BENCH)
                        && !isDescribed
                        && SURFACE.stream().noneMatch(entry -> isIn(target, entry))) {
                    violations.add(type.getName() + " uses " + target.getName());
                }
            }
        }
        assertEquals("", String.join("\n", violations));
    }

    @Test
    void onlyTheTwoCommandLinesShareFlagsAndUsageErrors() {
        assertOnlyUsedBy("cli", BENCH + "cli.common..");
    }

    @Test
    void noStaticStateOutlivesARun() {
        // The agent runs in the JVM of a node, which ends with its test.
        SortedSet<String> found =
                StaticState.in(WITH_BENCH.that(resideOutsideOfPackage(BENCH + "process.races.agent")));

        assertEquals(
                List.of(),
                STATE_OF_PROCESS.stream().filter(name -> !found.contains(name)).toList(),
                "These exemptions are no longer needed");
        STATE_OF_PROCESS.forEach(found::remove);
        assertEquals(Set.of(), found, "Make a constant unmodifiable, and give state to an object or to a RunScope.Key");
    }

    static final class Offender {
        static final List<String> CONSTANT = List.of("a");
        static final RunScope.Key<Set<String>> OF_RUN = RunScope.set();
        static final Set<String> CACHE = Collections.synchronizedSet(new TreeSet<>());
        static final AtomicLong COUNT = new AtomicLong();
        static final Offender HOLDER = new Offender();
        static boolean flag;

        final Set<String> held = new TreeSet<>();
    }

    @Test
    void theRuleAboutStaticStateFindsEachKindOfOffender() {
        assertEquals(
                Set.of("Offender.CACHE", "Offender.COUNT", "Offender.HOLDER", "Offender.flag"),
                StaticState.in(new ClassFileImporter().importClasses(Offender.class)));
    }

    @Test
    void onlyEnginesUseTestcontainers() {
        assertOnlyUsedBy("engine", "org.testcontainers..");
        assertOnlyUsedBy("engine", "com.github.dockerjava..");
    }

    @Test
    void onlyOneClassOfTheEnginesUsesReflection() {
        noClasses()
                .that()
                .resideInAPackage(RUNNER + "engine..")
                .and()
                .doNotHaveSimpleName("TestcontainersSetup")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("java.lang.reflect")
                .check(CLASSES);
    }
}
