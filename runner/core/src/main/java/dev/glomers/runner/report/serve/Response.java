package dev.glomers.runner.report.serve;

import dev.glomers.bench.picture.SpacetimeScript;
import dev.glomers.runner.archive.PackedStore.PackedPage;
import dev.glomers.runner.report.Assets;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.commons.io.function.IOConsumer;

/**
 * An HTTP response of the archive's server, with a Content-Security-Policy that suits its content.
 *
 * @param headers all headers except Content-Length
 */
record Response(int status, Map<String, String> headers, IOConsumer<OutputStream> body) {
    private static final String NO_OTHER_SITES = "; base-uri 'none'; form-action 'none'; frame-ancestors 'self'";
    /** What browsers allow reports to do, which have their own scripts. */
    static final String REPORT_POLICY = "default-src 'none'; style-src 'self' 'unsafe-inline'; "
            + "script-src 'self' 'unsafe-inline'; img-src 'self' data:; frame-src 'self'"
            + NO_OTHER_SITES;

    /** For files by harnesses and nodes. The only script that they can run is that of the bench's picture. */
    static final String UNTRUSTED_POLICY =
            "sandbox allow-scripts; default-src 'none'; style-src 'unsafe-inline'; script-src 'sha256-"
                    + sha256(SpacetimeScript.text()) + "'; img-src data:" + NO_OTHER_SITES;

    /** For the list of a directory, in which nodes have chosen the names. It can run only its own script. */
    static final String DIRECTORY_POLICY = "default-src 'none'; style-src 'unsafe-inline'; script-src 'sha256-"
            + sha256(Assets.DIRECTORY.script()) + "'" + NO_OTHER_SITES;

    private static String sha256(String text) {
        return Base64.getEncoder().encodeToString(DigestUtils.sha256(text));
    }

    private static Response of(int status, String type, IOConsumer<OutputStream> body) {
        return new Response(
                status,
                Map.of(
                        "Content-Type", type,
                        "X-Content-Type-Options", "nosniff",
                        "Cache-Control", "no-cache",
                        "Referrer-Policy", "no-referrer",
                        // Other sites can't embed the reply as a picture or a script.
                        "Cross-Origin-Resource-Policy", "same-origin"),
                body);
    }

    private static Response text(int status, String type, String text) {
        return of(status, type, out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
    }

    static Response words(int status, String text) {
        return text(status, "text/plain; charset=utf-8", text + "\n");
    }

    static Response icon() {
        return text(
                200,
                "image/svg+xml",
                "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 16 16\"><circle cx=\"8\" cy=\"8\" r=\"7\""
                        + " fill=\"#0072b2\"/><circle cx=\"8\" cy=\"8\" r=\"3\" fill=\"#fff\"/></svg>");
    }

    static Response page(String html, String policy) {
        return rendered(html, "text/html; charset=utf-8", policy);
    }

    static Response rendered(String content, String type, String policy) {
        return text(200, type, content).with("Content-Security-Policy", policy);
    }

    static Response file(Path file, String type, String policy) {
        IOConsumer<OutputStream> body = out -> {
            try (InputStream in = open(file)) {
                in.transferTo(out);
            }
        };
        return of(200, type, body).with("Content-Security-Policy", policy);
    }

    /** Unpacks a packed page, whose own script for that may not run. */
    static InputStream open(Path file) throws IOException {
        return PackedPage.is(file) ? PackedPage.open(file) : Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS);
    }

    static Response moved(String address) {
        return words(301, "It is at " + address).with("Location", address);
    }

    Response with(String header, String value) {
        Map<String, String> all = new TreeMap<>(headers);
        all.put(header, value);
        return new Response(status, all, body);
    }
}
