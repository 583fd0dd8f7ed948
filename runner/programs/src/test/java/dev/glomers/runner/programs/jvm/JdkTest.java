package dev.glomers.runner.programs.jvm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class JdkTest {
    @Test
    void aDefaultThatIsTooOldGivesWayToTheOldestJdkThatFits(@TempDir Path folder) throws IOException {
        JavaSamples samples = new JavaSamples(folder);
        for (String home : List.of("jvm/17", "jvm/25", "own/21")) {
            samples.write(home + "/release", "JAVA_VERSION=\"" + Path.of(home).getFileName() + ".0.1\"\n");
            samples.write(home + "/bin/javac", "");
        }
        Path toolchains = samples.write("toolchains.xml", "<jdkHome>" + folder.resolve("own/21") + "</jdkHome>");
        List<Path> homes = Jdk.homesIn(toolchains, List.of(folder.resolve("jvm"), folder.resolve("missing")));
        Path usual = folder.resolve("jvm/17");

        assertEquals(Optional.empty(), Jdk.insteadOf(usual, homes, 17, false));
        assertEquals(Optional.of(21), Jdk.insteadOf(usual, homes, 20, false).map(Jdk::release));
        assertEquals(Optional.of(25), Jdk.insteadOf(usual, homes, 22, false).map(Jdk::release));

        Path newest = folder.resolve("jvm/25");
        assertEquals(Optional.empty(), Jdk.insteadOf(newest, homes, 21, false));
        assertEquals(Optional.of(21), Jdk.insteadOf(newest, homes, 21, true).map(Jdk::release));
        assertEquals(Optional.empty(), Jdk.insteadOf(usual, homes, 20, true));
    }
}
