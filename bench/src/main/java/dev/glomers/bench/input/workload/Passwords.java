package dev.glomers.bench.input.workload;

import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.checkers.text.Secret;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the passwords and tokens with which the clients of a workload log in. Each is named after its place. */
public final class Passwords {
    private static final String DATABASES = "databases";

    /** Elsewhere, a field such as {@code token} is the data of the test. */
    private static final List<String> SECTIONS = List.of(Preparation.LOGIN, Preparation.SETUP, DATABASES, "headers");

    /** These describe a response. */
    private static final List<String> SKIPPED = List.of("reply", "result", Capture.KEY);

    private static final Pattern VARIABLE = Pattern.compile("(?<!\\$)\\$[A-Za-z{][\\w.{}-]*");
    private static final Pattern SCHEME = Pattern.compile("(?i)^(?:Basic|Bearer|Token) +");

    /** A field of a form, a query or a JSON body that is written as one string. */
    private static final Pattern FIELD = Pattern.compile("(?<![\\w-])([\\w-]++)(?:=|\": *\")([^\\s&;\"]+)");

    private final Optional<Path> source;
    private final List<Secret> found = new ArrayList<>();

    private Passwords(Optional<Path> source) {
        this.source = source;
    }

    /** Searches the workload of a file, and those of its cases. */
    public static List<Secret> in(Yaml.Mapping root, Optional<Path> file) {
        Passwords passwords =
                new Passwords(file.map(path -> path.toAbsolutePath().normalize()));
        root.get(WorkloadLoader.WORKLOAD).ifPresent(workload -> passwords.search(workload, List.of()));
        if (root.get("cases").orElse(null) instanceof Yaml.Sequence cases) {
            for (Yaml item : cases.items()) {
                if (item instanceof Yaml.Mapping each && each.get("name").orElse(null) instanceof Yaml.Scalar name) {
                    each.get(WorkloadLoader.WORKLOAD)
                            .ifPresent(workload -> passwords.search(workload, List.of(name.text())));
                }
            }
        }
        return passwords.found;
    }

    private void search(Yaml value, List<String> path) {
        if (value instanceof Yaml.Mapping map) {
            map.only(key -> !SKIPPED.contains(key))
                    .entries()
                    .forEach((key, entry) -> search(entry.value(), below(path, key)));
        } else if (value instanceof Yaml.Sequence list) {
            for (int i = 0; i < list.items().size(); i++) {
                search(list.items().get(i), below(path, Integer.toString(i)));
            }
        } else if (!Collections.disjoint(path, SECTIONS)) {
            String text = ((Yaml.Scalar) value).text();
            addIfCredential(path, text);
            FIELD.matcher(text)
                    .results()
                    .forEach(field -> addIfCredential(below(path, field.group(1)), field.group(2)));
        }
    }

    private void addIfCredential(List<String> path, String text) {
        // A form may name a field user[password].
        if (!Secret.isCredential(path.get(path.size() - 1).replace("]", ""))) {
            return;
        }
        if (path.contains(DATABASES)) {
            add(path, text);
            return;
        }
        String constant = Stream.of(VARIABLE.split(SCHEME.matcher(text).replaceFirst(""), -1))
                .max(Comparator.comparingInt(String::length))
                .orElse("");
        // What comes before the variable in "session=$id" or "JWT $token" is only a label.
        if (text.endsWith(constant) || !constant.matches(".*[= ]")) {
            add(path, constant);
        }
        if (text.startsWith("Basic ")) {
            passwordOfBasic(constant).ifPresent(password -> add(below(path, "password"), password));
        }
    }

    private static Optional<String> passwordOfBasic(String encoded) {
        try {
            String pair = new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
            return Optional.of(pair.substring(pair.indexOf(':') + 1));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private void add(List<String> path, String value) {
        if (!value.isEmpty()) {
            found.add(new Secret(String.join(".", path), value, Secret.Kind.CREDENTIAL, source));
        }
    }

    private static List<String> below(List<String> path, String key) {
        return Stream.concat(path.stream(), Stream.of(key)).toList();
    }
}
