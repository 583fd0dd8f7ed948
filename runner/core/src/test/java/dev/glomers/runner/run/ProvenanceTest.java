package dev.glomers.runner.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.process.image.Image;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ProvenanceTest {
    private static Image image(String name, String digit) {
        return new Image(name, "sha256:" + digit.repeat(64), Optional.empty());
    }

    @Test
    void anImageHasItsDigestAndABuildHasThoseOfAllItsVariants() {
        List<Image> images = List.of(image("build of app", "c"), image("postgres:17", "a"), image("build of app", "b"));

        assertEquals(
                Map.of(
                        "image postgres:17-sha256",
                        "a".repeat(64),
                        "image build of app-sha256-as-built",
                        "b".repeat(64) + " " + "c".repeat(64)),
                Provenance.ofImages(images));
    }
}
