package dev.glomers.bench.jepsen;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StorePicturesTest {
    private static final Path REFERENCES = Path.of("../checkers/src/test/resources/reference/lin-kv");

    @TempDir
    private Path store = Path.of("");

    private Path drawn(String reference) throws IOException {
        for (String file : new String[] {"history.edn", "results.edn"}) {
            Files.copy(REFERENCES.resolve(reference).resolve(file), store.resolve(file));
        }
        StorePictures.add(store, Optional.empty());
        return store.resolve(StorePictures.ANOMALIES);
    }

    @Test
    void mistakesThatMaelstromFoundAreDrawnFromItsStore() throws IOException {
        String picture = Files.readString(drawn("stale-read").resolve("independent/0/linear.svg"));
        assertTrue(picture.contains("at 0.3044 s, though the newer write of 3"), picture);
    }

    @Test
    void aValidTestHasNoPicturesOfMistakes() throws IOException {
        assertFalse(Files.exists(drawn("ok")));
    }

    @Test
    void aStoreWithoutAHistoryStaysUnchanged() throws IOException {
        Files.copy(REFERENCES.resolve("stale-read/results.edn"), store.resolve("results.edn"));
        StorePictures.add(store, Optional.empty());
        assertFalse(Files.exists(store.resolve(StorePictures.ANOMALIES)));
    }
}
