package dev.glomers.bench.input.lookup;

import dev.glomers.bench.check.CheckOptions;
import dev.glomers.bench.check.Checkers;
import dev.glomers.bench.input.secret.HiddenValues;
import dev.glomers.bench.support.Nearest;
import dev.glomers.bench.workload.NamedWorkload;
import dev.glomers.bench.workload.Workload;
import dev.glomers.bench.workload.WorkloadFactory;
import dev.glomers.bench.workload.WorkloadOptions;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.checkers.Checker;
import dev.glomers.checkers.Checks;
import dev.glomers.checkers.Explained;
import dev.glomers.checkers.elle.ConsistencyModels;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Finds workloads: those of Maelstrom, our own ones, and those of users. */
public final class WorkloadLoader {
    /** The key of a YAML file whose value is a workload. An experiment can have it, too. */
    public static final String WORKLOAD = "workload";

    private static final Pattern YAML_FILE = Pattern.compile(".*[.]ya?ml");

    private WorkloadLoader() {}

    /** Thrown if a workload can't be used. The message is for the user, and says why. */
    public static final class UnusableWorkloadException extends IllegalArgumentException {
        private static final long serialVersionUID = 1L;

        public UnusableWorkloadException(String message) {
            super(message);
        }
    }

    /**
     * Finds a name, a YAML file, a {@link CaseWorkload}, or a class in a jar: {@code lock.jar:com.example.Lock}. The
     * directory is for relative paths.
     */
    public static NamedWorkload find(String flag, Path directory) {
        if (Workloads.OURS.contains(flag)) {
            return WrittenWorkloads.installed().ofOurs(flag, directory);
        }
        Optional<JarClass> own = JarClass.of(flag, directory);
        if (own.isPresent()) {
            String whole = own.get().jar() + ":" + own.get().name();
            return new NamedWorkload(own.get().simpleName(), whole, Optional.empty(), inJar(own.get()));
        }
        Optional<CaseWorkload> inCase = CaseWorkload.of(flag);
        if (inCase.isPresent()) {
            return WrittenWorkloads.installed().ofCase(inCase.get(), directory);
        }
        if (YAML_FILE.matcher(flag).matches()) {
            return WrittenWorkloads.installed().ofFile(flag, directory);
        }
        return WorkloadFactory.find(flag).orElseThrow(() -> {
            String hint = Nearest.hint(flag, Workloads.builtInNames());
            return new UnusableWorkloadException((hint.isEmpty() ? "" : hint + " ") + "Must be one of "
                    + String.join(", ", Workloads.builtInNames()) + "; or a YAML file with a workload of your own");
        });
    }

    /** Whether the workload or one of its checkers is a class of the user's, which can have its own kinds of anomalies. */
    public static boolean hasClassOfUser(NamedWorkload workload) {
        return workload.jarDirectory().isPresent()
                || JarClass.of(workload.flag(), Path.of("")).isPresent();
    }

    /** The jars of the checkers that a workload in YAML names. */
    public static List<Path> jarsOfCheckers(NamedWorkload workload) {
        if (workload.jarDirectory().isEmpty()) {
            return List.of();
        }
        Path directory = workload.jarDirectory().get();
        return HiddenValues.valuesIn(workload.definition().orElse("")).values().stream()
                .flatMap(value -> JarClass.of(value.text(), directory).stream())
                .map(JarClass::jar)
                .toList();
    }

    /** Whether the workload has the check {@code serial}. False for one that can't be used, which its test reports. */
    public static boolean sendsPairs(String flag) {
        try {
            return (YAML_FILE.matcher(flag).matches() || CaseWorkload.of(flag).isPresent())
                    && find(flag, Path.of("")).sendsPairs();
        } catch (UnusableWorkloadException e) {
            return false;
        }
    }

    /** Whether clients send ops after the time limit, as soon as the cluster has recovered. */
    public static boolean hasFinalOps(String flag) {
        WorkloadOptions options = WorkloadOptions.forChecker(ConsistencyModels.DEFAULT, false);
        return find(flag, Path.of("")).create(options).finalGenerator().isPresent();
    }

    /** As {@link Checkers#ofWholeTest}, for any workload. */
    public static Checker checker(String flag, CheckOptions options) {
        if (!Workloads.isOnlyOurs(flag)) {
            return Checkers.ofWholeTest(flag, options);
        }
        WorkloadOptions common = WorkloadOptions.forChecker(options.consistencyModels(), options.strict());
        NamedWorkload workload = find(flag, Path.of(""));
        Checker checker = workload.create(common).checker();
        return workload.sendsPairs()
                ? Checks.ofRounds(checker, options.availability())
                : Checks.allowingRefusals(checker, options.availability());
    }

    @SuppressWarnings("unchecked")
    private static Function<WorkloadOptions, Workload> inJar(JarClass own) {
        Function<WorkloadOptions, Workload> source = own.create(Function.class);
        return options -> {
            Workload workload = source.apply(options);
            return workload.withChecker(Explained.inResults(workload.checker()));
        };
    }
}
