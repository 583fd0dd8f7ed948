package dev.glomers.runner.experiment;

import dev.glomers.bench.input.lookup.WorkloadLoader;
import dev.glomers.bench.plan.OptionRules;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.workload.WorkloadOptions;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.checkers.text.Sentences;
import java.nio.file.Path;
import java.util.List;

/** Runs the self-tests of an experiment's workloads, so that their warnings come once, and before the first test. */
public final class WeakWorkloads {
    /** Everything that the result of a self-test depends on. */
    private record SelfTest(String workload, WorkloadOptions options) {
        static SelfTest of(Cell cell) {
            List<String> models = TestOption.names(value(cell, TestOption.CONSISTENCY_MODELS));
            boolean isStrict = Boolean.parseBoolean(value(cell, TestOption.STRICT));
            return new SelfTest(cell.workload(), WorkloadOptions.forChecker(models, isStrict));
        }

        List<Sentences> run() {
            return WorkloadLoader.find(workload, Path.of("")).selfTest().apply(options);
        }
    }

    private WeakWorkloads() {}

    /** The warnings about workloads that cannot detect lost or stale data. */
    public static List<String> warnings(Experiment experiment) {
        return experiment.cells().stream()
                .filter(cell -> !Workloads.builtInNames().contains(cell.workload()))
                .filter(cell -> !cell.options().containsKey(CaseScenario.KEY))
                .map(SelfTest::of)
                .distinct()
                .flatMap(test -> test.run().stream())
                .map(Sentences::text)
                .distinct()
                .toList();
    }

    private static String value(Cell cell, TestOption option) {
        return OptionRules.normal(option, cell.options().getOrDefault(option.label(), option.defaultValue()));
    }
}
