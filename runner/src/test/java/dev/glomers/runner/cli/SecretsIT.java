package dev.glomers.runner.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.input.StoredSecrets;
import dev.glomers.checkers.history.StoreFile;
import dev.glomers.checkers.text.Secrets;
import dev.glomers.runner.combinations.Artifact;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A service shows its made-up secrets wherever it can. Each of them contains the same mark. */
@Tag("short")
final class SecretsIT {
    private static final String MARK = "MadeUp";

    private static final String SERVER = """
        import base64, json, os, socket, sys, urllib.parse
        values = [os.environ[name] for name in ("PAYMENT", "MAIL_KEY")] + sys.argv[1:]
        server, count = socket.create_server(("", 8080)), 0
        while True:
            with server.accept()[0] as client, client.makefile("rb") as stream:
                head = list(iter(lambda: stream.readline().strip(), b""))
                if not head:
                    continue
                body = stream.read(sum(int(line[15:]) for line in head if line.lower().startswith(b"content-length")))
                if body:
                    values.append(json.loads(body)["password"])
                said = " ".join(values + [urllib.parse.quote(values[0]), base64.b64encode(values[0].encode()).decode()])
                print("ERROR: refused", said, file=sys.stderr, flush=True)
                count += 1
                if count > 3 and os.environ["MODE"] == "crash":
                    raise ValueError(said)
                status, reply = (500, {"error": said}) if count % 4 == 0 else (200, {"id": values[1]})
                text = json.dumps(reply)
                client.sendall(f"HTTP/1.0 {status} {values[1]}\\r\\nContent-Length: {len(text)}\\r\\n\\r\\n{text}".encode())
        """;

    @TempDir
    private Path directory;

    private TestProject project() throws IOException {
        TestProject project = TestProject.in(directory);
        project.write("server.py", SERVER);
        project.write(".env", "PAYMENT='MadeUp<1>\"&$NODE'\nDB_PASSWORD=MadeUpTwo\nWORKERS=1\n");
        project.write("app.env", "MAIL_KEY=MadeUpThree\nDEBUG=true\n");
        project.write("compose.yaml", """
            services:
              app:
                command: [python3, -S, server.py, "postgres://app:${DB_PASSWORD}@db"]
                environment: {PAYMENT: "${PAYMENT}", WORKERS: "${WORKERS}"}
                env_file: app.env
                ports: ["8080:8080"]
            """);
        project.write("ids.yaml", """
            question: Are the ids unique?
            compose: compose.yaml
            services: {app: {image: none}}
            workload:
              login: {http: POST /login, send: {user: tester, password: MadeUpFour}}
              requests:
                generate: {http: GET /ids, reply: {id: any}, result: $reply.id}
              server-errors: fail
              check: unique-ids
            options: {time-limit: 1, rate: 10}
            matrix: {args.app.env.MODE: [answer, crash]}
            """);
        return project;
    }

    private static List<String> uploaded(TestProject project) throws IOException {
        return Artifact.filesIn(project.directory()).stream()
                .map(Path::toString)
                .toList();
    }

    private static boolean hasSecret(String text) {
        return text.contains(MARK)
                || text.contains(Base64.getEncoder().encodeToString(MARK.getBytes(StandardCharsets.UTF_8)));
    }

    private List<String> withSecrets(Collection<String> files) throws IOException {
        List<String> found = new ArrayList<>();
        for (String file : files) {
            try (InputStream in = StoreFile.open(directory.resolve(file))) {
                if (hasSecret(new String(in.readAllBytes(), StandardCharsets.ISO_8859_1))) {
                    found.add(file);
                }
            }
        }
        return found;
    }

