package dev.glomers.bench.sim;

import dev.glomers.checkers.text.Cut;
import dev.glomers.checkers.text.Secrets;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What one machine sends another over TCP or UDP, between addresses with ports: {@code 198.18.0.1:10000}, or {@code
 * [2001:2::1]:10000}. Without bytes, the text in Base64 is empty.
 */
public record Segment(String from, String to, Kind kind, String base64) {
    private static final int MAX_LABEL_LENGTH = 60;
    /** More than the length of a label, since a request of Redis has a length before each word. */
    private static final int MAX_BYTES = 300;

    private static final Pattern LINES = Pattern.compile("([ -~]++)\\r?\\n[ -~\\r\\n\\t]*+");

    /** 224.0.0.0/4, ff00::/8, and the broadcast addresses of any network and of the test's. */
    private static final Pattern GROUP =
            Pattern.compile("(22[4-9]|23\\d)\\.|\\[ff\\p{XDigit}{2}:|(255\\.255|198\\.18)\\.255\\.255:");

    public enum Kind {
        /** SYN. */
        CONNECT,
        /** SYN and ACK. */
        ACCEPTED,
        /** RST in response to a SYN. */
        REFUSED,
        BYTES,
        /** FIN: the sender sends no more on this connection. */
        END,
        /** RST. */
        RESET,
        /** A UDP datagram, which belongs to no connection. */
        DATAGRAM,
        /** A window update: the sender's kernel has taken another {@link SendWindow#STEP_BYTES} bytes. */
        WINDOW,
        /** The sender's {@link TcpOptions}. They never reach the other machine. */
        OPTIONS,
        /** The receiver's end of the connection has timed out. No machine sends this kind. */
        TIMEOUT,
        /** The ICMP error for a datagram to a closed port. */
        UNREACHABLE
    }

    /** A segment with a text of which each character is a byte. */
    public static Segment of(String from, String to, String bytes) {
        byte[] plain = bytes.getBytes(StandardCharsets.ISO_8859_1);
        return new Segment(from, to, Kind.BYTES, Base64.getEncoder().encodeToString(plain));
    }

    /** The bytes, with a character for each. */
    public String bytes() {
        return new String(Base64.getDecoder().decode(base64), StandardCharsets.ISO_8859_1);
    }

    public Segment(String from, String to, Kind kind) {
        this(from, to, kind, "");
    }

    public static Segment read(String text) {
        String[] words = text.split(" ", 4);
        Kind kind = Kind.valueOf(words[2].toUpperCase(Locale.ROOT));
        return new Segment(words[0], words[1], kind, words.length < 4 ? "" : words[3]);
    }

    /** As the tracer reads and writes it: {@code 198.18.0.1:10000 198.18.0.2:2380 bytes aGVsbG8=}. */
    public String text() {
        String text = from + " " + to + " " + kind.name().toLowerCase(Locale.ROOT);
        return base64.isEmpty() ? text : text + " " + base64;
    }

    /** The other machine's answer of a kind without bytes. */
    public Segment answer(Kind answer) {
        return new Segment(to, from, answer);
    }

    int length() {
        int padding = base64.endsWith("==") ? 2 : base64.endsWith("=") ? 1 : 0;
        return base64.length() / 4 * 3 - padding;
    }

    /** The bytes, or the first ones of very many. */
    public byte[] beginning(int maxBytes) {
        int letters = Math.min(base64.length(), (maxBytes + 2) / 3 * 4);
        byte[] bytes = Base64.getDecoder().decode(base64.substring(0, letters));
        return Arrays.copyOf(bytes, Math.min(bytes.length, maxBytes));
    }

    /** Whether it is a multicast or a broadcast. Nobody answers those with an error. */
    public boolean isForGroup() {
        return GROUP.matcher(to).lookingAt();
    }

    /** The address without the port, as in {@link Addresses}. */
    public static String address(String endpoint) {
        return endpoint.substring(0, endpoint.lastIndexOf(':'));
    }

    /**
     * Its name in pictures and scenarios: {@code tcp reset}, {@code PUT /items/7}, {@code 200 OK}, or {@code SET x 5} for
     * Redis. Empty for bytes in an unknown protocol, which have only a {@link #sizeLabel}.
     *
     * @param payloads as in {@link Connections#labelWith}
     */
    Optional<String> label(UnaryOperator<String> payloads) {
        if (kind == Kind.DATAGRAM) {
            return Optional.empty();
        }
        if (kind != Kind.BYTES) {
            return Optional.of("tcp " + kind.name().toLowerCase(Locale.ROOT));
        }
        String line = payloads.apply(new String(beginning(MAX_BYTES), StandardCharsets.ISO_8859_1));
        boolean isText = !line.isBlank() && line.chars().allMatch(letter -> letter >= ' ' && letter <= '~');
        return isText ? Optional.of(plain(line)) : Optional.empty();
    }

    /** The first line, if the bytes look like those of a protocol that sends lines of text. */
    Optional<String> firstLine() {
        Matcher lines = LINES.matcher(new String(beginning(MAX_BYTES), StandardCharsets.ISO_8859_1));
        return lines.matches() ? Optional.of(plain(lines.group(1))) : Optional.empty();
    }

    /** A label is a word in JSON and in scenarios, without escapes and secrets. */
    private static String plain(String line) {
        return Cut.at(Secrets.maskOutput(line).replace('"', '\'').replace('\\', '/'), MAX_LABEL_LENGTH, "...");
    }

    /** The label of bytes in an unknown protocol. */
    String sizeLabel() {
        return (kind == Kind.DATAGRAM ? "udp " : "tcp ") + length() + " bytes";
    }

    /**
     * What a segment to a peer shows about its sender. A proxy in front of a server that is down also sends the HTTP
     * status 5xx.
     */
    PeerTraffic peerTraffic() {
        return switch (kind()) {
            case BYTES -> isHttpServerError() ? PeerTraffic.NONE : PeerTraffic.SEEN;
            case DATAGRAM -> PeerTraffic.SEEN;
            case CONNECT -> PeerTraffic.UNCERTAIN;
            case ACCEPTED, REFUSED, END, RESET, WINDOW, OPTIONS, TIMEOUT, UNREACHABLE -> PeerTraffic.NONE;
        };
    }

    private boolean isHttpServerError() {
        return new String(beginning("HTTP/1.1 5".length()), StandardCharsets.ISO_8859_1).matches("HTTP/1[.]. 5");
    }
}
