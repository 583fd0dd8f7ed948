package dev.glomers.runner.combinations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.combinations.Glomers.Answer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Plants a secret in each {@link Plant place}, runs tests that print them, and searches all that a workflow would upload. */
public final class SecretTrial {
    private static final String NODE = """
        #!/usr/bin/python3 -S
        import json, os, sys
        for line in sys.stdin:
            message = json.loads(line)
            body = message["body"]
            if body["type"] == "echo":
                named = [os.environ.get(name, "") for name in ("API_TOKEN", "DB_PASSWORD", "ADMIN_PASSWORD")]
                said = " ".join(named + sys.argv + [value for value in os.environ.values() if "MadeUp" in value])
                print(said, file=sys.stderr, flush=True)
                raise ValueError("cannot use " + said)
            reply = {"type": "init_ok", "in_reply_to": body["msg_id"]}
            print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)
        """;

    private static final String EXPERIMENT = """
        question: Does the node echo?
        workload: echo
        node:
          command: [./node.py, --token, <COMMAND>, ~/library]
          args: {api-key: <ARGS>, password: <ARGS_WEAK>, fanout: 4}
          env: {PAYMENT: <ENV>, ADMIN_PASSWORD: <ENV_WEAK>}
          build: set -x; REGISTRY_TOKEN=<BUILD_SCRIPT> env; pwd
        options: {node-count: 1, time-limit: 1}
        """;

    private static final String SERVER = """
        import json, os, socket
        server, count = socket.create_server(("", 8080)), 0
        while True:
            with server.accept()[0] as client, client.makefile("rb") as stream:
                head = list(iter(lambda: stream.readline().strip(), b""))
                if not head:
                    continue
                body = stream.read(sum(int(line[15:]) for line in head if line.lower().startswith(b"content-length")))
                count += 1
                print("ERROR:", body, head, flush=True)
                if count > 3:
                    raise ValueError(b" ".join(line for line in head if b"MadeUp" in line))
                text = json.dumps({"id": count, "grant": "%s%d" % (os.environ["A"][::-1], count)})
                cookie = "Set-Cookie: sid=" + os.environ["B"][::-1]
                client.sendall(f"HTTP/1.0 200 OK\\r\\n{cookie}\\r\\nContent-Length: {len(text)}\\r\\n\\r\\n{text}".encode())
        """;

    /** The server gets the values that it issues backwards, so that only the login can reveal them to Glomers. */
    private static final String SYSTEM = """
        question: Are the ids unique?
        services:
          app: {command: [/usr/bin/python3, -S, server.py], env: {A: %s, B: %s}}
        workload:
          login: {http: POST /login, send: {password: <LOGIN_PASSWORD>}, capture: {grant: $reply.grant}}
          headers: {X-Grant: $grant}
          requests:
            generate: {http: GET /ids, reply: {id: any}, result: $reply.id}
          check: unique-ids
        options: {time-limit: 1, rate: 10}
        """.formatted(backwards(Plant.LOGIN_CAPTURE), backwards(Plant.LOGIN_COOKIE));

    private static final String TYPED_NODE = "./node.py --api-key=<COMMAND_LINE> --password <COMMAND_LINE_WEAK>";

    private static final Map<String, String> EXPORTED = Map.of(
            "API_TOKEN", "<EXPORTED_TOKEN>",
            "PAYMENT_PROVIDER", "<EXPORTED_UNNAMED>",
            "NODE_SIGNING", "<EXPORTED_WITH_SLASH>",
            "DATABASE_URL", "postgres://shop:<EXPORTED_IN_URL>@db/shop",
            "DB_PASSWORD", "<EXPORTED_WEAK>");

    private final Workspace workspace;
    private final Glomers glomers;
    private final List<String> flags;

    /** What the user starts. */
    public enum Subject {
        NODE_OF_EXPERIMENT,
        NODE_OF_COMMAND_LINE,
        HUNT,
        SINGLE_TEST,
        SERVICE_WITH_LOGIN
    }

