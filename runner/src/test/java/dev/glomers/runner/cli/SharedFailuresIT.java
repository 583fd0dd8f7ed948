package dev.glomers.runner.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A failure from CI is replayed by a colleague, or after a change of the project. */
final class SharedFailuresIT {
    private static final String SERVER = """
        import os, socket, time
        assert time.gmtime().tm_year < 2030, "the licence has expired"
        server = socket.create_server(("", 8080))
        while True:
            with server.accept()[0] as client:
                request = client.recv(4096)
                if request:
                    is_fine = request.startswith(b"POST") or os.environ["MODE"] == "good"
                    text = str(time.time_ns() // 1000 if is_fine else "bad glomers")
                    head = f"{200 if is_fine else 500} {os.environ.get('TZ')} {len(os.environ)}"
                    client.sendall(f"HTTP/1.0 {head}\\r\\nContent-Length: {len(text)}\\r\\n\\r\\n{text}".encode())
        """;

    @TempDir
    private Path directory;

    private TestProject project(String program) throws IOException {
        TestProject project = TestProject.in(directory.resolve("ci"));
        project.write("app.py", SERVER);
        project.write("compose.yaml", "services: {app: {image: app, environment: {MODE: bad}}}\n");
        project.write("app.yaml", """
            question: Does it answer?
            compose: compose.yaml
            services: {app: {image: none, command: [%s, -S, app.py]}}
            workload:
              login: {http: POST /login, send: {password: glomers}}
              requests: {generate: {http: GET /, result: $reply}}
              server-errors: fail
              check: unique-ids
            options: {time-limit: 1, rate: 10}
            """.formatted(program));
        return project;
    }

    /** Types a command that must fail into a shell whose PATH has a Python and a Glomers in a directory of its own. */
    private String type(String user, Map<String, String> variables, String command) throws Exception {
        Path tools = Files.createDirectory(directory.resolve("tools of " + user));
        Path python = Files.createSymbolicLink(tools.resolve("own-python"), Path.of("/usr/bin/python3"));
        new TestProject(tools).write("glomers", """
            #!/bin/sh
            exec "$JDK/bin/java" -XX:TieredStopAtLevel=1 -Dglomers.bin="${0%/*}" dev.glomers.runner.cli.Main "$@"
            """);
        // shell: does what the reader of a report does
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", command)
                .directory(directory.resolve(user).toFile());
        shell.environment().clear();
        shell.environment().putAll(variables);
        shell.environment().put("HOME", directory.toString());
        shell.environment().put("JDK", System.getProperty("java.home"));
        shell.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        shell.environment().put("PATH", tools + ":/usr/bin:/bin");
        Process process = shell.redirectErrorStream(true).start();
        String screen = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(1, process.waitFor(), screen);
        Files.delete(python);
        return screen;
    }

    @Test
    void theCommandOfAReportRepeatsTheFailureInAnotherDirectoryAndShell() throws Exception {
        project("own-python");
        String hunt = type("ci", Map.of("TZ", "UTC"), "glomers hunt app.yaml -j 1 --seeds 1 --no-shrink --verbose");
        assertTrue(hunt.contains("Next: glomers replay results/"), "the password is no part of our command: " + hunt);
        assertTrue(hunt.contains("bad [secret:login.send.password]"), hunt);

        TestProject copy = new TestProject(Files.move(directory.resolve("ci"), directory.resolve("colleague")));
        String command = copy.read(copy.files("results/**/report.md").get(0))
                .lines()
                .filter(line -> line.startsWith("glomers replay"))
                .findFirst()
                .orElseThrow();
        copy.write("app.py", SERVER + "# An edit\n");
        String replay = type("colleague", Map.of("USER", "ada", "DOTNET_NOLOGO", "1"), command);

        // The response shows the node's time zone, and the number of its variables.
        String response = hunt.replaceFirst("(?s).*?(500 UTC \\d+:).*", "$1");
        for (String part : List.of(
                "Reproduced", response, "tools of colleague/own-python", ": DOTNET_NOLOGO, USER.", ": app.py.")) {
            assertTrue(replay.contains(part), part + " in " + replay);
        }
        assertFalse(replay.contains("PATH"), "the published plan confirms no guess of a value: " + replay);
    }

    @Test
    void aReplayFollowsTheComposeFileAndSaysSo() throws IOException {
        TestProject project = project("python3");
        project.glomers(1, "test @/app.yaml");
        String replay = "replay @/" + project.files("results/**/plan.json").get(0);

        project.replace("compose.yaml", "MODE: bad", "MODE: good, MORE: 1");
        String fixed = project.glomers(0, replay);
        assertTrue(fixed.contains("app.env.MODE has changed, app.env.MORE has been added"), fixed);

        Files.delete(project.directory().resolve("app.yaml"));
        String refused = project.glomers(2, replay);
        assertTrue(refused.contains("needs the value of app.env.MODE"), refused);
    }

    @Test
    void theFailureOfAStartNamesTheServicesThatItDidNotWaitFor() throws IOException {
        TestProject project = project("/bin/false");
        project.write("compose.yaml", "services: {app: {image: app, depends_on: [db]}, db: {image: db}}\n");
        project.replace(
                "app.yaml", "app: \\{", "db: {image: none, command: [sleep, 99]}, app: {serves-clients: true, ");
        String early = project.glomers(1, "test @/app.yaml");
        assertTrue(early.contains("app did not wait for db"), early);

        project.replace("app.yaml", "db: \\{", "db: {ready: {command: sleep 1}, ");
        String late = project.glomers(1, "test @/app.yaml");
        assertFalse(late.contains("did not wait"), late);
    }

    @Test
    void theFailureOfAStartNamesTheSimulatedDate() throws IOException {
        String screen = project("python3").glomers(1, "test @/app.yaml --date 2031-02-03");
        assertTrue(screen.contains("simulated date was 2031-02-03"), screen);
    }
}
