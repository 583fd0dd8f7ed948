package dev.glomers.bench.sim;

import dev.glomers.checkers.text.Cut;
import dev.glomers.checkers.text.Sentences;

/**
 * A node sent what nobody can read or deliver, so it is muted. The advice says {@code it printed ...} or
 * {@code it sent ...}.
 */
public final class NodeMistake extends Exception {
    private static final long serialVersionUID = 1L;
    private static final int MAX_ID = 60;

    private final transient Sentences advice;

    NodeMistake(Sentences advice) {
        super(advice.text());
        this.advice = advice;
    }

    NodeMistake(String cause, String fix) {
        this(new Sentences(cause, fix));
    }

    NodeMistake(String cause, String fix, byte[] line) {
        this(new Sentences(cause, fix, "It printed: " + QuotedOutput.of(line)));
    }

    public Sentences advice() {
        return advice;
    }

    /** Explains a message with this unknown {@code src}. */
    public static Sentences from(String src, String message) {
        return sent(
                "it sent a message as " + quoted(src) + ", but nobody of that name is on the network",
                "\"src\" must be its own id",
                message);
    }

    /** Explains a message with this unknown {@code dest}, and to whom nodes can send. */
    public static Sentences toNobody(String dest, String known, String message) {
        return sent(
                "it sent a message to " + quoted(dest) + ", but nobody of that name is on the network",
                "send only to clients that have sent a request, and to " + known,
                message);
    }

    /** Explains a message to a client that existed earlier. */
    public static Sentences toDeparted(String client, String message) {
        String cause = "it sent a message to " + client + ", a client that has left";
        return sent(cause, "answer each request once, and in time", message);
    }

    static Sentences sent(String cause, String fix, String message) {
        return new Sentences(cause, fix, "It sent: " + QuotedOutput.of(message));
    }

    static String quoted(String id) {
        return "\"" + Cut.at(id, MAX_ID) + "\"";
    }
}
