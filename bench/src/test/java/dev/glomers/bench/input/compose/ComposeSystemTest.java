package dev.glomers.bench.input.compose;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.support.yaml.Problem;
import dev.glomers.bench.support.yaml.Problems;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.support.yaml.YamlReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ComposeSystemTest {
    private final Path directory;
    private final Problems problems = new Problems("test.yaml");

    ComposeSystemTest(@TempDir Path directory) {
        this.directory = directory;
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(directory.resolve(name).resolveSibling(""));
        Files.writeString(directory.resolve(name), text);
    }

    private ComposeSystem read(String experiment, String compose) throws IOException {
        write("compose.yaml", compose);
        Yaml.Mapping root =
                (Yaml.Mapping) new YamlReader(problems).read(experiment).orElseThrow();
        return ComposeSystem.read(
                root.get("compose").orElseThrow(), root.get("services"), directory, Map.of("EXPORTED", "by the shell"));
    }

    private String translate(String experiment, String compose) throws IOException {
        String services = shown(read(experiment, compose).services()).replace(directory.toString(), "DIR");
        assertEquals(List.of(), problems.inOrder());
        return services;
    }

    private String translate(String compose) throws IOException {
        return translate("compose: compose.yaml", compose);
    }

    private static String shown(Yaml tree) {
        if (tree instanceof Yaml.Mapping map) {
            Map<String, String> sorted = new TreeMap<>();
            map.entries().forEach((key, entry) -> sorted.put(key, shown(entry.value())));
            return sorted.toString();
        }
        return tree instanceof Yaml.Sequence list
                ? list.items().stream().map(ComposeSystemTest::shown).toList().toString()
                : ((Yaml.Scalar) tree).text();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ${A}                      | one
            $A-$A                     | one-one
            ${EMPTY:-d}${EMPTY-e}     | d
            ${A:+x}${EMPTY+y}${B+z}   | xy
            ${B:-${C:-${A}}}          | one
            ${B:-{a}b}                | {a}b
            ${A:-${B:?unused}}        | one
            $$NODE $1                 | $$NODE $$1
            ${EXPORTED:-default}      | default
            010                       | 8
            1.50                      | 1.5
            """)
    void valuesAreThoseOfCompose(String written, String expected) throws IOException {
        write(".env", "A=one\nEMPTY=\n");
        assertEquals(
                "{a={env={V=" + expected + "}, image=x}}",
                translate("services:\n  a:\n    image: x\n    environment:\n      V: " + written));
    }

    @Test
    void environmentGoesOverFilesAndTheExperimentOverBoth() throws IOException {
        write(".env", "A=dotenv\nB=dotenv\n");
        write("a.env", "# comment\nexport C = \"x\\t${A}\" # comment\nD='$A'\nE=a#b\nGONE=1\nF=file\nG=file");
        assertEquals(
                "{a={env={A=dotenv, B=given, C=x\tdotenv, D=$$A, E=a#b, F=a=b, G=$NODE}, image=x}}",
                translate(
                        "compose: {files: compose.yaml, variables: {B: given}}\nservices: {a: {env: {G: $NODE}}}",
                        "services: {a: {image: x, env_file: [a.env, {path: no.env, required: false}], environment: [A, B, GONE, F=a=b]}}"));
    }

    @Test
    void laterFilesAndExtendingServicesAreMerged() throws IOException {
        write("base/common.yaml", "services: {base: {build: ., environment: [A=1, B=1], command: one, user: root}}");
        write("second.yaml", """
                services:
                  a: {environment: {B: 3}, command: sh -c 'a b' "", user: !reset null, volumes: ["./base:/data:ro"]}
                  b: {environment: !override [Y=2]}
                """);
        assertEquals(
                "{a={build={context=DIR/base}, command=[sh, -c, a b, ], env={A=2, B=3}, volumes=[DIR/base:/data:ro]}, b={env={Y=2}, image=x}}",
                translate("compose: [compose.yaml, second.yaml]", """
                        services:
                          a: {extends: {file: base/common.yaml, service: base}, environment: {A: 2}, volumes: [/data]}
                          b: {image: x, environment: [X=1]}
                        """));
    }

    @Test
    void dependenciesDecideOrderReadinessAndNames() throws IOException {
        write("db/compose.yaml", """
                services:
                  db: {image: x, container_name: pg, healthcheck: {test: [CMD, ok], interval: 1m30s, timeout: 10s, retries: 2}}
                """);
        assertEquals(
                "{app={after=[db, setup], count=2, image=x, restart=always}, db={aliases=[pg, database], image=x, ready={command=[ok], within=200 s}}, "
                        + "setup={image=x, ready={exits=true}}}",
                translate("compose: compose.yaml\nservices: {proxy: none}", """
                        include: [db/compose.yaml]
                        services:
                          app:
                            image: x
                            restart: unless-stopped
                            deploy: {replicas: 2}
                            links: ["db:database"]
                            depends_on:
                              db: {condition: service_healthy}
                              setup: {condition: service_completed_successfully}
                              proxy: {condition: service_started}
                              debug: {condition: service_started, required: false}
                          setup: {image: x}
                          proxy: {image: x, privileged: true}
                          debug: {image: x, profiles: [debug]}
                        """));
    }

    @Test
    void aReadyMadeServiceReplacesAllThatBelongsToTheImage() throws IOException {
        assertEquals(
                "{db={env={A=1}, use=redis}}",
                translate(
                        "compose: {files: compose.yaml, ignore: [db.cap_add]}\nservices: {db: {use: redis}}",
                        "services: {db: {image: x, command: a, volumes: [/a], cap_add: [X], healthcheck: {test: a}, environment: [A=1]}}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            privileged: true                                | the key privileged, which is not supported
            network_mode: host                              | the network_mode host
            networks: {n: {ipv4_address: 10.0.0.1}}         | networks.ipv4_address
            volumes: ["/var/run/docker.sock:/s"]            | the host's /var/run/docker.sock
            volumes: ["data:/b"]                            | which a also mounts
            volumes: ["other:/b"]                           | other, which is not defined
            enviroment: []                                  | did you mean environment
            user: ${U:?who}                                 | required variable U (who)
            user: ${U/a/b}                                  | invalid interpolation
            extends: b                                      | extends itself
            depends_on: [c]                                 | the service c
            depends_on: {a: {condition: healthy}}           | service_healthy
            env_file: missing.env                           | no file at
            """)
    void anErrorNamesTheLineOfTheComposeFile(String line, String expected) throws IOException {
        read(
                "compose: compose.yaml",
                "volumes: {data: }\nservices:\n  a: {image: x, volumes: ['data:/a']}\n  b:\n    image: x\n    " + line);
        assertEquals(1, problems.inOrder().size(), problems.inOrder().toString());
        String message = problems.inOrder().get(0).toString();
        assertTrue(message.startsWith("compose.yaml:6:") && message.contains(expected), message);
    }

    @Test
    void warningsNameWhatHasNoEffectAndWhatTheShellWouldHaveChanged() throws IOException {
        write(".env", "SECRET=hunter2");
        ComposeSystem system = read(
                "compose: compose.yaml",
                "services: {a: {image: 'x$EXPORTED', labels: [a], ports: ['127.0.0.1:80:3000', 53/udp]}}");
        assertEquals(
                List.of(
                        "keys that have no effect in a test: labels, ports",
                        "variables without a value: EXPORTED",
                        "variables of your shell that a test does not read: EXPORTED"),
                problems.warnings().stream().map(Problem::found).toList());
        assertEquals(List.of(new PublishedPort("a", 3000, Optional.of(80))), system.ports());
        assertEquals(Set.of("compose.yaml", ".env"), system.sources().keySet());
        assertFalse(system.sources().toString().contains("hunter2"));
    }

    private void assertRefused(String compose, String limit) throws IOException {
        read("compose: compose.yaml", compose);
        assertEquals(
                List.of("at most " + limit),
                problems.inOrder().stream().map(Problem::expected).toList());
    }

    private static String lines(int count, String format) {
        return IntStream.range(0, count)
                .mapToObj(i -> format.formatted(i, i + 1) + "\n")
                .collect(Collectors.joining());
    }

    @Test
    void includesThatFanOutAreRefused() throws IOException {
        for (int i = 0; i < 18; i++) {
            write(i + ".yaml", "include: [%1$d.yaml, %1$d.yaml, %1$d.yaml]".formatted(i + 1));
        }
        write("18.yaml", "services: {}");
        assertRefused("include: [0.yaml]", "1000");
    }

    @Test
    void aFileThatTwoOthersIncludeGivesItsServicesOnce() throws IOException {
        write("left.yaml", "include: [common.yaml]");
        write("right.yaml", "include: [common.yaml]");
        write("common.yaml", "services: {db: {image: db}}");
        assertEquals("{db={image=db}}", translate("include: [left.yaml, right.yaml]"));
    }

    @Test
    void variablesThatMultiplyAreRefused() throws IOException {
        write(".env", "A0=xxxxxxxxxxxxxxx\n" + lines(15, "A%2$d=$A%1$d$A%1$d") + lines(20_000, "B%d=$A15$A15"));
        assertRefused("services: {a: {image: a}}", "10000000");
    }

    @Test
    void anEnvFileCountsEachTimeThatItIsUsed() throws IOException {
        write("many.env", lines(1_000, "V%d=1"));
        assertRefused("services:\n" + lines(400, "  s%d: {image: a, env_file: many.env}"), "300000");
    }

    @Test
    void aBaseCountsForEachServiceThatExtendsIt() throws IOException {
        String base = "services:\n  base:\n    image: a\n    environment:\n" + lines(1_000, "      V%d: 1");
        assertRefused(base + lines(400, "  s%d: {extends: base}"), "300000");
    }

    @Test
    void aliasesOfALongTextAreRefused() throws IOException {
        assertRefused("x-long: &long " + "x".repeat(100_000) + "\nx-many:\n" + lines(60, "  - *long # %d"), "5000000");
    }
}
