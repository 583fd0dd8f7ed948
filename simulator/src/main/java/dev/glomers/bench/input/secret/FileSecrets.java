package dev.glomers.bench.input.secret;

import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.support.yaml.YamlValues;
import dev.glomers.checkers.text.CredentialOptions;
import dev.glomers.checkers.text.Secret;
import dev.glomers.checkers.text.Secrets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the values of a YAML file that a service may quote. Each is named after its kind. */
public final class FileSecrets {
    private static final Pattern VARIABLE = Pattern.compile("(?<!\\$)\\$[A-Za-z{][\\w.{}-]*");
    private static final Pattern SCHEME = Pattern.compile("(?i)^(?:Basic|Bearer|Token) +");

    /** A field of a form, a query or a JSON body that is written as one string. */
    private static final Pattern FIELD = Pattern.compile("(?<![\\w-])([\\w-]++)(?:=|\": *\")([^\\s&;\"]+)");

    /** In a Compose file, such a password is usually the name of the product, of which its logs are full. */
    private static final Pattern SHORT_WORD = Pattern.compile("[a-z]{1,9}");

    /** A segment of one or two words, such as access-token, signIn or login.php. */
    private static final Pattern ROUTE = Pattern.compile("_?[A-Z]?[a-z]{1,14}([A-Z_.-][a-z]{1,12})?");

    private final Optional<Path> source;
    private final List<Secret> found = new ArrayList<>();

    /** The segments of the paths that results show anyway. */
    private final Set<String> visibleSegments = new TreeSet<>();

    private FileSecrets(Yaml root, Optional<Path> source) {
        YamlValues.values(root).forEach((path, value) -> {
            if (ValueKind.of(path) == ValueKind.REQUEST) {
                visibleSegments.addAll(segmentsOf(value.text()));
            }
        });
        this.source = source;
    }

    /** Returns the secrets of a document, and masks them from now on. */
    public static List<Secret> note(Yaml root, Optional<Path> file) {
        FileSecrets secrets =
                new FileSecrets(root, file.map(path -> path.toAbsolutePath().normalize()));
        List<String> axes = new ArrayList<>();
        String previous = "";
        for (Map.Entry<List<String>, Yaml.Scalar> entry :
                YamlValues.values(root).entrySet()) {
            List<String> path = entry.getKey();
            String text = entry.getValue().text();
            if (ValueKind.of(path) == ValueKind.AXIS || isPlainParameter(path, text)) {
                axes.add(text);
            } else if (!path.isEmpty()) {
                secrets.search(path, text, previous);
            }
            if (path.indexOf("nodes") == 0 && path.size() > 1) {
                axes.add(path.get(1));
            }
            previous = text;
        }
        Secrets.exempt(axes);
        Secrets.add(secrets.found);
        return secrets.found;
    }

    private static boolean isPlainParameter(List<String> path, String value) {
        return ValueKind.of(path) == ValueKind.PARAMETER
                && !CredentialOptions.isOne(path.get(path.size() - 1), value)
                && !new Secret("", value, Secret.Kind.TEXT, Optional.empty()).looksConfidential();
    }

    /** A variable that a service gets. Its name can only add to what is masked. */
    public static Secret ofVariable(String name, String value, Optional<Path> source) {
        boolean isCredential =
                Secret.isCredential(name) && !SHORT_WORD.matcher(value).matches();
        return new Secret(name, value, isCredential ? Secret.Kind.CREDENTIAL : Secret.Kind.SETTING, source);
    }

    /** @param previous the value before this one in the file, which in a command may be the name of an option */
    private void search(List<String> path, String text, String previous) {
        // Stored plans have names such as login.send.password, or CASE.login.send.password.
        String name = String.join(".", path).replaceFirst("^cases\\.", "").replaceFirst("(^|\\.)workload\\.", "$1");
        ValueKind kind = ValueKind.of(path);
        String key = path.get(path.size() - 1);
        boolean isOfNode = path.contains("node") || path.contains("nodes");
        if ((kind == ValueKind.VARIABLE || kind == ValueKind.PARAMETER)
                && isOfNode
                && CredentialOptions.isOne(key, text)) {
            found.add(new Secret(name, text, Secret.Kind.CREDENTIAL, source));
        } else if (kind == ValueKind.VARIABLE) {
            found.add(ofVariable(name, text, source));
        } else if (kind == ValueKind.FIELD) {
            addField(name, path.contains("databases") ? text : constantIn(text));
        } else if (kind != ValueKind.OTHER || path.contains("command") || path.contains("send")) {
            found.add(new Secret(name, text, Secret.Kind.TEXT, source));
        }
        if (kind == ValueKind.COMMAND || path.contains("command")) {
            List<String> words = previous.matches("--?[\\w.-]+") ? List.of(previous, text) : List.of(text);
            for (CredentialOptions.Credential credential : CredentialOptions.in(words)) {
                // The name of the option outlasts an edit of the command, unlike its index.
                String ofOption = name.replaceFirst("\\.\\d+$", "") + "." + credential.option();
                found.add(
                        kind == ValueKind.COMMAND
                                ? new Secret(ofOption, credential.value(), Secret.Kind.CREDENTIAL, source)
                                : ofVariable(ofOption, credential.value(), source));
            }
        }
        if (kind == ValueKind.PREPARATION) {
            addSegments(name, text);
        }
        boolean isSent = List.of(ValueKind.FIELD, ValueKind.REQUEST, ValueKind.PREPARATION)
                        .contains(kind)
                || path.contains("setup");
        if (isSent) {
            FIELD.matcher(text)
                    .results()
                    .forEach(field -> addField(name + "." + field.group(1), constantIn(field.group(2))));
        }
    }

    /** Diagrams and the logs of services quote the path of a request. */
    private void addSegments(String name, String request) {
        List<String> segments = segmentsOf(request);
        for (int i = 1; i < segments.size(); i++) {
            String segment = segments.get(i);
            Secret.Kind kind =
                    visibleSegments.contains(segment) || ROUTE.matcher(segment).matches()
                            ? Secret.Kind.TEXT
                            : Secret.Kind.VARIABLE;
            found.add(new Secret(name + ".path." + i, constantIn(segment), kind, source));
        }
    }

    private static List<String> segmentsOf(String request) {
        return List.of(request.split("\\?", 2)[0].split("/", -1));
    }

    /** The longest part of a template that each request has. */
    private static String constantIn(String template) {
        String constant = Stream.of(VARIABLE.split(SCHEME.matcher(template).replaceFirst(""), -1))
                .max(Comparator.comparingInt(String::length))
                .orElse("");
        // What comes before the variable in "session=$id" or "JWT $token" is only a label.
        return template.endsWith(constant) || !constant.matches(".*[= ]") ? constant : "";
    }

    private void addField(String name, String value) {
        // A form may name a field user[password].
        boolean isCredential = Secret.isCredential(name.replace("]", ""));
        if (!value.isEmpty()) {
            found.add(new Secret(name, value, isCredential ? Secret.Kind.CREDENTIAL : Secret.Kind.SETTING, source));
        }
    }
}
