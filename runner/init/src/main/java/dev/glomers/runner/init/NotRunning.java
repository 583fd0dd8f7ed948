package dev.glomers.runner.init;

/** The system could not be started, did not respond, or crashed. */
public final class NotRunning extends Exception {
    private static final long serialVersionUID = 1;

    public NotRunning(String why) {
        super(why);
    }
}
