package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.needs.Need;
import dev.glomers.runner.archive.Golden;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What {@code glomers run} says of the nodes of BeginnersNodesIT: the first line names the cause, and the second the
 * fix. {@code golden/beginners.txt} is what the user reads.
 */
@Tag("long")
class BeginnersScreenIT {
    private static final Path NODES = Path.of("../bench/src/test/resources/nodes/beginner")
            .toAbsolutePath()
            .normalize();

    @TempDir
    private Path folder = Path.of("");

    private String experiment(List<String> names) throws IOException {
        StringBuilder text = new StringBuilder("question: What does the screen say of each mistake?\ncases:\n");
        for (String line : Files.readAllLines(NODES.resolve("first-lines.txt"))) {
            String[] row = line.split(" \\| ", 4);
            names.add(row[1]);
            text.append(
                    "  - {name: %s, node: {command: [%s, %s]}, workload: %s, options: {node-count: %s, time-limit: %s, rate: %s}}\n"
                            .formatted(
                                    row[1],
                                    NODES.resolve("node." + row[0]),
                                    row[1],
                                    row[2],
                                    row[2].equals("unique-ids") ? 2 : 1,
                                    row[1].equals("answers-late") ? 7 : 2,
                                    row[1].equals("msg-id-in-a-byte") ? 200 : 10));
        }
        return text.toString();
    }

    @Test
    void theFirstLineNamesTheCauseAndTheSecondTheFix() throws IOException {
        for (String interpreter : List.of("python3", "node", "ruby")) {
            needs(Need.program(interpreter));
        }
        needs(Need.VIRTUAL_TIME);
        List<String> names = new ArrayList<>();
        Path file = Files.writeString(folder.resolve("beginners.yaml"), experiment(names));
        Path results = folder.resolve("results");
        Printed run = Printed.by(
                "run", file.toString(), "--clock", "virtual", "--seed", "7", "--results", results.toString());

        List<String> lines = run.out().lines().toList();
        List<String> told = new ArrayList<>();
        List<String> withoutFix = new ArrayList<>();
        for (String name : names) {
            int first = firstOf(name, lines);
            boolean hasFix = first >= 0 && lines.get(first + 1).matches("    (Fix|Hint): .*");
            if (!hasFix) {
                withoutFix.add(name);
            }
            told.addAll(first < 0 ? List.of(name + "?") : lines.subList(first, first + (hasFix ? 2 : 1)));
        }
        // An exit status of 0 does not show why a node has stopped reading.
        assertEquals(List.of("reads-one-line"), withoutFix, run::toString);
        // Without a fix, the path of the log is on the first line.
        told.replaceAll(line -> line.replaceFirst(" Its log is .*", ""));
        Golden.check("beginners.txt", Files.writeString(folder.resolve("told.txt"), String.join("\n", told) + "\n"));
    }

    private static int firstOf(String name, List<String> lines) {
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).startsWith("  " + name + ": ")) {
                return i;
            }
        }
        return -1;
    }
}
