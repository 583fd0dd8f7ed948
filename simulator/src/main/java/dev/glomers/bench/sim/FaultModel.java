package dev.glomers.bench.sim;

import java.util.Optional;

/**
 * The version of the simulator's rules under which a test was saved. It is only a note of origin: every test runs under
 * today's rules. Raise {@link #LATEST} with a change that can make stored failures pass.
 */
public record FaultModel(int version) {
    /** Today's rules. */
    public static final FaultModel LATEST = new FaultModel(7);

    private static final int FIRST_WITH_STRICT_DEFAULT = 7;

    /** The value of the option {@code fault-model}. */
    public String label() {
        return Integer.toString(version);
    }

    public boolean isEarlier() {
        return version < LATEST.version;
    }

    /** Whether the strict checks were off by default, so that a test without them had not asked for Maelstrom's verdict. */
    public boolean precedesStrictDefault() {
        return version < FIRST_WITH_STRICT_DEFAULT;
    }

    /** Empty unless the label is a version up to the latest. */
    public static Optional<FaultModel> of(String label) {
        if (!label.matches("[1-9][0-9]{0,8}")) {
            return Optional.empty();
        }
        return Optional.of(new FaultModel(Integer.parseInt(label))).filter(model -> model.version <= LATEST.version);
    }
}
