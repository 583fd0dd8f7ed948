package dev.glomers.bench.input.secret;

import dev.glomers.bench.process.program.NodeVariables;
import dev.glomers.bench.support.yaml.Location;
import dev.glomers.bench.support.yaml.Problems;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.support.yaml.YamlReader;
import dev.glomers.bench.support.yaml.YamlValues;
import dev.glomers.checkers.text.CredentialOptions;
import dev.glomers.checkers.text.Secret;
import dev.glomers.checkers.text.Secrets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Replaces the values of a YAML file that may be confidential with {@value #MARK}, and takes them from the same positions of
 * the user's file again.
 */
public final class HiddenValues {
    public static final String MARK = "[hidden]";

    private static final Pattern OF_NODE =
            Pattern.compile("|\\$\\{\\w+}|\\$(" + NodeVariables.NAMES + "|NODES\\([\\w.-]+\\))(:\\d+)?");

    private static final Pattern OF_WORKLOAD = Pattern.compile("|(Bearer )?\\$\\{?[a-z][a-z.-]*}?");

    /** An option without its value, the name of a script, or a port. */
    private static final Pattern PLAIN_ARGUMENT = Pattern.compile("-\\w|--[a-z-]*|[a-z_./-]+\\.[a-z]{1,4}|\\d{1,5}");

    private static final Pattern NAME_OF_VALUE = Pattern.compile("[\\w.-]+=");
    private static final Pattern QUERY_VALUE = Pattern.compile("(?<==)[^&\\s]+");

    private HiddenValues() {}

    /** The text of an experiment or a workload for the archive. */
    public static String hide(String text) {
        return hide(text, parse(text).stream().toList());
    }

    /** The same for a text with these documents. A text with hidden values loses its comments, which may have older ones. */
    public static String hide(String text, List<? extends Yaml> documents) {
        if (documents.isEmpty()) {
            return "";
        }
        Map<Location, Yaml.Scalar> hidden = new TreeMap<>();
        Set<Location> used = new TreeSet<>();
        Map<Location, Yaml.Scalar> anchors = new TreeMap<>();
        for (Yaml document : documents) {
            String previous = "";
            for (Map.Entry<List<String>, Yaml.Scalar> entry :
                    YamlValues.values(document).entrySet()) {
                List<String> path = entry.getKey();
                Yaml.Scalar value = entry.getValue();
                boolean isAnchor = ValueKind.of(path) == ValueKind.ANCHOR;
                if (!isAnchor) {
                    used.add(value.at());
                }
                boolean isOfCommand = ValueKind.of(path) == ValueKind.COMMAND;
                String shown = shown(path, isOfCommand ? withoutCredentials(previous, value.text()) : value.text());
                previous = value.text();
                if (value.kind() != Yaml.Kind.NULL && !shown.equals(value.text())) {
                    (isAnchor ? anchors : hidden)
                            .merge(
                                    value.at(),
                                    withText(value, shown),
                                    (one, other) -> one.text().equals(shown) ? one : withText(value, MARK));
                }
            }
        }
        anchors.keySet().removeAll(used);
        hidden.putAll(anchors);
        return hidden.isEmpty() && Secrets.mask(text).equals(text) ? text : YamlValues.replace(text, hidden);
    }

    private static Yaml.Scalar withText(Yaml.Scalar value, String text) {
        return new Yaml.Scalar(value.position(), text, Yaml.Kind.TEXT);
    }

    /** What results may show of the value at a path, such as {@code [services, app, env, MODE]}. */
    public static String shown(List<String> path, String value) {
        String key = path.isEmpty() ? "" : path.get(path.size() - 1);
        if (isOnlyVariable(value)) {
            return value;
        }
        return switch (ValueKind.of(path)) {
            case AXIS -> value;
            case PARAMETER -> shownParameter(key, value);
            case COMMAND -> Secrets.maskWith(MARK, withoutCredentials("", value));
            case VARIABLE ->
                key.matches("\\d+") ? nameIn(value).map(name -> name + MARK).orElse(value) : MARK;
            case FIELD -> OF_WORKLOAD.matcher(value).matches() && !path.contains("databases") ? value : MARK;
            case SCRIPT, ANCHOR -> MARK;
            case ARGUMENT -> shownArgument(value, key.equals("0"));
            case PREPARATION -> value.replaceFirst("(?s)^([A-Z]+ +/)?.*", "$1" + MARK);
            case REQUEST ->
                withoutQuotes(QUERY_VALUE
                        .matcher(value)
                        .replaceAll(found -> OF_WORKLOAD.matcher(found.group()).matches() ? "$0" : MARK));
            // A password that is an ordinary word may equal one of our keywords, but what a program gets has none of
            // those.
            case OTHER ->
                path.contains("send") || path.contains("command")
                        ? Secrets.maskWith(MARK, value)
                        : withoutQuotes(value);
        };
    }

    /** What results may show of the value of a node's argument. */
    public static String shownParameter(String name, String value) {
        return withoutQuotes(withoutCredentials("--" + name, value));
    }

    /** @param previous the word before this one, which may be the name of an option */
    private static String withoutCredentials(String previous, String word) {
        return CredentialOptions.replace(List.of(previous, word), credential -> MARK)
                .get(1);
    }

    /** Whether a value has no content of its own: it is empty, or a variable such as {@code $ADDRESS} or {@code ${TAG}}. */
    public static boolean isOnlyVariable(String value) {
        return OF_NODE.matcher(value).matches();
    }

    private static String shownArgument(String word, boolean isProgram) {
        if (isProgram && word.matches("[^\\s=]+")
                || PLAIN_ARGUMENT.matcher(word).matches()) {
            return word;
        }
        return nameIn(word).filter(name -> name.startsWith("--")).orElse("") + MARK;
    }

    /** The beginning of {@code NAME=value}, with its equals sign. */
    private static Optional<String> nameIn(String assignment) {
        Matcher name = NAME_OF_VALUE.matcher(assignment);
        return name.lookingAt() ? Optional.of(name.group()) : Optional.empty();
    }

    /** Any other value may repeat a secret. */
    private static String withoutQuotes(String value) {
        return Secret.REFERENCE.matcher(Secrets.mask(value)).replaceAll(MARK);
    }

    /** The values of a text by their paths, such as {@code workload.login.send.user}. */
    public static Map<String, Yaml.Scalar> valuesIn(String text) {
        Map<String, Yaml.Scalar> values = new LinkedHashMap<>();
        parse(text)
                .ifPresent(root ->
                        YamlValues.values(root).forEach((path, value) -> values.put(String.join(".", path), value)));
        return values;
    }

    /** The paths of the values that a stored text hides. */
    public static List<String> pathsIn(String stored) {
        return valuesIn(stored).entrySet().stream()
                .filter(entry -> entry.getValue().text().contains(MARK))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Puts the values of the current text into a stored one. Those that the current text lacks stay hidden. */
    public static String reveal(String stored, String current) {
        return reveal(stored, valuesIn(current));
    }

    /** The same for only those variables of nodes that look like settings, and which logs therefore show too. */
    public static String revealNodeSettings(String stored, String current) {
        Map<String, Yaml.Scalar> settings = new LinkedHashMap<>();
        parse(current).map(YamlValues::values).orElse(Map.of()).forEach((path, value) -> {
            boolean isOfNode = path.contains("node") || path.contains("nodes");
            if (isOfNode
                    && ValueKind.of(path) == ValueKind.VARIABLE
                    && Secrets.maskOutput(value.text()).equals(value.text())) {
                settings.put(String.join(".", path), value);
            }
        });
        return reveal(stored, settings);
    }

    private static String reveal(String stored, Map<String, Yaml.Scalar> values) {
        Map<Location, Yaml.Scalar> found = new TreeMap<>();
        valuesIn(stored).forEach((path, value) -> {
            if (value.text().contains(MARK) && values.containsKey(path)) {
                found.put(value.at(), values.get(path));
            }
        });
        return found.isEmpty() ? stored : YamlValues.replace(stored, found);
    }

    /**
     * A comment for the end of an archived text, by which two runs notice that their hidden values differ. Empty if it has
     * none.
     */
    public static String checksumLine(String stored, List<? extends Yaml> originals) {
        if (!stored.contains(MARK)) {
            return "";
        }
        String values = originals.stream()
                .flatMap(document -> YamlValues.values(document).values().stream())
                .map(Yaml.Scalar::text)
                .collect(Collectors.joining("\n"));
        return "\n# Only the file itself has the hidden values. Checksum: " + Checksum.ofSecret(values) + "\n";
    }

    /** Empty if the text is no YAML. */
    public static Optional<Yaml> parse(String text) {
        return new YamlReader(new Problems("")).read(text);
    }
}
