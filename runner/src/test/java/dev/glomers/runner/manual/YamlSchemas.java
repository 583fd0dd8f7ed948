package dev.glomers.runner.manual;

import static dev.glomers.runner.manual.SchemaNotation.anyOf;
import static dev.glomers.runner.manual.SchemaNotation.closedMap;
import static dev.glomers.runner.manual.SchemaNotation.described;
import static dev.glomers.runner.manual.SchemaNotation.enumOf;
import static dev.glomers.runner.manual.SchemaNotation.listOf;
import static dev.glomers.runner.manual.SchemaNotation.ofType;
import static dev.glomers.runner.manual.SchemaNotation.parse;

import dev.glomers.bench.client.ClientProtocol;
import dev.glomers.bench.client.WorkloadKeys;
import dev.glomers.bench.client.http.HttpProtocol;
import dev.glomers.bench.input.system.ReadyMade;
import dev.glomers.bench.input.workload.ClientProtocols;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.support.yaml.Key;
import dev.glomers.bench.support.yaml.KeyTable;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.checkers.text.WordTable;
import dev.glomers.protocol.Programs;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.cli.help.KeyEntries;
import dev.glomers.wire.Json;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Generates the JSON Schemas of experiments and workloads from the tables of keys, and from the lists of options,
 * metrics, checks and example nodes. The schemas use draft 7, which all editors support.
 */
final class YamlSchemas {
    /** The schemas that a key's notation can name. */
    private final Map<String, ObjectNode> definitions = new TreeMap<>();

    YamlSchemas() {
        Json.parse(WordTable.text(YamlSchemas.class, "/manual/value-schemas.json"))
                .forEachEntry((name, schema) -> definitions.put(name, (ObjectNode) schema));
        defineNames();
        defineParameters();
        defineCompounds();
        for (KeyTable table : KeyEntries.tables()) {
            definitions.put(table.name(), of(table));
        }
    }

    ObjectNode experiment() {
        ObjectNode root = definition("experiment").deepCopy();
        root.putObject("patternProperties")
                .set("^x-", described("Glomers ignores this key, so it can hold anchored values.", Json.object()));
        root.set("if", having("challenge")).set("else", withoutOwnChallenge());
        return document("Glomers experiment", root);
    }

    /** Only a challenge can stand in for the name of a case, and for the question. */
    private static ObjectNode withoutOwnChallenge() {
        ObjectNode hasChallengeCase = having("cases");
        hasChallengeCase.putObject("properties").set("cases", ofType("array").set("contains", having("challenge")));
        ObjectNode schema = anyOf(List.of(having("question"), hasChallengeCase));
        schema.putObject("properties")
                .putObject("cases")
                .set("items", anyOf(List.of(having("name"), having("challenge"))));
        return schema;
    }

    /** Glomers ignores the other keys of a workload file, which may as well be an experiment. */
    ObjectNode workload() {
        ObjectNode root = ofType("object");
        root.putArray("required").add("workload");
        String help = "The workload says which requests the clients send, and how their responses are checked.";
        root.putObject("properties").set("workload", described(help, parse("workload-definition")));
        return document("Glomers workload", root);
    }

    private void defineNames() {
        definitions.put("workload-name", enumOf(Workloads.builtInNames()));
        definitions.put("program-name", enumOf(Programs.names()));
        definitions.put("ready-made-service", enumOf(ReadyMade.names()));
        definitions.put(
                "metric", enumOf(Stream.of(Metric.values()).map(Metric::label).toList()));
        definitions.put("check", CheckSchemas.check());
    }

    private void defineParameters() {
        for (TestOption option : TestOption.values()) {
            definitions.put(ParameterSchemas.definitionOf(option), ParameterSchemas.valuesOf(option));
        }
        definitions.put("options", ParameterSchemas.options());
        definitions.put(
                "matrix", ParameterSchemas.parameters(value -> listOf(value).put("uniqueItems", true)));
        definitions.put("combination", ParameterSchemas.parameters(value -> value));
        definitions.put("condition", ParameterSchemas.parameters(value -> anyOf(List.of(value, listOf(value)))));
        definitions.put(
                "tunable", anyOf(List.of(parse("range"), parse("[scalar]").put("minItems", 2))));
        definitions.put("tunables", ParameterSchemas.tunables());
        definitions.put("limits", ParameterSchemas.limits());
    }

    private void defineCompounds() {
        definitions.put("workload-definition", workloadDefinition());
        definitions.put("serial-check", CheckSchemas.serial());
        definitions.put("serial-request", serialRequest());
        definitions.put(
                "names-a-protocol",
                anyOf(ClientProtocols.OF_SERVERS.stream()
                        .map(protocol -> having(protocol.key()))
                        .toList()));
        definitions.put("server-request", byProtocol("http-request", false));
        definitions.put("server-setup", byProtocol("http-setup", true));
        definitions.put(
                "setup-step",
                SchemaNotation.anyOf(
                        List.of(SchemaNotation.parse("server-setup"), SchemaNotation.enumOf(List.of("login")))));
        definitions.put("server-login", byProtocol("login", true));
        definitions.put("captured", parse("string | capture"));
        definitions.put("isolation", enumOf(List.of("read-committed", "repeatable-read", "serializable")));
        definitions.put("page-kind", enumOf(List.of("link", "none")));
        definitions.put("no-rows", enumOf(List.of("no-rows")));
        definitions.put("sql-protocol", enumOf(List.of("postgres", "mysql")));
        definitions.put("checks", parse("check | [check]"));
        definitions.put("response", parse("status | pattern"));
        definitions.put("responses", parse("response | [response]"));
        definitions.put("service-or-none", anyOf(List.of(parse("service"), enumOf(List.of("none")))));
        definitions.put("empty-list", SchemaNotation.ofType("array").put("maxItems", 0));
        definitions.put("routes", parse("{mock}"));
        definitions.put("fault-targets", parse("string | [string]"));
        definitions.put("named-node", parse("command | node"));
        ObjectNode namedNodes = parse("{named-node}").put("minProperties", 1);
        namedNodes.putObject("not").putArray("required").add("from");
        definitions.put("named-nodes", namedNodes);
    }

