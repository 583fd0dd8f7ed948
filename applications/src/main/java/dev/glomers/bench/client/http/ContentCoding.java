package dev.glomers.bench.client.http;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;
import java.util.zip.GZIPInputStream;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;

/** Decompresses a body as its {@code Content-Encoding} says. */
final class ContentCoding {
    private ContentCoding() {}

    /** Stops one byte after {@link HttpMessage#MAX_BODY_BYTES}, so that a small body cannot fill the heap. */
    static byte[] decode(String contentEncoding, byte[] body) throws IOException {
        String[] codings = contentEncoding.toLowerCase(Locale.ROOT).split(",", -1);
        byte[] bytes = body;
        for (int i = codings.length - 1;
                i >= 0 && bytes.length > 0 && bytes.length <= HttpMessage.MAX_BODY_BYTES;
                i--) {
            String coding = codings[i].strip();
            try {
                bytes = switch (coding) {
                    case "gzip", "x-gzip" -> readUpToLimit(new GZIPInputStream(new ByteArrayInputStream(bytes)));
                    case "deflate" -> inflate(bytes);
                    case "br", "zstd", "compress" -> throw new IOException("only gzip and deflate are supported");
                    // Browsers ignore other values too. Some servers name a character set here.
                    default -> bytes;
                };
            } catch (IOException e) {
                String why = e.getMessage() == null ? "it is cut off" : e.getMessage();
                throw new IOException("the " + coding + " body cannot be decompressed: " + why, e);
            }
        }
        return bytes;
    }

    /** RFC 9110 prescribes the zlib format for {@code deflate}, but notes that some servers leave out its wrapper. */
    private static byte[] inflate(byte[] bytes) throws IOException {
        boolean hasZlibHeader =
                bytes.length > 1 && (bytes[0] & 0x0f) == 8 && ((bytes[0] & 0xff) << 8 | bytes[1] & 0xff) % 31 == 0;
        Inflater inflater = new Inflater(!hasZlibHeader);
        try {
            return readUpToLimit(new InflaterInputStream(new ByteArrayInputStream(bytes), inflater));
        } finally {
            inflater.end();
        }
    }

    private static byte[] readUpToLimit(InputStream stream) throws IOException {
        try (stream) {
            return stream.readNBytes(HttpMessage.MAX_BODY_BYTES + 1);
        }
    }
}
