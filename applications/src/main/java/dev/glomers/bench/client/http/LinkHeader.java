package dev.glomers.bench.client.http;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Parses the value of the header {@code Link} of RFC 8288. Text that is no link is skipped. */
final class LinkHeader {
    /** @param parameters by their names in lower case. Of several with one name, only the first counts */
    record Link(String reference, Map<String, String> parameters) {
        /** Whether the link has this relation to a request's target. With an anchor, it may be about something else. */
        boolean relates(String relation, String target) {
            String anchor = parameters.getOrDefault("anchor", "");
            return !anchor.contains("#")
                    && UriReference.resolve(target, anchor).equals(target)
                    && Stream.of(parameters.getOrDefault("rel", "").split("\\s+", -1))
                            .anyMatch(relation::equalsIgnoreCase);
        }
    }

    private final String text;
    private int position;

    private LinkHeader(String text) {
        this.text = text;
    }

    static List<Link> parse(String value) {
        return new LinkHeader(value).links();
    }

    private List<Link> links() {
        List<Link> links = new ArrayList<>();
        for (readUntil("<"); take('<'); readUntil("<")) {
            String reference = readUntil(">");
            if (take('>')) {
                links.add(new Link(reference, parameters()));
            }
        }
        return links;
    }

    private Map<String, String> parameters() {
        Map<String, String> parameters = new TreeMap<>();
        while (take(';')) {
            String name = readUntil("=;,<").toLowerCase(Locale.ROOT);
            parameters.putIfAbsent(name, take('=') ? value() : "");
        }
        return parameters;
    }

    /** A token, or a quoted string, in which a backslash escapes the next character. */
    private String value() {
        if (!take('"')) {
            return readUntil(";,<");
        }
        StringBuilder value = new StringBuilder();
        while (position < text.length()) {
            char next = text.charAt(position++);
            if (next == '"') {
                break;
            }
            value.append(next == '\\' && position < text.length() ? text.charAt(position++) : next);
        }
        return value.toString();
    }

    /** Skips white space, and then this character if it comes next. */
    private boolean take(char wanted) {
        while (position < text.length() && Character.isWhitespace(text.charAt(position))) {
            position++;
        }
        boolean isNext = position < text.length() && text.charAt(position) == wanted;
        if (isNext) {
            position++;
        }
        return isNext;
    }

    private String readUntil(String delimiters) {
        int start = position;
        while (position < text.length() && delimiters.indexOf(text.charAt(position)) < 0) {
            position++;
        }
        return text.substring(start, position).strip();
    }
}
