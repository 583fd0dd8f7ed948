package dev.glomers.runner.archive;

import dev.glomers.bench.support.PrivatePaths;
import dev.glomers.bench.support.json.JsonTexts;
import dev.glomers.checkers.text.Secrets;
import dev.glomers.runner.archive.compat.FormerRecords;
import dev.glomers.runner.archive.compat.Schema1;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Supplier;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The archive's JSON files: objects with sorted keys and a {@code schema}. A record always gives the same bytes. */
final class ArchiveJson {
    /** The version of the formats that have changed since their first one. */
    static final int SCHEMA = 2;

    private static final JsonMapper MAPPER = JsonMapper.builder(Input.FACTORY)
            .enable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
            .disable(MapperFeature.SORT_CREATOR_PROPERTIES_FIRST)
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .enable(JsonNodeFeature.WRITE_PROPERTIES_SORTED)
            .annotationIntrospector(new OmittedFields())
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(EnumFeature.READ_UNKNOWN_ENUM_VALUES_USING_DEFAULT_VALUE)
            .build();

    private static final ObjectWriter WRITER = MAPPER.writer()
            .with(new DefaultPrettyPrinter()
                    .withObjectIndenter(new DefaultIndenter("  ", "\n"))
                    .withArrayIndenter(new DefaultIndenter("  ", "\n")));

    /** Readers look up or compare these fields, which quote no node. */
    private static final List<String> IDENTIFYING = List.of(
            "id",
            "cell",
            "name",
            "experiment",
            "runId",
            "plan",
            "parameters",
            "provenance",
            "status",
            "grade",
            "checklist",
            "source");

    /** Commands are made from these fields and the identifying ones, so a reader gets their absolute paths back. */
    private static final List<String> WITH_EXACT_PATHS = List.of("argv", "resumptions", "signature", "signatures");

    /** Brings the content of a file into the current format. The supplier reads the results.edn beside the file. */
    private interface Migration {
        void apply(ObjectNode content, Supplier<Optional<String>> results);
    }

    /** The formats that have changed. All others still have schema 1. */
    private static final Map<Class<? extends Record>, Migration> FROM_SCHEMA_1 = Map.of(
            RunManifest.class, (json, results) -> Schema1.migrateRun(json),
            CellRecord.class, Schema1::migrateCell,
            CellDetail.class, (json, results) -> Schema1.migrateDetail(json),
            HuntManifest.class, (json, results) -> Schema1.migrateHunt(json),
            HuntFailure.class, (json, results) -> Schema1.migrateFind(json),
            InjectionFile.Row.class, (json, results) -> Schema1.migrateInjections(json),
            TestRecord.class, (json, results) -> FormerRecords.migrate(json, tree(TestRecord.EMPTY)));

    private ArchiveJson() {}

    /** How much of a file is read. This also works without the object mapper, which takes long to start. */
    static final class Input {
        /** The detail of a cell takes some 100 KB, the plan of 10,000 cells some 10 MB. */
        static final int MAX_BYTES = 128 << 20;

        static final JsonFactory FACTORY = JsonFactory.builder()
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxNestingDepth(100)
                        // Each token takes about 50 bytes as a tree.
                        .maxTokenCount(10_000_000)
                        .build())
                .build();

