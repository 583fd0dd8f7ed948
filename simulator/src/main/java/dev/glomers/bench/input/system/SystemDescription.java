package dev.glomers.bench.input.system;

import dev.glomers.bench.input.lookup.CaseWorkload;
import dev.glomers.bench.input.secret.FileSecrets;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.ServiceSettings;
import dev.glomers.bench.process.program.NodeVariables;
import dev.glomers.bench.support.Nearest;
import dev.glomers.bench.support.yaml.Problems;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.support.yaml.YamlValues;
import dev.glomers.bench.workload.NamedWorkload;
import dev.glomers.bench.workload.Servers;
import dev.glomers.checkers.text.Secret;
import dev.glomers.checkers.text.Secrets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The system of a YAML file, from its keys {@code compose} and {@code services}.
 *
 * @param directory the absolute directory of the file
 * @param ports those that the services of a Compose file publish
 * @param sources what the archive keeps of the other files that describe the system, by their paths
 * @param isComplete false if a Compose file has mistakes, whose consequences should not be reported as well
 */
public record SystemDescription(
        Path directory, Yaml services, List<PublishedPort> ports, Map<String, String> sources, boolean isComplete) {
    private static final String SERVES_CLIENTS = "serves-clients";

    public static boolean isIn(Yaml.Mapping root) {
        return root.has(ComposeFiles.KEY) || root.has(SystemReader.KEY);
    }

    /** Empty if the file describes no system. From now on, the secrets of the system are masked. */
    public static Optional<SystemDescription> of(Path file, Yaml.Mapping root) {
        Path directory = file.toAbsolutePath().normalize().resolveSibling("");
        Optional<Yaml> services = root.get(SystemReader.KEY);
        if (services.orElse(null) instanceof Yaml.Mapping named) {
            Secrets.exempt(named.entries().keySet());
            if (!root.has(ComposeFiles.KEY)) {
                maskOwnEnvFiles(file, root, Optional.empty());
                noteSecrets(file, named);
            }
        }
        return root.get(ComposeFiles.KEY)
                .map(compose -> {
                    Problems problems = compose.position().problems();
                    int before = problems.inOrder().size();
                    ComposeFiles.Translation system = ComposeFiles.installed()
                            .read(
                                    compose,
                                    services,
                                    directory,
                                    System.getenv(),
                                    keys -> ImageKeys.declaredVolumes(keys, directory));
                    Secrets.exempt(system.services().entries().keySet());
                    maskOwnEnvFiles(file, root, Optional.of(system));
                    Secrets.add(secretsOf(system, file, root));
                    noteSecrets(file, system.services());
                    return new SystemDescription(
                            directory,
                            system.services(),
                            system.ports(),
                            system.sources(),
                            problems.inOrder().size() == before);
                })
                .or(() -> services.map(map -> new SystemDescription(directory, map, List.of(), Map.of(), true)));
    }

    /** Reads the secrets of a file's system. That needs no image and no program. */
    public static List<Secret> secretsIn(Path file, Yaml.Mapping root) {
        Optional<ComposeFiles.Translation> system = composeWithoutImages(file, root);
        maskOwnEnvFiles(file, root, system);
        List<Secret> secrets = new ArrayList<>();
        system.ifPresent(found -> secrets.addAll(secretsOf(found, file, root)));
        Secrets.add(secrets);
        servicesOf(system, root).ifPresent(services -> secrets.addAll(noteSecrets(file, services)));
        return secrets;
    }

    /** Reads the settings of a file's system, without the volumes that only its images declare. */
    public static ServiceSettings settingsIn(Path file, Yaml.Mapping root) {
        return servicesOf(composeWithoutImages(file, root), root)
                .map(SystemDescription::settingsOf)
                .orElse(ServiceSettings.NONE);
    }

    public static ServiceSettings settingsOf(Yaml services) {
        Map<List<String>, String> values = new LinkedHashMap<>();
        YamlValues.values(belowKey(services)).forEach((path, value) -> {
            if (path.size() > 2) {
                values.put(path, NodeVariables.ofService(value.text()));
            }
        });
        return new ServiceSettings(values);
    }

    private static Optional<ComposeFiles.Translation> composeWithoutImages(Path file, Yaml.Mapping root) {
        Optional<Yaml> own = root.get(SystemReader.KEY);
        return root.get(ComposeFiles.KEY)
                .map(compose -> ComposeFiles.installed()
                        .read(compose, own, file.resolveSibling(""), Map.of(), keys -> List.of()));
    }

    private static Optional<Yaml> servicesOf(Optional<ComposeFiles.Translation> system, Yaml.Mapping root) {
        return system.<Yaml>map(ComposeFiles.Translation::services).or(() -> root.get(SystemReader.KEY));
    }

    /** Returns the secrets of the services, and masks them from now on. */
    private static List<Secret> noteSecrets(Path file, Yaml services) {
        return FileSecrets.note(belowKey(services), Optional.of(file).filter(Files::isRegularFile));
    }

    private static Yaml belowKey(Yaml services) {
        return new Yaml.Mapping(
                services.position(), Map.of(SystemReader.KEY, new Yaml.Entry(services.position(), services)));
    }

    /** Makes the experiment the source of the secrets. A system that Java code describes has no such file. */
    private static List<Secret> secretsOf(ComposeFiles.Translation system, Path file, Yaml.Mapping root) {
        Optional<Path> experiment =
                Optional.of(file.toAbsolutePath().normalize()).filter(Files::isRegularFile);
        String archived = archivedText(root, system.sources());
        return system.secrets().stream()
                .map(secret -> new Secret(
                        secret.name(), secret.value(), kindOf(secret, archived), experiment.or(secret::source)))
                .toList();
    }

    /** These secrets keep their own files as their sources, so the experiment's plans do not depend on them. */
    private static void maskOwnEnvFiles(Path file, Yaml.Mapping root, Optional<ComposeFiles.Translation> system) {
        Path directory = file.toAbsolutePath().normalize().resolveSibling("");
        String archived =
                archivedText(root, system.map(ComposeFiles.Translation::sources).orElse(Map.of()));
        List<String> known = system.stream()
                .flatMap(each -> each.secrets().stream())
                .map(Secret::value)
                .toList();
        Secrets.add(servicesOf(system, root).stream()
                .flatMap(services -> OwnEnvFiles.secretsOf(services, directory).stream())
                .filter(secret -> !known.contains(secret.value()))
                .map(secret -> new Secret(secret.name(), secret.value(), kindOf(secret, archived), secret.source()))
                .toList());
    }

    /** A variable whose value the experiment spells out is only a setting. */
    private static Secret.Kind kindOf(Secret secret, String archived) {
        return secret.kind() == Secret.Kind.VARIABLE && archived.contains(secret.value())
                ? Secret.Kind.SETTING
                : secret.kind();
    }

    private static String archivedText(Yaml.Mapping root, Map<String, String> sources) {
        return Stream.concat(textsIn(root), sources.values().stream()).collect(Collectors.joining("\n"));
    }

    private static Stream<String> textsIn(Yaml tree) {
        if (tree instanceof Yaml.Mapping map) {
            return Stream.concat(
                    map.entries().keySet().stream(),
                    map.entries().values().stream().flatMap(entry -> textsIn(entry.value())));
        }
        return tree instanceof Yaml.Sequence list
                ? list.items().stream().flatMap(SystemDescription::textsIn)
                : Stream.of(((Yaml.Scalar) tree).text());
    }

    public List<String> names() {
        return services instanceof Yaml.Mapping map ? List.copyOf(map.entries().keySet()) : List.of();
    }

    /**
     * Returns the services in the order in which they start, as {@link SystemReader#read} does. If none is said to serve
     * clients, the one that publishes the workload's port does.
     */
    public List<Role> read(Map<String, Yaml.Scalar> settings, Optional<NamedWorkload> workload) {
        if (!isComplete) {
            return List.of();
        }
        Map<String, Yaml.Scalar> all = new LinkedHashMap<>(settings);
        Optional<Integer> port = workload.flatMap(NamedWorkload::servers).map(Servers::port);
        if (!namesServer(settings)) {
            port.flatMap(this::serverAt)
                    .ifPresent(name -> all.put(
                            name + "." + SERVES_CLIENTS,
                            new Yaml.Scalar(services.position(), "true", Yaml.Kind.BOOLEAN)));
        }
        List<Role> read = new SystemReader(directory).read(services, all, workload);
        workload.ifPresent(each -> checkDatabases(each, read));
        if (namesServer(settings)) {
            port.ifPresent(each -> checkPort(each, read));
        }
        return read;
    }

    /** This only warns, because the experiment may have made the service listen at the port of the host. */
    private void checkPort(int port, List<Role> read) {
        List<PublishedPort> ofServers = ports.stream()
                .filter(each -> read.stream()
                        .anyMatch(role -> role.servesClients() && role.name().equals(each.service())))
                .toList();
        if (ofServers.stream().noneMatch(each -> each.target() == port)) {
            ofServers.stream()
                    .filter(each -> each.published().equals(Optional.of(port)))
                    .findFirst()
                    .ifPresent(each -> services.position()
                            .warn(
                                    mapping(port, each),
                                    correction(each) + ", since clients connect to the nodes directly"));
        }
    }

    private static String mapping(int port, PublishedPort published) {
        return "the workload's port " + port + ", which the Compose file maps to port " + published.target() + " of "
                + published.service();
    }

    private static String correction(PublishedPort published) {
        return "write port: " + published.target() + " in the workload";
    }

    private void checkDatabases(NamedWorkload workload, List<Role> read) {
        List<String> known = new ArrayList<>(names());
        read.forEach(service -> known.addAll(service.namedIds()));
        for (Servers.DatabaseName database :
                workload.servers().map(Servers::databases).orElse(List.of())) {
            // A service with mistakes has no nodes, so one of its nodes would seem unknown.
            if (read.size() == names().size() && !known.contains(database.name())) {
                positionOf(database, workload)
                        .refuse(
                                "the unknown service " + database.name(),
                                "one of " + String.join(", ", names()) + ", or a node of theirs",
                                Nearest.hint(database.name(), names()));
            }
        }
    }

    /** The workload has been read on its own, and may be in another file. */
    private Yaml.Position positionOf(Servers.DatabaseName database, NamedWorkload workload) {
        Path file =
                Path.of(CaseWorkload.of(workload.flag()).map(CaseWorkload::file).orElse(workload.flag()));
        Path sibling = directory.relativize(file.toAbsolutePath().normalize());
        return new Yaml.Position(services.position().problems().ofSibling(sibling), database.at(), database.path());
    }

    private boolean namesServer(Map<String, Yaml.Scalar> settings) {
        return settings.keySet().stream().anyMatch(path -> path.endsWith("." + SERVES_CLIENTS))
                || services instanceof Yaml.Mapping map
                        && map.entries().values().stream()
                                .anyMatch(entry ->
                                        entry.value() instanceof Yaml.Mapping keys && keys.has(SERVES_CLIENTS));
    }

    private Optional<String> serverAt(int port) {
        List<String> listening = ports.stream()
                .filter(each -> each.target() == port)
                .map(PublishedPort::service)
                .distinct()
                .toList();
        if (listening.size() == 1) {
            return Optional.of(listening.get(0));
        }
        Optional<PublishedPort> published = ports.stream()
                .filter(each -> each.published().equals(Optional.of(port)))
                .findFirst();
        if (listening.isEmpty() && published.isPresent()) {
            services.position()
                    .refuse(
                            mapping(port, published.get()),
                            "the port at which the service listens, since clients connect to its nodes directly",
                            correction(published.get()));
        }
        return published.map(PublishedPort::service);
    }
}
