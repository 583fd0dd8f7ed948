package dev.glomers.bench.input;

import dev.glomers.bench.input.SystemFile.Variant;
import dev.glomers.bench.input.compat.FormerServices;
import dev.glomers.bench.input.secret.Checksum;
import dev.glomers.bench.input.secret.HiddenValues;
import dev.glomers.bench.input.system.SystemDescription;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.ServiceSettings;
import dev.glomers.bench.process.image.Image;
import dev.glomers.bench.process.image.Images;
import dev.glomers.bench.support.PrivateChecksums;
import dev.glomers.bench.support.json.RecordWriter;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.workload.NamedWorkload;
import dev.glomers.checkers.Lazy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Connects the services in a plan's JSON with their experiment. The plan refers to the experiment for their values, and has
 * a checksum of each setting. A service whose settings have changed starts as the experiment describes it now.
 */
final class StoredServices {
    static final String KEY = "services";

    /** The ids of nodes and the order of roles follow from these keys, and a scenario depends on those. */
    private static final List<String> KEPT = List.of("count", "after", "aliases", "serves-clients");

    private final ObjectNode plan;
    private final Path experiment;
    private final Map<List<String>, String> values;

    private StoredServices(ObjectNode plan, Path experiment, ServiceSettings settings) {
        this.plan = plan;
        this.experiment = experiment;
        this.values = settings.values();
    }

    /** Empty unless the roles of this plan, whose paths are absolute, are the services of a file that exists. */
    private static Optional<Path> experimentOf(ObjectNode plan) {
        return Optional.of(Path.of(plan.at("/origin/experiment").stringValue("")))
                .filter(file -> plan.at("/origin/hasServices").asBoolean(false) && Files.isRegularFile(file));
    }

    /** Replaces the values that the user's files give to services with references, and adds the checksums. */
    static void hide(ObjectNode plan, ServiceSettings settings) {
        plan.remove(KEY);
        experimentOf(plan)
                .map(file -> new StoredServices(plan, file, settings))
                .ifPresent(services -> plan.path("roles").forEach(services::hideIn));
    }

    private void hideIn(JsonNode role) {
        String service = nameOf(role);
        StoredSecrets.convertRole(
                role,
                (key, text) -> settingsOf(service).entrySet().stream()
                        .filter(setting -> setting.getValue().equals(text) && isSourceOf(key, setting.getKey()))
                        .filter(setting ->
                                !HiddenValues.shown(setting.getKey(), text).equals(text))
                        .map(setting -> referenceTo(setting.getKey()))
                        .findFirst()
                        .orElse(text));
        checksumsOf(service)
                .forEach((key, checksum) ->
                        plan.withObjectProperty(KEY).withObjectProperty(service).put(key, checksum));
    }

    /** Whether a text below this key of a role can come from the setting with this path. */
    private static boolean isSourceOf(String key, List<String> path) {
        return isEntry(path) ? key.equals(path.get(3)) : StoredSecrets.TEXTS.contains(key);
    }

    private static boolean isEntry(List<String> path) {
        return path.size() > 3 && List.of("env", "files").contains(path.get(2));
    }

    private static String referenceTo(List<String> path) {
        return HiddenValues.MARK + " " + String.join(".", path.subList(2, path.size()));
    }

    private Map<List<String>, String> settingsOf(String service) {
        Map<List<String>, String> settings = new LinkedHashMap<>(values);
        settings.keySet().removeIf(path -> !path.get(1).equals(service));
        return settings;
    }

    /** One for each variable and file, and one for each other key. They are the same in each copy of the project. A key with hidden values has a checksum of what results show, and a private one of its whole text. */
    private SortedMap<String, String> checksumsOf(String service) {
        PathWriter paths = new PathWriter(experiment);
        SortedMap<String, String> texts = new TreeMap<>();
        Map<String, String> shownTexts = new TreeMap<>();
        settingsOf(service).forEach((path, value) -> {
            String key = String.join(".", path.subList(2, isEntry(path) ? 4 : 3));
            String text = paths.inProject(value);
            texts.merge(key, path + text, String::concat);
            shownTexts.merge(key, path + HiddenValues.shown(path, text), String::concat);
        });
        texts.replaceAll((key, text) -> {
            String shown = shownTexts.getOrDefault(key, "");
            return Checksum.of(shown) + (shown.equals(text) ? "" : Checksum.ofSecret(text));
        });
        return texts;
    }

