package dev.glomers.bench.explain;

import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.sim.AskedNode;
import dev.glomers.bench.sim.JsonKind;
import dev.glomers.bench.sim.QuotedOutput;
import dev.glomers.bench.sim.RunningNode.Silence;
import dev.glomers.bench.sim.Seconds;
import dev.glomers.bench.sim.TestNode;
import dev.glomers.bench.sim.TestNode.NodeFailure;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Completion;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.text.Warning;
import dev.glomers.checkers.warning.MalformedReplies;
import dev.glomers.wire.ErrorCode;
import dev.glomers.wire.Json;
import dev.glomers.wire.Message;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Explains why a node failed a request that it must answer in this time before the test can begin, such as
 * {@code init}.
 */
public record SetupFailure(String id, AskedNode node, String type, String client, long msgId, long limitNanos) {
    private static final int MAX_SHOWN = 160;

    /** Says what is wrong with the type of an answer, or why there is none. Empty if it is correct. */
    public Optional<NodeFailure> problemOf(Optional<ObjectNode> answer) {
        if (answer.isEmpty()) {
            return Optional.of(describe());
        }
        return answer.get().path("type").asString("").equals(type + "_ok")
                ? Optional.empty()
                : Optional.of(failure(wrongType(answer.get()), ""));
    }

    /**
     * Says what is wrong with the answer to a workload's request, according to the client's completion. Empty if it is
     * correct.
     */
    public Optional<NodeFailure> problemOf(Completion completion) {
        if (completion.type() == OpType.OK) {
            return Optional.empty();
        }
        Object error = completion.extra().get(Keyword.of("error"));
        if (error instanceof List<?> list
                && Keyword.of(ErrorCode.NOT_A_MEMBER.label()).equals(list.get(0))) {
            return Optional.empty(); // It joins later.
        }
        return Optional.of(Keyword.of("net-timeout").equals(error) ? describe() : describe(error));
    }

    /** Explains why no answer came, or none that matches the request. */
    public NodeFailure describe() {
        String failed = "Node " + id + " did not answer " + type;
        Optional<Message> wrong = node.lastSent().stream()
                .filter(message ->
                        message.type().equals(type + "_ok") || message.dest().equals(client))
                .filter(message -> !isAnswer(message))
                .reduce((first, second) -> second);
        if (wrong.isPresent()) {
            return failure(mismatch(failed + " as it must: ", wrong.get()), "");
        }
        Silence silence = silence();
        String within =
                node.canSend() ? " within " + Seconds.shown(limitNanos) + ", " + nameOfLimit(type, limitNanos) : "";
        Sentences why =
                silence.why().after(failed + within + (silence.why().cause().isEmpty() ? "" : ": "));
        return failure(silence.isLate() ? Warning.Kind.LATE_START : Warning.Kind.CRASH, why, "");
    }

    /** Says who has set the time within which a request of this type must be answered. */
    public static String nameOfLimit(String type, long limitNanos) {
        boolean isSetByUser = type.equals("init") && limitNanos != TestPlan.MAELSTROM_INIT_TIMEOUT.toNanos();
        return isSetByUser ? "the test's startup-timeout" : "Maelstrom's limit";
    }

    private Silence silence() {
        List<Message> sent = node.canSend() ? node.lastSent() : List.of();
        if (sent.isEmpty()) {
            return node.explainSilence(limitNanos);
        }
        if (sent.stream().anyMatch(this::isAnswer)) {
            // The answer was still on its way.
            String fix = "do less before the response, and stop other programs on this machine";
            return new Silence(Sentences.withHint("its response came too late", fix), true);
        }
        Message last = sent.get(sent.size() - 1);
        Sentences ofAnotherRequest = new Sentences(
                "it sent no " + type + "_ok, but other messages",
                "answer " + type + " with " + type + "_ok first",
                "The last one: " + shown(last));
        Sentences ofThis = new Sentences("", "answer it with " + type + "_ok, even if your node does not need it");
        return new Silence(last.type().equals("init_ok") ? ofThis : ofAnotherRequest, false);
    }

    /** Says why a server did not acknowledge the workload's setup request. Empty if it did. */
    public Optional<NodeFailure> problemOfServer(Completion completion) {
        if (completion.type() == OpType.OK) {
            return Optional.empty();
        }
        Object error = completion.extra().get(Keyword.of("error"));
        Object response = error instanceof List<?> nameAndText ? nameAndText.get(1) : "there was no response";
        Sentences why = Sentences.withHint(
                "Node " + id + " did not do the setup: " + response,
                "try the request below setup, beginning with an empty server");
        return Optional.of(failure(why, ""));
    }

