package dev.glomers.runner.archive;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.regex.Pattern;
import org.apache.commons.codec.digest.DigestUtils;

/** Names that can be directories on every file system, stay inside the archive and need no quotes in a shell. */
public final class DirectoryName {
    private static final int MAX_LENGTH = 200;
    private static final Pattern ALLOWED = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9._=,+@~%-]*");
    /** The maximum length before the hash. */
    private static final int MAX_SAFE = 120;

    private static final int HASH_DIGITS = 8;

    private DirectoryName() {}

    /** Checks a name, and returns it. The message says what it names: {@code cell id}. */
    static String check(String what, String name) {
        if (name.length() > MAX_LENGTH) {
            throw new IllegalArgumentException("%s of %s characters, at most %s fit in a directory name: %s..."
                    .formatted(what, name.length(), MAX_LENGTH, name.substring(0, 60)));
        }
        if (!isAllowed(name)) {
            throw new IllegalArgumentException(
                    ("%s \"%s\" can't be a directory in the archive: use letters, digits and ._=,+@~%%-"
                                    + " after a letter, a digit or _")
                            .formatted(what, name));
        }
        return name;
    }

    static boolean isAllowed(String name) {
        return name.length() <= MAX_LENGTH && ALLOWED.matcher(name).matches();
    }

    /** Replaces characters that a file system may not allow, and adds a short hash if the text changed. */
    public static String of(String text) {
        String safe = safe(text);
        boolean startsOddly = safe.startsWith(".") || safe.startsWith("-");
        if (safe.equals(text) && safe.length() <= MAX_SAFE && !startsOddly) {
            return safe;
        }
        String start = safe.substring(0, Math.min(safe.length(), MAX_SAFE));
        return (startsOddly ? "_" + start : start) + "-" + hash(text);
    }

    private static String safe(String text) {
        return text.replaceAll("[^A-Za-z0-9._,=+-]", "_");
    }

    /** As a part of an address. */
    public static String encoded(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** Eight digits that tell texts apart. */
    public static String hash(String text) {
        return DigestUtils.sha256Hex(text.getBytes(StandardCharsets.UTF_8)).substring(0, HASH_DIGITS);
    }

    /** The id with names as the user wrote them: {@code node=Zoë} for {@code node=Zo_-12ab34cd}, if it can be found. */
    static String readable(String id, String name, SortedMap<String, String> parameters) {
        int end = id.length() - HASH_DIGITS - 1;
        if (end <= 0 || id.charAt(end) != '-') {
            return id;
        }
        String start = id.substring(0, end);
        List<String> parts = new ArrayList<>();
        if (!name.isEmpty()) {
            parts.add(name);
        }
        for (Map.Entry<String, String> parameter : parameters.entrySet()) {
            parts.add(parameter.getKey() + "=" + parameter.getValue());
            String text = String.join(",", parts);
            if (of(text).equals(id)) {
                return text;
            }
            String soFar = safe(text);
            if (!start.startsWith(soFar) && !(end == MAX_SAFE && soFar.startsWith(start))) {
                parts.remove(parts.size() - 1);
            }
        }
        return id;
    }
}
