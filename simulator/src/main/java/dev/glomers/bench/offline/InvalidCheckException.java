package dev.glomers.bench.offline;

import dev.glomers.bench.plan.TestOption.Mistake;
import dev.glomers.bench.support.Nearest;
import java.util.Collection;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Thrown if a history cannot be checked as the user asked. The message is for the user, and names the fix. */
public final class InvalidCheckException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    /** A value that a flag does not take. Each command line words this in its own style. */
    public record WrongValue(String flag, Mistake mistake) {}

    private final transient @Nullable WrongValue wrongValue;

    InvalidCheckException(String message) {
        super(message);
        wrongValue = null;
    }

    InvalidCheckException(String flag, Mistake mistake) {
        super(flag + ": found \"" + mistake.found() + "\"; " + (mistake.fix().isEmpty() ? "" : mistake.fix())
                + (mistake.fix().isEmpty() || mistake.expected().isEmpty() ? "" : "\n    ")
                + (mistake.expected().isEmpty() ? "" : "expected " + mistake.expected()));
        wrongValue = new WrongValue(flag, mistake);
    }

    static InvalidCheckException unknownName(String flag, String found, Collection<String> names) {
        return new InvalidCheckException(
                flag, new Mistake(found, "one of " + String.join(", ", names), Nearest.hint(found, names)));
    }

    /** Empty if the problem is not the value of a single flag. */
    public Optional<WrongValue> wrongValue() {
        return Optional.ofNullable(wrongValue);
    }
}
