package dev.glomers.bench.client.http;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Resolves the URLs in a response as section 5.2 of RFC 3986 does. {@link java.net.URI} follows an older RFC, and
 * resolves {@code ?page=2} to another path.
 */
final class UriReference {
    private UriReference() {}

    /**
     * The path and the query that a reference stands for. Its server is dropped, since a service often knows only its
     * public name, and the client stays with its node.
     *
     * @param target the path and the query of the request whose response has the reference
     */
    static String resolve(String target, String reference) {
        String local = UrlEncoding.ofLiteral(reference.strip().split("#", 2)[0])
                .replaceFirst("(?i)^https?:", "")
                .replaceFirst("^//[^/?]*/?", "/");
        String path = pathOf(local);
        String query = local.substring(path.length());
        String base = pathOf(target);
        if (path.isEmpty()) {
            return query.isEmpty() ? target : base + query;
        }
        String directory = path.startsWith("/") ? "" : base.substring(0, base.lastIndexOf('/') + 1);
        return withoutDotSegments(directory + path) + query;
    }

    static boolean hasServer(String reference) {
        return reference.matches("(?is)([a-z][a-z0-9+.-]*:)?//.*");
    }

    private static String pathOf(String target) {
        return target.split("\\?", 2)[0];
    }

    /** @param path begins with a slash */
    private static String withoutDotSegments(String path) {
        Deque<String> kept = new ArrayDeque<>();
        for (String segment : path.substring(1).split("/", -1)) {
            if (segment.equals("..")) {
                kept.pollLast();
            } else if (!segment.equals(".")) {
                kept.addLast(segment);
            }
        }
        if (path.endsWith("/.") || path.endsWith("/..")) {
            kept.addLast("");
        }
        return "/" + String.join("/", kept);
    }
}