    @Test
    @Tag("long")
    void nothingThatTheGuideUploadsHasASecret() throws IOException {
        TestProject project = project();
        String screens =
                project.glomers(1, "run @/ids.yaml --junit @/junit.xml --summary @/summary.md --log-format json")
                        + project.glomers(1, "hunt @/ids.yaml --hunt seeds --seeds 1 --shrink-budget 1s");
        String scenario = project.files("results/**/finds/*answer*.txt").get(0);
        String cell = project.files("results/**/cells/*answer/cell.json").get(0);
        screens += project.glomers(0, "keep @/" + scenario + " --directory @/regressions --variations 0 --trials 1")
                + project.glomers(1, "run @/regressions")
                + project.glomers(1, "check @/" + cell)
                + project.glomers(0, "logs @/" + cell);
        String failure = project.files("results/**/finds/*answer*.json").get(0);
        String storedLogs = project.glomers(0, "logs --no-replay @/" + failure);
        assertTrue(storedLogs.contains("generate") && !hasSecret(storedLogs), storedLogs);
        assertEquals(List.of(), withSecrets(uploaded(project)));
        assertEquals(List.of(), withSecrets(project.files("{junit.xml,summary.md,regressions/*}")));
        assertFalse(hasSecret(screens), screens);

        assertFalse(project.read(project.files("results/**/plays.csv").get(0)).contains("secret:"), "in a signature");

        Files.delete(directory.resolve(".env"));
        for (String report : project.files("results/*/*/report.html")) {
            Files.delete(directory.resolve(report));
            project.glomers(0, "report @/" + Path.of(report).getParent());
            assertTrue(
                    uploaded(project).contains(report) && project.read(report).contains("[secret:"), report);
        }
        assertEquals(List.of(), withSecrets(uploaded(project)));
        assertFalse(withSecrets(project.files("results/**/history.edn")).isEmpty(), "the checkers see the real values");
    }

    /** No name tells what its value is. The values that the service does not print are not even random. */
    @Test
    void noPlacementOfAValueReachesAnUploadedFile() throws IOException {
        TestProject project = TestProject.in(directory);
        project.write(
                "server.py",
                SERVER.replace("json.loads(body)[\"password\"]", "json.loads(body)[\"b\"]")
                        .replaceFirst("values = .*", """
                    url = [urllib.parse.urlparse(os.environ[name]) for name in "ABC"]
                    values = [os.environ["H"], urllib.parse.unquote(url[0].password), url[1].username, url[2].path]"""));
        project.write(".env", """
            A=postgres://shop:MadeUp%401@db/shop
            B=https://MadeUp2x2x2@errors.test/4
            C=https://hooks.test/a/MadeUp3x3x3
            D=MadeUp4
            """);
        project.write("app.env", "E=MadeUp5\n");
        project.write("base.yaml", "services: {base: {environment: {F: MadeUp6}}}\n");
        project.write("compose.yaml", """
            x-shared: &shared {G: MadeUp7, H: MadeUp8}
            services:
              app:
                extends: {file: base.yaml, service: base}
                command: python3 -S server.py --a=${D} -b MadeUp9 ${UNSET:-MadeUp10}
                environment:
                  <<: *shared
                  H: MadeUp11
                  # H: MadeUp12
                  I: redis://:${V}@cache
                env_file: [.env, app.env]
                labels: [a=MadeUp13]
                healthcheck: {test: [CMD, "true", MadeUp14]}
            configs: {a: {content: MadeUp15}}
            """);
        project.write("more.yaml", "services: {app: {environment: [J=MadeUp16]}}\n");
        project.write("ids.yaml", """
            question: Are the ids unique?
            compose: {files: [compose.yaml, more.yaml], variables: {V: MadeUp17}}
            services:
              app:
                image: none
                env: {K: MadeUp18}
                files:
                  a.conf: |
                    a MadeUp19
                init: true MadeUp20
                ready: 8080
            workload:
              setup: {http: "POST /users?a=MadeUp21", send: {b: MadeUp22}}
              login: {http: POST /login, send: {a: [MadeUp23], b: MadeUp24}, headers: {A: MadeUp25}}
              headers: {B: Bearer MadeUp26}
              requests:
                generate: {http: "GET /ids?a=MadeUp27", headers: {C: MadeUp28}, reply: {id: any}, result: $reply.id}
              server-errors: fail
              check: unique-ids
            options: {time-limit: 1, rate: 10}
            matrix: {args.app.env.MODE: [visible1x1x]}
            """);
        project.write("node.yaml", """
            question: Does it echo?
            workload: echo
            node: {command: [/bin/sh, -c, exit 1, "redis://:MadeUp29@cache"], env: {A: MadeUpZ}}
            options: {node-count: 1}
            """);

        String screens = project.glomers(1, "run @/ids.yaml --junit @/junit.xml --summary @/summary.md")
                + project.glomers(1, "hunt @/node.yaml --hunt seeds --seeds 1 --no-shrink")
                + project.glomers(1, "run @/node.yaml");
        String plan = project.files("results/ids/**/plan.json").get(0);
        String again = project.glomers(1, "test @/" + plan + " --scenario-out @/results/whole.txt")
                + project.glomers(1, "replay @/" + plan);

        assertEquals(List.of(), withSecrets(uploaded(project)));
        assertEquals(List.of(), withSecrets(project.files("{junit.xml,summary.md}")));
        assertFalse(hasSecret(screens + again), screens + again);
        assertTrue(again.contains("history is identical") && !again.contains("changed"), again);
        assertTrue(project.read(plan).contains("\"MODE\": \"visible1x1x\""), "an axis stays visible");
    }

