package dev.glomers.bench.input.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.glomers.bench.input.lookup.WorkloadLoader;
import dev.glomers.bench.input.lookup.WorkloadLoader.UnusableWorkloadException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What wrong workloads with HTTP are told. With -Dgolden=write, this test writes the file. */
class HttpMistakesTest {
    private static final Path FILE = Path.of("src/test/resources/http-mistakes.txt");
    private static final String RIGHT = """
            workload:
              keys: 5
              requests:
                read: {read-only: true, http: GET /items/$key, reply: {value: any}}
                write: {value: $0..9, http: PUT /items/$key, send: {value: $value}}
              check: {linearizable: register}
            """;

    @TempDir
    private Path folder = Path.of("");

    private String mistake(String change) throws IOException {
        String[] texts = change.split(" -> ?", 2);
        Path file =
                Files.writeString(folder.resolve("shop.yaml"), RIGHT.replace(texts[0], texts[1].replace("\\n", "\n")));
        String text = String.valueOf(
                assertThrows(UnusableWorkloadException.class, () -> WorkloadLoader.find("shop.yaml", folder), change)
                        .getMessage());
        Files.delete(file);
        return text;
    }

    @Test
    void eachMistakeHasItsPlaceAndItsFix() throws IOException {
        List<String> lines = new ArrayList<>();
        for (String line : Files.readAllLines(FILE)) {
            if (line.contains(" ->")) {
                lines.add(line);
                mistake(line).lines().map(text -> "    " + text).forEach(lines::add);
            }
        }
        if ("write".equals(System.getProperty("golden"))) {
            Files.write(FILE, lines);
        }
        assertEquals(lines, Files.readAllLines(FILE));
    }
}
