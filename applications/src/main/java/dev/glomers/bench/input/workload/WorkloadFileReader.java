package dev.glomers.bench.input.workload;

import dev.glomers.bench.input.lookup.CaseWorkload;
import dev.glomers.bench.input.lookup.WorkloadLoader;
import dev.glomers.bench.input.lookup.WorkloadLoader.UnusableWorkloadException;
import dev.glomers.bench.input.lookup.WrittenWorkloads;
import dev.glomers.bench.input.secret.FileSecrets;
import dev.glomers.bench.support.ShellWords;
import dev.glomers.bench.support.yaml.Problem;
import dev.glomers.bench.support.yaml.Problems;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.support.yaml.YamlReader;
import dev.glomers.bench.workload.NamedWorkload;
import dev.glomers.checkers.history.TextFile;
import dev.glomers.checkers.text.WordTable;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reads the workloads that are written in YAML: our own, and those of users. */
public final class WorkloadFileReader implements WrittenWorkloads {
    @Override
    public NamedWorkload ofOurs(String name, Path directory) {
        String text = WordTable.text(WorkloadFileReader.class, name + ".yaml");
        WorkloadDefinition definition = read(name + ".yaml", text, directory, Optional.empty());
        return new NamedWorkload(
                name,
                name,
                Optional.of(text),
                definition.named(name, name, text).source());
    }

    @Override
    public NamedWorkload ofFile(String flag, Path directory) {
        Path file = directory.resolve(ShellWords.withHome(flag));
        String name = String.valueOf(file.getFileName()).replaceFirst("[.]ya?ml$", "");
        Path base = WorkloadDirectory.of(file, name);
        String text = text(flag, file);
        return named(read(flag, text, base, Optional.of(file)), name, flag, text, base);
    }

    @Override
    public NamedWorkload ofCase(CaseWorkload wanted, Path directory) {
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

    @Override
    public NamedWorkload ofText(String name, String flag, String text, Path directory) {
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
                .flatMap(root -> root.asMap("a map with the key " + WorkloadLoader.WORKLOAD))
                .map(root -> notingPasswords(root, file))
                .flatMap(root -> root.required(
                        WorkloadLoader.WORKLOAD, "a workload", "write workload: and below it requests: and check:"))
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

    @Override
    public boolean isDefinition(Yaml workload, Path directory) {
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
}
