package dev.glomers.bench.input.compose;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.input.system.PublishedPort;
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
                root.get("compose").orElseThrow(),
                root.get("services"),
                directory,
                Map.of("EXPORTED", "by the shell"),
                keys -> List.of("/of/image"));
    }

    private String translate(String experiment, String compose) throws IOException {
        // Most services here have neither dependencies nor signs of a server.
        String services = shown(read(experiment, compose).services())
                .replace(directory.toString(), "DIR")
                .replaceAll("after=\\[], |, may-exit=true", "");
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
            0.00001                   | 1e-05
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
                "{a={build={context=DIR/base}, command=[sh, -c, a b, ], env={A=2, B=3}, volumes=[DIR/base:/data:shared,ro]}, b={env={Y=2}, image=x}}",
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
    void aServiceThatOnlyNeedsAnotherOneStartedDoesNotWaitForItsHealth() throws IOException {
        String compose = """
                services:
                  init: {image: x, depends_on: [db]}
                  db: {image: x, healthcheck: {test: has-been-initialized}, depends_on: {disk: {condition: service_healthy}}}
                  disk: {image: x}
                """;
        Yaml.Mapping services = read("compose: compose.yaml", compose).services();

        assertEquals(
                List.of("disk", "db", "init"), List.copyOf(services.entries().keySet()));
        assertEquals("{after=[], image=x}", shown(services.get("disk").orElseThrow()));
        assertEquals(
                "{after=[disk], image=x, may-exit=true}",
                shown(services.get("init").orElseThrow()));
        assertTrue(translate("compose: compose.yaml\nservices: {db: {ready: 5432}}", compose)
                .contains("init={after=[db]"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            healthcheck: {disable: true, test: a}            | ready=none
            healthcheck: {test: [NONE]}                      | ready=none
            stop_signal: SIGQUIT, stop_grace_period: 1m30s   | stop-grace-period=90 s, stop-signal=SIGQUIT
            init: true, stop_grace_period: 1.5s              | init-process=true, stop-grace-period=1500 ms
            pull_policy: always, build: .                    | pull=always
            user: ':', cap_add: [IPC_LOCK], dns: 10.0.0.1    | user=0
            extra_hosts: ['host.docker.internal:host-gateway'], user: '7:' | user=7
            """)
    void aKeyBecomesOurs(String keys, String expected) throws IOException {
        assertEquals("{a={image=x, " + expected + "}}", translate("services: {a: {image: x, " + keys + "}}"));
    }

    @Test
    void aSubstitutionInACommandStaysOneWord() throws IOException {
        assertEquals(
                "{a={command=[a, `b c`, x=$$(d | e)], image=x}}",
                translate("services: {a: {image: x, command: 'a `b c` x=$$(d | e)'}}"));
    }

    @Test
    void aFileMayHaveSeveralDocumentsAndTabsBetweenItsValues() throws IOException {
        assertEquals(
                "{a={command=[a\tb, c], image=x, user=u}}",
                translate(
                        "services:\n  a:\n    image: x\n\t\n    command: ['a\tb',\tc]\t# d\n---\nservices: {a: {user: u}}\n---\n"));
    }

    @Test
    void anImageThatAnotherServiceBuildsIsNeverPulled() throws IOException {
        write("Dockerfile", "");
        assertEquals(
                "{app={build={context=DIR}}, cron={build={context=DIR}}, job={build={context=DIR, target=job}}, "
                        + "released={image=y}, worker={build={context=DIR, target=job}}}",
                translate("""
                        name: shop
                        services:
                          cron: {image: "x:latest"}
                          app: {image: x, build: .}
                          job: {build: {target: job}}
                          worker: {image: shop-job}
                          released: {image: y, build: ./not-checked-out}
                        """));
    }

    @Test
    void aFileChangesTheServicesThatItOrAnEarlierOneIncludes() throws IOException {
        write("db/vars", "MODE=base");
        write(
                "db/compose.yaml",
                "services: {db: {image: x, user: u, environment: [MODE, A=$MODE], volumes: ['.:/a']}}");
        write("override.yaml", "services: {db: {environment: {A: later}, user: !reset null}}");
        write("comments.yaml", "# Nothing yet.");
        assertEquals(
                "{db={cwd=/own, env={A=later, MODE=base}, image=x, volumes=[DIR:/a:shared]}}",
                translate("compose: [compose.yaml, override.yaml, comments.yaml]", """
                        include: [{path: db/compose.yaml, env_file: db/vars, project_directory: .}]
                        services: {db: {working_dir: /own}}
                        """));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            volumes: ['data:/a', 'data:/b:ro,nocopy']        | volumes=[data:/a:shared, data:/b:shared,nocopy,ro]
            volumes: ['same:/a', 'outside:/b', /c]           | volumes=[data:/a:shared, outside:/b:shared, /c]
            volumes: ['bound:/a', './new:/b:z']              | volumes=[DIR/x:/a:shared, DIR/new:/b:shared]
            volumes: ['/dev/shm:/dev/shm', /a]               | volumes=[/a]
            volumes: [{type: volume, source: data, target: /a, volume: {subpath: s}}] | volumes=[data:/a:shared,subpath=s]
            tmpfs: '/run:size=1m'                            | volumes=[/run:tmpfs]
            secrets: [file, variable]                        | files={/run/secrets/variable=a$$b}, image=x, volumes=[DIR/.env:/run/secrets/file:ro]
            configs: [{source: text, target: /etc/a}]        | files={/etc/a=$$NODE}
            """)
    void mountsBecomeVolumesAndFiles(String keys, String expected) throws IOException {
        write(".env", "KEY='a$b'");
        String services = translate("""
                volumes:
                  data:
                  same: {name: data}
                  outside: {external: true}
                  bound: {driver_opts: {type: none, o: bind, device: ./x}}
                secrets: {file: {file: .env}, variable: {environment: KEY}}
                configs: {text: {content: $$NODE}}
                services: {a: {image: x, %s}}
                """.formatted(keys));
        assertTrue(services.contains(expected), services);
    }

    @Test
    void volumesFromSharesAlsoTheAnonymousVolumesAndThoseOfTheImage() throws IOException {
        assertEquals(
                "{app={image=x, volumes=[of-app.at-a:/a:shared, of-app.at-of-image:/of/image:shared]}, "
                        + "web={image=x, volumes=[/a, of-app.at-of-image:/of/image:shared,ro]}}",
                translate(
                        "services: {web: {image: x, volumes_from: ['app:ro'], volumes: [/a]}, app: {image: x, volumes: [/a]}}"));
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
            network_mode: host                              | network_mode with "host"
            cap_add: [CHOWN, NET_ADMIN]                     | cap_add with "NET_ADMIN"
            extra_hosts: {api: 10.0.0.1}                    | add b.extra_hosts to compose.ignore
            volumes_from: ["container:x"]                   | a container outside the project
            depends_on: [b]                                 | the cycle b -> b
            pull_policy: sometimes                          | always, never, missing
            networks: {n: {ipv4_address: 10.0.0.1}}         | networks.ipv4_address
            volumes: ["/var/run/docker.sock:/s"]            | the host's /var/run/docker.sock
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
                        "keys that have no effect in a test: labels",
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
