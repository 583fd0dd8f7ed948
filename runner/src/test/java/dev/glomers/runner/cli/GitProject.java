package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;

import dev.glomers.bench.needs.Need;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * A repository whose node echoes correctly if its submodule {@code library} says so. That is the case at {@code HEAD~1}, and
 * not at {@code HEAD}. The user has a home, a cache and a temporary directory of their own beside it.
 */
record GitProject(Path machine) {
    private static final String CREATE = """
            printf '[user]\\nname = a\\nemail = a@example.invalid\\n[protocol "file"]\\nallow = always\\n' >../gitconfig
            git init -q ../library
            (cd ../library && echo 'IS_RIGHT = True' >answer.py && git add . && git commit -qm right)
            git init -q .
            cat >node.py <<'END'
            #!/usr/bin/env python3
            import json, sys
            sys.dont_write_bytecode = True
            from library.answer import IS_RIGHT
            for line in sys.stdin:
                request = json.loads(line)
                body = request["body"]
                reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
                if "echo" in body:
                    reply["echo"] = body["echo"] if IS_RIGHT else "?"
                print(json.dumps({"src": request["dest"], "dest": request["src"], "body": reply}), flush=True)
            END
            chmod +x node.py
            cat >echo.yaml <<'END'
            question: Does the node echo?
            workload: echo
            node: {command: [./node.py]}
            options: {node-count: 1, rate: 5, time-limit: 1}
            race-tests: false
            END
            git submodule add -q ../library library
            git add . && git commit -qm right
            (cd library && echo 'IS_RIGHT = False' >answer.py && git commit -qam wrong)
            git commit -qam wrong
            """;

    static GitProject in(Path machine) throws IOException, InterruptedException {
        needs(Need.NAMESPACES, Need.PYTHON, Need.GIT);
        GitProject project = new GitProject(machine.toRealPath());
        Files.createDirectory(project.directory());
        Files.createDirectory(machine.resolve("tmp"));
        project.shell(CREATE);
        return project;
    }

    Path directory() {
        return machine.resolve("project");
    }

    /** Runs a script that has to succeed. */
    String shell(String script) throws IOException, InterruptedException {
        return start(script).expect(0);
    }

    /** Starts a script in the project, in which {@code $GLOMERS} is the launcher. */
    RunnerProcess start(String script) throws IOException {
        Path output = Files.createTempFile(machine, "output", "");
        ProcessBuilder builder = new ProcessBuilder("/bin/sh", "-ec", script)
                .directory(directory().toFile())
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        Map<String, String> variables = builder.environment();
        variables.keySet().removeIf(name -> name.startsWith("GIT_") || name.equals("GLOMERS_RESULTS"));
        variables.put("GLOMERS", RunnerProcess.LAUNCHER);
        variables.put("GLOMERS_PULL", "never");
        // These commands are too short for the optimizing compiler.
        variables.put("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1");
        variables.put("JAVA_HOME", System.getProperty("java.home"));
        variables.put("GIT_CONFIG_GLOBAL", machine.resolve("gitconfig").toString());
        variables.put("TMPDIR", machine.resolve("tmp").toString());
        variables.put("XDG_CACHE_HOME", machine.resolve("cache").toString());
        variables.put("DOCKER_HOST", "unix://" + machine.resolve("no-daemon"));
        return new RunnerProcess(builder.start(), output);
    }

    /** Gives tracked files another time, so that git reads them again, and would like to refresh both indexes. */
    void touchFiles() throws IOException {
        for (String name : List.of("node.py", "library/answer.py")) {
            Path file = directory().resolve(name);
            // Git may compare only whole seconds.
            Instant earlier = Files.getLastModifiedTime(file).toInstant().minusSeconds(10);
            Files.setLastModifiedTime(file, FileTime.from(earlier));
        }
    }

    /** The checksum of each file in the project, including {@code .git}, by its relative path. */
    SortedMap<String, String> files() throws IOException {
        SortedMap<String, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(directory())) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                files.put(directory().relativize(file).toString(), DigestUtils.sha256Hex(Files.readAllBytes(file)));
            }
        }
        return files;
    }

    /** The files that were changed, deleted or created since then, other than new files in the archive. */
    List<String> changesSince(SortedMap<String, String> before) throws IOException {
        SortedMap<String, String> now = files();
        List<String> changes = new ArrayList<>();
        before.forEach((name, checksum) -> {
            if (!checksum.equals(now.get(name))) {
                changes.add(name);
            }
        });
        now.keySet().stream()
                .filter(name -> !before.containsKey(name) && !name.startsWith("results/"))
                .forEach(changes::add);
        return changes;
    }
}
