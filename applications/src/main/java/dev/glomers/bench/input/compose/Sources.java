package dev.glomers.bench.input.compose;

import dev.glomers.bench.input.secret.HiddenValues;
import dev.glomers.bench.support.PrivateChecksums;
import dev.glomers.bench.support.yaml.Problems;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.support.yaml.YamlReader;
import dev.glomers.checkers.history.TextFile;
import dev.glomers.checkers.text.Secret;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.commons.codec.digest.DigestUtils;

/** Reads the files of a Compose project, and keeps a record of them for the archive. */
final class Sources {
    private static final int MAX_SECRET_BYTES = 1 << 16;

    private final Map<String, String> records = new LinkedHashMap<>();
    private final Map<Path, Optional<String>> texts = new TreeMap<>();
    private final Map<Path, List<Yaml.Mapping>> composeFiles = new TreeMap<>();
    private final Set<Secret> secrets = new LinkedHashSet<>();

    /** The files that set each variable, in the order in which they were read. */
    private final Map<String, List<Path>> filesByVariable = new TreeMap<>();

    private final Expansion expansion;
    private final Problems problems;
    private final Path directory;

    /** @param directory that of the experiment, whose problems these are */
    Sources(Problems problems, Path directory, Expansion expansion) {
        this.expansion = expansion;
        this.problems = problems;
        this.directory = directory;
    }

    /** The text of each Compose file without its values, and the digest of each file of variables, by their paths from the experiment. */
    Map<String, String> records() {
        return Collections.unmodifiableMap(records);
    }

    Problems problemsOf(Path file) {
        return problems.ofSibling(directory.relativize(file));
    }

    /**
     * Returns the documents of a file, which Compose merges like several files. An override file often has none.
     *
     * @param name the value that names the file, and gets the error if it cannot be read
     */
    List<Yaml.Mapping> composeFile(Path file, Yaml name) {
        return composeFiles.computeIfAbsent(file, first -> parsed(file, name));
    }

    private List<Yaml.Mapping> parsed(Path file, Yaml name) {
        Optional<String> text = text(file, name);
        List<Yaml> documents = text.flatMap(new YamlReader(problemsOf(file), new ComposeDialect())::readAll)
                .orElse(List.of());
        text.map(content -> HiddenValues.hide(content, documents))
                .ifPresent(shown -> records.put(
                        directory.relativize(file).toString(), shown + HiddenValues.checksumLine(shown, documents)));
        return documents.stream()
                .filter(document -> !Trees.isNull(document))
                .flatMap(document -> document.asMap("a Compose file, which is a map with the key services").stream())
                .toList();
    }

    /** The values of all files of variables, and the Compose secrets. The source of a variable is its file. */
    List<Secret> secrets() {
        return List.copyOf(secrets);
    }

    /** Parses a file of variables, as {@link EnvFile#parse} does. Only its digest is recorded, and its values are secrets. */
    Map<String, Yaml.Scalar> variablesFile(Path file, Yaml name, Variables variables, boolean isRaw) {
        Optional<String> text = text(file, name);
        if (text.isEmpty()) {
            return Map.of();
        }
        expansion.addValue(text.get(), name.position());
        records.computeIfAbsent(
                directory.relativize(file).toString(),
                first -> "SHA-256 " + PrivateChecksums.mark(DigestUtils.sha256Hex(text.get())));
        Map<String, Yaml.Scalar> values = EnvFile.parse(text.get(), problemsOf(file), variables, isRaw);
        values.forEach((variable, value) -> addVariable(file, variable, value.text()));
        return values;
    }

    private void addVariable(Path file, String variable, String value) {
        List<Path> files = filesByVariable.computeIfAbsent(variable, first -> new ArrayList<>());
        if (!files.contains(file)) {
            files.add(file);
        }
        int number = files.indexOf(file) + 1;
        secrets.add(DotEnv.secret(number == 1 ? variable : variable + "-" + number, variable, value, file));
    }

    /** Notes the text of a Compose secret. */
    void addSecret(String name, String text) {
        secrets.add(new Secret("secrets." + name, text, Secret.Kind.CREDENTIAL, Optional.empty()));
    }

    /** Notes the content of a Compose secret that is mounted. */
    void addSecret(String name, Path file) {
        try {
            if (Files.isRegularFile(file)) {
                String text = TextFile.read(file, MAX_SECRET_BYTES).strip();
                secrets.add(new Secret("secrets." + name, text, Secret.Kind.FILE, Optional.empty()));
            }
        } catch (IOException e) {
            // A service can use a file that is no short text, such as a key store, but no message quotes it.
        }
    }

    private Optional<String> text(Path file, Yaml name) {
        Optional<String> known = texts.getOrDefault(file, Optional.empty());
        if (known.isPresent()) {
            return known;
        }
        Optional<String> text = read(file, name);
        text.ifPresent(content -> expansion.addRead(content, name.position()));
        texts.put(file, text);
        return text;
    }

    private static Optional<String> read(Path file, Yaml name) {
        if (Files.notExists(file)) {
            return name.refuse("no file at " + file, "a file", "create it, or correct the path");
        }
        try {
            return Optional.of(TextFile.read(file, YamlReader.MAX_CHARACTERS));
        } catch (IOException e) {
            String reason = e instanceof FileSystemException failure ? failure.getReason() : e.getMessage();
            return name.refuse(
                    file + ", which cannot be read" + (reason == null ? "" : ": " + reason), "a text file", "");
        }
    }
}
