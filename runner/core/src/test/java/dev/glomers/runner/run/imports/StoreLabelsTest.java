package dev.glomers.runner.run.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Names of people, taken from where their folders are. */
final class StoreLabelsTest {
    private static List<String> names(String... homes) {
        return List.copyOf(
                StoreImport.owners(Stream.of(homes).map(Path::of).toList()).values());
    }

    @Test
    void whatAllFoldersShareInFrontAndBehindIsNoPartOfAName() {
        assertEquals(List.of("alice", "bob"), names("/class/alice/maelstrom", "/class/bob/maelstrom"));
    }

    @Test
    void foldersAtDifferentDepthsHaveDifferentNames() {
        assertEquals(List.of(".", "b/a"), names("/x/a", "/x/a/b/a"));
        assertEquals(List.of(".", "a"), names("/", "/a"));
    }
}
