package dev.glomers.runner.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.input.PreparedTest;
import dev.glomers.runner.archive.PlainTempDir;
import dev.glomers.runner.experiment.ExperimentFiles;
import dev.glomers.runner.experiment.ExperimentReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.commons.io.IOUtils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a container mounts and runs for a node. In the tables, {@code @} is the test's directory. */
final class MaelstromCommandTest {
    @TempDir(factory = PlainTempDir.class)
    private Path folder = Path.of("");

    @BeforeEach
    void writeFiles() throws IOException {
        for (String name : List.of("app/x.py", "app/x.sh", "app/node", "app/a.json", "other/y.rb", "venv/bin/python")) {
            Path file = folder.resolve(name);
            Files.createDirectories(file.resolveSibling(""));
            Files.writeString(file, "#!/bin/sh\n");
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        Files.createDirectory(folder.resolve("empty"));
        Files.createSymbolicLink(folder.resolve("app/link"), folder.resolve("other/y.rb"));
    }

    private PreparedTest test(String node) {
        String text = "question: Does it echo?\nworkload: echo\nnode: " + node.replace("@", folder.toString());
        ExperimentReader.ReadResult result =
                new ExperimentReader(new ExperimentFiles(folder)).read(folder.resolve("app/x.yaml"), text);
        if (result instanceof ExperimentReader.ReadResult.Accepted accepted) {
            return accepted.experiment().cells().get(0).test(0);
        }
        throw new AssertionError(result);
    }

    private String mounts(PreparedTest test) {
        return ContainerLaunch.mounts(test.plan()).map(NodeMounts::sources).orElse(List.of()).stream()
                .map(path -> path.toString().replace(folder.toString(), "@"))
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {command: [/bin/sh, @/app/x.sh]}                          | @/app         | -- sh /node/x.sh
            {command: [/bin/sh, @/app/x.sh], env: {A: b}}             | @/app         | A=b sh /node/x.sh
            {command: [/usr/bin/env, python3, -u, @/app/x.py]}        | @/app         | -- env python3 -u /node/x.py
            {command: [/usr/bin/env, @/venv/bin/python, @/app/x.py]}  | @/app         | -- env python3 /node/x.py
            {command: [@/venv/bin/python, @/app/x.py, --data, /tmp]}  | @/app         | -- python3 /node/x.py --data /tmp
            {command: [../venv/bin/python, x.py], cwd: .}             | @/app         | /node python3 x.py
            {command: [sh, x.sh]}                                     | @/app         | /node sh x.sh
            {command: [sh, ../other/y.rb]}                            | @/app @/other | /node/app sh ../other/y.rb
            {command: [sh, @/other/y.rb]}                             | @/app @/other | /node/app sh /node/other/y.rb
            {command: [/bin/sh, @/other/y.rb, @/app/a.json]}          | @/other @/app/a.json | -- sh /node/other/y.rb /node/app/a.json
            {command: [/bin/sh, -c, cat]}                             | ''            | -- sh -c cat
            {command: [../other/y.rb], cwd: .}                        | @/app @/other | /node/app ../other/y.rb
            {command: [./link], cwd: .}                               | @/app @/other | /node/app /node/other/y.rb
            {command: [./node, --conf=@/venv/bin/python]}             | @/app @/venv/bin/python | -- --conf=/node/venv/bin/python
            {command: [./node, @/other, @/empty, /etc/hosts]}         | @/app @/other | -- /node/other @/empty /etc/hosts
            {command: [./node], env: {A: "@/other:/usr/lib"}}         | @/app @/other | A=/node/other:/usr/lib ./node
            {command: [./node, $$$$NODE, $HOME]}                      | @/app         | -- $$NODE $HOME
            {command: [./node, echo]}                                 | @/app         | -- echo
            """)
    void theImagesInterpreterRunsTheMountedScript(String node, String mounts, String end) {
        PreparedTest test = test(node);

        String argv = String.join(" ", MaelstromCommand.argv(test, Path.of("launcher"), true, false));

        assertEquals(mounts, mounts(test));
        assertTrue(argv.endsWith(" " + end.replace("@", folder.toString())), argv);
    }

    @ParameterizedTest
    @CsvSource({"21, true, /usr/bin/java", "21, false, java", "25, true, java"})
    void onlyAClassWithThePreviewsOfMaelstromsJavaRunsOnThat(int release, boolean usesPreview, String java)
            throws IOException {
        Path classes = Files.createDirectories(folder.resolve("app/classes"));
        byte[] bytes = IOUtils.resourceToByteArray("/dev/glomers/stdio/Main.class");
        ByteBuffer.wrap(bytes).putShort(4, (short) (usesPreview ? -1 : 0)).putShort(6, (short) (44 + release));
        Files.write(classes.resolve("N.class"), bytes);
        PreparedTest test = test("{command: [java, --enable-preview, -cp, classes, N]}");

        List<String> argv = MaelstromCommand.argv(test, Path.of("launcher"), true, false);

        assertEquals(java, argv.get(argv.indexOf("--enable-preview") - 1));
    }

    @Test
    void aProgramWithAVariableOfTheMatrixIsStartedFromItsMount() {
        PreparedTest test = test("./node\nmatrix: {env.BATCH: [10]}");

        String argv = String.join(" ", MaelstromCommand.argv(test, Path.of("launcher"), true, false));

        assertTrue(argv.endsWith(" /node BATCH=10 /node/node"), argv);
    }

    @Test
    void ofTheMachinesProgramsOnlyTheNodeItselfIsMounted() {
        PreparedTest test = test("/usr/bin/env");

        assertEquals("/usr/bin/env", mounts(test));
        assertEquals(Optional.empty(), ContainerLaunch.nodeDirectory(test.plan()));
    }

    @Test
    void outsideOfAContainerTheCommandStaysAsItWasWritten() {
        PreparedTest test = test("{command: [@/venv/bin/python, @/app/x.py]}");

        List<String> argv = MaelstromCommand.argv(test, Path.of("launcher"), false, false);

        assertTrue(argv.containsAll(List.of(folder + "/venv/bin/python", folder + "/app/x.py")), argv::toString);
    }
}
