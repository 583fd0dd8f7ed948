package dev.glomers.runner.engine.image;

import dev.glomers.runner.support.UserError;
import java.util.Optional;

/** The cause of a build that failed only because this machine has no Docker daemon, or could not download something. */
public final class Unobtainable extends Exception {
    private static final long serialVersionUID = 1L;

    private Unobtainable(String reason) {
        super(reason);
    }

    /**
     * An error with this cause.
     *
     * @param reason a clause that can follow "because"
     * @param message the whole message, with the fixes
     */
    public static UserError error(String reason, String message) {
        UserError error = UserError.ofMachine(message);
        error.initCause(new Unobtainable(reason));
        return error;
    }

    /** Empty if the error has another cause. */
    public static Optional<String> reasonOf(UserError error) {
        return error.getCause() instanceof Unobtainable cause
                ? Optional.ofNullable(cause.getMessage())
                : Optional.empty();
    }
}
