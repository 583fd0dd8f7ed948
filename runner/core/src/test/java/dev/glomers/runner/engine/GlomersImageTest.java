package dev.glomers.runner.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What an image's labels tell of the jars in it. */
final class GlomersImageTest {
    private static final SortedMap<String, String> HERE =
            new TreeMap<>(Map.of("node-jar", "n", "bench-jar", "b", "glomers-jar", "g"));

    private static GlomersImage image(String harness, Map<String, String> jars) {
        TreeMap<String, String> labels = new TreeMap<>(Map.of("glomers.harness", harness));
        jars.forEach((name, hash) -> labels.put(GlomersImage.hashLabel(name), hash));
        return new GlomersImage("sha256:0123456789abcdef", List.of("x"), labels, "/work", Instant.EPOCH, 0);
    }

    @Test
    void anotherBenchCountsOnlyWhereItIsTheHarness() {
        Map<String, String> others = Map.of("node-jar", "n", "bench-jar", "?", "glomers-jar", "?");

        assertEquals(
                List.of("bench-jar", "glomers-jar"), image("bench 1", others).otherJars(HERE));
        assertTrue(image("bench 1", others).hasOtherBench(HERE));
        assertFalse(image("maelstrom 0.2.4", others).hasOtherBench(HERE));
    }

    @Test
    void anImageThatDoesNotSayItsJarsIsNotAccused() {
        GlomersImage byHand = image("bench 1", Map.of());

        assertFalse(byHand.knowsItsJars());
        assertFalse(image("maelstrom 0.2.4", Map.of("maelstrom", "tarball")).knowsItsJars());
        assertEquals(List.of(), byHand.otherJars(HERE));
    }

    @Test
    void whatSomebodyBuiltOnOursIsToldByTheNameThatItInherits() {
        Map<String, String> inherited = Map.of("glomers.image", "glomers", "glomers.packages", "python3 ruby");
        for (String own : List.of("glomers", "glomers:latest")) {
            assertEquals(Optional.empty(), named(own, inherited).base());
        }
        assertEquals(Optional.of("glomers"), named("my/image:latest", inherited).base());
        assertEquals(Optional.empty(), named("my/image:latest", Map.of()).base());
        assertTrue(named("my/image:latest", inherited).hasLanguages());
        assertFalse(named("glomers", Map.of("glomers.packages", "")).hasLanguages());
    }

    private static GlomersImage named(String name, Map<String, String> labels) {
        return new GlomersImage("sha256:0", List.of(name), new TreeMap<>(labels), "/work", Instant.EPOCH, 0);
    }

    @Test
    void anIdIsShownAsDockerShowsIt() {
        assertEquals("0123456789ab", image("bench 1", Map.of()).shortId());
    }
}
