package dev.glomers.runner.archive;

import dev.glomers.bench.support.Digest;
import dev.glomers.bench.support.PrivateChecksums;
import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.support.UserError;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.commons.codec.digest.HmacAlgorithms;
import org.apache.commons.codec.digest.HmacUtils;

/**
 * The secret that lets shards be compared by their published files alone. Those files leave out the {@link PrivateChecksums}, which
 * would confirm the guess of a weak password. An HMAC confirms nothing to somebody without its key, so it can take their place.
 */
public final class ShardKey {
    public static final String VARIABLE = "GLOMERS_SHARD_KEY";

    /** A short key could be guessed together with the password. */
    private static final int MIN_LENGTH = 32;

    private final String key;

    private ShardKey(String key) {
        this.key = key;
    }

    /** The key that the user has exported, if any. A workflow exports a missing secret as an empty text. */
    public static ShardKey ofShell() {
        String key = Objects.requireNonNullElse(System.getenv(VARIABLE), "");
        UserError.require(
                key.isEmpty() || key.length() >= MIN_LENGTH,
                VARIABLE,
                Plural.of(key.length(), "character"),
                "at least " + MIN_LENGTH + " random ones, such as the output of openssl rand -hex 32");
        return new ShardKey(key);
    }

    /** The HMAC of a value with a private checksum. Without a key or such a checksum, the value stays as it is. */
    public String seal(String value) {
        return key.isEmpty() || PrivateChecksums.in(value).isEmpty()
                ? value
                : Digest.marked(new HmacUtils(HmacAlgorithms.HMAC_SHA_256, key).hmacHex(value));
    }

    public SortedMap<String, String> seal(Map<String, String> values) {
        SortedMap<String, String> sealed = new TreeMap<>(values);
        sealed.replaceAll((name, value) -> seal(value));
        return sealed;
    }
}
