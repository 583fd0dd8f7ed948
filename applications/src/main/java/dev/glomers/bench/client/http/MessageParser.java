package dev.glomers.bench.client.http;

import dev.glomers.bench.sim.QuotedOutput;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.apache.hc.core5.http.ContentLengthStrategy;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpRequest;
import org.apache.hc.core5.http.HttpResponse;
import org.apache.hc.core5.http.HttpVersion;
import org.apache.hc.core5.http.ProtocolException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.BasicHttpTransportMetrics;
import org.apache.hc.core5.http.impl.DefaultContentLengthStrategy;
import org.apache.hc.core5.http.impl.nio.ChunkDecoder;
import org.apache.hc.core5.http.impl.nio.DefaultHttpRequestParserFactory;
import org.apache.hc.core5.http.impl.nio.DefaultHttpResponseParserFactory;
import org.apache.hc.core5.http.impl.nio.IdentityDecoder;
import org.apache.hc.core5.http.impl.nio.LengthDelimitedDecoder;
import org.apache.hc.core5.http.message.LazyLineParser;
import org.apache.hc.core5.http.nio.ContentDecoder;
import org.apache.hc.core5.http.nio.NHttpMessageParser;
import org.jspecify.annotations.Nullable;

/** Parses one request or response with HttpCore while its bytes arrive. The time is linear in the size of the body. */
final class MessageParser {
    private static final Http1Config LIMITS = Http1Config.custom()
            .setMaxLineLength(64 << 10)
            .setMaxHeaderCount(256)
            .build();
    private static final int BLOCK_BYTES = 8 << 10;

    private final ReceiveBuffer input;
    private final NHttpMessageParser<? extends org.apache.hc.core5.http.HttpMessage> headParser;
    private final boolean answersHeadRequest;
    private final ByteArrayOutputStream content = new ByteArrayOutputStream();
    private @Nullable Head head;

    sealed interface Result {}

    /** More bytes are needed. {@code expectsContinue} is true once, if the client waits for {@code 100 Continue}. */
    record Incomplete(boolean expectsContinue) implements Result {}

    /** @param isPersistent whether the sender allows another request on the connection */
    record Complete(HttpMessage message, boolean isPersistent) implements Result {}

    record Malformed(String why) implements Result {}

    /** @param head the message without its body */
    record TooLarge(HttpMessage head) implements Result {}

    /** @param length the bytes of the body, or a constant of {@link ContentLengthStrategy} */
    private record Head(HttpMessage message, long length, boolean isPersistent, ContentDecoder decoder) {}

    private MessageParser(
            ReceiveBuffer input,
            NHttpMessageParser<? extends org.apache.hc.core5.http.HttpMessage> headParser,
            boolean answersHeadRequest) {
        this.input = input;
        this.headParser = headParser;
        this.answersHeadRequest = answersHeadRequest;
    }

    static MessageParser ofRequest(ReceiveBuffer input) {
        return new MessageParser(
                input, new DefaultHttpRequestParserFactory(LIMITS, null, LazyLineParser.INSTANCE).create(), false);
    }

    static MessageParser ofResponseTo(HttpMessage request, ReceiveBuffer input) {
        return new MessageParser(
                input,
                new DefaultHttpResponseParserFactory(LIMITS, null, LazyLineParser.INSTANCE).create(),
                request.isHeadRequest());
    }

    /** Continues with the bytes that have arrived since the last call. {@code isClosed} says that no more will come. */
    Result parse(boolean isClosed) {
        try {
            boolean hadHead = head != null;
            Head known = head == null ? parseHead() : head;
            head = known;
            if (known == null) {
                return new Incomplete(false);
            }
            if (known.length > HttpMessage.MAX_BODY_BYTES || !readContent(known.decoder)) {
                return new TooLarge(known.message);
            }
            boolean isComplete = known.length == ContentLengthStrategy.UNDEFINED
                    ? isClosed
                    : known.length == 0 || known.decoder.isCompleted();
            return isComplete
                    ? complete(known)
                    : new Incomplete(!hadHead && known.message.header("expect").equalsIgnoreCase("100-continue"));
        } catch (HttpException | IOException | IllegalArgumentException e) {
            return new Malformed(QuotedOutput.of(String.valueOf(e.getMessage())));
        }
    }

