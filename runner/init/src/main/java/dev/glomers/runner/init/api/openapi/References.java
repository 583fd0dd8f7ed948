package dev.glomers.runner.init.api.openapi;

import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.init.api.Documents;
import dev.glomers.runner.init.api.Schema;
import dev.glomers.runner.init.api.UrlText;
import dev.glomers.runner.init.api.Values;
import dev.glomers.runner.support.UserError;
import dev.glomers.wire.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The files of a description, and what each {@code $ref} in them names. It reads only files of the description's project,
 * and never a URL.
 */
final class References {
    /** Of all files together. */
    static final int MAX_MEBIBYTES = 32;

    private static final int MAX_FILES = 10_000;
    private static final int MAX_CHAIN = 50;
    private static final Pattern URL = Pattern.compile("[A-Za-z][\\w+.-]*:|//");
    private static final Pattern JSON_START = Pattern.compile("\\s*+\\{\\s*+\"");

    private final Document main;
    private final Optional<Path> project;
    private final Map<Path, Document> files = new LinkedHashMap<>();
    /** The document of each object that has a reference. */
    private final IdentityHashMap<JsonNode, Document> homes = new IdentityHashMap<>();
    /** The schemas that have an {@code $id}. */
    private final Map<String, JsonNode> identified = new LinkedHashMap<>();

    private final Set<JsonNode> loadedSchemas = Collections.newSetFromMap(new IdentityHashMap<>());
    /** The references that were not followed, by the reason. */
    private final Map<String, Set<String>> unfollowed = new LinkedHashMap<>();

    private long characters;

    /** @param targets what its references name, as far as they were needed */
    private record Document(String name, Optional<Path> file, JsonNode root, Map<String, JsonNode> targets) {}

    /** @param file empty if the service has sent the text */
    References(String name, Optional<Path> file, String text) {
        Optional<Path> real = file.flatMap(References::realFile);
        project = real.map(References::project);
        main = add(name, real, text);
    }

    /** The largest of the file's directory, the working directory and the Git repository that contain the file. */
    private static Path project(Path file) {
        Path directory = Objects.requireNonNull(file.getParent());
        Path repository = Stream.iterate(directory, Objects::nonNull, Path::getParent)
                .filter(each -> Files.exists(each.resolve(".git")))
                .findFirst()
                .orElse(directory);
        Path here = Path.of("").toAbsolutePath();
        return repository.startsWith(here) ? here : repository;
    }

