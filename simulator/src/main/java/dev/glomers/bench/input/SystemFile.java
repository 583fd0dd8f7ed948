package dev.glomers.bench.input;

import dev.glomers.bench.input.lookup.WorkloadLoader;
import dev.glomers.bench.input.lookup.WorkloadLoader.UnusableWorkloadException;
import dev.glomers.bench.input.system.SystemDescription;
import dev.glomers.bench.input.system.SystemInputs;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.ServiceSettings;
import dev.glomers.bench.process.tracer.NodeInputs;
import dev.glomers.bench.support.yaml.Location;
import dev.glomers.bench.support.yaml.Problem;
import dev.glomers.bench.support.yaml.Problems;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.support.yaml.YamlReader;
import dev.glomers.bench.workload.NamedWorkload;
import dev.glomers.checkers.history.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A YAML file with the key {@code services} or {@code compose}. Arguments change the services, as in
 * {@code --app.count 3}. Each variant of the system is read once, however many tests it has.
 */
public final class SystemFile {
    private final Path file;
    private final Map<List<Object>, Variant> variants = new LinkedHashMap<>();

    /** Both parts come from one reading of the files. */
    record Variant(List<Role> roles, ServiceSettings settings) {}

    public SystemFile(Path file) {
        this.file = file.toAbsolutePath().normalize();
    }

    public Path path() {
        return file;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SystemFile system && file.equals(system.file);
    }

    @Override
    public int hashCode() {
        return file.hashCode();
    }

    /**
     * Returns a role for each service, in the order in which they start.
     *
     * @throws InvalidTestException with all mistakes of the file and the arguments
     */
    public List<Role> roles(List<String> arguments, NamedWorkload workload) {
        return variant(arguments, workload).roles();
    }

    synchronized Variant variant(List<String> arguments, NamedWorkload workload) {
        return variants.computeIfAbsent(List.of(arguments, workload.flag()), variant -> read(arguments, workload));
    }

    /**
     * Returns the workload that the file defines or names at its top level.
     *
     * @throws InvalidTestException if the file has none, or if the workload has mistakes
     */
    NamedWorkload workload() {
        Problems problems = new Problems(file.toString());
        Optional<Yaml> workload = root(problems).flatMap(root -> root.get(WorkloadLoader.WORKLOAD));
        requireNone(problems);
        if (workload.isEmpty()) {
            throw new InvalidTestException(file + " has no key workload at its top level, and the test has no -w."
                    + " Add -w with a workload's name or file, or -w FILE#CASE for one that a case defines.");
        }
        String flag = workload.get() instanceof Yaml.Scalar name ? name.text() : file.toString();
        try {
            return WorkloadFiles.find(flag, Objects.requireNonNull(file.getParent()));
        } catch (UnusableWorkloadException e) {
            throw new InvalidTestException("Can't use the workload of " + file + ": " + e.getMessage());
        }
    }

    /** The programs, files and images of the services. Leaves out those with mistakes, which {@link #roles} reports. */
    public NodeInputs inputs(List<String> arguments) {
        Problems ignored = new Problems(file.toString());
        Optional<SystemDescription> system = Files.isReadable(file) ? description(ignored) : Optional.empty();
        if (system.isEmpty()) {
            return NodeInputs.ofFiles(List.of(file));
        }
        List<Path> files = new ArrayList<>(List.of(file));
        system.get()
                .sources()
                .keySet()
                .forEach(name -> files.add(system.get().directory().resolve(name)));
        return NodeInputs.ofFiles(files)
                .and(SystemInputs.of(system.get().read(settings(arguments, ignored), Optional.empty())));
    }

    private Variant read(List<String> arguments, NamedWorkload workload) {
        Problems problems = new Problems(file.toString());
        Variant variant = description(problems)
                .map(system -> new Variant(
                        system.read(settings(arguments, problems), Optional.of(workload)),
                        SystemDescription.settingsOf(system.services())))
                .orElse(new Variant(List.of(), ServiceSettings.NONE));
        requireNone(problems);
        return variant;
    }

    private static void requireNone(Problems problems) {
        if (!problems.isEmpty()) {
            throw new InvalidTestException(
                    problems.inOrder().stream().map(Problem::toString).collect(Collectors.joining("\n")));
        }
    }

    private Optional<Yaml.Mapping> root(Problems problems) {
        return new YamlReader(problems).read(text(file)).flatMap(yaml -> yaml.asMap("a map with the key services"));
    }

    private Optional<SystemDescription> description(Problems problems) {
        return root(problems)
                .flatMap(root -> SystemDescription.of(file, root)
                        .or(() -> root.position()
                                .refuseWhole(
                                        "neither services nor compose",
                                        "the services of a system",
                                        "name an executable")));
    }

    private static String text(Path file) {
        try {
            return TextFile.read(file, 4 * YamlReader.MAX_CHARACTERS);
        } catch (IOException e) {
            throw new InvalidTestException("Failed to read " + file + ": " + FileErrors.reason(e));
        }
    }

    private static Map<String, Yaml.Scalar> settings(List<String> arguments, Problems problems) {
        Map<String, Yaml.Scalar> settings = new LinkedHashMap<>();
        for (int i = 0; i < arguments.size(); i += 2) {
            String flag = arguments.get(i);
            if (!flag.startsWith("--") || i + 1 == arguments.size()) {
                throw new InvalidTestException("The arguments of a system are pairs such as --app.count 3, but found \""
                        + flag + "\"" + (flag.startsWith("--") ? " without a value." : "."));
            }
            String value = arguments.get(i + 1);
            Yaml.Position position = new Yaml.Position(problems, Location.WHOLE_FILE, flag);
            settings.put(
                    flag.substring(2),
                    new Yaml.Scalar(position, value, value.matches("\\d+") ? Yaml.Kind.NUMBER : Yaml.Kind.TEXT));
        }
        return settings;
    }
}
