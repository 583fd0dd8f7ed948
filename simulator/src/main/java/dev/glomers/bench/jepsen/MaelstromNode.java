package dev.glomers.bench.jepsen;

import dev.glomers.bench.check.StoredSpacetime;
import dev.glomers.bench.explain.SetupFailure;
import dev.glomers.bench.process.ProcessReport.NoOutput;
import dev.glomers.bench.process.nodelog.Panic;
import dev.glomers.bench.sim.AskedNode;
import dev.glomers.bench.sim.RunningNode.Silence;
import dev.glomers.bench.sim.TestNode.NodeFailure;
import dev.glomers.bench.support.store.NetJournal.Sent;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.text.Warning;
import dev.glomers.wire.Message;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** What Maelstrom left of a node that did not answer init. The last line of its log may be empty. */
record MaelstromNode(String id, List<Sent> journal, Optional<Panic> panic, String lastLine, TestContext context)
        implements AskedNode {
    /** Explains the silence like our bench. */
    Warning explain() {
        Sent init = journal.stream()
                .filter(message -> message.dest().equals(id) && "init".equals(message.get("type")))
                .findFirst()
                .orElse(new Sent(0, "", id, Map.of(Keyword.of("type"), "init")));
        return failure(init).describe().warning();
    }

    /** What is wrong with the answer to one of the first requests, or with its absence; empty if nothing is. */
    Optional<Warning> problemOf(Sent request, boolean isAnswered) {
        Optional<Message> answer = journal.stream()
                .filter(sent -> sent.src().equals(id) && sent.dest().equals(request.src()))
                .map(StoredSpacetime::message)
                .filter(sent -> sent.inReplyTo().equals(OptionalLong.of(UnmatchedReplies.msgId(request))))
                .findFirst();
        return Optional.of(failure(request))
                .filter(failure -> answer.isPresent() == isAnswered)
                .flatMap(failure -> failure.problemOf(answer.map(Message::body)))
                .map(NodeFailure::warning);
    }

    private SetupFailure failure(Sent request) {
        String type = String.valueOf(request.get("type"));
        Duration limit = Duration.ofSeconds(type.equals("init") ? 10 : 5);
        return new SetupFailure(id, this, type, request.src(), UnmatchedReplies.msgId(request), limit.toNanos());
    }

    @Override
    public List<Message> lastSent() {
        return journal.stream()
                .filter(message -> message.src().equals(id))
                .map(StoredSpacetime::message)
                .toList();
    }

    @Override
    public boolean canSend() {
        return true;
    }

    @Override
    public Silence explainSilence(long nanos) {
        if (panic.isPresent()) {
            return new NoOutput(nanos, 0, 0, panic).explain();
        }
        if (context.disturbance().isPresent()) {
            return new Silence(
                    new Sentences(
                            "the machine was too busy: " + context.disturbance().get(),
                            "stop other programs, or use fewer nodes, and run it again"),
                    true);
        }
        if (context.isOurs()) {
            return new Silence(new Sentences("it starts too slowly", "use fewer nodes, or --engine simulator"), true);
        }
        Sentences why = new NoOutput(nanos, 0, 0, panic).explain().why();
        return new Silence(
                why.withEvidence((lastLine.isEmpty() ? "" : "On stderr it said: " + Sentences.sentence(lastLine) + " ")
                        + "Maelstrom also ignores all that a node prints after a line that begins like a list,"
                        + " such as \"[2026-01-01 10:00] up\", and does not say so."),
                true);
    }

    @Override
    public Optional<String> stderrTail() {
        return Optional.empty();
    }
}
