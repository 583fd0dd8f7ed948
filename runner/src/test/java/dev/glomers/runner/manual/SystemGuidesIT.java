package dev.glomers.runner.manual;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.runner.manual.Walkthrough.Mode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Follows the pages that test a server. With {@code -Dgolden=write}, writes their outputs and pictures. */
@Tag("long")
@Timeout(900)
final class SystemGuidesIT {
    @TempDir
    private Path directory = Path.of("");

    @Test
    void anHttpServiceLosesAWriteUntilItWaitsForAMajority() throws Exception {
        needs(Need.NAMESPACES, Need.PYTHON);
        Shell shell = new Shell(directory);
        for (String file : List.of("kv.py", "kv.yaml")) {
            Files.copy(
                    Path.of("../docs/examples/kv", file),
                    shell.directory().resolve(file),
                    StandardCopyOption.COPY_ATTRIBUTES);
        }

        Walkthrough.follow(
                Tutorial.read("examples/kv/README.md", "python"), shell.directory(), shell, Mode.requested());
    }

    @Test
    void redisLosesWritesUnlessItAlwaysSyncs() throws Exception {
        needs(Need.NAMESPACES, Need.REDIS, Need.pythonModule("redis"));
        Shell shell = new Shell(directory);
        StringBuilder output = new StringBuilder();
        Walkthrough.Terminal recording = script -> {
            Walkthrough.Result result = shell.run(script);
            output.append(result.output());
            return result;
        };

        Walkthrough.follow(
                Tutorial.read("server.md#write-an-adapter", "python"), shell.directory(), recording, Mode.COMPARE);

        assertTrue(Pattern.compile("(?m)^  ✗ .*everysec ").matcher(output).find(), output::toString);
        assertTrue(Pattern.compile("✗ 1 of 2 tests meet").matcher(output).find(), output::toString);
    }
}
