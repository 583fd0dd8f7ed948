package dev.glomers.runner.init.api.openapi;

import dev.glomers.runner.init.api.Body;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Chooses among the media types of a body. */
final class MediaTypes {
    /** A JSON Patch comes late, since its schema says nothing about the fields. */
    private static final List<Pattern> PREFERRED = Stream.of(
                    Body.JSON + "\\s*(;.*)?",
                    "(?!.*(json-patch|ndjson|jsonl|json-seq)).*json.*",
                    "(\\*|application)/\\*",
                    Body.FORM + ".*",
                    ".*json.*",
                    Body.MULTIPART + ".*",
                    "text/plain.*",
                    "[ -~]+")
            .map(Pattern::compile)
            .toList();

    private MediaTypes() {}

    static Optional<String> best(Collection<String> types) {
        return PREFERRED.stream()
                .flatMap(pattern -> types.stream().filter(pattern.asMatchPredicate()))
                .findFirst();
    }

    /** A type that a client can send for this type or range. */
    static String concrete(String type) {
        if (!type.contains("*")) {
            return type;
        }
        if (type.startsWith("*") || type.startsWith("application/")) {
            return Body.JSON;
        }
        return type.startsWith("text/") ? "text/plain" : "application/octet-stream";
    }
}
