package dev.glomers.bench.jepsen;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.HistoryFile;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.Sentences;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Client 1 asks n1 at 2 s, and gives up at 7 s. */
final class LateRepliesTest {
    private static final String IN_TIME = "answer within that time, if only with an error";
    private static final String PAUSED = "after a pause or a restart, don't answer requests that have waited";

    @TempDir
    private Path folder = Path.of("");

    private String fix(String before, String during) throws IOException {
        Path file = Files.writeString(
                folder.resolve("history.edn"),
                before
                        + "{:time 2000000000, :type :invoke, :process 1, :f :broadcast, :value 5}\n"
                        + during
                        + "{:time 7000000000, :type :info, :process 1, :f :broadcast, :value 5, :error :net-timeout}\n");
        MutedNode.Answer answer =
                new MutedNode.Answer("c4", Map.of(Keyword.of("type"), "broadcast_ok", Keyword.of("in_reply_to"), 1L));
        MutedNode muted = new MutedNode("n1", 8, new Sentences("", ""), Optional.of(answer));
        String text = new LateReplies(
                        new Scene("", "", List.of("n0", "n1", "n2"), 3, List.of(), HistoryFile.read(file)))
                .explained(muted, 8)
                .describe(" after 8.0 s");
        return text.lines()
                .filter(line -> line.startsWith("Fix: "))
                .findFirst()
                .orElse(text)
                .replaceFirst("Fix: (.*)\\.", "$1");
    }

    private static String fault(int second, String f, String value) {
        String op = "{:time %d000000000, :type :info, :process :nemesis, :f :%s, :value %s}\n";
        return op.formatted(second, f, "nil") + op.formatted(second, f, value);
    }

    @Test
    void whoeverWasDownWhileTheClientWaitedShouldNotAnswerIt() throws IOException {
        String paused = fault(1, "pause", "{\"n1\" :paused}");
        String resumed = fault(1, "resume", "{\"n0\" :resumed, \"n1\" :resumed, \"n2\" :resumed}");
        assertEquals(PAUSED, fix(paused, ""));
        assertEquals(PAUSED, fix("", fault(3, "kill", "{\"n1\" :killed}")));
        assertEquals(IN_TIME, fix(paused + resumed, ""));
        assertEquals(IN_TIME, fix(fault(1, "pause", "{\"n2\" :paused}"), ""));
        assertEquals(IN_TIME, fix("", ""));
    }
}
