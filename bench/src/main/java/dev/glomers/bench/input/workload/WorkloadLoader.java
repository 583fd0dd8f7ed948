package dev.glomers.bench.input.workload;

import dev.glomers.bench.check.CheckOptions;
import dev.glomers.bench.check.Checkers;
import dev.glomers.bench.input.secret.FileSecrets;
import dev.glomers.bench.support.Nearest;
import dev.glomers.bench.support.ShellWords;
import dev.glomers.bench.support.yaml.Problem;
import dev.glomers.bench.support.yaml.Problems;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.support.yaml.YamlReader;
import dev.glomers.bench.workload.NamedWorkload;
import dev.glomers.bench.workload.Workload;
import dev.glomers.bench.workload.WorkloadFactory;
import dev.glomers.bench.workload.WorkloadOptions;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.checkers.Checker;
import dev.glomers.checkers.Checks;
import dev.glomers.checkers.Explained;
import dev.glomers.checkers.elle.ConsistencyModels;
import dev.glomers.checkers.history.TextFile;
import dev.glomers.checkers.text.WordTable;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds workloads: those of Maelstrom, our own ones, and those of users. */
public final class WorkloadLoader {
    /** The key of a YAML file whose value is a workload. An experiment can have it, too. */
    public static final String WORKLOAD = "workload";

    private static final Pattern YAML_FILE = Pattern.compile(".*[.]ya?ml");

    private WorkloadLoader() {}

    /** Thrown if a workload can't be used. The message is for the user, and says why. */
    public static final class UnusableWorkloadException extends IllegalArgumentException {
        private static final long serialVersionUID = 1L;

        UnusableWorkloadException(String message) {
            super(message);
        }
    }

    /**
     * Finds a name, a YAML file, a {@link CaseWorkload}, or a class in a jar: {@code lock.jar:com.example.Lock}. The
     * directory is for relative paths.
     */
    public static NamedWorkload find(String flag, Path directory) {
        if (Workloads.OURS.contains(flag)) {
            String text = WordTable.text(WorkloadLoader.class, flag + ".yaml");
            return new NamedWorkload(
                    flag,
                    flag,
                    Optional.of(text),
                    read(flag + ".yaml", text, directory, Optional.empty())
                            .named(flag, flag, text)
                            .source());
        }
        Optional<JarClass> own = JarClass.of(flag, directory);
        if (own.isPresent()) {
            String whole = own.get().jar() + ":" + own.get().name();
            return new NamedWorkload(own.get().simpleName(), whole, Optional.empty(), inJar(own.get()));
        }
        Optional<CaseWorkload> inCase = CaseWorkload.of(flag);
        if (inCase.isPresent()) {
            return ofCase(inCase.get(), directory);
        }
        if (YAML_FILE.matcher(flag).matches()) {
            Path file = directory.resolve(ShellWords.withHome(flag));
            String name = String.valueOf(file.getFileName()).replaceFirst("[.]ya?ml$", "");
            Path base = WorkloadDirectory.of(file, name);
            String text = text(flag, file);
            return named(read(flag, text, base, Optional.of(file)), name, flag, text, base);
        }
        return WorkloadFactory.find(flag).orElseThrow(() -> {
            String hint = Nearest.hint(flag, Workloads.builtInNames());
            return new UnusableWorkloadException((hint.isEmpty() ? "" : hint + " ") + "Must be one of "
                    + String.join(", ", Workloads.builtInNames()) + "; or a YAML file with a workload of your own");
        });
    }

    private static NamedWorkload ofCase(CaseWorkload wanted, Path directory) {
        Path file = directory.resolve(ShellWords.withHome(wanted.file()));
        Path base = Objects.requireNonNull(file.toAbsolutePath().getParent());
        Problems problems = new Problems(wanted.file());
        Optional<Yaml> workload = new YamlReader(problems)
                .read(text(wanted.file(), file))
                .flatMap(root -> root.asMap("an experiment with cases"))
                .map(root -> notingPasswords(root, Optional.of(file)))
                .flatMap(wanted::in);
        WorkloadDefinition definition = require(workload.flatMap(value -> read(value, base)), problems);
        return named(definition, wanted.name(), wanted.flag(), CaseWorkload.standalone(workload.orElseThrow()), base);
    }

