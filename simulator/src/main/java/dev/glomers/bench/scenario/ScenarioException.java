package dev.glomers.bench.scenario;

import dev.glomers.checkers.edn.TextPosition;

/** Thrown if a scenario can't be read or played. The message is for the user, and names the line. */
public final class ScenarioException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    /** For a file that can't be read at all. */
    public ScenarioException(String message) {
        super(message);
    }

    public ScenarioException(TextPosition position, String message) {
        super(position + ": " + message);
    }

    ScenarioException(TextPosition position, String message, Throwable cause) {
        super(position + ": " + message, cause);
    }
}
