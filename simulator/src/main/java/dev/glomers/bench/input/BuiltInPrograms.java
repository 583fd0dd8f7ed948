package dev.glomers.bench.input;

import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.support.Nearest;
import dev.glomers.program.Program;
import dev.glomers.program.ProgramArgumentException;
import dev.glomers.protocol.Programs;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the node programs that come with Glomers. They run in this JVM. */
public final class BuiltInPrograms {
    private BuiltInPrograms() {}

    /** @throws InvalidTestException if there is no such program, or if it does not accept these arguments */
    public static Launch launch(String name, List<String> arguments) {
        if (!Programs.names().contains(name)) {
            throw InvalidTestException.ofFlag(
                    "--program", name, "one of " + names(), Nearest.hint(name, Programs.names()));
        }
        List<String> command =
                Stream.concat(Stream.of(name), arguments.stream()).toList();
        try {
            return new Launch.InThisJvm(command, Programs.parse(command));
        } catch (ProgramArgumentException e) {
            throw InvalidTestException.ofFlag("--program", String.join(" ", command), String.valueOf(e.getMessage()));
        }
    }

    /** The names of the arguments that this program does not read. Wrong arguments are for {@link #launch} to refuse. */
    public static List<String> unread(String name, List<String> arguments) {
        try {
            Optional<Program> program = Programs.find(name);
            return program.isPresent() ? program.get().unread(arguments) : List.of();
        } catch (ProgramArgumentException e) {
            return List.of();
        }
    }

    /** Why an {@link #unread} argument has no effect, as a clause. */
    public static String whyUnread(String name) {
        return "it needs another strategy of the example node " + name;
    }

    /** The names of the programs, separated by commas. */
    static String names() {
        return String.join(", ", Programs.names());
    }
}
