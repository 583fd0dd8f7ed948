package dev.glomers.bench.input.compose;

import dev.glomers.bench.process.image.Volume;
import dev.glomers.bench.support.yaml.Yaml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Translates the volumes, tmpfs mounts, secrets and configs of services into our keys {@code volumes} and {@code files}. */
final class Mounts {
    private static final String VOLUMES = "volumes";
    private static final String VOLUMES_FROM = "volumes_from";
    private static final String OF_CONTAINER = "container:";
    private static final String SHARED = "shared";
    private static final String READ_ONLY = "ro";

    /** The paths at which the host has its kernel's files and the sockets of its daemons. */
    private static final String OF_HOST = ".*\\.sock|/|/(var/)?run|/(dev|proc|sys)(/.*)?";

    /** Each node has its own, which serve as well as the host's. */
    private static final String OWN_DEVICES = "/dev/(shm|random|urandom)";

    private final Project project;
    private final Map<String, Project.Service> services;
    private final Function<String, List<String>> volumesOfImage;
    private final Support support;
    private final Notices notices;

    /** The services whose volumes another one takes with {@code volumes_from}. */
    private final Set<String> lenders = new TreeSet<>();

    /** The result of {@link #lendable} for each service. */
    private final Map<String, Map<String, Mount>> lendable = new TreeMap<>();

    /** @param source a name or a path; empty if the directory belongs to one node */
    private record Mount(
            Yaml.Position position, String source, String target, boolean isReadOnly, List<String> options) {
        static Mount anonymous(Yaml.Position position, String target) {
            return new Mount(position, "", target, false, List.of());
        }

        static Mount tmpfs(Yaml.Position position, String target) {
            return new Mount(position, "", target, false, List.of("tmpfs"));
        }

        Mount readOnly(boolean value) {
            return new Mount(position, source, target, value, options);
        }

        Yaml entry() {
            List<String> all = new ArrayList<>(options);
            if (isReadOnly && !source.isEmpty()) {
                all.add(READ_ONLY);
            }
            return Trees.text(
                    position,
                    Stream.of(source, target, String.join(",", all))
                            .filter(part -> !part.isEmpty())
                            .collect(Collectors.joining(":")));
        }
    }

    /** A secret or a config that a service gets. */
    private record Grant(String kind, String name, String target, Yaml.Mapping definition) {}

    /**
     * Prepares the translation.
     *
     * @param services those that take part in the test
     * @param volumesOfImage returns the volumes that the image of a service declares
     */
    Mounts(
            Project project,
            Map<String, Project.Service> services,
            Function<String, List<String>> volumesOfImage,
            Support support,
            Notices notices) {
        this.project = project;
        this.services = services;
        this.volumesOfImage = volumesOfImage;
        this.support = support;
        this.notices = notices;
        services.values().forEach(service -> lenders(service.keys()).forEach(lender -> lenders.add(lender.text())));
    }

    /** The services whose volumes a service takes. */
    static List<Yaml.Scalar> lenders(Yaml.Mapping keys) {
        return Trees.valuesAt(keys, VOLUMES_FROM).stream()
                .filter(entry -> !entry.text().startsWith(OF_CONTAINER))
                .map(entry -> Trees.text(entry.position(), entry.text().split(":", 2)[0]))
                .toList();
    }

    private Optional<Yaml.Mapping> keysOf(String service) {
        return Optional.ofNullable(
                        services.getOrDefault(service, project.services().get(service)))
                .map(Project.Service::keys);
    }

    /** Returns the entries of our key {@code volumes}. Of several mounts with one target, the last counts. */
    List<Yaml> volumes(String service) {
        Yaml.Mapping keys = keysOf(service).orElseThrow();
        Map<String, Mount> byTarget = new LinkedHashMap<>(lendable(service));
        for (Yaml.Scalar tmpfs : Trees.valuesAt(keys, "tmpfs")) {
            path(Trees.text(tmpfs.position(), tmpfs.text().split(":", 2)[0]))
                    .ifPresent(target -> byTarget.put(target, Mount.tmpfs(tmpfs.position(), target)));
        }
        for (Grant grant : grants(service, keys)) {
            byTarget.remove(grant.target());
            Trees.get(grant.definition(), "file")
                    .ifPresent(file -> path(file)
                            .map(source -> new Mount(file.position(), source, grant.target(), true, List.of()))
                            .ifPresent(mount -> byTarget.put(grant.target(), mount)));
        }
        return byTarget.values().stream().map(Mount::entry).toList();
    }

    private static Optional<String> path(Yaml value) {
        return Trees.path(value, Path.of("/")).map(Path::toString);
    }