    private static Optional<Path> realFile(Path file) {
        try {
            return Optional.of(file.toRealPath()).filter(Files::isRegularFile);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private Document add(String name, Optional<Path> file, String text) {
        characters += text.length();
        UserError.require(
                characters <= MAX_MEBIBYTES << 20 && files.size() < MAX_FILES,
                name,
                "that the description exceeds its limit with this file",
                "at most " + MAX_MEBIBYTES + " MiB in " + Plural.of(MAX_FILES, "file"));
        JsonNode root = JSON_START.matcher(text).lookingAt() ? Documents.json(name, text) : YamlTree.parse(name, text);
        Document document = new Document(name, file, root, new LinkedHashMap<>());
        file.ifPresent(path -> files.put(path, document));
        index(root, document);
        return document;
    }

    private void index(JsonNode node, Document document) {
        if (node.path("$ref").isString()) {
            homes.put(node, document);
        }
        if (node.path("$id").isString()) {
            identified.putIfAbsent(Values.text(node.get("$id")), node);
        }
        if (node.path("$anchor").isString()) {
            document.targets.putIfAbsent("#" + Values.text(node.get("$anchor")), node);
        }
        node.forEach(child -> index(child, document));
    }

    JsonNode root() {
        return main.root;
    }

    /** The object itself, or what it refers to. The keys beside a reference override those of its target. */
    JsonNode resolve(JsonNode node) {
        JsonNode target = node;
        ObjectNode overrides = Json.object();
        for (int length = 0; homes.containsKey(target); length++) {
            if (length == MAX_CHAIN) {
                return skip(
                        "in a circle or a chain of more than " + MAX_CHAIN,
                        Values.text(node.get("$ref")),
                        Objects.requireNonNull(homes.get(node)));
            }
            target.forEachEntry(overrides::putIfAbsent);
            target = target(target);
        }
        overrides.remove("$ref");
        if (overrides.isEmpty()) {
            return target;
        }
        target.forEachEntry(overrides::putIfAbsent);
        return overrides;
    }

    /** The combination of these schemas. Their files are read now, so that no mistake in them appears later. */
    Schema schema(JsonNode... parts) {
        Deque<JsonNode> open = new ArrayDeque<>(List.of(parts));
        while (!open.isEmpty()) {
            JsonNode schema = open.remove();
            if (schema instanceof ObjectNode object && loadedSchemas.add(schema)) {
                // The specification allows no reference in place of all properties, but bundlers do.
                if (homes.containsKey(schema.path("properties"))) {
                    object.set("properties", resolve(schema.get("properties")));
                }
                Collections.addAll(open, target(schema), schema.path("items"), schema.path("additionalProperties"));
                for (String keyword : List.of("properties", "allOf", "oneOf", "anyOf", "prefixItems")) {
                    schema.path(keyword).forEach(open::add);
                }
            }
        }
        return new Schema(List.of(parts), this::target);
    }

    private JsonNode target(JsonNode node) {
        Document home = homes.get(node);
        return home == null
                ? MissingNode.getInstance()
                : home.targets.computeIfAbsent(Values.text(node.get("$ref")), reference -> find(reference, home));
    }

    private JsonNode find(String reference, Document home) {
        String address = reference.split("#", 2)[0];
        if (address.isEmpty()) {
            return within(home.root, reference, home);
        }
        boolean isUrl = URL.matcher(address).lookingAt();
        Optional<Path> file = isUrl ? Optional.empty() : sibling(home, UrlText.decoded(address));
        if (file.isPresent()) {
            return project.filter(file.get()::startsWith).isPresent()
                    ? within(load(file.get()).root, reference, home)
                    : skip("to a file outside the working directory and the description's repository", reference, home);
        }
        JsonNode schema = identified.get(address);
        if (schema != null) {
            return within(schema, reference, home);
        }
        if (isUrl) {
            return skip("to a URL", reference, home);
        }
        return skip(
                home.file.isPresent() ? "to a missing file" : "to a file, which needs --openapi FILE", reference, home);
    }

    private static Optional<Path> sibling(Document home, String address) {
        try {
            return home.file.map(file -> file.resolveSibling(address)).flatMap(References::realFile);
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }

    private Document load(Path file) {
        Document known = files.get(file);
        return known != null
                ? known
                : add(Documents.name(file), Optional.of(file), Documents.text(file, MAX_MEBIBYTES));
    }

    /** Follows the JSON pointer at the end of a reference. */
    private JsonNode within(JsonNode root, String reference, Document home) {
        String pointer = reference.contains("#") ? reference.substring(reference.indexOf('#') + 1) : "";
        JsonNode node = root;
        for (String step : UrlText.decoded(pointer).split("/", -1)) {
            if (!step.isEmpty()) {
                node = child(node, step.replace("~1", "/").replace("~0", "~"));
            }
        }
        return node.isMissingNode() ? skip("to a missing definition", reference, home) : node;
    }

    private JsonNode child(JsonNode parent, String key) {
        if (parent.isArray() && key.matches("\\d{1,9}")) {
            return parent.path(Integer.parseInt(key));
        }
        // A whole section may be in another file, as with "schemas: {$ref: schemas/index.yaml}".
        Document home = homes.get(parent);
        String reference = Values.text(parent.path("$ref"));
        return home == null || parent.has(key) || reference.contains("#")
                ? parent.path(key)
                : find(reference, home).path(key);
    }

    private JsonNode skip(String reason, String reference, Document home) {
        unfollowed
                .computeIfAbsent(reason, key -> new LinkedHashSet<>())
                .add(Documents.quoted(reference) + " in " + home.name);
        return MissingNode.getInstance();
    }

    /** A sentence for each kind of reference that was needed and not followed. */
    List<String> notes() {
        List<String> notes = new ArrayList<>();
        unfollowed.forEach(
                (reason, references) -> notes.add("Did not follow " + Plural.of(references.size(), "reference") + " "
                        + reason + (references.size() == 1 ? ": " : ", such as ")
                        + references.iterator().next() + "."));
        return notes;
    }
}
