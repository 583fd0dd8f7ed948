package dev.glomers.bench.input;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Thrown if a test can't be loaded, or can't run with its settings. The message is for the user. */
public class InvalidTestException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    /** A value that a flag does not accept. */
    public record WrongValue(String flag, String found, String why) {}

    private final transient @Nullable WrongValue wrongValue;

    public InvalidTestException(String message) {
        super(message);
        this.wrongValue = null;
    }

    private InvalidTestException(WrongValue wrong) {
        super("Failed to validate \"" + wrong.flag() + " " + wrong.found() + "\": " + wrong.why());
        this.wrongValue = wrong;
    }

    /** The parts of the message if it is about a flag's value, for command lines that word such errors differently. */
    public Optional<WrongValue> wrongValue() {
        return Optional.ofNullable(wrongValue);
    }

    /** For a value that a flag does not accept. The message begins like Maelstrom's. */
    public static InvalidTestException ofFlag(String flag, Object found, String why) {
        return new InvalidTestException(new WrongValue(flag, found.toString(), why));
    }

    /** The same, with the expected values. A fix that is a question comes first, since their list can be long. */
    public static InvalidTestException ofFlag(String flag, String found, String expected, String fix) {
        if (fix.endsWith("?")) {
            return ofFlag(flag, found, fix + " Must be " + expected);
        }
        return ofFlag(flag, found, "Must be " + expected + (fix.isEmpty() ? "" : "; " + fix));
    }
}
