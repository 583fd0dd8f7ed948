package dev.glomers.bench.input;

import dev.glomers.bench.input.compose.ComposeSystem;
import dev.glomers.bench.input.system.SystemDescription;
import dev.glomers.bench.input.workload.Passwords;
import dev.glomers.bench.process.program.NodeVariables;
import dev.glomers.bench.support.json.JsonMistake;
import dev.glomers.bench.support.json.JsonTexts;
import dev.glomers.bench.support.json.RecordReader;
import dev.glomers.bench.support.json.RecordWriter;
import dev.glomers.bench.support.yaml.Problems;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.support.yaml.YamlReader;
import dev.glomers.checkers.history.TextFile;
import dev.glomers.checkers.text.Secret;
import dev.glomers.checkers.text.Secrets;
import dev.glomers.wire.Json;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Replaces the secrets in a plan's JSON with references, and reads their values again when the plan is loaded. */
public final class StoredSecrets {
    static final String KEY = "secrets";

    private static final String DEFINITION = "definition";

    /** The keys of a launch or a readiness whose texts a node gets. */
    private static final List<String> TEXTS =
            List.of("arguments", "command", "environment", "files", "init", "user", "request", "text");

    /** This is the part of a plan that has to be read before the rest. */
    private record Listed(List<SavedSecrets> secrets) {}

    private StoredSecrets() {}

    /** @param plan with absolute paths */
    static void hide(ObjectNode plan) {
        plan.remove(KEY);
        List<Secret> used = usedBy(plan);
        List<Secret> masked = used.stream().filter(Secrets::isMasked).toList();
        convert(plan, (key, text) -> hidden(key, text, masked));
        if (plan.path("workload") instanceof ObjectNode workload && workload.has("source")) {
            String definition = workload.path(DEFINITION).stringValue("");
            if (!Secrets.mask(definition).equals(definition)) {
                // A reference could not restore the escapes of this password, so the plan only names the file.
                workload.remove(DEFINITION);
            }
        }
        Map<Optional<Path>, SortedMap<String, String>> bySource = new LinkedHashMap<>();
        for (Secret secret : used) {
            bySource.computeIfAbsent(secret.source(), first -> new TreeMap<>())
                    .put(secret.name(), SavedSecrets.checksum(secret.value()));
        }
        bySource.forEach((source, checksums) ->
                plan.withArrayProperty(KEY).add(RecordWriter.write(new SavedSecrets(source, checksums))));
    }

    /** The secrets on which the test depends, with one for each name. Those of the plan's own files come first. */
    private static List<Secret> usedBy(ObjectNode plan) {
        List<String> texts = textsIn(plan);
        List<String> files = List.of(
                plan.at("/origin/experiment").stringValue(""),
                WorkloadFiles.file(plan.at("/workload/source").stringValue("")).orElse(""));
        Predicate<Secret> isOwn = secret ->
                secret.source().map(Path::toString).filter(files::contains).isPresent();
        List<Secret> known = new ArrayList<>(Secrets.known());
        known.sort(Comparator.comparing((Secret secret) -> !isOwn.test(secret))
                .thenComparing(secret -> secret.source().isEmpty()));
        String maskedDefinition =
                Secrets.mask(plan.path("workload").path(DEFINITION).stringValue(""));
        Map<String, Secret> byName = new LinkedHashMap<>();
        for (Secret secret : known) {
            String literal = NodeVariables.literal(secret.value());
            boolean isQuoted = Secrets.isMasked(secret)
                    && texts.stream().anyMatch(text -> text.contains(secret.value()) || text.contains(literal));
            boolean isUsed = isOwn.test(secret)
                    ? isQuoted
                            || texts.contains(literal)
                            || secret.kind() == Secret.Kind.FILE
                            || maskedDefinition.contains(secret.reference())
                    : isQuoted
                            && byName.values().stream()
                                    .noneMatch(other -> other.value().equals(secret.value()));
            if (isUsed) {
                byName.putIfAbsent(secret.name(), secret);
            }
        }
        return List.copyOf(byName.values());
    }

    /** A value goes before its parts. Of two secrets with the same value, a variable gets the one with its name. */
    private static String hidden(String key, String text, List<Secret> secrets) {
        Comparator<Secret> order = Comparator.comparingInt(
                        (Secret secret) -> -secret.value().length())
                .thenComparing(secret -> !secret.name().equals(key));
        String hidden = text;
        for (Secret secret : secrets.stream().sorted(order).toList()) {
            hidden = Secrets.outsideReferences(hidden, part -> part.replace(spelled(key, secret), secret.reference()));
        }
        return hidden;
    }

    /** A launch has to escape what looks like one of its variables. */
    private static String spelled(String key, Secret secret) {
        return key.equals(DEFINITION) ? secret.value() : NodeVariables.literal(secret.value());
    }

