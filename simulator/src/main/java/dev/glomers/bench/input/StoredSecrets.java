package dev.glomers.bench.input;

import dev.glomers.bench.input.secret.Checksum;
import dev.glomers.bench.input.secret.FileSecrets;
import dev.glomers.bench.input.secret.HiddenValues;
import dev.glomers.bench.input.system.ComposeFiles;
import dev.glomers.bench.input.system.SystemDescription;
import dev.glomers.bench.plan.Origin;
import dev.glomers.bench.plan.ServiceSettings;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.program.NodeVariables;
import dev.glomers.bench.process.program.ShellSecrets;
import dev.glomers.bench.support.PrivateChecksums;
import dev.glomers.bench.support.json.JsonMistake;
import dev.glomers.bench.support.json.JsonTexts;
import dev.glomers.bench.support.json.RecordReader;
import dev.glomers.bench.support.json.RecordWriter;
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
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Replaces the secrets in a plan's JSON or in flags with their names, and reads their values again when the test is loaded.
 * These are the variables of a {@code node}, and the quotes that {@link StoredServices} and {@link SavedWorkload} have left.
 */
public final class StoredSecrets {
    static final String KEY = "secrets";

    static final String USES_NEW_VALUE = " The test uses the new value, so its history may differ.";

    private static final String DEFINITION = "definition";
    private static final String BUILD = "build";

    /** The keys of a launch or a readiness whose texts a node gets. */
    static final List<String> TEXTS =
            List.of("arguments", "command", "environment", "files", "init", "user", "request", "text");

    /** This is the part of a plan that has to be read before the rest. */
    private record Listed(List<SavedSecrets> secrets) {}

    private StoredSecrets() {}

    /** @param json that of the plan, with absolute paths */
    static void hide(ObjectNode json, TestPlan plan) {
        json.remove(KEY);
        StoredServices.hide(json, plan.origin().map(Origin::settings).orElse(ServiceSettings.NONE));
        SecretNames names = new SecretNames(plan);
        boolean hasHiddenWorkload = json.path("workload").has("source");
        convert(
                json,
                (key, text) -> key.equals(DEFINITION) && hasHiddenWorkload || text.startsWith(HiddenValues.MARK)
                        ? text
                        : names.hide(key, text));
        json.path("roles").forEach(role -> hideCredentials(role.path("launch").path("arguments"), names));
        JsonTexts.replace(
                json.path("origin"),
                BUILD,
                (key, script) -> names.hideCredentials(List.of(script)).get(0));
        Map<Optional<Path>, SortedMap<String, String>> bySource = new LinkedHashMap<>();
        for (Secret secret : names.used()) {
            bySource.computeIfAbsent(secret.source(), first -> new TreeMap<>())
                    .put(secret.name(), Checksum.ofSecret(secret.value()));
        }
        bySource.forEach((source, checksums) ->
                json.withArrayProperty(KEY).add(RecordWriter.write(new SavedSecrets(source, checksums))));
    }

    private static void hideCredentials(JsonNode arguments, SecretNames names) {
        if (arguments instanceof ArrayNode words) {
            List<String> hidden = names.hideCredentials(
                    words.valueStream().map(JsonNode::asString).toList());
            words.removeAll();
            hidden.forEach(words::add);
        }
    }

    /** The command line of a harness for the archive. */
    public static List<String> hide(List<String> argv, TestPlan plan) {
        SecretNames names = new SecretNames(plan);
        List<String> hidden = new ArrayList<>(argv);
        int end = argv.contains("--") ? argv.indexOf("--") : argv.size();
        for (int i = 1; i < argv.size(); i++) {
            if (i > end || argv.get(i - 1).equals("--env")) {
                hidden.set(i, names.hideWord(argv.get(i)));
            }
        }
        List<String> arguments = hidden.subList(end, hidden.size());
        Collections.copy(arguments, names.hideCredentials(List.copyOf(arguments)));
        hidden.addAll(end, names.flags(Path::toString));
        return hidden;
    }

    /**
     * Fills in the references of a word from stored flags, whose sources have been read.
     *
     * @throws InvalidTestException if a value is missing
     */
    public static String revealWord(String word) {
        String revealed = Secrets.reveal(word);
        Matcher reference = Secret.REFERENCE.matcher(revealed);
        if (reference.find()) {
            String name = reference.group(1);
            String fix = name.matches("\\w+") ? "Export it as " + name : "Restore it in the experiment";
            throw new InvalidTestException("The test needs the value of " + name + ", which results do not store. "
                    + fix + ", or write it in place of " + reference.group() + ".");
        }
        return revealed;
    }

