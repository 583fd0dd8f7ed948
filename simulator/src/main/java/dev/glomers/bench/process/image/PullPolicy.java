package dev.glomers.bench.process.image;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** When the Docker engine is asked to pull an image. */
public enum PullPolicy {
    MISSING,
    ALWAYS,
    NEVER;

    public static final String EXPECTED = "missing, always or never";

    /** This environment variable has precedence over the policies of all services. */
    static final String VARIABLE = "GLOMERS_PULL";

    public static Optional<PullPolicy> parse(String text) {
        return Arrays.stream(values())
                .filter(policy -> policy.name().toLowerCase(Locale.ROOT).equals(text))
                .findFirst();
    }

    /** A value such as {@code off} is an error, because its author would not expect a download. */
    static Optional<PullPolicy> ofEnvironment() throws ImageException {
        String text = System.getenv().getOrDefault(VARIABLE, "");
        Optional<PullPolicy> policy = parse(text);
        if (policy.isEmpty() && !text.isEmpty()) {
            throw new ImageException(VARIABLE + "=" + text + " in the environment", "set it to " + EXPECTED);
        }
        return policy;
    }
}
