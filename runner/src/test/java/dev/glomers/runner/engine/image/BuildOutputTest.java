package dev.glomers.runner.engine.image;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.github.dockerjava.api.model.BuildResponseItem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** The plain builder's output, taken apart. */
final class BuildOutputTest {
    private static final JsonMapper MAPPER = new JsonMapper();

    private final List<String> steps = new ArrayList<>();
    private final BuildOutput output =
            new BuildOutput((number, of, instruction) -> steps.add(number + " of " + of + " " + instruction));

    private void says(String... chunks) {
        for (String chunk : chunks) {
            // It has no setters, and comes from JSON.
            output.onNext(
                    MAPPER.readValue(MAPPER.writeValueAsString(Map.of("stream", chunk)), BuildResponseItem.class));
        }
    }

    @AfterEach
    void close() throws IOException {
        output.close();
    }

    @Test
    void stepsAndLayersAreFoundHoweverTheTextIsCut() {
        says("Step 1/2 : FR", "OM x\n ---> 0123456789ab\nStep 2/2 : RUN y\n ---> Running in abcdefabcdef\n");
        says(" ---> fedcba987654\n");

        assertEquals(List.of("1 of 2 FROM x", "2 of 2 RUN y"), steps);
        assertEquals(Set.of("0123456789ab", "fedcba987654"), output.layers);
    }

    @Test
    void aMirrorThatIsUnreachableDiffersFromAPackageThatIsMissing() {
        String missing = "E: Unable to locate package git\n";
        says("Step 1/2 : RUN apt-get update\n");
        says("W: Failed to fetch http://mirror/InRelease  Temporary failure resolving 'mirror'\n", missing);
        assertEquals(Optional.of("Debian's packages"), output.unreachable());

        says("Step 2/2 : RUN apt-get update\n", "E: Failed to fetch http://mirror/git.deb  404  Not Found\n", missing);
        assertEquals(Optional.empty(), output.unreachable());
    }

    @Test
    void aRegistryThatIsUnreachableDiffersFromAnImageThatIsMissing() {
        says("Step 1/2 : FROM debian:x\n");
        output.failure = Optional.of("Get \"https://registry/v2/\": dial tcp: lookup registry: no such host");
        assertEquals(Optional.of("the base image"), output.unreachable());

        output.failure = Optional.of("manifest for debian:x not found: manifest unknown");
        assertEquals(Optional.empty(), output.unreachable());
    }

    @Test
    void theLastLinesAreThoseOfTheStepThatCameLast() {
        says("Step 1/2 : RUN a\n", "from a\n", "Step 2/2 : RUN b\n");
        for (int i = 0; i < 30; i++) {
            says("line " + i + "\n");
        }

        assertEquals("RUN b", output.lastStep);
        assertEquals(20, output.lastLines.size());
        says("\u001b[91mE:\u001b[0m red\n", "\u001b[0mRemoving intermediate container 0\n");
        assertEquals(List.of("line 29", "E: red"), output.lastLines.subList(18, 20));
    }
}