    /** @param flags choose the engine and the clock */
    SecretTrial(Path directory, List<String> flags) throws IOException {
        Path user = Files.createDirectories(directory.resolve(Plant.USER_NAME.value()));
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        this.workspace = new Workspace(user);
        this.glomers = new Glomers(workspace);
        this.flags = flags;
        Files.createDirectories(project().resolve(".git"));
        Files.createDirectories(project().resolve("results"));
        Files.createDirectories(user.resolve("library"));
        write("node.py", NODE);
        write("server.py", SERVER);
        write("echo.yaml", EXPERIMENT);
        write("ids.yaml", SYSTEM);
        assertTrue(project().resolve("node.py").toFile().setExecutable(true, false));
        workspace.export("HOME", user.toRealPath().toString());
        EXPORTED.forEach((name, value) -> workspace.export(name, Plant.fill(value)));
    }

    /** @param flags choose the engine and the clock */
    public static void check(Subject subject, List<String> flags, Path directory)
            throws IOException, InterruptedException {
        SecretTrial trial = new SecretTrial(directory, flags);
        trial.start(subject);
        assertEquals(List.of(), trial.leaks(), trial::transcript);
    }

    private static String backwards(Plant plant) {
        return new StringBuilder(plant.value()).reverse().toString();
    }

    Path project() {
        return workspace.home();
    }

    Workspace workspace() {
        return workspace;
    }

    void write(String name, String template) throws IOException {
        Files.writeString(project().resolve(name), Plant.fill(template));
    }

    /** Runs a command whose node fails, and checks that the node has printed a secret. */
    void start(Subject subject) throws IOException, InterruptedException {
        List<String> forCi = List.of("--junit", "results/junit.xml", "--summary", "results/summary.md");
        List<String> line = new ArrayList<>(
                switch (subject) {
                    case NODE_OF_EXPERIMENT -> List.of("run", "echo.yaml");
                    case NODE_OF_COMMAND_LINE ->
                        List.of("run", "gossip-glomers", "--only=1", "--node", Plant.fill(TYPED_NODE));
                    case HUNT -> List.of("hunt", "echo.yaml", "--hunt=seeds", "--seeds=1");
                    case SINGLE_TEST -> List.of("test", "echo", "--node-count=1", "--node", Plant.fill(TYPED_NODE));
                    case SERVICE_WITH_LOGIN -> List.of("run", "ids.yaml");
                });
        line.addAll(flags);
        if (subject != Subject.SINGLE_TEST) {
            line.addAll(forCi);
        }
        Answer answer = ask(line.toArray(String[]::new));
        assertEquals(1, answer.exitCode(), () -> answer.output() + glomers.transcript());
        try (Stream<Path> logs = Files.find(
                project(), Integer.MAX_VALUE, (file, any) -> file.toString().endsWith(".log"))) {
            // A hunt keeps no logs of a failure that a replay reproduces.
            boolean hasPrinted = answer.output().contains("[secret:");
            for (Path log : logs.toList()) {
                hasPrinted |= log.resolveSibling("").endsWith("node-logs")
                        && Files.readString(log).contains("MadeUp");
            }
            assertTrue(hasPrinted, answer::output);
        }
    }

    /** The commands so far, with their exit codes and errors. */
    String transcript() {
        return glomers.transcript();
    }

    Answer ask(String... words) throws IOException, InterruptedException {
        return glomers.ask(Path.of("results"), words);
    }

    /** A line for each secret in each file that a workflow uploads. */
    List<String> leaks() throws IOException {
        List<String> leaks = new ArrayList<>();
        for (Path file : Artifact.filesIn(project())) {
            // Markdown escapes underscores.
            String text = Files.readString(project().resolve(file), StandardCharsets.ISO_8859_1)
                    .replace("\\_", "_");
            for (Plant plant : Plant.values()) {
                int index = text.indexOf(plant.value());
                if (index >= 0) {
                    String before =
                            text.substring(Math.max(0, index - 60), index).replace('\n', ' ');
                    leaks.add("%n%s is in %s, after: %s".formatted(plant, file, before));
                }
            }
        }
        return leaks;
    }
}
