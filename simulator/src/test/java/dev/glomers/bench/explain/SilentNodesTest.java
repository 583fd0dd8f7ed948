package dev.glomers.bench.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.checkers.history.HistoryFile;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.text.Warning;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SilentNodesTest {
    private static final String SILENT = "?";

    @TempDir
    private Path folder = Path.of("");

    /** @param ops each with its process, function, value, and ? if it timed out */
    private List<String> found(String... ops) throws IOException {
        return found(true, ops);
    }

    private List<String> found(boolean isOfBench, String... ops) throws IOException {
        StringBuilder lines = new StringBuilder();
        for (int i = 0; i < ops.length; i++) {
            String[] op = ops[i].split(" ", 4);
            String what = ":process %s, :f :%s, :value %s}%n".formatted(op[0], op[1], op[2]);
            String end = op.length > 3 && op[3].equals(SILENT) ? ":type :info, :error :net-timeout, " : ":type :ok, ";
            lines.append("{:time " + i + "000000000, :type :invoke, " + what);
            lines.append("{:time " + i + "100000000, " + end + what);
        }
        Path file = Files.writeString(folder.resolve("history.edn"), lines);
        return SilentNodes.of(
                        new Scene("", "", List.of("n0"), 1, List.of(), HistoryFile.read(file)),
                        Set.of(),
                        isOfBench,
                        false)
                .stream()
                .map(Warning::text)
                .toList();
    }

    @Test
    void aKindOfRequestThatIsNeverAnsweredIsNamed() throws IOException {
        assertEquals(
                List.of("Node n0 never answered a poll without offsets: 3 requests timed out.\n"
                        + "Fix: answer each request, also if there is nothing to report."),
                found("0 send 1", "0 poll 1 ?", "1 send 1", "1 poll 1 ?", "2 poll 1 ?", "3 assign [1]", "3 poll 1"));
        assertEquals(
                List.of("Node n0 never answered a read of a key that nobody has written: 3 requests timed out.\n"
                        + "Fix: answer each request, also if there is nothing to report."),
                found("0 read [1,nil] ?", "1 read [1,nil] ?", "2 read [2,nil] ?", "3 write [1,5]", "3 read [1,5]"));
    }

    @Test
    void aFunctionWhoseHandlerFailsSilentlyIsNamed() throws IOException {
        assertEquals(
                List.of("Node n0 never answered add: 2 requests timed out."),
                found("0 read 1", "0 add 1 ?", "1 add 2 ?", "2 read 1"));
    }

    @Test
    void aNodeThatFallsSilentIsNamedAndASlowOneIsNot() throws IOException {
        assertEquals(
                List.of("Node n0 stopped answering after 1.1 s: the last 3 requests got no response in time."),
                found("0 add 1", "0 add 2", "0 add 3 ?", "1 add 4 ?", "2 add 5 ?"));
        assertEquals(List.of(), found("0 add 1 ?", "1 add 2 ?", "2 add 3 ?", "3 add 4"));
        assertEquals(List.of(), found("0 poll 1", "0 assign [1]", "0 poll 1"));
    }

    @Test
    void whatTheClientCompletesByItselfIsNoAnswer() throws IOException {
        String seek = "3 assign [1],:seek-to-beginning?,true";
        List<String> onMaelstrom =
                found(false, "0 send 0", "0 send 1", "0 send 2 ?", "1 send 3 ?", "2 crash nil", seek, "3 poll 1 ?");
        List<String> withRequest = found(false, "0 send 1", "0 send 2 ?", "1 send 3 ?", "3 assign [1]", "3 poll 1 ?");

        assertEquals(
                "Node n0 stopped answering after 1.1 s: the last 3 requests got no response in time.",
                Sentences.firstSentence(onMaelstrom.get(0)));
        assertEquals(
                "Node n0 did not answer 3 of 5 requests in time, but answered others in between.",
                Sentences.firstSentence(withRequest.get(0)));
    }
}
