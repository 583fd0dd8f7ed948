package dev.glomers.bench.input.compose;

import dev.glomers.bench.support.yaml.Problems;
import dev.glomers.bench.support.yaml.YamlReader;
import dev.glomers.checkers.history.TextFile;
import dev.glomers.checkers.text.Secret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a file of variables that no Compose file names. Its mistakes are not reported, since each library has its own syntax. */
public final class DotEnv {
    private static final Pattern QUOTED = Pattern.compile("([\"'`])(.*?)\\1.*");

    private DotEnv() {}

    /** The values as Compose reads them. A file that cannot be read has none. */
    public static Map<String, String> valuesIn(Path file) {
        return read(file, false);
    }

    /** Each value that a service may take from the file, with the file as its source. */
    public static List<Secret> secretsIn(Path file) {
        Map<String, String> values = valuesIn(file);
        List<Secret> secrets = new ArrayList<>();
        values.forEach((name, value) -> secrets.add(secret(name, name, value, file)));
        literalValuesIn(file).forEach((name, value) -> {
            if (!value.equals(values.get(name))) {
                secrets.add(secret(name + ".literal", name, value, file));
            }
        });
        return secrets;
    }

    /** The values for a library that takes dollar signs and backslashes literally, as that of Node.js does. */
    private static Map<String, String> literalValuesIn(Path file) {
        Map<String, String> values = read(file, true);
        values.replaceAll((name, line) -> {
            Matcher quoted = QUOTED.matcher(line);
            return quoted.matches() ? quoted.group(2) : line.split("#", 2)[0].strip();
        });
        return values;
    }

    static Secret secret(String name, String variable, String value, Path file) {
        Secret.Kind kind = Secret.isCredential(variable) ? Secret.Kind.CREDENTIAL : Secret.Kind.VARIABLE;
        return new Secret(name, value, kind, Optional.of(file));
    }

    private static Map<String, String> read(Path file, boolean isRaw) {
        try {
            String text = Files.isRegularFile(file) ? TextFile.read(file, YamlReader.MAX_CHARACTERS) : "";
            Variables none = new Variables(List.of(), Map.of(), new Notices(), new Expansion());
            return EnvFile.texts(EnvFile.parse(text, new Problems(file.toString()), none, isRaw));
        } catch (IOException | Expansion.LimitExceeded e) {
            return new TreeMap<>();
        }
    }
}
