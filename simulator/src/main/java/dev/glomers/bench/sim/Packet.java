package dev.glomers.bench.sim;

import dev.glomers.wire.Json;
import dev.glomers.wire.MalformedLineException;
import dev.glomers.wire.Message;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * A message on its way, as a {@link Message}, JSON or both. Each is created when needed: mostly no JSON between nodes
 * in this JVM.
 */
public final class Packet {
    /**
     * The field that shows people a line of an unknown text protocol. It is no part of the type, by which scenarios and
     * the nemesis tell messages apart, because any of its words may differ in each message.
     */
    public static final String FIRST_LINE = "line";

    /** The key that marks a segment in a {@link #logLine}. It is outside the body, where no node can write it. */
    public static final String SEGMENT = "segment";

    private static final long NO_ID = -1;

    private final String src;
    private final String dest;
    private byte @Nullable [] json;
    private @Nullable Message message;
    private @Nullable String type;
    private int index = -1;
    private long id = NO_ID;
    private boolean isShared;
    private Segment.@Nullable Kind segmentKind;
    private boolean isUnreadable;
    private boolean isLeftInStdin;
    private int payloadBytes;

    /** A message as {@link Json#encode} writes it. */
    public Packet(String src, String dest, byte[] json) {
        this.src = src;
        this.dest = dest;
        this.json = json;
    }

    private Packet(Message message) {
        this.src = message.src();
        this.dest = message.dest();
        this.message = message;
        this.type = message.type();
    }

    public static Packet of(Message message) {
        Message copy = Json.copy(message);
        if (copy != null) {
            return new Packet(copy);
        }
        Packet packet = new Packet(message.src(), message.dest(), Json.encode(message));
        packet.type = message.type();
        return packet;
    }

    /**
     * The packet that stands for a segment in journals and pictures. Its type is the segment's label. In an unknown
     * protocol, it may also have the field {@link #FIRST_LINE}.
     */
    public static Packet ofSegment(String src, String dest, Segment segment, UnaryOperator<String> payloads) {
        Optional<String> label = segment.label(payloads);
        ObjectNode body = Json.body(label.orElseGet(segment::sizeLabel));
        if (label.isEmpty()) {
            segment.firstLine().ifPresent(line -> body.put(FIRST_LINE, line));
        }
        Packet packet = of(new Message(src, dest, body));
        packet.segmentKind = segment.kind();
        packet.isUnreadable = label.isEmpty();
        packet.payloadBytes = segment.length();
        return packet;
    }

    /** Whether the packet belongs to TCP or UDP, and is not one of Maelstrom's messages. */
    public boolean isSegment() {
        return segmentKind != null;
    }

    public boolean isSegment(Segment.Kind kind) {
        return segmentKind == kind;
    }

    /** The number of bytes that a segment carries; 0 for any other packet. */
    public int payloadBytes() {
        return payloadBytes;
    }

    /** Whether the packet stands for bytes of TCP or UDP, of which its label shows at most the beginning. */
    public boolean isOpaque() {
        return segmentKind == Segment.Kind.BYTES || segmentKind == Segment.Kind.DATAGRAM;
    }

    /** Whether the packet stands for bytes in an unknown protocol, so that its label has only their number. */
    public boolean isUnreadable() {
        return isUnreadable;
    }

    /**
     * A message that nobody changes, in both forms. {@link Json#decode} would refuse deep nesting, which Maelstrom
     * allows.
     */
    static Packet withJson(Message message) {
        Packet packet = new Packet(message);
        packet.json = Json.encode(message);
        return packet;
    }

    public String src() {
        return src;
    }

    public String dest() {
        return dest;
    }

    /** The message as {@link Json#encode} writes it. */
    public byte[] json() {
        if (json == null) {
            json = Json.encode(Objects.requireNonNull(message, "the message was handed over"));
        }
        return json;
    }

    /** The number that the network has given the message; negative if it has none. */
    public long id() {
        return id;
    }

    void setId(long id) {
        this.id = id;
    }

    /** What a process reads. Maelstrom's documentation omits the key {@code id}, but it is sent, and some nodes require it. */
    public byte[] stdinLine() {
        byte[] plain = json();
        if (id == NO_ID) {
            return plain;
        }
        byte[] head = ("{\"id\":" + id + ",").getBytes(StandardCharsets.UTF_8);
        byte[] line = Arrays.copyOf(head, head.length + plain.length - 1);
        System.arraycopy(plain, 1, line, head.length, plain.length - 1);
        return line;
    }

    /** The JSON for the test's log. Its last key is the body. */
    public String logLine() {
        String text = new String(json(), StandardCharsets.UTF_8);
        return isSegment() ? "{\"" + SEGMENT + "\":true," + text.substring(1) : text;
    }

    /** The message, which must not be changed. */
    public Message message() {
        if (message == null) {
            try {
                message = Json.decode(json());
            } catch (MalformedLineException e) {
                throw new IllegalStateException("a malformed message on the network: " + e.getMessage(), e);
            }
        }
        return message;
    }

    /** The message, unless it would have to be parsed first. It must not be changed. */
    public Optional<Message> parsedMessage() {
        return Optional.ofNullable(message);
    }

    /** Hands over the message, which the receiver may change. Null if there is only {@link #json}. */
    @Nullable
    Message give() {
        Message given = message;
        message = null;
        return given;
    }

    /** Prepares for several copies. They share the text, as the first receiver takes the message itself. */
    void share() {
        json();
        isShared = true;
    }

    /**
     * Forgets the message if there is text. A journal keeps all packets, and a message takes many times the memory of
     * its text.
     */
    void keepOnlyText() {
        if (json != null && !isShared) {
            message = null;
        }
    }

    /** The {@code type} of the body; empty if it has none. */
    public String type() {
        if (type == null) {
            type = typeIn(json());
        }
        return type;
    }

    /**
     * The first word of the type. The others can differ in each message: {@code PUT /items/7}, {@code tcp 120 bytes}.
     */
    public String kind() {
        String all = type();
        int blank = all.indexOf(' ');
        return blank < 0 ? all : all.substring(0, blank);
    }

    private static String typeIn(byte[] json) {
        try {
            return Json.decode(json).type();
        } catch (MalformedLineException e) {
            return "";
        }
    }

    public int index() {
        return index;
    }

    /**
     * Whether its receiver had not read it when the next message arrived, or when the test ended. Only the tracer sees this,
     * so it is false for any other node.
     */
    public boolean isLeftInStdin() {
        return isLeftInStdin;
    }

    public void setLeftInStdin(boolean isLeft) {
        isLeftInStdin = isLeft;
    }

    /** Remembers the packet's index in a journal, which finds it there again without a map. */
    public void setPosition(int index) {
        this.index = index;
    }

    public boolean involvesClient() {
        return isClient(src) || isClient(dest);
    }

    /** Whether an id belongs to a client. As in Maelstrom, these are {@code c} and a number, unlike {@code cache}. */
    public static boolean isClient(String id) {
        return id.length() > 1 && id.charAt(0) == 'c' && Character.isDigit(id.charAt(1));
    }
}