    /** A failure whose message ends with what the node last wrote to STDERR. */
    public static NodeFailure withStderr(String id, TestNode node, Sentences why) {
        String restarts = node.failedRuns() == 0
                ? ""
                : "\n\nIts command exited with an error " + Plural.of(node.failedRuns(), "time")
                        + ", and its restart policy applied.";
        // Servers such as Redis write their log to stdout.
        String lines = node.stdoutTail();
        String stdout = lines.isEmpty()
                ? ""
                : "\n\nIts last lines on STDOUT:\n\n" + lines.indent(4).stripTrailing();
        return new NodeFailure(new Warning(Warning.Kind.CRASH, id, why), restarts + stdout + stderrOf(node));
    }

    /** @param details what else the message says, before the node's output */
    private NodeFailure failure(Sentences why, String details) {
        return failure(Warning.Kind.CRASH, why, details);
    }

    private NodeFailure failure(Warning.Kind kind, Sentences why, String details) {
        return new NodeFailure(new Warning(kind, id, why), details + stderrOf(node));
    }

    private static String stderrOf(AskedNode node) {
        Optional<String> lines = node.stderrTail();
        if (lines.isEmpty()) {
            return "";
        }
        return lines.get().isEmpty()
                ? "\n\nIt wrote nothing to STDERR."
                : "\n\nIts last lines on STDERR:\n\n" + lines.get().indent(4).stripTrailing();
    }

    private boolean isAnswer(Message message) {
        return message.dest().equals(client) && message.inReplyTo().equals(OptionalLong.of(msgId));
    }

    private Sentences mismatch(String failed, Message message) {
        String name = message.type().isEmpty() ? "message" : message.type();
        String evidence = "It sent: " + shown(message);
        if (!message.dest().equals(client)) {
            return new Sentences(
                    failed + "it sent " + name + " to " + message.dest() + " instead of " + client,
                    "send each response to the src of its request",
                    evidence);
        }
        JsonNode reply = message.body().get("in_reply_to");
        String found = reply == null || reply.isNull()
                ? "its " + name + " has no in_reply_to in its body"
                : "the in_reply_to of its " + name + " is " + Json.shown(reply)
                        + (reply.isIntegralNumber() ? "" : ", " + JsonKind.of(reply) + ",") + " instead of " + msgId;
        return new Sentences(failed + found, "copy the msg_id of the request as it is into in_reply_to", evidence);
    }

    private Sentences wrongType(ObjectNode answer) {
        JsonNode found = answer.path("type");
        if (found.asString("").equals("error")) {
            JsonNode code = answer.path("code");
            Optional<ErrorCode> known = code.isIntegralNumber() && code.canConvertToLong()
                    ? ErrorCode.of(code.longValue())
                    : Optional.empty();
            String error = (code.isMissingNode() ? "(without a code)" : Json.shown(code))
                    + known.map(each -> " (" + each.label() + ")").orElse("");
            return refusal(error, answer.path("text").asString(Json.text(answer)));
        }
        return new Sentences(
                "Node " + id + " answered " + type + " with a message "
                        + (found.isMissingNode() ? "without a type" : "of type " + Json.shown(found)),
                "answer it with " + type + "_ok",
                "Its body: " + QuotedOutput.of(Json.text(answer), MAX_SHOWN));
    }

    private Sentences refusal(String error, String text) {
        return new Sentences(
                "Node " + id + " refused " + type + " with error " + error
                        + (text.isEmpty() ? "" : ": " + QuotedOutput.of(text, MAX_SHOWN)),
                "answer it with " + type + "_ok");
    }

    /** Explains the error of an op: a name and a text, or an explanation. */
    private NodeFailure describe(@Nullable Object error) {
        if (error instanceof List<?> nameAndText && nameAndText.size() == 2) {
            Object text = nameAndText.get(1);
            return failure(refusal(String.valueOf(nameAndText.get(0)), text == null ? "" : text.toString()), "");
        }
        String explanation = String.valueOf(error).replaceFirst("^indeterminate: ", "");
        String why = MalformedReplies.reason(explanation);
        Sentences malformed = new Sentences(
                "Node " + id + " answered " + type + " with a malformed message"
                        + (why.isEmpty() ? "" : ": " + QuotedOutput.of(why, MAX_SHOWN)),
                MalformedReplies.fix(explanation));
        return failure(malformed, "\n\n" + explanation);
    }

    private static String shown(Message message) {
        return QuotedOutput.of(new String(Json.encode(message), StandardCharsets.UTF_8), MAX_SHOWN);
    }
}