    /**
     * Puts the current values into a plan, and returns the settings that they come from.
     *
     * @param file the name of the plan's file in messages
     * @param workload is only asked if a service has to be read again
     * @param notes gets the notes about what has changed
     * @throws InvalidTestException if a value is missing
     */
    static ServiceSettings restore(ObjectNode plan, String file, Supplier<NamedWorkload> workload, List<String> notes) {
        ServiceSettings settings = experimentOf(plan)
                .map(experiment -> restoreFrom(experiment, plan, workload, notes))
                .orElse(ServiceSettings.NONE);
        for (JsonNode role : plan.path("roles")) {
            StoredSecrets.convertRole(role, (key, text) -> {
                if (text.startsWith(HiddenValues.MARK + " ")) {
                    String name = nameOf(role) + "." + text.substring(HiddenValues.MARK.length() + 1);
                    throw StoredSecrets.missing(
                            file,
                            name,
                            Optional.of(Path.of(plan.at("/origin/experiment").stringValue(""))));
                }
                return text;
            });
        }
        return settings;
    }

    private static ServiceSettings restoreFrom(
            Path experiment, ObjectNode plan, Supplier<NamedWorkload> workload, List<String> notes) {
        StoredSecrets.read(experiment);
        ServiceSettings settings =
                HiddenValues.parse(StoredSecrets.textOf(experiment)).orElse(null) instanceof Yaml.Mapping root
                        ? SystemDescription.settingsIn(experiment, root)
                        : ServiceSettings.NONE;
        StoredServices withoutImages = new StoredServices(plan, experiment, settings);
        Supplier<Variant> current =
                new Lazy<>(() -> new SystemFile(experiment).variant(withoutImages.arguments(), workload.get()));
        if (plan.path(KEY).propertyNames().stream()
                .anyMatch(name -> withoutImages.changesOf(name).containsKey("volumes")
                        && !withoutImages.settingsOf(name).isEmpty())) {
            // With volumes_from, the settings also have the volumes that an image declares, so they are read again.
            settings = current.get().settings();
        }
        StoredServices services = new StoredServices(plan, experiment, settings);
        plan.path("roles").forEach(role -> notes.addAll(services.restoreIn(role, current)));
        notes.addAll(services.addedServices());
        return settings;
    }

    private List<String> restoreIn(JsonNode role, Supplier<Variant> current) {
        String service = nameOf(role);
        if (settingsOf(service).isEmpty()) {
            return plan.path(KEY).has(service)
                    ? List.of("Found no service " + service + " through " + experiment
                            + ", so the test uses the stored one.")
                    : List.of();
        }
        Map<String, String> byReference = new TreeMap<>();
        settingsOf(service).forEach((path, value) -> byReference.put(referenceTo(path), value));
        StoredSecrets.convertRole(role, (key, text) -> byReference.getOrDefault(text, text));

        List<String> notes = new ArrayList<>();
        SortedMap<String, String> changes = plan.path(KEY).has(service)
                ? changesOf(service)
                : described(service, FormerServices.changesOf(role, settingsOf(service)));
        List<String> kept = changes.keySet().stream()
                .filter(key -> KEPT.contains(key) || !plan.path(KEY).has(service))
                .toList();
        if (!kept.isEmpty()) {
            notes.add(since(kept.stream().map(changes::remove).toList())
                    + " The test keeps what its plan has. Run the experiment to try the change.");
        }
        if (!changes.isEmpty()) {
            replace(role, current.get().roles());
            notes.add(since(changes.values()) + " The test starts " + service
                    + " as your files describe it now, so its history may differ.");
        } else {
            missingPart(role.path("launch")).ifPresent(part -> notes.add(replaceMissing(role, part, current)));
        }
        return notes;
    }

