package dev.glomers.runner.init.api;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An operation in the style of a remote procedure call, such as {@code /CreateBucket} or {@code /get_bucket_info?id=7}. Its
 * path says what it does, and its method says little.
 *
 * @param noun in the singular
 */
public record Procedure(String verb, String noun) {
    private static final String CREATING = "create|add|new";
    private static final Pattern NAME = Pattern.compile(
            "(" + CREATING + "|get|describe|list|update|edit|set|delete|remove)-(.+?)(-info|-details?)?");

    /** Empty for the path of a resource. */
    static Optional<Procedure> of(String path) {
        Matcher name = NAME.matcher(Words.of(path.replaceFirst(".*/(?=.)", "")));
        return name.matches() && !path.contains("{")
                ? Optional.of(new Procedure(name.group(1), Words.singular(name.group(2))))
                : Optional.empty();
    }

    public boolean creates() {
        return verb.matches(CREATING);
    }

    /** Whether it is about an existing item, which a field such as {@code id} then names. */
    public boolean addressesItem() {
        return !creates() && !verb.equals("list");
    }
}
