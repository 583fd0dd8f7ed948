package dev.glomers.bench.input.compose;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DotEnvTest {
    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n", "\r"})
    void eachKindOfLineBreakEndsAValue(String lineBreak, @TempDir Path directory) throws IOException {
        Path file = directory.resolve(".env");
        Files.writeString(file, String.join(lineBreak, "SIZE=5", "# A comment", "TOWN=Oslo", ""));
        assertEquals(Map.of("SIZE", "5", "TOWN", "Oslo"), DotEnv.valuesIn(file));
    }
}