    /** A launch has to escape what looks like one of its variables. */
    static String spelled(String key, Secret secret) {
        return key.equals(DEFINITION) || key.equals(BUILD) || SecretNames.isVariable(secret, key)
                ? secret.value()
                : NodeVariables.literal(secret.value());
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
            List<Secret> current = saved.source().map(StoredSecrets::read).orElseGet(StoredSecrets::ofShell);
            String stored = Json.text(plan);
            saved.checksums().forEach((name, checksum) -> {
                Optional<Secret> secret = current.stream()
                        .filter(each -> each.name().equals(name))
                        .findFirst();
                boolean isNeeded = stored.contains(Secret.referenceTo(name));
                if (isNeeded) {
                    Secret found = secret.orElseThrow(() -> missing(file, name, saved.source()));
                    convert(plan, (key, text) -> text.replace(found.reference(), spelled(key, found)));
                }
                secret.filter(found -> !Checksum.mayBeOf(checksum, found.value()))
                        .ifPresent(found -> notes.add("The value of " + name + " has changed since the test ran."
                                + consequence(plan, isNeeded, checksum)));
            });
        }
        return notes;
    }

    private static List<Secret> ofShell() {
        ShellSecrets.noteLaunch(List.of());
        return Secrets.known().stream()
                .filter(secret -> secret.source().isEmpty())
                .toList();
    }

    /** A value that is too common to be masked is still in the plan. */
    private static String consequence(ObjectNode plan, boolean isReplaced, String earlierChecksum) {
        if (isReplaced) {
            return USES_NEW_VALUE;
        }
        boolean isKept = textsIn(plan).stream().anyMatch(text -> Checksum.mayBeOf(earlierChecksum, text));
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

    static InvalidTestException missing(String file, String name, Optional<Path> origin) {
        String fix = origin.map(source -> "Found no such value through " + source
                        + ". Restore it in that file, or in the file that had it, such as .env.")
                .orElse("Export it as " + name.split("\\.", 2)[0]
                        + ". If it came from the code of a unit test, replay the scenario in that test.");
        return new InvalidTestException(file + " needs the value of " + name + ", which results do not store. " + fix);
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
                ObjectNode plan = withAbsolutePaths(file);
                listedIn(plan).forEach(saved -> saved.source().ifPresent(StoredSecrets::read));
                Stream.of("/origin/experiment", "/workload/source")
                        .flatMap(key -> WorkloadFiles.file(plan.at(key).stringValue("")).stream())
                        .distinct()
                        .forEach(source -> read(Path.of(source)));
            }
        } catch (InvalidTestException | InvalidPathException | JsonMistake e) {
            // Whoever needs the plan gets this error. The history can be read without it.
        }
    }

    private static ObjectNode withAbsolutePaths(Path file) {
        ObjectNode plan = PlanFile.load(SavedStores.PLAN, file);
        PlanPaths.makeAbsolute(plan, new PathReader("", file, Path.of(""), PlanFile.writtenIn(plan)));
        return plan;
    }

    /** Notes about the values that have changed since a plan was stored. The flags of its shrunk scenario have no checksums. */
    static List<String> changesSince(Path plan) {
        try {
            return restore(withAbsolutePaths(plan), plan.toString());
        } catch (InvalidTestException | InvalidPathException | JsonMistake e) {
            // The scenario has found all that it needs.
            return List.of();
        }
    }

    /**
     * The archived text of an experiment with the settings of its nodes, which users often edit between two runs. It belongs
     * among the raw files. Empty if the nodes have none.
     */
    public static Optional<String> rawCopy(String archived, Path experiment) {
        return Optional.of(archived)
                .filter(text -> text.contains(HiddenValues.MARK))
                .map(text -> HiddenValues.revealNodeSettings(text, textOf(experiment)))
                .filter(text -> !text.equals(archived));
    }

    /**
     * Restores the archived text of an experiment. Its file provides the values that the {@link #rawCopy} lacks.
     *
     * @throws InvalidTestException if these are not the values of the run
     */
    public static String reveal(String archived, Optional<String> rawCopy, Path experiment) {
        read(experiment.toAbsolutePath().normalize());
        if (HiddenValues.pathsIn(archived).isEmpty()) {
            return Secrets.reveal(archived);
        }
        String text = HiddenValues.reveal(rawCopy.orElse(archived), textOf(experiment));
        String checksum = HiddenValues.checksumLine(
                archived, HiddenValues.parse(text).stream().toList());
        if (Checksum.storedForms(checksum).stream().noneMatch(archived::contains)
                && !PrivateChecksums.areLeftOutOf(archived)) {
            throw new InvalidTestException("one of the values that its archive hides has changed in " + experiment
                    + ": " + String.join(", ", HiddenValues.pathsIn(rawCopy.orElse(archived))));
        }
        return text;
    }

    /** Returns the secrets of a file with their parts, and masks them from now on. A file that cannot be read has none. */
    static List<Secret> read(Path source) {
        List<Secret> secrets = source.toString().matches(".*[.]ya?ml")
                ? inYaml(source)
                : ComposeFiles.installed().secretsIn(source);
        Secrets.add(secrets);
        return secrets.stream().flatMap(secret -> secret.withParts().stream()).toList();
    }

    private static List<Secret> inYaml(Path file) {
        if (!(HiddenValues.parse(textOf(file)).orElse(null) instanceof Yaml.Mapping root)) {
            return List.of();
        }
        return Stream.concat(
                        SystemDescription.secretsIn(file, root).stream(),
                        FileSecrets.note(root, Optional.of(file)).stream())
                .toList();
    }

    /** Empty if the file cannot be read. Whoever needs one of its values reports that. */
    static String textOf(Path file) {
        try {
            return TextFile.read(file, 4 * YamlReader.MAX_CHARACTERS);
        } catch (IOException e) {
            return "";
        }
    }

    /** Converts each text that can contain a secret. The conversion gets the nearest key, and the text. */
    private static void convert(JsonNode plan, BinaryOperator<String> conversion) {
        plan.path("roles").forEach(role -> convertRole(role, conversion));
        JsonTexts.replace(plan.path("origin"), "arguments", conversion);
        JsonTexts.replace(plan.path("origin"), BUILD, conversion);
        JsonTexts.replace(plan.path("workload"), DEFINITION, conversion);
    }

    static void convertRole(JsonNode role, BinaryOperator<String> conversion) {
        for (String key : TEXTS) {
            JsonTexts.replace(role.path("launch"), key, conversion);
            JsonTexts.replace(role.path("readiness"), key, conversion);
        }
    }
}
