package dev.glomers.bench.explain.stacks;

import static dev.glomers.bench.needs.Need.needs;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.input.SavedTests;
import dev.glomers.bench.needs.Need;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/** The nodes in {@code nodes/hanging}. In the commands, SOURCE is the file and BUILT is where its program belongs. */
enum PlantedNode {
    C("node.c", "cc -g -pthread -o BUILT SOURCE", "BUILT"),
    STRIPPED_C("node.c", "cc -O1 -s -pthread -o BUILT SOURCE", "BUILT"),
    GO("node.go", "go build -o BUILT SOURCE", "BUILT"),
    STRIPPED_GO("node.go", "go build -ldflags=-s -buildmode=pie -o BUILT SOURCE", "BUILT"),
    JAVA("Node.java", "javac -d BUILT SOURCE", "java -cp BUILT Node"),
    COMPILED_JAVA("Node.java", "javac -d BUILT SOURCE", "java -Xcomp -XX:TieredStopAtLevel=1 -cp BUILT Node"),
    PYTHON("node.py", "", "python3 SOURCE"),
    NODE_JS("node.js", "", "node SOURCE"),
    BASELINE_NODE_JS("node.js", "", "node --always-sparkplug --no-opt SOURCE"),
    RUST("node.rs", "rustc -g -o BUILT SOURCE", "BUILT");

    private final String source;
    private final String build;
    private final String start;

    PlantedNode(String source, String build, String start) {
        this.source = source;
        this.build = build;
        this.start = start;
    }

    /** Builds the node unless the directory has it, and returns a script that starts it with this bug. */
    Path script(Path directory, String bug) throws IOException, InterruptedException {
        needs(Need.VIRTUAL_TIME);
        Path built = directory.resolve(name());
        if (!build.isEmpty() && !Files.exists(built)) {
            Process compiler = new ProcessBuilder(words(build, built))
                    .redirectErrorStream(true)
                    .start();
            String output = new String(compiler.getInputStream().readAllBytes(), UTF_8);
            assertEquals(0, compiler.waitFor(), output);
        }
        Path script = directory.resolve(name() + "-" + bug + ".sh");
        Files.writeString(script, "#!/bin/sh\nexec '" + String.join("' '", words(start, built)) + "' " + bug + "\n");
        assertEquals(true, script.toFile().setExecutable(true));
        return script;
    }

    PreparedTest test(Path directory, String bug, String flags) throws IOException, InterruptedException {
        String line = "test -w unique-ids --rate 20 --seed 1 --clock virtual --bin " + script(directory, bug) + " "
                + (flags.contains("--node-count") ? "" : "--node-count 1 ")
                + (flags.contains("--time-limit") ? "" : "--time-limit 1 ")
                + flags;
        return SavedTests.fromCommandLine(List.of(line.strip().split(" ", -1)), directory);
    }

    private List<String> words(String command, Path built) {
        List<String> words = List.of(command.split(" ", -1));
        String tool = words.get(0);
        if (!tool.equals("BUILT")) {
            needs(Need.program(tool));
        }
        return words.stream()
                .map(word -> word.replace("BUILT", built.toString()).replace("SOURCE", file().toString()))
                .toList();
    }

    private Path file() {
        return Path.of("src/test/resources/nodes/hanging", source).toAbsolutePath();
    }

    /** The place of the line with this comment, such as {@code node.go:39}. */
    String place(String mark) throws IOException {
        List<String> lines = Files.readAllLines(file());
        int index = IntStream.range(0, lines.size())
                .filter(i -> lines.get(i).endsWith(" [" + mark + "]"))
                .findFirst()
                .orElseThrow();
        return source + ":" + (index + 1);
    }
}