    private static String since(Collection<String> changes) {
        return "Since the test ran, " + String.join(", ", changes) + ".";
    }

    /** Describes how each key of a service has changed. */
    private SortedMap<String, String> changesOf(String service) {
        JsonNode stored = plan.path(KEY).path(service);
        SortedMap<String, String> changes = new TreeMap<>();
        stored.propertyNames().forEach(key -> changes.put(key, " has been removed"));
        checksumsOf(service).forEach((key, checksum) -> {
            if (mayBeUnchanged(stored.path(key).stringValue(""), checksum)) {
                changes.remove(key);
            } else {
                changes.put(key, stored.has(key) ? " has changed" : " has been added");
            }
        });
        return described(service, changes);
    }

    /** A published plan has only the checksum of what results show. */
    private static boolean mayBeUnchanged(String stored, String current) {
        return Checksum.storedForms(current).stream()
                .anyMatch(form -> ofWholeText(stored).equals(ofWholeText(form))
                        || stored.equals(PrivateChecksums.published(form)));
    }

    /** Which values are hidden depends on the secrets that are known, so an unchanged key can gain or lose its private part. */
    private static String ofWholeText(String checksums) {
        return PrivateChecksums.in(checksums).orElse(checksums);
    }

    /** Leaves out the keys that the matrix overrides. */
    private SortedMap<String, String> described(String service, SortedMap<String, String> changes) {
        changes.keySet().removeIf(key -> arguments().contains("--" + service + "." + key));
        changes.replaceAll((key, change) -> service + "." + key + change);
        return changes;
    }

    private List<String> addedServices() {
        return values.keySet().stream()
                .map(path -> path.get(1))
                .distinct()
                .filter(service -> plan.has(KEY)
                        && plan.path("roles").values().stream()
                                .noneMatch(role -> nameOf(role).equals(service)))
                .map(service ->
                        "The stored test runs without " + service + ", which is a service of the experiment now.")
                .toList();
    }

    /** The program or the image of a launch, if this machine lacks it. Another machine builds an image with another id. */
    private static Optional<String> missingPart(JsonNode launch) {
        String digest = launch.path("digest").stringValue("");
        if (digest.matches(Image.DIGEST) && !launch.has("archive")) {
            Image image = new Image(launch.path("image").stringValue(""), digest, Optional.empty());
            try {
                Images.configOf(image);
            } catch (IOException e) {
                return Optional.of("the image " + digest + " (" + image.name() + ")");
            }
        }
        return launch.path("executable").stringValueOpt().filter(program -> !Files.isExecutable(Path.of(program)));
    }

    private static String replaceMissing(JsonNode role, String part, Supplier<Variant> current) {
        String problem = "The stored test ran " + nameOf(role) + " with " + part + ", which is not available here";
        try {
            replace(role, current.get().roles());
        } catch (InvalidTestException e) {
            // The user may be about to name another node. Otherwise, the test fails to start.
            return problem + ". " + e.getMessage();
        }
        JsonNode launch = role.path("launch");
        return problem + ", so this test uses "
                + launch.path(launch.has("digest") ? "digest" : "executable").stringValue("") + ".";
    }

    private static void replace(JsonNode stored, List<Role> current) {
        for (Role role : current) {
            if (role.name().equals(nameOf(stored))) {
                ((ObjectNode) stored)
                        .setAll(RecordWriter.write(SavedRole.of(role, List.of()))
                                .retain("launch", "readiness"));
            }
        }
    }

    private List<String> arguments() {
        return plan.at("/origin/arguments").values().stream()
                .map(word -> word.stringValue(""))
                .toList();
    }

    private static String nameOf(JsonNode role) {
        return role.path("name").stringValue("");
    }
}