    /**
     * Once a request has {@code http}, editors report mistakes in the terms of an HTTP workload. Until then, they offer
     * the keys of both kinds of workloads.
     */
    private ObjectNode workloadDefinition() {
        ObjectNode isSerial = having("check");
        isSerial.putObject("properties").set("check", parse("serial-check"));
        ObjectNode ofPairs = of(WorkloadKeys.table("http-workload"));
        ofPairs.withObjectProperty("properties")
                .set("requests", parse("{serial-request}"))
                .set("check", parse("serial-check"))
                .remove("keys");
        return ofType("object").set("if", isSerial).set("then", ofPairs).set("else", workloadOfOps());
    }

    /** A request of any protocol, with the keys that the check serial changes. */
    private ObjectNode serialRequest() {
        return anyOf(ClientProtocols.OF_SERVERS.stream()
                .map(protocol -> {
                    ObjectNode request = of(protocol.keys());
                    request.withObjectProperty("properties")
                            .set("capture", parse("{captured}"))
                            .set("weight", parse("0..100"))
                            .set("after", parse("string | [string]"))
                            .remove(List.of("with", "twice", "at-end"));
                    return request;
                })
                .toList());
    }

    private static ObjectNode workloadOfOps() {
        ObjectNode schema = ofType("object");
        schema.set("if", havingRequest(parse("names-a-protocol")));
        schema.set("then", parse("http-workload"));
        schema.set("else", parse("workload | http-workload"));
        ObjectNode withoutCalls = ofType("object")
                .set("if", having("client"))
                .set("then", parse("client-workload"))
                .set("else", schema);
        return ofType("object")
                .set("if", havingRequest(having("call")))
                .set("then", parse("call-workload"))
                .set("else", withoutCalls);
    }

    private static ObjectNode havingRequest(ObjectNode request) {
        ObjectNode workload = Json.object();
        workload.putArray("required").add("requests");
        workload.putObject("properties")
                .putObject("requests")
                .set("not", SchemaNotation.mapOf(Json.object().set("not", request)));
        return workload;
    }

    /** A request to a database if it names one, and otherwise this kind of HTTP request. */
    private ObjectNode byProtocol(String ofHttp, boolean canCapture) {
        ObjectNode schema = parse(ofHttp);
        for (ClientProtocol<?> protocol : ClientProtocols.OF_SERVERS) {
            if (!(protocol instanceof HttpProtocol)) {
                ObjectNode request = parse(protocol.keys().name());
                if (canCapture) {
                    request = of(protocol.keys());
                    request.withObjectProperty("properties").set("capture", parse("{captured}"));
                }
                schema = Json.object()
                        .set("if", having(protocol.key()))
                        .set("then", request)
                        .set("else", schema);
            }
        }
        return schema;
    }

    private static ObjectNode having(String key) {
        ObjectNode map = ofType("object");
        map.putArray("required").add(key);
        return map;
    }

    private ObjectNode of(KeyTable table) {
        ObjectNode schema = closedMap();
        ObjectNode properties = schema.putObject("properties");
        for (Key key : table.keys()) {
            if (key.isPlaceholder()) {
                // The schema of a placeholder is a map with all the keys that the placeholder stands for.
                ObjectNode keys = definition(key.schema());
                properties.setAll(keys.withObjectProperty("properties"));
                if (keys.has("patternProperties")) {
                    schema.set("patternProperties", keys.get("patternProperties"));
                }
                continue;
            }
            ObjectNode property =
                    described(key.description() + " Example: `" + key.example() + "`", parse(key.schema()));
            key.literalDefault().ifPresent(value -> property.set("default", YamlJson.parse(value)));
            properties.set(key.name(), property);
            if (key.isRequired()) {
                schema.withArrayProperty("required").add(key.name());
            }
        }
        return schema;
    }

    private ObjectNode definition(String name) {
        return Objects.requireNonNull(definitions.get(name), "no table and no value has the schema '" + name + "'");
    }

    private ObjectNode document(String title, ObjectNode root) {
        ObjectNode document = Json.object()
                .put("$schema", "http://json-schema.org/draft-07/schema#")
                .put("$comment", "YamlSchemaTest generates this file. Do not edit it.")
                .put("title", title);
        document.setAll(root);
        SortedMap<String, JsonNode> used = new TreeMap<>();
        collectDefinitions(root, used);
        document.putObject("definitions").setAll(used);
        return document;
    }

    /** Adds the definitions to which a schema refers, directly or through other definitions. */
    private void collectDefinitions(JsonNode schema, Map<String, JsonNode> used) {
        for (String reference : schema.findValuesAsString("$ref")) {
            String name = reference.substring(SchemaNotation.DEFINITIONS.length());
            if (used.putIfAbsent(name, definition(name)) == null) {
                collectDefinitions(definition(name), used);
            }
        }
    }
}
