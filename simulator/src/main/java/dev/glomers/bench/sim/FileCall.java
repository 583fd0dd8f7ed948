package dev.glomers.bench.sim;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The kinds of system calls that change or sync a file. A kill can strike between any two of them. */
public enum FileCall {
    WRITE("a write to"),
    /** This is also an {@code open} of an existing file with {@code O_TRUNC}. */
    TRUNCATE("the truncation of"),
    ALLOCATE("the allocation of space for"),
    CREATE("the creation of"),
    LINK("the creation of the link"),
    RENAME("the rename to"),
    DELETE("the deletion of"),
    SYNC("a sync of");

    private final String subject;

    FileCall(String subject) {
        this.subject = subject;
    }

    /** The word for this call in the tracer's protocol and in a history. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    public static Optional<FileCall> of(String label) {
        return Arrays.stream(values())
                .filter(call -> call.label().equals(label))
                .findFirst();
    }

    /** The words before the name of the file. */
    String subject() {
        return subject;
    }
}
