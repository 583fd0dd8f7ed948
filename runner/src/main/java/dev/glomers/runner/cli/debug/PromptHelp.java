package dev.glomers.runner.cli.debug;

import dev.glomers.bench.debug.Moments;
import dev.glomers.runner.cli.common.Terminal;
import java.util.List;
import java.util.Locale;

/** What the command {@code help} prints at the debugger's prompt. In these texts, each line is a paragraph. */
public final class PromptHelp {
    private static final String PROCESS = """
            If a node has several processes, choose one with PROCESS: an id from `status`, the name of a program, or \
            a part of a command line.
            """;

    private static final String MOMENTS = """
            `failure` is just before the operation that went wrong, or just before a crashed node exits. For a hang, \
            it is just before the first unanswered request times out.
            `2.5s` or `2500ms` is after everything that is due by this time. Time 0 is when all nodes are ready, so \
            servers start at negative times, such as `-1s`.
            `now+100ms` and `now-1s` count from the current time.
            `op:12` is just before the entry with this index in the history. `glomers logs` shows the indexes.
            `log:TEXT` is just after a node has first logged a line with this text. `log@n1:TEXT` looks only at n1.
            `end` is after the last operation, while the nodes still run.
            To go back, Glomers replays the test from its start. At each moment, all threads are waiting. To stop a \
            thread in the middle of its work, set a breakpoint in gdb or Delve.
            """;

    private static final String STACKS = """
            Glomers reads the stacks from the memory of your unmodified program. This has only been tried on x86-64.
            Go 1.18 or later shows all goroutines and what they wait for, even if the program is stripped.
            Java shows its threads and the holders of monitors. It needs HotSpot, the JVM of OpenJDK.
            CPython 3.8 to 3.14 shows all threads, and needs the .py files.
            Node.js shows its JavaScript frames, or what an idle event loop waits for. Versions 18 to 24 were tried.
            These four do not show the C code that they call. In optimized Java or JavaScript, the innermost line may \
            be slightly off.
            C, C++, Rust and all other runtimes show native functions, and the holders of glibc's mutexes. Source \
            lines need debug information, and addr2line from the package binutils.
            A suspended task is on no stack. So you do not see waiting coroutines of asyncio, promises, async tasks \
            of Rust, or unmounted virtual threads of Java.
            Only root can read a process that has made itself undumpable.
            """;

    private static final String ATTACHED = """
            Breakpoints, conditions, watchpoints and steps work as usual. `continue` lets the whole system run, with \
            its other nodes, clients and faults, at most until the test ends. So does a step over a call that waits.
            You cannot change memory or registers, call functions, send signals, or choose which thread runs.
            Hardware watchpoints cover two aligned words of up to 8 bytes, and do not see what a system call writes.
            The debugger loses its process at an execve, or when a fault kills the node. Go to a later moment, and \
            attach again.
            """;

    private static final String GDB = """
            The arguments go to gdb, as in `gdb n0 -batch -ex 'break save' -ex continue -ex backtrace`.
            Inside gdb, `monitor` runs `status`, `stacks`, `core` and `copy`, as in `monitor core n0 n0.core`.
            gdb cannot read thread-local variables, such as errno. A JVM handles SIGSEGV itself, so tell gdb \
            `handle SIGSEGV nostop noprint`.
            """;

    private static final String EDITORS = """
            For C, C++, Rust or Go, type `listen n0 1234`, and attach your editor to the gdb server at 127.0.0.1:1234.
            For Delve, type `dlv n0 --headless --listen=127.0.0.1:2345`, and attach your editor to that address.
            Both ports refuse the other users of your machine.
            JDWP, debugpy and the inspector of Node.js cannot attach, because their threads and sockets would change \
            the simulation. Use `stacks`, or add log lines and replay. For a Java protocol, debug its JUnit test.
            """;

    private static final String GUEST = """
            For example, type `run cache redis-cli role` or `shell db psql`. The new process has the files, user and \
            network of the node, so a partition cuts it off too. Full-screen programs do not work.
            The whole system runs while the process works or waits for a response, and stands still while the process \
            waits for your next line. `replay` and `goto` undo the changes.
            """;

    private static final String COPY = """
            The copy has the files as the node reads them, including unsynced data. You can also copy from a node \
            that is down.
            """;

    private static final String QUIT = """
            Only `run` and `shell` change a test. If you have used neither, `quit` checks that the history is the \
            same as without the debugger.
            """;

    private PromptHelp() {}

    /** The paragraphs that follow the description of a command. Empty if the description says everything. */
    public static List<String> details(PromptCommand command) {
        String text = switch (command) {
            case STATUS, REPLAY, HELP -> "";
            case GOTO -> MOMENTS;
            case STACKS -> STACKS + PROCESS;
            case GDB -> GDB + ATTACHED + PROCESS;
            case DLV -> ATTACHED + PROCESS;
            case LISTEN -> EDITORS + PROCESS;
            case CORE -> PROCESS;
            case COPY -> COPY;
            case RUN, SHELL -> GUEST;
            case QUIT -> QUIT;
        };
        return text.lines().toList();
    }

    /** @param arguments none for the list of commands, or the name of one */
    static void print(List<String> arguments, Terminal terminal) {
        if (arguments.isEmpty()) {
            printList(terminal);
            return;
        }
        PromptCommand command = PromptCommand.named(arguments.get(0));
        terminal.title(command.usage());
        terminal.text(command.description());
        for (String paragraph : details(command)) {
            terminal.println();
            terminal.text(paragraph);
        }
    }

    private static void printList(Terminal terminal) {
        for (PromptCommand command : PromptCommand.values()) {
            terminal.println(String.format(Locale.ROOT, "%-33s %s", command.usage(), command.description()));
        }
        terminal.text("A moment is " + Moments.FORMS + ".");
        terminal.text("Quote words as in a shell. There are no variables, pipes or wildcards.");
    }
}
