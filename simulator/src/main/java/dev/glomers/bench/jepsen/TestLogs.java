package dev.glomers.bench.jepsen;

import dev.glomers.bench.check.StoredSpacetime;
import dev.glomers.bench.sim.Packet;
import dev.glomers.bench.support.store.NetJournal;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.text.Warning;
import dev.glomers.wire.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.function.Consumer;

/** The logs of a test, with the facts that help to explain them. */
record TestLogs(HarnessLog harness, NodeLogs nodes, Optional<Path> store, Optional<Scene> scene, TestContext context) {
    /** The history with the nodes of its clients, if the store names them. */
    static Scene scene(History history, Optional<Path> store) {
        Optional<Scene> scene = Optional.empty();
        try {
            scene = store.isPresent() ? StoredSpacetime.scene(store.get(), history) : scene;
        } catch (IOException e) {
            // Without the test's options, no node is known.
        }
        return scene.orElseGet(() -> new Scene("", "", List.of(), 1, List.of(), history));
    }

    Optional<History> history() {
        return scene.map(Scene::history);
    }

    /** The messages that set up the test; none if the store does not have them. */
    private List<NetJournal.Sent> journal() {
        return store.map(NetJournal::firstSent).orElse(List.of());
    }

    /** Passes on all messages of the test. */
    void readSent(Consumer<NetJournal.Sent> messages) {
        store.ifPresent(directory -> NetJournal.readSent(directory, messages));
    }

    /** The size of the longest message to a node, in bytes; 0 if the store does not have it. */
    int longestMessage(String node) {
        LongAccumulator longest = new LongAccumulator(Math::max, 0);
        readSent(sent -> {
            if (sent.dest().equals(node)) {
                longest.accumulate(Json.encode(StoredSpacetime.message(sent)).length);
            }
        });
        return longest.intValue();
    }

    boolean isMuted(String node) {
        return harness.mutings().stream().anyMatch(muted -> muted.node().equals(node));
    }

    /** A sentence about other programs that kept the machine busy, or an empty text. */
    String meanwhile() {
        return context.meanwhile().isEmpty() ? "" : " " + context.meanwhile();
    }

    /** Explains why a node that runs did not answer init. */
    Warning silence(String node) {
        return node(node, journal()).explain();
    }

    /**
     * What is wrong with the first wrong answer, or the first missing one. Empty if the store does not have the
     * messages.
     */
    Optional<String> setupFailure(boolean isAnswered) {
        List<NetJournal.Sent> all = journal();
        return all.stream()
                .filter(sent -> Packet.isClient(sent.src()))
                .flatMap(request -> node(request.dest(), all).problemOf(request, isAnswered).stream())
                .findFirst()
                .map(problem -> Sentences.more(problem.text(), nodes.location(problem.node())));
    }

    private MaelstromNode node(String id, List<NetJournal.Sent> journal) {
        return new MaelstromNode(id, journal, nodes.panic(id), nodes.lastLine(id), context);
    }
}
