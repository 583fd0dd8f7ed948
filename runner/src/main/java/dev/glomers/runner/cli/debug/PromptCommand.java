package dev.glomers.runner.cli.debug;

import dev.glomers.bench.debug.DebugException;
import dev.glomers.bench.support.ShellWords;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The commands at the prompt of {@code glomers debug}. */
public enum PromptCommand {
    STATUS("", 0, 0, Effect.LOOKS, "Show the time, and the processes of each node."),
    GOTO("MOMENT", 1, Integer.MAX_VALUE, Effect.MOVES, "Go to a later or an earlier moment."),
    REPLAY("", 0, 0, Effect.MOVES, "Return to the moment of the last goto or --at, and undo all changes."),
    STACKS("[NODE[:PROCESS]]", 0, 1, Effect.LOOKS, "Show the stacks of all threads, in the language of the program."),
    GDB("NODE[:PROCESS] [ARGUMENT...]", 1, Integer.MAX_VALUE, Effect.MOVES, "Attach gdb."),
    DLV("NODE[:PROCESS] [ARGUMENT...]", 1, Integer.MAX_VALUE, Effect.MOVES, "Attach Delve, the debugger for Go."),
    LISTEN("NODE[:PROCESS] [PORT]", 1, 2, Effect.MOVES, "Wait on 127.0.0.1 for the gdb of an editor."),
    CORE("NODE[:PROCESS] FILE", 2, 2, Effect.LOOKS, "Write a core file."),
    COPY("NODE[:PATH] DESTINATION", 2, 2, Effect.LOOKS, "Copy the node's storage, or this path of the node."),
    RUN("NODE COMMAND...", 2, Integer.MAX_VALUE, Effect.MOVES, "Run a command in the node, which changes the run."),
    SHELL(
            "NODE [COMMAND...]",
            1,
            Integer.MAX_VALUE,
            Effect.MOVES,
            "Talk to sh or another program in the node, which changes the run."),
    HELP("[COMMAND]", 0, 1, Effect.LOOKS, "List the commands, or explain one of them."),
    QUIT("", 0, 0, Effect.MOVES, "Run the test to its end, compare its history, and exit.");

    private enum Effect {
        LOOKS,
        MOVES
    }

    private final String arguments;
    private final int minArguments;
    private final int maxArguments;
    private final Effect effect;
    private final String description;

    PromptCommand(String arguments, int minArguments, int maxArguments, Effect effect, String description) {
        this.arguments = arguments;
        this.minArguments = minArguments;
        this.maxArguments = maxArguments;
        this.effect = effect;
        this.description = description;
    }

    /** A line that the user has written. */
    public record Call(PromptCommand command, List<String> arguments) {}

    /** Splits a line as a shell would. Empty for a blank line or a comment. */
    public static Optional<Call> parse(String line) {
        if (line.isBlank() || line.strip().startsWith("#")) {
            return Optional.empty();
        }
        List<String> words = ShellWords.split(line)
                .orElseThrow(() -> new DebugException("Found a quote that does not end, in: " + line));
        PromptCommand command = named(words.isEmpty() ? line.strip() : words.get(0));
        List<String> given = words.subList(1, words.size());
        if (given.size() < command.minArguments || given.size() > command.maxArguments) {
            throw new DebugException("Found \"" + line.strip() + "\"; expected: " + command.usage());
        }
        return Optional.of(new Call(command, given));
    }

    static PromptCommand named(String word) {
        List<String> names = Stream.of(values()).map(PromptCommand::word).toList();
        if (!names.contains(word)) {
            throw new DebugException(
                    "Found the command \"" + word + "\"; expected one of " + String.join(", ", names) + ".");
        }
        return values()[names.indexOf(word)];
    }

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    public String usage() {
        return (word() + " " + arguments).strip();
    }

    public String description() {
        return description;
    }

    /** Whether it leaves the system where it is, so that it also works while a debugger is attached. */
    boolean onlyLooks() {
        return effect == Effect.LOOKS;
    }
}
