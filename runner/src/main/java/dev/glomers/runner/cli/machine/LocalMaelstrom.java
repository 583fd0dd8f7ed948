package dev.glomers.runner.cli.machine;

import dev.glomers.runner.archive.IfReadable;
import dev.glomers.runner.cli.common.Home;
import dev.glomers.runner.engine.image.MaelstromRelease;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A Maelstrom on this machine, and what it lacks to give a verdict. The jar is there if the script does nothing but
 * start it.
 */
record LocalMaelstrom(Path executable, Optional<Path> jar, String harness, List<String> missing) {
    /** The last line of the script in Maelstrom's releases. */
    private static final String START =
            "exec java -Djava.awt.headless=true -jar \"${SCRIPT_DIR}/lib/maelstrom.jar\" \"$@\"";

    private static final long MAX_SCRIPT_LENGTH = 4096;

    static LocalMaelstrom in(Path directory, Home home) {
        Path executable = directory.resolve("maelstrom").toAbsolutePath().normalize();
        String harness = harness(directory);
        boolean isMaelstrom = harness.startsWith("maelstrom");
        List<String> missing = new ArrayList<>();
        if (!Files.isExecutable(executable)) {
            missing.add("no executable " + executable + "; name the directory that contains the maelstrom script");
        }
        if (isMaelstrom && !LocalMachine.hasProgram("git")) {
            missing.add("no git on the PATH, which Jepsen calls when a test starts");
        }
        if (isMaelstrom && !LocalMachine.hasProgram("gnuplot")) {
            missing.add("no gnuplot on the PATH, without which every verdict is unknown");
        }
        if (!Files.isRegularFile(home.nodeJar())) {
            missing.add("no " + home.nodeJar() + "; build it with: mvn -DskipTests package");
        }
        return new LocalMaelstrom(executable, jar(executable), harness, missing);
    }

    private static Optional<Path> jar(Path executable) {
        try {
            Path script = executable.toRealPath();
            Path jar = script.resolveSibling("lib/maelstrom.jar");
            boolean isPlain = Files.isRegularFile(jar)
                    && Files.size(script) < MAX_SCRIPT_LENGTH
                    && Files.readString(script).stripTrailing().endsWith(START);
            return isPlain ? Optional.of(jar) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** The text of the file HARNESS, which our image has, or else the version in Maelstrom's jar. */
    private static String harness(Path directory) {
        return IfReadable.get(
                        () -> Files.readString(directory.resolve("HARNESS")).strip())
                .or(() -> Stream.of("lib/maelstrom.jar", "maelstrom.jar")
                        .flatMap(jar -> MaelstromRelease.versionOfJar(directory.resolve(jar)).stream())
                        .findFirst()
                        .map(version -> "maelstrom " + version))
                .orElse("maelstrom of unknown version");
    }
}
