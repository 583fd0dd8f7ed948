package dev.glomers.runner.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.plan.TestPlan;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.run.Cells;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scripts around a harness in the image, with a shell in Maelstrom's place. */
@Tag("short")
final class ImageConditionsIT {
    /** Prints two of its variables, and then starts what stands behind --bin with what stands behind --. */
    private static final String HARNESS =
            "echo \"${SETTING-unset} $MAELSTROM_PLOTS\"; bin=$2; shift 3; exec \"$bin\" \"$@\"";

    @TempDir
    private Path directory = Path.of("");

    @Test
    void aNodeGetsAnExportedValueUnchangedAndMaelstromDoesNotGetIt() throws Exception {
        String value = "it's \"$HOME\"\n`two` lines\\";
        TestPlan plan = Cells.of("a", "echo", new NodeSpec.Command(Path.of("/usr/bin/printenv"), List.of()), Map.of())
                .test(7)
                .plan();
        List<String> argv = List.of("--bin", "/usr/bin/printenv", "--", "SETTING");
        List<String> command = new ArrayList<>(ImageConditions.beforeTracer(plan));
        command.addAll(List.of("/bin/sh", "-c", HARNESS, "maelstrom"));
        command.addAll(ImageConditions.arguments(plan, argv, directory));
        ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
        builder.environment().putAll(Map.of("SETTING", value, "MAELSTROM_PLOTS", "none"));

        byte[] output =
                builder.redirectErrorStream(true).start().getInputStream().readAllBytes();

        assertEquals("unset none\n" + value + "\n", new String(output, UTF_8));
    }
}
