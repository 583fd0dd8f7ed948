package dev.glomers.bench.input.secret;

import org.apache.commons.codec.digest.DigestUtils;

/**
 * Sixteen bits that show whether a value has changed. They are too few to identify a random key, but they can confirm the
 * guess of a weak value. No salt would prevent that, since each reader of a plan must be able to compute them.
 */
public final class Checksum {
    private Checksum() {}

    public static String of(String value) {
        return DigestUtils.sha256Hex(value).substring(0, 4);
    }
}
