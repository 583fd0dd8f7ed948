package dev.glomers.runner.cli.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.glomers.runner.experiment.ExperimentFiles;
import dev.glomers.runner.experiment.ExperimentReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ImageLanguagesTest {
    @Test
    void theProjectBesideAnExperimentIsNoProgramOfTheImage(@TempDir Path project) throws IOException {
        Files.writeString(project.resolve("pom.xml"), "");
        ExperimentReader.ReadResult result = new ExperimentReader(new ExperimentFiles(project))
                .read(project.resolve("echo.yaml"), "question: Does it echo?\nworkload: echo\nnode: .\n");
        ExperimentReader.ReadResult.Accepted accepted =
                assertInstanceOf(ExperimentReader.ReadResult.Accepted.class, result);
        ImageLanguages empty = new ImageLanguages("the image", "build", program -> false, (python, module) -> false);

        assertEquals(List.of(), empty.check(accepted.experiment().cells()));
    }
}
