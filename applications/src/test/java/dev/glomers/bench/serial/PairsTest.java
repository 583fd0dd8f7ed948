package dev.glomers.bench.serial;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.application.PairRun;
import dev.glomers.bench.input.lookup.WrittenWorkloads;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.RoundClient;
import dev.glomers.bench.workload.Workload;
import dev.glomers.bench.workload.WorkloadOptions;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.serial.Pair;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PairsTest {
    private static final String SHOP = """
            workload:
              requests:
                refund: {http: POST /orders/$order.id/refund, after: pay}
                tag: {http: POST /tags, send: {name: $unique.to-letters}}
                product: {http: POST /products, weight: 0, capture: {sku: $reply.sku}}
                order: {http: POST /orders, send: {sku: $sku, quantity: $1..3}}
                pay: {http: POST /orders/$order.id/pay}
                get: {read-only: true, http: GET /orders/$order.id}
              check: serial
            """;

    private static RequestGraph graph(String text) {
        return new RequestGraph(client(text).requests());
    }

    private static RoundClient client(String text) {
        Workload workload = WrittenWorkloads.installed()
                .ofText("shop", "shop.yaml", text, Path.of(""))
                .create(WorkloadOptions.defaults(List.of("app"), new Seed(1)));
        return (RoundClient) workload.client().get();
    }

    @Test
    void theSetUpFollowsFromVariablesCapturesAndAfter() {
        assertEquals(List.of("product", "order", "pay"), graph(SHOP).setUpOf(List.of("refund")));
    }

    @Test
    void consecutiveSeedsTryEachRelatedPairOnceAndScenariosKeepThem() {
        RequestGraph graph = graph(SHOP);
        List<Pair> all = new Pairs(graph, 1, 1000).ofTest();
        List<Pair> divided = LongStream.range(7, 7L + all.size())
                .mapToObj(seed -> new Pairs(graph, seed, 1).ofTest())
                .flatMap(List::stream)
                .toList();
        assertEquals(Set.copyOf(all), Set.copyOf(divided));
        assertTrue(all.contains(new Pair(List.of("pay", "pay"), false, "order")));
        assertTrue(all.contains(new Pair(List.of("tag", "tag"), true, "")));
        assertFalse(all.stream()
                .anyMatch(pair -> pair.name().equals("pay + tag") || pair.name().contains("product")));

        String text = new Scenario("s", List.of(), OptionalLong.empty(), PairEvents.of(all), List.of()).text();
        PairEvents.check(Scenario.read("s", text), graph);
        assertEquals(all, PairEvents.pairsIn(Scenario.read("s", text)));
    }

    @Test
    void theFirstPassTakesFewerTestsAndTheNextOneStartsWithTheFirstPairs() {
        RequestGraph graph = graph(SHOP);
        List<Pairs> first = LongStream.range(1, 100)
                .mapToObj(seed -> new Pairs(graph, seed, 21))
                .takeWhile(Pairs::isFirstPass)
                .toList();
        assertEquals(
                first.get(0).ranked().size(),
                first.stream()
                        .flatMap(test -> test.ofTest().stream())
                        .distinct()
                        .count());
        List<Pair> next = new Pairs(graph, first.size() + 1, 21).ofTest();
        assertTrue(first.get(0).ofTest().containsAll(next));
        assertTrue(first.get(0).ofTest().size() > next.size());
    }

    @Test
    void whatIsOwedComesFirstAndCachesNextAlsoIfAllRequestsNeedALogin() {
        RequestGraph graph = graph("""
                workload:
                  requests:
                    user: {http: POST /users, weight: 0}
                    room: {http: POST /rooms, after: user}
                    edit: {http: PUT /rooms/$room.id}
                    book: {http: POST /rooms/$room.id/book}
                    get: {read-only: true, http: GET /rooms/$room.id}
                  check: serial
                """);
        Pairs pairs = new Pairs(graph, 0, 18);
        List<Pair> owed = pairs.owed(List.of("room", "edit", "book", "room+room", "edit+edit", "book+book"));
        assertEquals(Pair.of("book", "book"), pairs.ofTest().get(0));
        assertEquals(Set.copyOf(owed), Set.copyOf(pairs.ranked().subList(0, 6)));
        assertEquals(Pair.of("get", "edit"), pairs.ranked().get(6));
    }

    @ParameterizedTest
    @CsvSource({
        "weight: 0, after: pay, a cycle: order needs product needs pay needs order",
        "after: pay, after: pya, the name of another request",
        "check: serial, 'check: {serial: {volatile: [pya]}}', the name of a request",
        "after: pay, twice: true, a key for random ops",
        "check: serial, 'check: [serial, set]', serial as the only check"
    })
    void mistakesAreNamed(String right, String wrong, String message) {
        Exception error = assertThrows(IllegalArgumentException.class, () -> graph(SHOP.replace(right, wrong)));
        assertTrue(String.valueOf(error.getMessage()).contains(message), error::toString);
    }

    @Test
    void aMisspelledCheckIsTheOnlyMistake() {
        Exception error = assertThrows(IllegalArgumentException.class, () -> graph(SHOP.replace("serial", "serail")));
        String message = String.valueOf(error.getMessage());
        assertTrue(message.contains("did you mean serial?") && !message.contains("requests."), message);
    }

    @Test
    void ofSharedDataOnlyTheNewItemsAndTheGrowthCount() {
        Object before = Edn.read("{:total 7 :items [{\"id\" 1 :n 1}]}");
        Object now = Edn.read("{:total 8 :items [{\"id\" 2 :n 5} {\"id\" 1 :n 2}]}");
        assertEquals(Edn.read("{:total 1 :items [{\"id\" 2 :n 5}]}"), ReadResults.since(before, now));
    }

    @ParameterizedTest
    @CsvSource({
        "[{:slug 7 :age 1} {:slug 8 :age 0}], [{:slug 7 :age 5} {:slug 8 :age 4} {:slug 9 :age 0}], [{:slug 9 :age 0}]",
        "[{:id 1 :a 8 :b 4} {:id 2 :a 7 :b 3}], [{:id 1 :a 9 :b 5} {:id 2 :a 8 :b 4}], [{:id 1 :a 9 :b 5}]",
        "[{:kind 1 :n 7}], [{:kind 1 :n 8}], [{:kind 1 :n 8}]"
    })
    void itemsAreRecognizedByWhatTheyKeepWhateverItsName(String before, String now, String added) {
        assertEquals(Edn.read(added), ReadResults.since(Edn.read(before), Edn.read(now)));
    }

    @Test
    void anIdIsTheFieldByWhichAReadAddressesItsResource() {
        RoundClient client = client(SHOP.replace("GET /orders/$order.id", "GET /orders/$order.data.ref"));
        ResourceIds ids = new ResourceIds(new RequestGraph(client.requests()), client);
        ids.learn("order", Collections.singletonMap("order", Edn.read("{\"id\" 1 \"data\" {\"n\" 1 \"ref\" 1}}")));
        assertEquals(Optional.of(List.of("data", "ref")), ids.pathIn("order"));
    }

    @Test
    void aStarRacesEachWriteWithItselfAndTheRemarkNamesWhatIsLeft() {
        Pairs pairs = new Pairs(graph(SHOP), 99, 7);
        assertEquals(
                List.of("order + order", "pay + pay", "refund + refund", "tag + tag"),
                pairs.owed(List.of(PairRun.ALL_WRITES)).stream()
                        .map(Pair::name)
                        .distinct()
                        .sorted()
                        .toList());
        Set<Pair> tried = new LinkedHashSet<>(pairs.ranked());
        assertEquals(Optional.empty(), pairs.remark(tried));
        tried.remove(Pair.of("pay"));
        assertTrue(pairs.remark(tried).orElseThrow().contains("pairs: pay alone."));
    }

    @Test
    void aPageIsItsVisibleLines() {
        Object lines =
                ReadResults.withoutMarkup("<script>x</script><tr><td>pen</td>\n<td>2</td></tr><input value=7><p>end");
        assertEquals(Edn.read("{:lines [\"pen 2\" \"end\"]}"), lines);
    }
}
