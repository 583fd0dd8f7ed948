package dev.glomers.runner.docker;

import dev.glomers.bench.cli.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * What is in Maelstrom's jar in {@link MaelstromImage}: our bench, with our programs in its own JVM. Like Maelstrom, it
 * gets no seed. So without the tracer, its histories differ.
 */
public final class MaelstromStandIn {
    private MaelstromStandIn() {}

    public static void main(String[] arguments) throws IOException {
        // It has no Clojure, so it answers docker/check-patch in place of the patch.
        String problems = System.getProperty("glomers.patch-problems");
        if (problems != null) {
            Files.writeString(Path.of(problems), System.getenv().getOrDefault("STAND_IN_PATCH_PROBLEMS", ""));
            return;
        }
        List<String> words = List.of(arguments);
        int bin = words.indexOf("--bin");
        int end = words.indexOf("--");
        if (bin < 0 || end < 0) {
            Main.main(arguments);
            return;
        }
        // A shell may start the node.
        List<String> command = new ArrayList<>(List.of(words.get(bin + 1)));
        command.addAll(words.subList(end + 1, words.size()));
        int launcher = command.indexOf("/opt/glomers/node/bin/node");
        if (launcher < 0) {
            Main.main(arguments);
            return;
        }
        List<String> line = new ArrayList<>(words.subList(0, bin));
        line.addAll(List.of("--program", command.get(launcher + 1)));
        line.addAll(words.subList(bin + 2, end + 1));
        line.addAll(command.subList(launcher + 2, command.size()));
        Main.main(line.toArray(String[]::new));
    }
}
