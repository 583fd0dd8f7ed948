package dev.glomers.checkers.evidence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.checkers.Checker;
import dev.glomers.checkers.HistoryNotation;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.elle.ListAppendChecker;
import dev.glomers.checkers.evidence.Evidence.EvidenceFile;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.HistoryFile;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.kafka.KafkaChecker;
import dev.glomers.checkers.linearizable.Call;
import dev.glomers.checkers.linearizable.Linearizability;
import dev.glomers.checkers.linearizable.LinearizableRegisterChecker;
import dev.glomers.checkers.linearizable.Model;
import dev.glomers.checkers.linearizable.Models;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.picture.Script;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;

class EvidenceTest {
    private static final Checker REGISTERS = LinearizableRegisterChecker.withDefaults();
    private static final Checker TRANSACTIONS = ListAppendChecker.of(List.of("strict-serializable"));

    private static Map<String, String> files(Checker workload, History history) {
        Scene scene = new Scene("demo", "", List.of("n0", "n1"), 4, List.of(), history);
        Map<String, String> files = new LinkedHashMap<>();
        for (EvidenceFile each : Evidence.of(scene, Verdict.compose(Map.of("workload", workload.check(history))))) {
            files.put(each.name(), each.text().get());
        }
        return files;
    }

    private static Map<String, String> files(Checker workload, String drawing) {
        return files(workload, HistoryNotation.history(drawing));
    }

    private static Document svg(Map<String, String> files, String name) {
        return Script.parsed(Objects.requireNonNull(files.get(name), () -> name + " is not in " + files.keySet()));
    }

    private static void assertTexts(Document svg, String... texts) {
        List<String> found = Script.texts(svg, "text");
        assertTrue(found.containsAll(List.of(texts)), found::toString);
    }

    @Test
    void anObjectThatIsNoRegisterHasAPictureWithItsProcesses() {
        Map<String, String> files = files(Linearizability.of(Models.fifoQueue()), """
                0: |-enqueue 1-|  |-enqueue 2-|
                4:                               |-dequeue nil => 2-|
                """);
        Document svg = svg(files, "elle/%3Aobject.svg");
        assertTexts(svg, "The object is not linearizable", "process 4 to n0", "✗ dequeue 2");
    }

    @Test
    void registersHaveJepsensFoldersAndWrongOnesHavePictures() {
        Map<String, String> files = files(REGISTERS, """
                0: |-write [3 4]-|  |-write [3 5]-|                               |-write [8 1]-|
                1:                                   |-read [3 nil] => [3 4]-|
                """);
        assertEquals(
                List.of(
                        "independent/3/results.edn",
                        "independent/3/history.edn",
                        "independent/3/timeline.html",
                        "independent/3/linear.svg",
                        "independent/3/linear.html",
                        "independent/8/results.edn",
                        "independent/8/history.edn",
                        "independent/8/timeline.html"),
                List.copyOf(files.keySet()));
        assertEquals("""
                {:index 6, :time 66000000, :type :invoke, :process 0, :f :write, :value 1}
                {:index 7, :time 80000000, :type :ok, :process 0, :f :write, :value 1}
                """, files.get("independent/8/history.edn"));
        Document picture = svg(files, "independent/3/linear.svg");
        assertTexts(picture, "Key 3 is not linearizable", "write 5", "✗ read 4", "process 1 to n1");
        assertTexts(picture, "order 1", "✗ no read 4: it holds 5");
    }

    @Test
    void anUnansweredWriteLeadsToASecondOrder() {
        Map<String, String> files = files(REGISTERS, """
                0: |-write [0 4]-|  |-write [0 5]-|
                1:                                   |-read [0 nil] => [0 4]-|
                2:                    |-write [0 6]-?
                """);
        assertTexts(
                svg(files, "independent/0/linear.svg"),
                "? write 6",
                "✗ no read 4: it holds 5",
                "✗ no read 4: it holds 6");
        String page = Objects.requireNonNull(files.get("independent/0/linear.html"));
        assertTrue(page.contains("id='o1'") && !page.contains("id='o2'"), "one order for each end to choose from");
    }

    @Test
    void aCycleShowsWhichOperationsMakeItAndWhy() {
        Map<String, String> files = files(TRANSACTIONS, """
                0: |-txn [[:append 1 1] [:r 2 nil]] => [[:append 1 1] [:r 2 [1]]]-|
                1:   |-txn [[:append 2 1] [:r 1 nil]] => [[:append 2 1] [:r 1 [1]]]-|
                """);
        assertTrue(files.containsKey("elle/G1c.txt"), () -> files.keySet().toString());
        assertTexts(
                svg(files, "elle/G1c/0.svg"),
                "G1c",
                "append 1 1",
                "r 2 [1]",
                "wr: T1 saw 1, which T2 had written to key 1",
                "wr: T2 saw 1, which T1 had written to key 2");
    }

    @Test
    void anAnomalyWithoutACycleShowsItsTransactions() {
        Map<String, String> files = files(TRANSACTIONS, """
                0: |-txn [[:append 1 1]]-X
                1:   |-txn [[:r 1 nil]] => [[:r 1 [1]]]-|
                """);
        assertTexts(
                svg(files, "elle/G1a/0.svg"),
                "T2 saw 1, which T1 had written to key 1, but T1 failed.",
                "append 1 1",
                "r 1 [1]");
    }