    /** Whether the head has arrived, and only the end of the connection can end the body. */
    boolean awaitsClose() {
        return head != null && head.length == ContentLengthStrategy.UNDEFINED;
    }

    private @Nullable Head parseHead() throws HttpException, IOException {
        var parsed = headParser.parse(input, false);
        while (parsed instanceof HttpResponse interim && interim.getCode() / 100 == 1) {
            headParser.reset();
            parsed = headParser.parse(input, false);
        }
        if (parsed == null) {
            return null;
        }
        String start;
        long length;
        if (parsed instanceof HttpResponse response) {
            if (response.getCode() < 100 || response.getCode() > 999) {
                throw new ProtocolException("Invalid status code: " + response.getCode());
            }
            String reason = response.getReasonPhrase();
            start = response.getCode() + (reason == null || reason.isEmpty() ? "" : " " + reason);
            boolean hasNoBody = answersHeadRequest || response.getCode() == 204 || response.getCode() == 304;
            length = hasNoBody ? 0 : DefaultContentLengthStrategy.INSTANCE.determineLength(parsed);
        } else {
            HttpRequest request = (HttpRequest) parsed;
            start = request.getMethod() + " " + request.getPath();
            long stated = DefaultContentLengthStrategy.INSTANCE.determineLength(parsed);
            length = stated == ContentLengthStrategy.UNDEFINED ? 0 : stated;
        }
        HttpMessage message = new HttpMessage(start, byName(parsed.getHeaders()), "");
        String connection = message.header("connection").toLowerCase(Locale.ROOT);
        boolean isPersistent = length != ContentLengthStrategy.UNDEFINED
                && !connection.contains("close")
                && (HttpVersion.HTTP_1_1.equals(parsed.getVersion()) || connection.contains("keep-alive"));
        return new Head(message, length, isPersistent, decoder(length));
    }

    private static Map<String, String> byName(Header[] all) {
        Map<String, String> headers = new LinkedHashMap<>();
        for (Header header : all) {
            String name = header.getName().toLowerCase(Locale.ROOT);
            String separator = name.equals("set-cookie") ? "\n" : ", ";
            headers.merge(name, header.getValue(), (first, second) -> first + separator + second);
        }
        return headers;
    }

    private ContentDecoder decoder(long length) {
        BasicHttpTransportMetrics metrics = new BasicHttpTransportMetrics();
        if (length == ContentLengthStrategy.CHUNKED) {
            return new ChunkDecoder(ReceiveBuffer.NO_CHANNEL, input, LIMITS, metrics);
        }
        return length == ContentLengthStrategy.UNDEFINED
                ? new IdentityDecoder(ReceiveBuffer.NO_CHANNEL, input, metrics)
                : new LengthDelimitedDecoder(ReceiveBuffer.NO_CHANNEL, input, metrics, length);
    }

    /** Returns false if the content, or what the decoder leaves unread, exceeds the limit. */
    private boolean readContent(ContentDecoder decoder) throws IOException {
        ByteBuffer block = ByteBuffer.allocate(Math.min(BLOCK_BYTES, input.length()));
        while (input.hasData() && !decoder.isCompleted() && decoder.read(block.clear()) > 0) {
            content.write(block.array(), 0, block.position());
        }
        return content.size() + input.length() <= HttpMessage.MAX_BODY_BYTES;
    }

    private Result complete(Head known) throws IOException {
        HttpMessage message = known.message;
        byte[] body = ContentCoding.decode(message.header("content-encoding"), content.toByteArray());
        if (body.length > HttpMessage.MAX_BODY_BYTES) {
            return new TooLarge(message);
        }
        String text = new String(body, StandardCharsets.UTF_8);
        return new Complete(new HttpMessage(message.start(), message.headers(), text), known.isPersistent);
    }
}