    /** Returns the mounts from {@code volumes_from} and {@code volumes} by their targets. */
    private Map<String, Mount> lendable(String service) {
        Map<String, Mount> known = lendable.get(service);
        Optional<Yaml.Mapping> keys = keysOf(service);
        if (known != null || keys.isEmpty()) {
            return known == null ? Map.of() : known;
        }
        // This entry ends a cycle, which Relations reports.
        Map<String, Mount> byTarget = new LinkedHashMap<>();
        lendable.put(service, Map.of());
        Trees.valuesAt(keys.get(), VOLUMES_FROM).forEach(entry -> borrow(service, entry, byTarget));
        Map<String, Supplier<Optional<Mount>>> written = new LinkedHashMap<>();
        for (Yaml.Mapping volume : maps(keys.get(), VOLUMES)) {
            if (volume.has("invalid")) {
                volume.get("invalid").orElseThrow().refuse("TARGET, SOURCE:TARGET or SOURCE:TARGET:ro", "");
                continue;
            }
            volume.required(LongForms.TARGET, "a path in the container", "")
                    .flatMap(Mounts::path)
                    .ifPresent(target -> written.put(target, () -> mount(service, volume, target)));
        }
        written.forEach((target, mount) -> mount.get().ifPresent(found -> byTarget.put(target, found)));
        if (lenders.contains(service)) {
            for (String target : volumesOfImage.apply(service)) {
                byTarget.putIfAbsent(target, anonymous(service, keys.get().position(), target));
            }
        }
        lendable.put(service, byTarget);
        return byTarget;
    }

    private void borrow(String service, Yaml.Scalar entry, Map<String, Mount> byTarget) {
        if (entry.text().startsWith(OF_CONTAINER)) {
            support.refuse(
                    entry.position(),
                    new Unsupported(service, "the volumes of a container outside the project", Optional.empty()),
                    "add " + service + "." + VOLUMES_FROM + " to compose.ignore in the experiment");
            return;
        }
        String[] parts = entry.text().split(":", 2);
        boolean isReadOnly = parts.length > 1 && parts[1].equals(READ_ONLY);
        lendable(parts[0]).values().stream()
                // Docker lends no tmpfs.
                .filter(mount -> !mount.source().isEmpty())
                .forEach(mount -> byTarget.put(mount.target(), mount.readOnly(isReadOnly || mount.isReadOnly())));
    }

    private static List<Yaml.Mapping> maps(Yaml.Mapping keys, String key) {
        return Trees.itemsAt(keys, key).stream()
                .flatMap(item -> item.asMap("a string or a map").stream())
                .toList();
    }

    private Optional<Mount> mount(String service, Yaml.Mapping volume, String target) {
        support.check(VOLUMES, volume, service);
        support.check("volumes.bind", Trees.mapAt(volume, LongForms.BIND), service);
        support.check("volumes.volume", Trees.mapAt(volume, "volume"), service);
        String type = Trees.textAt(volume, LongForms.TYPE).orElse("volume");
        Optional<Mount> mount = switch (type) {
            case LongForms.BIND ->
                volume.required(LongForms.SOURCE, "a path", "")
                        .flatMap(value -> Trees.path(value, Path.of("/")))
                        .flatMap(path -> bind(service, volume, path, target));
            case "volume" ->
                Trees.nonEmpty(volume, LongForms.SOURCE).isEmpty()
                        ? Optional.of(anonymous(service, volume.position(), target))
                        : named(service, volume, target);
            case "tmpfs" -> Optional.of(Mount.tmpfs(volume.position(), target));
            default -> refuse(volume, "a mount of the type " + type, service);
        };
        return mount.map(
                found -> found.readOnly(Trees.booleanAt(volume, "read_only").orElse(false)));
    }

    /** A volume needs a name to be shared. */
    private Mount anonymous(String service, Yaml.Position position, String target) {
        String name = "of-" + service + "." + Volume.Own.anonymous(target).name();
        return lenders.contains(service)
                ? new Mount(position, name, target, false, List.of(SHARED))
                : Mount.anonymous(position, target);
    }

    private Optional<Mount> named(String service, Yaml.Mapping volume, String target) {
        String key = Trees.textAt(volume, LongForms.SOURCE).orElse("");
        Yaml.Mapping definition = definition(VOLUMES, key, volume, service).orElse(null);
        if (definition == null) {
            return Optional.empty();
        }
        Yaml.Mapping settings = Trees.mapAt(volume, "volume");
        Optional<String> subpath = Trees.textAt(settings, "subpath").filter(path -> !path.isEmpty());
        Yaml.Mapping driver = Trees.mapAt(definition, "driver_opts");
        if (List.of(Trees.textAt(driver, "o").orElse("").split(",", -1)).contains(LongForms.BIND)) {
            return driver.required("device", "a path", "")
                    .flatMap(device -> Trees.path(device, project.directory()))
                    .flatMap(device -> subpath.isEmpty()
                            ? Optional.of(device)
                            : Trees.path(settings.get("subpath").orElseThrow(), device))
                    .flatMap(path -> bind(service, volume, path, target));
        }
        if (isExternal(definition)
                || !Trees.textAt(definition, "driver").orElse("local").equals("local")
                || !Trees.textAt(driver, "type").orElse("tmpfs").equals("tmpfs")) {
            notices.add(Notices.Reason.EXTERNAL, key);
        }
        List<String> options = new ArrayList<>(List.of(SHARED));
        if (Trees.booleanAt(settings, "nocopy").orElse(false)) {
            options.add("nocopy");
        }
        subpath.ifPresent(path -> options.add("subpath=" + path));
        // Two keys can name one volume.
        String name = Trees.textAt(definition, "name").orElse(key).replaceFirst("^(?=[_.-])", "volume");
        return Optional.of(new Mount(volume.position(), name, target, false, options));
    }