    @Test
    void aLogShowsLostMessagesAndWhoSkippedThem() {
        String sends =
                "0: |-send [[:send \"a\" 1]] => [[:send \"a\" [0 1]]]-| |-send [[:send \"a\" 2]] => [[:send \"a\" [1 2]]]-|"
                        + " |-send [[:send \"a\" 3]] => [[:send \"a\" [2 3]]]-|\n";
        String poll = "1:" + " ".repeat(sends.length()) + "|-poll [[:poll]] => [[:poll {\"a\" [[0 1] [2 3]]}]]-|\n";
        Map<String, String> files = files(new KafkaChecker(), sends + poll);
        assertTexts(
                svg(files, "orders/a.svg"),
                "The log of key a",
                "Message 2 (offset 1) was acknowledged, and later ones were polled, but it never was: lost.",
                "lost",
                "✗");
    }

    @Test
    void equalHistoriesGiveEqualFilesAndValidOnesNoPictures() {
        String drawing = """
                0: |-write [3 4]-|  |-write [3 5]-|
                1:                                   |-read [3 nil] => [3 5]-|
                """;
        Map<String, String> files = files(REGISTERS, drawing);
        assertEquals(files, files(REGISTERS, drawing));
        assertFalse(files.containsKey("independent/3/linear.svg"));
        assertEquals(Map.of(), files(TRANSACTIONS, "0: |-txn [[:append 1 1]]-| |-txn [[:r 1 nil]] => [[:r 1 [1]]]-|"));
    }

    @Test
    void valuesAndKeysAreNeverMarkup() {
        Map<String, String> files = files(REGISTERS, """
                0: |-write ["../../<b>" "<script>alert('1')"]-|  |-write ["../../<b>" "&amp;"]-|
                1:                                                                               |-read ["../../<b>" nil] => ["../../<b>" "<script>alert('1')"]-|
                """);
        String folder = "independent/%2E.%2F..%2F%3Cb%3E/";
        assertTrue(
                files.keySet().stream().allMatch(name -> name.startsWith(folder)),
                () -> files.keySet().toString());
        assertTexts(svg(files, folder + "linear.svg"), "Key ../../<b> is not linearizable", "write \"&amp;\"");
        String page = Objects.requireNonNull(files.get(folder + "linear.html"));
        assertFalse(page.contains("<script>alert") || page.contains("<b>"), page);
    }

    @Test
    @Tag("long")
    void thePictureOfALongRunStaysSmall() {
        List<Op> ops = new ArrayList<>();
        for (long value = 0; value < 50_000; value++) {
            call(ops, 0, "write", value, value);
        }
        call(ops, 1, "read", null, 7L);
        Map<String, String> files = files(REGISTERS, new History(ops));
        assertTrue(Objects.requireNonNull(files.get("independent/0/linear.svg")).length() < 10_000);
        assertTrue(
                Objects.requireNonNull(files.get("independent/0/linear.html")).length() < 60_000);
        assertTexts(svg(files, "independent/0/linear.svg"), "write 7", "write 49999", "⋯calls left out");
    }

    private static void call(List<Op> ops, int process, String f, @Nullable Long asked, Long answered) {
        ops.add(new Op(ops.size(), ops.size(), OpType.INVOKE, process, f, Arrays.asList(0L, asked), Map.of()));
        ops.add(new Op(ops.size(), ops.size(), OpType.OK, process, f, List.of(0L, answered), Map.of()));
    }

    @Test
    void aRegistersHistoryKeepsTheOriginalIndices() {
        Map<String, String> files = files(REGISTERS, """
                0: |-write [1 4]-|  |-write [2 5]-|
                """);
        String text = Objects.requireNonNull(files.get("independent/2/history.edn"));
        Op first = HistoryFile.read(new StringReader(text), "history.edn").ops().get(0);
        assertEquals(2L, first.shownIndex());
        assertEquals(Keyword.of("write").name(), first.f());
    }

    private record Added(String item) {
        @Override
        public String toString() {
            return "add " + item;
        }
    }

    private record Taken(String item) {
        @Override
        public String toString() {
            return "take " + item;
        }
    }

    private static final Model<List<String>, Record> QUEUE = new Model<>() {
        @Override
        public List<String> initial() {
            return List.of();
        }

        @Override
        public Optional<List<String>> step(List<String> queue, Record op) {
            if (op instanceof Added added) {
                return Optional.of(
                        Stream.concat(queue.stream(), Stream.of(added.item())).toList());
            }
            boolean isNext = !queue.isEmpty() && queue.get(0).equals(((Taken) op).item());
            return isNext ? Optional.of(queue.subList(1, queue.size())) : Optional.empty();
        }
    };

    @Test
    void customObjectsHaveTheSamePictureAsRegisters() {
        List<Call<Record>> calls = List.of(
                new Call<>(new Added("a"), 1_000_000, 1_000_010),
                new Call<>(new Added("b"), 1_000_020, 1_000_050),
                new Call<>(new Added("c"), 1_000_050, 1_000_060),
                new Call<>(new Taken("b"), 1_000_070, 1_000_080));
        String svg = ObjectPicture.svg("The queue is wrong", QUEUE, calls, Linearizability.check(QUEUE, calls))
                .orElseThrow();
        Document document = Script.parsed(svg);
        assertEquals("svg", document.getDocumentElement().getTagName());
        for (String part : List.of(
                "The queue is wrong",
                "no order of the calls explains take b",
                "✗ take b",
                "no take b: it holds [a, b, c]",
                "no take b: it holds [a, c, b]",
                "process 1</text>")) {
            assertTrue(svg.contains(part), () -> part + " is not in " + svg);
        }
        assertFalse(svg.contains("process 2</text>"), "two are enough");
        assertEquals(
                Optional.empty(),
                ObjectPicture.svg("", QUEUE, calls.subList(0, 3), Linearizability.check(QUEUE, calls.subList(0, 3))));
    }
}
