package dev.glomers.runner.cli.debug;

import dev.glomers.bench.debug.DebugException;
import dev.glomers.bench.debug.Guest;
import dev.glomers.bench.debug.Investigation;
import dev.glomers.bench.debug.gdb.Debuggers;
import dev.glomers.runner.cli.common.Terminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Optional;

/** Reads the commands of {@code glomers debug}, and carries them out. */
public final class DebugPrompt {
    private final Investigation investigation;
    private final Terminal terminal;
    private final StandardInput input = new StandardInput();

    public DebugPrompt(Investigation investigation, Terminal terminal) {
        this.investigation = investigation;
        this.terminal = terminal;
    }

    /** Goes to a moment, and says where the system stands. */
    public void goTo(String text) throws InterruptedException {
        printStop(investigation.goTo(text));
    }

    private void printStop(String description) {
        terminal.text(
                "Stopped at " + investigation.now() + (description.isEmpty() ? "" : ", " + description) + ".",
                Terminal.Style.BOLD);
        if (!investigation.isChanged()) {
            investigation
                    .differenceSoFar()
                    .ifPresent(difference -> terminal.println(terminal.warning(
                            "This replay differs from the first one from op " + difference.index() + " on.")));
        }
    }

    /** Executes the lines of stdin until {@code quit} or their end. Unless a user types them, the first error ends it. */
    public void readCommands() throws IOException, InterruptedException {
        if (terminal.isInteractive()) {
            terminal.text("Type help for the commands.", Terminal.Style.FAINT);
        }
        for (Optional<String> line = ask(); line.isPresent(); line = ask()) {
            try {
                Optional<PromptCommand.Call> call = PromptCommand.parse(line.get());
                if (call.isPresent() && !execute(call.get())) {
                    return;
                }
            } catch (DebugException e) {
                if (!terminal.isInteractive()) {
                    throw e;
                }
                String.valueOf(e.getMessage()).lines().forEach(text -> terminal.text(text, Terminal.Style.BAD));
            }
        }
        if (terminal.isInteractive()) {
            terminal.println();
        }
    }

    private Optional<String> ask() throws IOException {
        return ask("(" + investigation.now() + (investigation.isChanged() ? ", changed" : "") + ") ");
    }

    private Optional<String> ask(String prompt) throws IOException {
        if (terminal.isInteractive()) {
            terminal.out().print(prompt);
            terminal.out().flush();
        }
        return input.nextLine();
    }

    /** Returns false for {@code quit}. */
    public boolean execute(PromptCommand.Call call) throws IOException, InterruptedException {
        List<String> arguments = call.arguments();
        List<String> rest = arguments.stream().skip(1).toList();
        if (call.command().onlyLooks()) {
            new Inspections(investigation, terminal).execute(call);
            return true;
        }
        switch (call.command()) {
            case GOTO -> goTo(String.join(" ", arguments));
            case REPLAY -> {
                investigation.returnToMoment();
                printStop("");
            }
            case GDB, DLV, LISTEN -> debug(call.command(), Inspections.InNode.parse(arguments.get(0)), rest);
            case RUN -> runGuest(arguments.get(0), rest, Optional.empty());
            // The shell has no job control, since its terminal is not the user's.
            case SHELL ->
                runGuest(
                        arguments.get(0),
                        // shell: the command "shell" is the user's own interactive shell in the node.
                        rest.isEmpty() ? List.of("sh", "-i", "+m") : rest,
                        Optional.of(hasPrompt -> ask(hasPrompt ? "" : arguments.get(0) + "> ")));
            default -> {
                return false;
            }
        }
        return true;
    }

    private void debug(PromptCommand command, Inspections.InNode where, List<String> arguments)
            throws IOException, InterruptedException {
        Debuggers debuggers = new Debuggers(investigation, where.node(), where.part(), this::monitor);
        if (command == PromptCommand.LISTEN) {
            debuggers.listen(
                    port(arguments),
                    address -> terminal.text("Waiting for a debugger. In gdb: target remote " + address));
        } else {
            IgnoredInterrupts ignored = new IgnoredInterrupts();
            try (ignored) {
                if (command == PromptCommand.GDB) {
                    debuggers.runGdb(arguments);
                } else {
                    debuggers.runDelve(arguments);
                }
            }
        }
        printStop("");
    }

    private static int port(List<String> arguments) {
        String text = arguments.isEmpty() ? "0" : arguments.get(0);
        if (!text.matches("\\d{1,5}") || Integer.parseInt(text) > 65535) {
            throw new DebugException("Found the port \"" + text + "\"; expected a number up to 65535.");
        }
        return Integer.parseInt(text);
    }

    private String monitor(String line) {
        StringWriter output = new StringWriter();
        Terminal toDebugger = Terminal.plain(new PrintWriter(output));
        try {
            PromptCommand.parse(line).ifPresent(new Inspections(investigation, toDebugger)::execute);
        } catch (DebugException e) {
            String.valueOf(e.getMessage()).lines().forEach(toDebugger::text);
        }
        return output.toString();
    }

    private void runGuest(String node, List<String> words, Optional<Guest.Input> typed)
            throws IOException, InterruptedException {
        boolean wasChanged = investigation.isChanged();
        Guest guest = investigation.guest(node, System.out);
        if (!wasChanged) {
            terminal.text(
                    "A command is a process of " + node + ", so it changes the run. replay and goto undo that.",
                    Terminal.Style.DOUBTFUL);
        }
        try {
            int exitCode = guest.run(words, typed);
            if (exitCode != 0) {
                terminal.text("The command has exited with the code " + exitCode + ".");
            }
        } catch (DebugException e) {
            // The command may still run, or its node may be gone.
            investigation.returnToMoment();
            throw new DebugException(e.getMessage() + " The test was replayed to " + investigation.now() + ".");
        }
    }
}
