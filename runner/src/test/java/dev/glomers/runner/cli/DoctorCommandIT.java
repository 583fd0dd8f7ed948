package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.glomers.bench.needs.Need;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.machine.DoctorCommand.MachineReport;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code glomers doctor}, for people and for programs. */
final class DoctorCommandIT {
    private static String said(String... arguments) {
        StringWriter out = new StringWriter();
        int exitCode = Main.commandLine(new PrintWriter(out, true), new PrintWriter(new StringWriter(), true))
                .execute(arguments);
        assertEquals(0, exitCode);
        return out.toString();
    }

    @Test
    void itsJsonIsAsItsSchemaSays() throws IOException {
        assertEquals(List.of(), complaints(said("doctor", "--json")));
    }

    @Test
    void theSchemaRefusesAnEngineThatNeitherWorksNorSaysWhy() throws IOException {
        String json =
                "{\"schema\":1,\"jdk\":\"x\",\"cores\":1,\"checks\":[],\"programs\":[],\"home\":\"/\",\"engines\":["
                        + "{\"name\":\"docker\",\"works\":false,\"summary\":\"\",\"missing\":[]},"
                        + "{\"name\":\"local\",\"works\":true,\"summary\":\"x\",\"missing\":[]},"
                        + "{\"name\":\"embedded\",\"works\":true,\"summary\":\"x\",\"missing\":[]}]}";

        assertEquals(1, complaints(json).size(), () -> json);
    }

    @Test
    void itsJsonSaysWhatItsTextSays() {
        String text = said("doctor");
        JsonNode json = new JsonMapper().readTree(said("doctor", "--json"));

        for (JsonNode engine : json.path("engines")) {
            String name = Map.of("docker", "maelstrom  in Docker:", "local", "maelstrom  without Docker:")
                    .getOrDefault(engine.path("name").stringValue(), "simulator");
            String first = engine.path("works").booleanValue()
                    ? engine.path("summary").stringValue()
                    : engine.path("missing").path(0).stringValue();
            assertTrue(
                    text.lines().anyMatch(line -> line.matches("  [✓✗] " + name + " +" + Pattern.quote(first))), text);
            engine.path("missing").forEach(missing -> assertTrue(text.contains(missing.stringValue()), text));
        }
        assertTrue(text.contains(json.path("jdk").stringValue()), text);
        assertTrue(text.lines().noneMatch(line -> line.startsWith("  ✓ tracer") && line.contains("--engine")), text);
        assertTrue(text.contains(json.path("home").stringValue()), text);
    }

    @Test
    @Tag("long")
    void itSaysWhenNamespacesAreForbidden() throws IOException, InterruptedException {
        needs(Need.VIRTUAL_TIME);
        // A user without an id in its namespace may not create another one.
        Process doctor = new ProcessBuilder("unshare", "--user", "../glomers", "doctor")
                .redirectErrorStream(true)
                .start();
        String text = new String(doctor.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assumeFalse(doctor.waitFor() != 0 && text.startsWith("unshare:"), text);

        assertTrue(text.contains("✓ tracer") && text.contains("✗ namespaces"), text);
    }

    @Test
    void initNamesForbiddenNamespacesWithoutAStackTrace(@TempDir Path directory) throws Exception {
        needs(Need.NAMESPACES, Need.PYTHON, Need.program("unshare"));
        Path experiment = Files.writeString(directory.resolve("experiment.yaml"), """
                question: Does it start?
                services:
                  app: {command: [/usr/bin/python3, -m, http.server, "8080"]}
                workload:
                  requests:
                    placeholder: {read-only: true, http: GET /, ok: 404, result: $status}
                  check: serial
                """);
        Process init = new ProcessBuilder("unshare", "--user", "../glomers", "init", experiment.toString())
                .redirectErrorStream(true)
                .start();
        String text = new String(init.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertEquals(ExitCode.ENGINE_FAILED.code(), init.waitFor(), text);
        assertTrue(text.contains("needs a network of its own") && text.contains("glomers doctor"), text);
        assertFalse(text.contains("dev.glomers."), text);
    }

    private static List<String> complaints(String json) throws IOException {
        try (InputStream in = Objects.requireNonNull(MachineReport.class.getResourceAsStream("doctor-1.schema.json"))) {
            String schema = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                    .getSchema(schema, InputFormat.JSON)
                    .validate(json, InputFormat.JSON)
                    .stream()
                    .map(Object::toString)
                    .toList();
        }
    }
}