    /**
     * Puts the current values into a plan with absolute paths. Returns a note for each value that has changed.
     *
     * @param file the name of the plan's file in messages
     * @throws InvalidTestException if a value is missing
     */
    static List<String> restore(ObjectNode plan, String file) {
        List<String> notes = new ArrayList<>();
        for (SavedSecrets saved : listedIn(plan)) {
            List<Secret> current = saved.source().map(StoredSecrets::read).orElse(List.of());
            String stored = Json.text(plan);
            saved.checksums().forEach((name, checksum) -> {
                Optional<Secret> secret = current.stream()
                        .filter(each -> each.name().equals(name))
                        .findFirst();
                boolean isNeeded = stored.contains(Secret.referenceTo(name));
                if (isNeeded) {
                    Secret found = secret.orElseThrow(() -> missing(file, name, saved));
                    convert(plan, (key, text) -> text.replace(found.reference(), spelled(key, found)));
                }
                secret.filter(found -> !SavedSecrets.checksum(found.value()).equals(checksum))
                        .ifPresent(found -> notes.add("The value of " + name + " has changed since the test ran."
                                + consequence(plan, isNeeded, checksum)));
            });
        }
        return notes;
    }

    /** A value that is too common to be masked is still in the plan. */
    private static String consequence(ObjectNode plan, boolean isReplaced, String earlierChecksum) {
        if (isReplaced) {
            return " The test uses the new value, so its history may differ.";
        }
        boolean isKept = textsIn(plan).stream().map(SavedSecrets::checksum).anyMatch(earlierChecksum::equals);
        return isKept ? " The test uses the earlier value, which its plan contains." : "";
    }

    private static List<String> textsIn(ObjectNode plan) {
        List<String> all = new ArrayList<>();
        convert(plan, (key, text) -> {
            all.add(text);
            return text;
        });
        return all;
    }

    private static InvalidTestException missing(String file, String name, SavedSecrets saved) {
        String fix = saved.source()
                .map(source -> "Found no such value through " + source
                        + ". Restore it in that file, or in the file that had it, such as .env.")
                .orElse("It came from the code of a unit test, so replay the scenario in that test.");
        return new InvalidTestException(
                file + " needs the value of " + name + ", which is a secret and was not stored. " + fix);
    }

    private static List<SavedSecrets> listedIn(ObjectNode plan) {
        return plan.has(KEY)
                ? RecordReader.read(Json.object().set(KEY, plan.path(KEY)), Listed.class)
                        .secrets()
                : List.of();
    }

    /** From now on, masks the secrets of the test in this directory, if it has one. Its history may contain them. */
    public static void readFor(Path directory) {
        try {
            for (Path file : SavedStores.findPlan(directory).stream().toList()) {
                ObjectNode plan = PlanFile.parse(SavedStores.PLAN, SavedStores.text(SavedStores.PLAN, file));
                PlanPaths.makeAbsolute(plan, new PathReader("", file, Path.of(""), PlanFile.writtenIn(plan)));
                listedIn(plan).forEach(saved -> saved.source().ifPresent(StoredSecrets::read));
            }
        } catch (InvalidTestException | InvalidPathException | JsonMistake e) {
            // Whoever needs the plan gets this error. The history can be read without it.
        }
    }

    /** Restores the archived text of an experiment, with the secrets that its file has now. */
    public static String reveal(String archived, Path experiment) {
        read(experiment.toAbsolutePath().normalize());
        return Secrets.reveal(archived);
    }

    /** Returns the secrets of a file with their parts, and masks them from now on. A file that cannot be read has none. */
    private static List<Secret> read(Path source) {
        List<Secret> secrets =
                source.toString().matches(".*[.]ya?ml") ? inYaml(source) : ComposeSystem.secretsIn(source);
        Secrets.add(secrets);
        return secrets.stream().flatMap(secret -> secret.withParts().stream()).toList();
    }

    private static List<Secret> inYaml(Path file) {
        try {
            String text = TextFile.read(file, 4 * YamlReader.MAX_CHARACTERS);
            if (!(new YamlReader(new Problems(file.toString())).read(text).orElse(null) instanceof Yaml.Mapping root)) {
                return List.of();
            }
            return Stream.concat(
                            SystemDescription.secretsIn(file, root).stream(),
                            Passwords.in(root, Optional.of(file)).stream())
                    .toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    /** Converts each text that can contain a secret. The conversion gets the nearest key, and the text. */
    private static void convert(JsonNode plan, BinaryOperator<String> conversion) {
        for (JsonNode role : plan.path("roles")) {
            for (String key : TEXTS) {
                JsonTexts.replace(role.path("launch"), key, conversion);
                JsonTexts.replace(role.path("readiness"), key, conversion);
            }
        }
        JsonTexts.replace(plan.path("origin"), "arguments", conversion);
        JsonTexts.replace(plan.path("workload"), DEFINITION, conversion);
    }
}
