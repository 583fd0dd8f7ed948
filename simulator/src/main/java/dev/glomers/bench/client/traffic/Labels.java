package dev.glomers.bench.client.traffic;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Summarizes a TCP payload in one line for pictures and scenarios, such as {@code PUT /items/7}. */
public final class Labels {
    private static final Pattern REQUEST_LINE = Pattern.compile("([A-Z]{3,10} \\S+) HTTP/1[.]\\d\r\n");
    private static final Pattern STATUS_LINE = Pattern.compile("HTTP/1[.]\\d (\\d{3}[^\r\n]*)\r\n");

    private static final Pattern REQUEST = Pattern.compile("[*](\\d+)\r\n([$]\\d+\r\n.*)", Pattern.DOTALL);
    private static final Pattern WORD = Pattern.compile("[$]\\d+\r\n([^\r\n]*)(\r\n)?");
    private static final Pattern NIL = Pattern.compile("([$*]-1|_)\r\n");
    private static final Pattern RESPONSE = Pattern.compile("(?:[:+-]|[$]\\d+\r\n)([^\r\n]*)\r\n");

    private Labels() {}

    /**
     * An empty string if the payload is in no protocol that is known here.
     *
     * @param payload the first bytes, with one character for each
     */
    public static String of(String payload) {
        return ofHttp(payload).or(() -> ofRedis(payload)).orElseGet(() -> SqlLabels.of(payload));
    }

    static Optional<String> ofHttp(String payload) {
        Matcher line = (payload.startsWith("HTTP/") ? STATUS_LINE : REQUEST_LINE).matcher(payload);
        return line.lookingAt() ? Optional.of(line.group(1)) : Optional.empty();
    }

    /** The words of the first command, such as {@code SET x 5}, or a reply of one line. */
    private static Optional<String> ofRedis(String payload) {
        if (NIL.matcher(payload).matches()) {
            return Optional.of("nil");
        }
        Matcher response = RESPONSE.matcher(payload);
        if (response.matches()) {
            return Optional.of(response.group(1));
        }
        Matcher request = REQUEST.matcher(payload);
        if (!request.matches()) {
            return Optional.empty();
        }
        return Optional.of(WORD.matcher(request.group(2))
                .results()
                .limit(Long.parseLong(request.group(1)))
                .map(word -> word.group(1))
                .collect(Collectors.joining(" ")));
    }
}
