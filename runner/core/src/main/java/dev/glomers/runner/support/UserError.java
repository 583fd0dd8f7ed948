package dev.glomers.runner.support;

import org.jspecify.annotations.Nullable;

/** A problem that the user can fix. Glomers prints the message without a stack trace. */
public final class UserError extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean isInput;

    /** A mistake in the command line or in a file. The message says what was found, what was expected, and the fix. */
    public UserError(String message) {
        this(message, true);
    }

    private UserError(String message, boolean isInput) {
        super(message);
        this.isInput = isInput;
    }

    /** A wrong value: {@code --jobs: found 0; expected 1 or more}. */
    public static UserError badValue(String flag, @Nullable Object found, String expected) {
        return new UserError(flag + ": found " + found + "; expected " + expected);
    }

    /** Throws {@link #badValue} unless the value is good. */
    public static void require(boolean isGood, String flag, @Nullable Object found, String expected) {
        if (!isGood) {
            throw badValue(flag, found, expected);
        }
    }

    /** This machine, its Docker daemon or the network can't do what the user asked for. */
    public static UserError ofMachine(String message) {
        return new UserError(message, false);
    }

    /** Whether the command line or a file is wrong, and not the machine. */
    public boolean isInput() {
        return isInput;
    }

    public String text() {
        return String.valueOf(getMessage());
    }
}
