package dev.glomers.bench.cli;

import dev.glomers.bench.cli.common.FileNames;
import dev.glomers.bench.cli.screen.ConsoleOutput;
import dev.glomers.bench.process.TestThreads;
import dev.glomers.bench.process.tracer.TracerFailure;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/** The program {@code bench}. */
public final class Main {
    private Main() {}

    /** Runs the command line and exits with its code; an interrupt from the terminal stops the nodes first. */
    public static void main(String[] args) {
        int code = run(args, System.out);
        if (!Thread.currentThread().isInterrupted()) {
            System.exit(code);
        }
    }

    static int run(String[] args, PrintStream stdout) {
        Thread main = Thread.currentThread();
        Thread onSignal = new Thread(() -> {
            TestThreads.interrupt(main);
            try {
                main.join(10_000);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        Runtime.getRuntime().addShutdownHook(onSignal);
        FileNames.warnIfMisread(List.of(args), System.err);
        PrintStream out = new PrintStream(stdout, true, StandardCharsets.UTF_8);
        int code = runOrReport(args, out);
        out.flush();
        if (!Thread.currentThread().isInterrupted()) {
            Runtime.getRuntime().removeShutdownHook(onSignal);
        }
        return code;
    }

    private static int runOrReport(String[] args, PrintStream out) {
        try {
            return Bench.run(List.of(args), Path.of("").toAbsolutePath(), out);
        } catch (TracerFailure e) {
            new ConsoleOutput(out).println(e.getMessage());
            return Bench.CRASHED;
        } catch (RuntimeException | Error e) {
            // If nothing caught this, the JVM would exit with 1, which means that the test is invalid.
            out.println("The simulator crashed. Please report this:");
            e.printStackTrace(new ConsoleOutput(out));
            return Bench.CRASHED;
        }
    }
}
