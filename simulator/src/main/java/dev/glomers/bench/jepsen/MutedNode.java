package dev.glomers.bench.jepsen;

import dev.glomers.bench.sim.InterleavedLines;
import dev.glomers.bench.sim.NodeLine;
import dev.glomers.bench.sim.NodeMistake;
import dev.glomers.bench.sim.NodeProblem;
import dev.glomers.bench.support.EdnJson;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.edn.Tagged;
import dev.glomers.checkers.text.Cut;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.wire.Json;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A node that Maelstrom ignores after a bad line on its stdout. Every exception in the thread that reads the node's
 * stdout has this effect, and is logged as "Error!".
 *
 * @param seconds when the node was muted, on the log's clock
 * @param mistake in the words of our bench: {@code it printed "up" to stdout, which is not JSON}
 * @param answer the message on that line, if it was for a client that did not exist
 * @see <a href="https://github.com/jepsen-io/maelstrom/blob/v0.2.4/src/maelstrom/process.clj">maelstrom.process,
 *     parse-msg and io-thread</a>
 */
record MutedNode(String node, double seconds, Sentences mistake, Optional<Answer> answer) {
    /** A message to a client. Its body has keywords as keys. */
    record Answer(String client, Map<?, ?> body) {}

    /** The end of a warning about one muted node or several. */
    private static final String FORM = "print messages of the form " + NodeLine.FORM;

    private static final Pattern INVALID = Pattern.compile(".*Assert failed: Invalid (source|dest) for message (.*)");
    private static final Pattern GONE = Pattern.compile(".*No such node in network: \"(.*)\"");
    private static final Pattern NO_OBJECT = Pattern.compile(
            ".*(?:nth not supported on this type: |Don't know how to create ISeq from: (?:\\w+\\.)*)(\\w+)");
    private static final Pattern DEST = Pattern.compile(":dest \"(.*?)\"");
    private static final Pattern CLIENT = Pattern.compile("c\\d+");
    /** In the stack of an exception about the message's body. */
    private static final String IN_BODY = "clojure.core$update";

    private static final String WHY_MALFORMED = "This is malformed because:";

    /**
     * Reads an entry "Error!" of the thread that reads a node's stdout.
     *
     * @param previousLine what the node printed before the bad line; empty if that is unknown
     */
    static MutedNode of(String node, LogEntry error, String previousLine) {
        List<String> lines = error.more();
        String thrown = lines.isEmpty() ? "" : lines.get(0);
        Matcher invalid = INVALID.matcher(thrown);
        Matcher gone = GONE.matcher(thrown);
        if (invalid.matches()) {
            return undeliverable(node, error, invalid.group(1).equals("source"), invalid.group(2));
        }
        if (gone.matches()) {
            return undeliverable(node, error, false, "{:dest \"" + gone.group(1) + "\"}");
        }
        return new MutedNode(node, error.seconds(), mistake(thrown, lines, previousLine), Optional.empty());
    }

    private static Sentences mistake(String thrown, List<String> lines, String previousLine) {
        if (thrown.endsWith("printed a line to STDOUT which was not well-formed JSON:")) {
            return ofLine(previousLine, lines.size() > 1 ? lines.get(1) : "");
        }
        if (thrown.contains("Malformed network message. Node ")) {
            int why = lines.indexOf(WHY_MALFORMED);
            Object message = parsed(String.join(" ", lines.subList(1, why < 0 ? lines.size() : why)));
            // Maelstrom reads a blank line as a message without any field.
            boolean isBlank = message instanceof Map<?, ?> map && map.equals(Map.of(Keyword.of("body"), Map.of()));
            return ofLine(previousLine, isBlank ? "" : Json.text(EdnJson.of(message)));
        }
        Matcher noObject = NO_OBJECT.matcher(thrown);
        if (!noObject.matches()) {
            return new Sentences("it printed a line that made the engine fail: \"" + Cut.at(thrown, 160) + "\"", FORM);
        }
        if (lines.stream().noneMatch(line -> line.contains(IN_BODY))) {
            return new Sentences("it printed a line to stdout which is JSON, but not an object", FORM);
        }
        String kind = switch (noObject.group(1)) {
            case "Character" -> "a string";
            case "Boolean" -> "a boolean";
            default -> "a number";
        };
        return new Sentences("it printed a message whose \"body\" is " + kind + ", not an object", FORM);
    }

    private static Sentences ofLine(String previousLine, String line) {
        byte[] bytes = line.getBytes(StandardCharsets.UTF_8);
        try {
            NodeLine.read(bytes, rest -> {});
            return new Sentences("it printed a line that made the engine fail: " + line, FORM);
        } catch (NodeMistake e) {
            return InterleavedLines.mistake(previousLine.getBytes(StandardCharsets.UTF_8), bytes)
                    .orElse(e)
                    .advice();
        }
    }

    private static MutedNode undeliverable(String node, LogEntry error, boolean isSource, String text) {
        // Maelstrom's own number of a message does not help the author of the node.
        Map<Object, @Nullable Object> message =
                new LinkedHashMap<>(EdnMap.of(parsed(text)).entries());
        message.remove(Keyword.of("id"));
        String sent = message.isEmpty() ? text : Json.text(EdnJson.of(message));
        if (isSource) {
            String src = String.valueOf(message.get(Keyword.of("src")));
            return new MutedNode(node, error.seconds(), NodeMistake.from(src, sent), Optional.empty());
        }
        Matcher named = DEST.matcher(text);
        String dest = named.find() ? named.group(1) : "";
        Map<?, ?> body = EdnMap.of(message.get(Keyword.of("body"))).entries();
        boolean isClient = CLIENT.matcher(dest).matches();
        return new MutedNode(
                node,
                error.seconds(),
                isClient ? NodeMistake.toDeparted(dest, sent) : NodeMistake.toNobody(dest, "nodes and services", sent),
                Optional.of(new Answer(dest, body)).filter(answer -> isClient));
    }

    private static @Nullable Object parsed(String edn) {
        Object value = Edn.readOrNull(edn);
        return value instanceof Tagged tagged ? tagged.value() : value;
    }

    /** Whether the node made a mistake other than a late answer to a client that had left, which a fault can cause. */
    boolean isForBadLine() {
        return answer.isEmpty();
    }

    NodeProblem problem() {
        return new NodeProblem(NodeProblem.Type.MUTED, node, mistake);
    }

    /** @param when " after 3.2 s", or nothing */
    String describe(String when) {
        return mistake.after("Node " + node + " was muted" + when + ": ").text();
    }
}
