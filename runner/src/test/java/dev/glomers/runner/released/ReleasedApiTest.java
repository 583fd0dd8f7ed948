package dev.glomers.runner.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.VersionTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The documented Java API of the latest release is still there. */
class ReleasedApiTest {
    private static final Pattern EARLIER_VERSION = Pattern.compile("up to (\\d+\\.\\d+\\.\\d+)");

    @ParameterizedTest
    @MethodSource(Release.LATEST)
    void everyTypeKeepsItsMembers(Release release) throws IOException {
        release.assertNoBreaks(breaks(release.sections("api.txt")));
    }

    @Test
    void aLostTypeALostMethodAndANewAbstractMethodAreBreaks() {
        assertEquals(List.of("node.Gone is gone"), breaks(Map.of("node.Gone", List.of())));
        assertEquals(
                List.of("node.Timer lost: pause(): void"),
                breaks(Map.of("node.Timer", List.of("cancel(): void", "pause(): void"))));
        assertTrue(breaks(Map.of("node.Timer", List.of(ApiListing.EXTENSIBLE)))
                .contains("node.Timer now requires cancel(): void"));
    }

    /** A release is saved after its own commit, so it is due once the notes of the next one begin. */
    @Test
    void everyEarlierReleaseIsSaved() throws IOException {
        String notes = Files.readString(Path.of("..", "CHANGELOG.md"));
        Set<String> versions = new TreeSet<>();
        EARLIER_VERSION.matcher(notes).results().forEach(mark -> versions.add(mark.group(1)));
        if (notes.lines().anyMatch("## Unreleased"::equals)) {
            versions.add(VersionTest.version());
        }
        for (String version : versions) {
            assertTrue(
                    Release.all().stream().anyMatch(release -> release.name().startsWith(version + "-")),
                    "Run .ci/save-release for " + version + ".");
        }
    }

    private static List<String> breaks(Map<String, List<String>> api) {
        ApiListing listing = new ApiListing(api.keySet());
        List<String> breaks = new ArrayList<>();
        api.forEach((type, promised) -> {
            try {
                Set<String> today = listing.facts(ApiListing.load(type), member -> true);
                promised.stream()
                        .filter(fact -> !fact.startsWith(ApiListing.REQUIRES) && !today.contains(fact))
                        .forEach(fact -> breaks.add(type + " lost: " + fact));
                if (promised.contains(ApiListing.EXTENSIBLE)) {
                    today.stream()
                            .filter(fact -> fact.startsWith(ApiListing.REQUIRES) && !promised.contains(fact))
                            .forEach(fact -> breaks.add(type + " now " + fact));
                }
            } catch (ClassNotFoundException e) {
                breaks.add(type + " is gone");
            }
        });
        return breaks;
    }
}
