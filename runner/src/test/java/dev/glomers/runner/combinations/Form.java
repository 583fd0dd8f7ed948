package dev.glomers.runner.combinations;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.needs.Need;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.spi.ToolProvider;

/** The forms of the key {@code node}. */
enum Form {
    EXAMPLE(Program.EXAMPLE, "unique-ids") {
        @Override
        Map<String, Object> keys() {
            return Map.of("program", "unique-ids");
        }
    },
    SCRIPT(Program.PYTHON, "./node.py"),
    INTERPRETER(Program.PYTHON, "python3", "node.py"),
    EXECUTABLE(Program.C, "./node") {
        @Override
        void publish(Workspace workspace) throws IOException, InterruptedException {
            workspace.shell("./compile");
        }
    },
    JAR(Program.JAVA, "./node.jar") {
        @Override
        void publish(Workspace workspace) {
            Path home = workspace.home();
            String classes = workspace.outside("classes").toString();
            runTool(
                    "javac",
                    "--release",
                    "17",
                    "-proc:none",
                    "-XDstringConcat=inline",
                    "-d",
                    classes,
                    home.resolve("Node.java").toString(),
                    home.resolve("Imported.java").toString());
            runTool("jar", "-cfe", home.resolve("node.jar").toString(), "Node", "-C", classes, ".");
        }
    },
    BUILD_SCRIPT(Program.C, "./node") {
        @Override
        Map<String, Object> keys() {
            return Map.of("command", List.of("./node"), "build", "./compile");
        }

        @Override
        List<String> flags() {
            return List.of("--node", "./node", "--build", "./compile");
        }
    },
    PROJECT(Program.GO, "./solution") {
        @Override
        String sources() {
            return "solution";
        }
    },
    /** A directory that is no project itself, so that Glomers has to look for the node in it. */
    DIRECTORY(Program.GO, "./solutions") {
        @Override
        String sources() {
            return "solutions/unique-ids";
        }
    },
    REVISION(Program.C, "./node") {
        @Override
        Map<String, Object> keys() {
            return Map.of("command", List.of("./node"), "build", "./compile", "git", "HEAD");
        }

        @Override
        List<String> flags() {
            return List.of("--node", "./node", "--build", "./compile", "--revision", "HEAD");
        }

        @Override
        void publish(Workspace workspace) throws IOException, InterruptedException {
            needs(Need.GIT);
            workspace.shell("git init -q && git add node.c imported.h compile data.txt"
                    + " && git -c user.name=Test -c user.email=test@example.com commit -q -m Publish");
        }
    };

    private final Program program;
    private final List<String> command;

    Form(Program program, String... command) {
        this.program = program;
        this.command = List.of(command);
    }

    Program program() {
        return program;
    }

    /** The directory of the sources, relative to the experiment. */
    String sources() {
        return "";
    }

    /** The node as a map. */
    Map<String, Object> keys() {
        return Map.of("command", command);
    }

    /** The flags that put this node in place of the experiment's. */
    List<String> flags() {
        return List.of("--node", String.join(" ", command));
    }

    /** Does what a user does between a change of the sources and a run. */
    void publish(Workspace workspace) throws IOException, InterruptedException {}

    /** Whether Glomers runs a build for it. */
    boolean isBuilt() {
        return program == Program.GO || keys().containsKey("build");
    }

    /** The node with further keys. Where one word says it all, a user writes only that, and gets other defaults. */
    Object with(Map<String, Object> further) {
        Map<String, Object> node = new TreeMap<>(keys());
        node.putAll(further);
        return node.size() == 1 && command.size() == 1 ? command.get(0) : node;
    }

    private static void runTool(String name, String... arguments) {
        assertEquals(0, ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, arguments), name);
    }
}