    @Test
    void aServicesOwnEnvFilesThePathOfASetUpAndAPasswordFromTheEnvironmentAreNotUploaded() throws IOException {
        TestProject project = TestProject.in(directory);
        Files.createDirectories(directory.resolve("app/src"));
        Files.createDirectories(directory.resolve("results"));
        project.write(
                "app/src/server.py",
                SERVER.replaceFirst("values = .*", """
            values = [open(name).readline().strip().split("=")[1] for name in (".env", "app/.env.local")]""")
                        .replace("[\"password\"]", "[\"password\"] + ' ' + head[0].decode()"));
        project.write(".env", "MAIL_PASSWORD=MadeUpOne\nTESTER_PASSWORD='MadeUp$two'\n");
        project.write("app/.env.local", "PAYMENT=a$MadeUpThree\n");
        project.write("ids.yaml", """
            question: Are the ids unique?
            services:
              app: {command: [python3, -S, app/src/server.py], env: {MODE: answer}}
            workload:
              setup: {http: POST /hooks/MadeUpFour/register, send: {password: $env.TESTER_PASSWORD}}
              requests:
                generate: {http: GET /ids, reply: {id: any}, result: $reply.id}
              server-errors: fail
              check: unique-ids
            options: {time-limit: 1, rate: 10}
            """);

        String screen = project.glomers(1, "run @/ids.yaml --junit @/results/junit.xml --summary @/results/summary.md");
        String replay = project.glomers(
                1, "replay @/" + project.files("results/**/plan.json").get(0));

        assertEquals(List.of(), withSecrets(uploaded(project)));
        assertFalse(hasSecret(screen + replay), screen + replay);
        assertTrue(screen.contains("[secret:TESTER_PASSWORD]"), screen);
        assertTrue(replay.contains("history is identical"), replay);
    }

    @Test
    void aReplayReadsTheValuesAgainAndSaysWhichHaveChanged() throws IOException {
        TestProject project = project();
        assertFalse(hasSecret(project.glomers(1, "test @/ids.yaml --cell app.env.MODE=answer")));
        List<String> plans = project.files("results/**/plan.json");
        assertEquals(List.of(), withSecrets(project.files("results/**/{plan.json,ids.yaml}")));
        String replay = "replay @/" + plans.get(0);

        String same = project.glomers(1, replay);
        assertTrue(same.contains("history is identical") && !same.contains("has changed"), same);

        project.replace("app.env", "Three", "Five");
        project.replace("ids.yaml", "Four", "Six");
        project.replace(".env", "WORKERS=1", "WORKERS=2");
        String changed = project.glomers(1, replay);
        for (String name : List.of("MAIL_KEY", "login.send.password", "WORKERS")) {
            assertTrue(changed.contains(name + " has changed"), changed);
        }
        assertFalse(hasSecret(changed) || changed.contains("PAYMENT has changed"), changed);

        project.write("app.env", "");
        assertTrue(project.glomers(1, replay).contains("MAIL_KEY has been removed"));
    }

    @Test
    void composeSecretsOfAllFormsAreFound() throws IOException {
        TestProject project = TestProject.in(directory);
        project.write(".env", "SIGNING=madeup\n");
        project.write("key.txt", "MadeUpFile\n");
        project.write("compose.yaml", """
            services:
              app: {image: made-up, secrets: [signing, key]}
            secrets:
              signing: {environment: SIGNING}
              key: {file: key.txt}
            """);
        project.write("ids.yaml", "compose: compose.yaml\n");
        String masked = "[secret:secrets.signing] [secret:secrets.key]";

        assertEquals(
                "madeup MadeUpFile", StoredSecrets.reveal(masked, Optional.empty(), directory.resolve("ids.yaml")));
        assertEquals(masked, Secrets.maskOutput("madeup MadeUpFile"));
    }
}