        static byte[] bytes(Path file) throws IOException {
            long size = Files.size(file);
            if (size > MAX_BYTES) {
                throw new ArchiveException(
                        file, "has " + size + " bytes, and at most " + MAX_BYTES + " are read", "Restore it", null);
            }
            return Files.readAllBytes(file);
        }
    }

    static void write(Path file, Record content) {
        write(file, content, PrivatePaths.here());
    }

    /** @param paths those of the project in which the run was started */
    static void write(Path file, Record content, PrivatePaths paths) {
        AtomicFile.writeDurably(file, WRITER.writeValueAsString(publishable(file, content, paths)) + "\n");
    }

    /** Writes one line, for large files that can be recreated. */
    static void writeDense(Path file, Record content, PrivatePaths paths) {
        AtomicFile.write(file, MAPPER.writeValueAsString(publishable(file, content, paths)) + "\n");
    }

    /** For a record that has only digests of the user's values, and that is compared with others text by text. */
    static void writeUnmasked(Path file, Record content, PrivatePaths paths) {
        ObjectNode published = PrivateFiles.redact(file, versioned(content), paths);
        AtomicFile.write(file, WRITER.writeValueAsString(published) + "\n");
    }

    private static ObjectNode publishable(Path file, Record content, PrivatePaths paths) {
        ObjectNode tree = versioned(content);
        convertTexts(tree, (key, text) -> {
            String masked = Secrets.mask(text);
            return WITH_EXACT_PATHS.contains(key) ? masked : paths.shorten(masked);
        });
        return PrivateFiles.redact(file, tree, paths);
    }

    /** Changes a file that can be read. It keeps the format of the release that wrote it, and its raw file stays valid. */
    static void edit(Path file, Consumer<ObjectNode> change) {
        ArchiveException.writing(file, () -> {
            ObjectNode content = (ObjectNode) MAPPER.readTree(Input.bytes(file));
            change.accept(content);
            AtomicFile.writeDurably(file, WRITER.writeValueAsString(content) + "\n");
        });
    }

    /** A line of a file that has a record on each. */
    static String line(Record content) {
        return MAPPER.writeValueAsString(versioned(content)) + "\n";
    }

    /** Reads such a line. Empty if it is damaged, or if a newer release wrote it. */
    static <T extends Record> Optional<T> readLine(String line, Class<T> type) {
        try {
            if (!(MAPPER.readTree(line) instanceof ObjectNode tree)
                    || tree.path("schema").intValue(1) > schemaOf(type)) {
                return Optional.empty();
            }
            return Optional.of(toRecord(tree, type, Optional::empty));
        } catch (JacksonException e) {
            return Optional.empty();
        }
    }

    /** The version in which a type is written, which is also the newest that can be read. */
    static int schemaOf(Class<? extends Record> type) {
        return FROM_SCHEMA_1.containsKey(type) ? SCHEMA : 1;
    }

    private static ObjectNode versioned(Record content) {
        return tree(content).put("schema", schemaOf(content.getClass()));
    }

    static ObjectNode withSchema(Record content) {
        ObjectNode tree = versioned(content);
        convertTexts(tree, (key, text) -> Secrets.mask(text));
        return tree;
    }

    /** Converts the texts that may quote a node. The conversion gets the nearest key, and the text. */
    private static void convertTexts(ObjectNode tree, BinaryOperator<String> conversion) {
        for (String key : List.copyOf(tree.propertyNames())) {
            if (key.equals("run") && tree.path(key) instanceof ObjectNode ofHunt) {
                convertTexts(ofHunt, conversion);
            } else if (!IDENTIFYING.contains(key)) {
                JsonTexts.replace(tree, key, conversion);
            }
        }
    }

    static ObjectNode tree(Record content) {
        return MAPPER.valueToTree(content);
    }

    /** @param fix what to do if the file can't be read */
    static <T extends Record> T read(Path file, Class<T> type, String fix) {
        try {
            JsonNode tree = PackedCells.has(file)
                    ? MAPPER.readTree(PackedCells.read(file))
                    : MAPPER.readTree(Input.bytes(file));
            if (!(tree instanceof ObjectNode content)) {
                throw new ArchiveException(
                        file, "has no JSON object, so it is truncated or was overwritten", fix, null);
            }
            checkSchema(file, content.path("schema"), schemaOf(type), fix);
            return toRecord(PrivateFiles.restore(file, content), type, () -> resultsBeside(file));
        } catch (NoSuchFileException e) {
            throw new ArchiveException(file, "is not there", fix, e);
        } catch (IOException e) {
            throw new ArchiveException(file, "can't be read (" + e.getClass().getSimpleName() + ")", fix, e);
        } catch (JacksonException e) {
            throw new ArchiveException(
                    file, "is truncated, or was not written by Glomers: " + e.getOriginalMessage(), fix, e);
        }
    }

    private static <T extends Record> T toRecord(
            ObjectNode content, Class<T> type, Supplier<Optional<String>> results) {
        Migration migration = FROM_SCHEMA_1.get(type);
        if (migration != null && content.path("schema").intValue(1) == 1) {
            migration.apply(content, results);
        }
        if (type == CellRecord.class) {
            CellRecord.joinWarnings(content);
        }
        return MAPPER.treeToValue(content, type);
    }

    private static Optional<String> resultsBeside(Path file) {
        Path results = file.resolveSibling("results.edn");
        return IfReadable.get(() -> PackedCells.has(results)
                ? PackedCells.read(results)
                : new String(Input.bytes(results), StandardCharsets.UTF_8));
    }

    /** A file without a schema has the first one. */
    private static void checkSchema(Path file, JsonNode schema, int newest, String fix) {
        boolean isVersion =
                schema.isIntegralNumber() && schema.bigIntegerValue().signum() > 0;
        if (!isVersion && !schema.isMissingNode()) {
            String problem = "has the invalid schema version %s: expected a positive integer".formatted(schema);
            throw new ArchiveException(file, problem, fix, null);
        }
        if (isVersion && schema.bigIntegerValue().compareTo(BigInteger.valueOf(newest)) > 0) {
            String problem =
                    "has schema version %s, but this Glomers only reads versions up to %s".formatted(schema, newest);
            throw new ArchiveException(file, problem, "Upgrade Glomers to read it", null);
        }
    }
}
