package dev.glomers.runner.cli.debug;

import dev.glomers.bench.debug.DebugException;
import dev.glomers.bench.debug.Investigation;
import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.cli.common.Terminal;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Carries out the commands that only look at the stopped system, and prints their results. */
record Inspections(Investigation investigation, Terminal terminal) {

    /** An argument such as {@code n0} or {@code n0:redis-server}. The part is empty if there is no colon. */
    record InNode(String node, String part) {
        static InNode parse(String argument) {
            String[] parts = argument.split(":", 2);
            return new InNode(parts[0], parts.length > 1 ? parts[1] : "");
        }
    }

    void execute(PromptCommand.Call call) {
        List<String> arguments = call.arguments();
        try {
            switch (call.command()) {
                case STATUS -> printStatus();
                case STACKS -> printStacks(arguments.stream().map(InNode::parse).findFirst());
                case CORE -> writeCore(InNode.parse(arguments.get(0)), Path.of(arguments.get(1)));
                case COPY -> copy(InNode.parse(arguments.get(0)), Path.of(arguments.get(1)));
                case HELP -> PromptHelp.print(arguments, terminal);
                default ->
                    throw new DebugException(call.command().word() + " is not possible while a debugger is attached.");
            }
        } catch (IOException | InvalidPathException e) {
            throw new DebugException(call.command().word() + " has failed: " + e);
        }
    }

    private void printStatus() throws IOException {
        terminal.text("The time is " + investigation.now() + "."
                + (investigation.isChanged() ? " A command has changed this run." : ""));
        for (Investigation.NodeStatus node : investigation.status()) {
            terminal.text(node.sentence());
            node.processes().forEach(process -> terminal.println(Terminal.printable("    " + process)));
        }
    }

    private void printStacks(Optional<InNode> where) throws IOException {
        if (where.isPresent()) {
            printStacks(
                    where.get().node(),
                    investigation.stacks(where.get().node(), where.get().part()));
            return;
        }
        for (String id : investigation.nodes()) {
            Optional<String> stacks = investigation.stacks(id);
            if (stacks.isPresent()) {
                printStacks(id, stacks.get());
            } else {
                terminal.text(id + " has no process at " + investigation.now() + ".");
            }
        }
    }

    private void printStacks(String id, String stacks) {
        terminal.title(id + " at " + investigation.now() + ":");
        terminal.println(stacks.stripTrailing());
    }

    private void writeCore(InNode where, Path file) throws IOException {
        String executable = investigation.writeCore(where.node(), where.part(), file);
        terminal.text("Wrote " + file + ", a core file of " + executable + " at " + investigation.now() + ".");
    }

    private void copy(InNode where, Path destination) throws IOException {
        int files = investigation.copy(
                where.node(), Optional.of(where.part()).filter(path -> !path.isEmpty()), destination);
        terminal.text("Copied " + Plural.of(files, "file") + " of " + where.node() + " at " + investigation.now()
                + " to " + destination + ".");
    }
}
