package dev.glomers.runner.manual;

import dev.glomers.runner.manual.Walkthrough.Mode;
import java.nio.file.Path;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows the examples of docs/checks.md. With {@code -Dgolden=write}, writes their outputs. */
@Timeout(300)
final class ChecksGuideIT {
    @ParameterizedTest
    @ValueSource(strings = {"using-checks", "record-a-history-in-your-own-test"})
    void theExampleEndsAsThePageSays(String section, @TempDir Path directory) throws Exception {
        Shell shell = new Shell(directory);

        Walkthrough.follow(Tutorial.read("checks.md#" + section, "java"), shell.directory(), shell, Mode.requested());
    }
}
