package dev.glomers.bench.process.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StartupCacheTest {
    /** Each entry of these tests takes four blocks. */
    private static final long ROOM_FOR_TWO = 10 * 4096;

    @TempDir
    Path directory;

    private StartupCache cache;

    @BeforeEach
    void createCache() {
        cache = new StartupCache(directory, ROOM_FOR_TWO);
    }

    private Path entry(String digit) {
        return directory.resolve(digit.repeat(64));
    }

    private String use(String digit, StartupCache.Writer writer) throws IOException, InterruptedException {
        return cache.use(digit.repeat(64), files -> true, writer, files -> Files.readString(files.resolve("text")));
    }

    private String use(String digit, String text) throws IOException, InterruptedException {
        return use(digit, files -> Files.exists(Files.writeString(files.resolve("text"), text)));
    }

    @Test
    void anEntryIsWrittenOnce() throws Exception {
        assertEquals("first", use("a", "first"));
        assertEquals("first", use("a", "second"));
        assertEquals("other", use("b", "other"));
    }

    @Test
    void anEntryThatIsIncompleteOrDamagedIsWrittenAgain() throws Exception {
        use("a", "first");
        Files.delete(entry("a").resolve("manifest"));
        assertEquals(List.of(entry("a")), cache.leftovers());
        assertEquals("second", use("a", "second"));

        Files.writeString(entry("a").resolve("files/text"), "");
        assertEquals("third", use("a", "third"));
        assertEquals(List.of(), cache.leftovers());
    }

    @Test
    void aWriterThatFailsOrHasDoubtsLeavesNothing() throws Exception {
        assertThrows(
                InterruptedException.class,
                () -> use("a", files -> {
                    throw new InterruptedException();
                }));
        assertEquals("once", use("a", files -> !Files.exists(Files.writeString(files.resolve("text"), "once"))));

        assertEquals(List.of(), cache.entries());
    }

    @Test
    void theEntriesThatWereUsedLeastRecentlyMakeRoom() throws Exception {
        use("a", "a");
        use("b", "b");
        Files.setLastModifiedTime(entry("a"), FileTime.fromMillis(1000));
        Files.setLastModifiedTime(entry("b"), FileTime.fromMillis(2000));
        use("a", "again");

        use("c", "c");

        assertEquals(
                List.of(entry("a"), entry("c")),
                cache.entries().stream().sorted().toList());
    }

    @Test
    void anEntryThatIsBeingWrittenIsNeitherRemovedNorWrittenTwice() throws Exception {
        CountDownLatch hasBegun = new CountDownLatch(1);
        CountDownLatch mayFinish = new CountDownLatch(1);
        FutureTask<String> first = new FutureTask<>(() -> use("a", files -> {
            Files.writeString(files.resolve("text"), "first");
            hasBegun.countDown();
            mayFinish.await();
            return true;
        }));
        FutureTask<String> second = new FutureTask<>(() -> use("a", "second"));
        new Thread(first).start();
        hasBegun.await();
        new Thread(second).start();

        assertEquals(List.of(), cache.leftovers());
        cache.remove(entry("a"));
        assertTrue(Files.exists(entry("a")));
        mayFinish.countDown();

        assertEquals("first", first.get());
        assertEquals("first", second.get());
    }
}