    /**
     * Reads the workload in the text of a YAML file.
     *
     * @param flag names the text in errors
     * @param directory the base of relative paths in the text
     */
    public static NamedWorkload ofText(String name, String flag, String text, Path directory) {
        return named(read(flag, text, directory, Optional.empty()), name, flag, text, directory);
    }

    private static NamedWorkload named(
            WorkloadDefinition definition, String name, String flag, String text, Path directory) {
        NamedWorkload workload = definition.named(name, flag, text);
        return definition.hasCheckerOfUser()
                ? workload.withJarDirectory(directory.toAbsolutePath().normalize())
                : workload;
    }

    private static Yaml.Mapping notingPasswords(Yaml.Mapping root, Optional<Path> file) {
        FileSecrets.note(root, file);
        return root;
    }

    /** Whether the workload or one of its checkers is a class of the user's, which can have its own kinds of anomalies. */
    public static boolean hasClassOfUser(NamedWorkload workload) {
        return workload.jarDirectory().isPresent()
                || JarClass.of(workload.flag(), Path.of("")).isPresent();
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

    /** As {@link Checkers#of}, for any workload. */
    public static Checker checker(String flag, CheckOptions options) {
        if (!Workloads.isOnlyOurs(flag)) {
            return Checkers.of(flag, options);
        }
        WorkloadOptions common = WorkloadOptions.forChecker(options.consistencyModels(), options.strict());
        NamedWorkload workload = find(flag, Path.of(""));
        Checker checker = workload.create(common).checker();
        return workload.sendsPairs()
                ? Checks.ofRounds(checker, options.availability())
                : Checks.allowingRefusals(checker, options.availability());
    }

    private static String text(String name, Path file) {
        try {
            return TextFile.read(file, 4 * YamlReader.MAX_CHARACTERS);
        } catch (NoSuchFileException e) {
            throw new UnusableWorkloadException("there is no such file");
        } catch (IOException e) {
            throw new UnusableWorkloadException(name + " can't be read: " + e.getMessage());
        }
    }

    private static WorkloadDefinition read(String name, String text, Path directory, Optional<Path> file) {
        Problems problems = new Problems(name);
        Optional<WorkloadDefinition> definition = new YamlReader(problems)
                .read(text)
                .flatMap(root -> root.asMap("a map with the key " + WORKLOAD))
                .map(root -> notingPasswords(root, file))
                .flatMap(root ->
                        root.required(WORKLOAD, "a workload", "write workload: and below it requests: and check:"))
                .flatMap(workload -> read(workload, directory));
        return require(definition, problems);
    }

    private static WorkloadDefinition require(Optional<WorkloadDefinition> definition, Problems problems) {
        if (problems.isEmpty() && definition.isPresent()) {
            return definition.get();
        }
        throw new UnusableWorkloadException(
                problems.inOrder().stream().map(Problem::toString).collect(Collectors.joining("\n")));
    }

    /** Reads the value of the key {@link #WORKLOAD}, and reports its mistakes. Returns whether it has none. */
    public static boolean isDefinition(Yaml workload, Path directory) {
        return read(workload, directory).isPresent()
                && workload.position().problems().inOrder().stream()
                        .noneMatch(problem ->
                                problem.key().startsWith(workload.position().path()));
    }

    private static Optional<WorkloadDefinition> read(Yaml workload, Path directory) {
        return workload.asMap("a map of requests, check and so on")
                .map(EnvironmentValues.of(directory)::fillIn)
                .flatMap(map -> map.has(ProgramDefinition.CLIENT) && !DefinitionReader.callsFunctions(map)
                        ? ProgramDefinition.read(map, directory)
                        : new DefinitionReader(directory).read(map));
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
