package dev.glomers.runner.cli;

import dev.glomers.checkers.text.WordTable;
import dev.glomers.runner.archive.CellDirectory;
import dev.glomers.runner.cli.selection.ExperimentArgument;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.regex.Pattern;

/** The Maven project that {@code glomers init} writes for a challenge. Its files are in the directory {@code starter} beside this class. */
record StarterProject(Path directory, List<String> challenges) {
    static final String MAIN = "src/main/java/node/Main.java";

    /** What a new repository may have before it has any code. */
    private static final Pattern NO_CODE = Pattern.compile("(?i)\\..*|readme.*|licen[cs]e.*|results");

    /** Whether the directory has nothing that the user could mean as the node. */
    boolean hasRoom() {
        return CellDirectory.list(directory, "*").stream()
                .allMatch(file ->
                        NO_CODE.matcher(String.valueOf(file.getFileName())).matches());
    }

    private boolean isForBroadcast() {
        return challenges.stream().anyMatch(challenge -> challenge.startsWith("3"));
    }

    /** Says how far its node gets. */
    String scope() {
        return isForBroadcast() ? "passes the challenges 3a and 3b" : "passes challenge 1";
    }

    /** @param experiment the name of the file that {@code mvn verify} runs, which has no special characters */
    void write(String experiment) throws IOException {
        String usual = ExperimentArgument.FIRST_EXPERIMENT.toString();
        create("pom.xml", template("pom.xml").replace(usual, experiment));
        create("src/main/java/node/Node.java", template("Node.java"));
        create(MAIN, template(isForBroadcast() ? "broadcast.java" : "echo.java"));

        Path ignored = directory.resolve(".gitignore");
        String earlier = Files.exists(ignored) ? Files.readString(ignored, StandardCharsets.ISO_8859_1) : "";
        String start = earlier.isEmpty() || earlier.endsWith("\n") ? "" : "\n";
        Files.writeString(
                ignored, start + "/target/\n/results/\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    private static String template(String name) {
        return WordTable.text(StarterProject.class, "starter/" + name + ".txt");
    }

    private void create(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        Files.writeString(file, text, StandardOpenOption.CREATE_NEW);
    }
}