    private static boolean isExternal(Yaml.Mapping definition) {
        return definition.get("external").orElse(null) instanceof Yaml.Mapping
                || Trees.booleanAt(definition, "external").orElse(false);
    }

    private Optional<Mount> bind(String service, Yaml.Mapping volume, Path source, String target) {
        if (source.toString().matches(OWN_DEVICES) && target.matches(OWN_DEVICES)) {
            return Optional.empty();
        }
        boolean isSpecial = Files.exists(source) && !Files.isRegularFile(source) && !Files.isDirectory(source);
        if (isSpecial || source.toString().matches(OF_HOST)) {
            return refuse(volume, "a mount of the host's " + source, service);
        }
        if (!Files.exists(source)) {
            if (!Trees.booleanAt(Trees.mapAt(volume, LongForms.BIND), "create_host_path")
                    .orElse(true)) {
                return volume.refuse("nothing at " + source, "a file or a directory", "create it, or correct the path");
            }
            notices.add(Notices.Reason.MISSING, service + ":" + target);
        }
        return Optional.of(new Mount(volume.position(), source.toString(), target, false, List.of(SHARED)));
    }

    private Optional<Mount> refuse(Yaml volume, String found, String service) {
        support.refuse(
                volume.position(),
                new Unsupported(service, found, Optional.empty()),
                "give " + service + " its own list of volumes in the experiment");
        return Optional.empty();
    }

    /** Returns the secrets and configs that the Compose file or a variable has, as a map from paths to texts. Tells the sources of all secrets. */
    Yaml.Mapping texts(String service, Yaml.Mapping keys, Sources sources) {
        Yaml.Mapping texts = Trees.emptyMap(keys.position());
        for (Grant grant : grants(service, keys)) {
            Optional<Yaml> text = grant.definition().has("file") ? Optional.empty() : text(service, grant);
            if (text.isPresent()) {
                texts = Trees.with(texts, grant.target(), text.get());
            }
            if (grant.kind().equals("secrets")) {
                if (text.orElse(null) instanceof Yaml.Scalar value) {
                    sources.addSecret(grant.name(), value.text());
                }
                Trees.get(grant.definition(), "file")
                        .flatMap(file -> Trees.path(file, Path.of("/")))
                        .ifPresent(file -> sources.addSecret(grant.name(), file));
            }
        }
        return texts;
    }

    private Optional<Yaml> text(String service, Grant grant) {
        Yaml.Mapping definition = grant.definition();
        Optional<String> variable = Trees.textAt(definition, "environment");
        if (variable.isPresent()) {
            Yaml.Position position = definition.key("environment");
            return project.variables()
                    .get(variable.get(), position)
                    .<Yaml>map(value -> Trees.text(position, value))
                    .or(() -> position.refuse("no value for the variable " + variable.get(), "", Variables.HOW_TO_SET));
        }
        return Trees.get(definition, "content")
                .or(() -> definition
                        .position()
                        .refuseWhole(
                                "no content for " + grant.name() + ", which " + service + " uses",
                                "",
                                "define it by a file below " + grant.kind() + " in a second Compose file"));
    }

    /** Of several grants with one target, only the last is returned. */
    private List<Grant> grants(String service, Yaml.Mapping keys) {
        Map<String, Grant> byTarget = new LinkedHashMap<>();
        for (String kind : List.of("secrets", "configs")) {
            for (Yaml.Mapping grant : maps(keys, kind)) {
                support.check(kind, grant, service);
                Optional<String> name =
                        grant.required(LongForms.SOURCE, "a name", "").flatMap(source -> source.asText("a name"));
                if (name.isPresent()) {
                    String written = Trees.textAt(grant, LongForms.TARGET).orElse(name.get());
                    String directory = kind.equals("secrets") ? "/run/secrets/" : "/";
                    String target = written.startsWith("/") ? written : directory + written;
                    definition(kind, name.get(), grant, service)
                            .ifPresent(found -> byTarget.put(target, new Grant(kind, name.get(), target, found)));
                }
            }
        }
        return List.copyOf(byTarget.values());
    }

    private Optional<Yaml.Mapping> definition(String kind, String name, Yaml user, String service) {
        Yaml.Mapping all = Trees.mapAt(project.root(), kind);
        if (!all.has(name)) {
            return user.refuse(name + ", which is not defined", "", "add it to the top-level key " + kind);
        }
        Yaml.Mapping definition = Trees.mapAt(all, name);
        support.check("file." + kind, definition, service);
        return Optional.of(definition);
    }
}
