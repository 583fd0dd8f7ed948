package dev.glomers.runner.report.format;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.runner.archive.RunManifest;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class ProvenanceLinesTest {
    private static String version(Map<String, String> facts) {
        TreeMap<String, String> provenance = new TreeMap<>(facts);
        provenance.put(RunManifest.FOLDER, "/home/ann");
        provenance.put("node echo.py-sha256", "25fc2a42677009");
        return ProvenanceLines.version(provenance);
    }

    @Test
    void aFileOutsideOfARepositoryHasNoCommit() {
        assertEquals("echo.py (file 25fc2a4)", version(Map.of()));
        assertEquals("echo.py 3f2a91c", version(Map.of("node echo.py-commit", "3f2a91cd5e6f")));
        assertEquals("echo.py 3f2a91c+25fc2a4", version(Map.of("node echo.py-commit", "3f2a91cd5e6f-dirty")));
    }
}
