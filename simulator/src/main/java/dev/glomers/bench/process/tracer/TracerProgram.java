package dev.glomers.bench.process.tracer;

import dev.glomers.bench.process.program.Launchers;
import dev.glomers.bench.support.NodeHost;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Our program {@code virtual-time}, which runs others in virtual time. The file may not exist. */
public record TracerProgram(Path file) {
    /** A clone builds its tracer when a test first needs it, since the example nodes do not. */
    private static final class Built {
        static final TracerProgram OURS = new TracerProgram(Launchers.tracer());

        static {
            if (!Files.exists(OURS.file) && !NodeHost.here().needsContainer()) {
                Launchers.home()
                        .map(home -> home.resolve("bench/bin/make-tracer"))
                        .ifPresent(Built::run);
            }
        }

        private static void run(Path script) {
            try {
                new ProcessBuilder(script.toString())
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start()
                        .waitFor();
            } catch (IOException e) {
                // A package has no such script, and problem() reports the missing tracer.
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Whether our program works here. It is only tried when somebody asks. */
    private static final class Tried {
        static final Optional<String> PROBLEM = ours().problem();
    }

    public static TracerProgram ours() {
        return Built.OURS;
    }

    /** Like {@link #problem} for {@link #ours}, but tries it only once. */
    public static Optional<String> ourProblem() {
        return Tried.PROBLEM;
    }

    /** Why a program can't run in virtual time on this machine; empty if it can. */
    public Optional<String> problem() {
        if (NodeHost.here().needsContainer()) {
            return Optional.of("virtual time " + LinuxContainer.whyNot(LinuxContainer.IMAGE));
        }
        if (!Files.isExecutable(file)) {
            return Optional.of("the tracer " + file + " is missing; build it with make -C tracer, which needs make and"
                    + " a C compiler, on Linux on x86-64 or arm64");
        }
        return problemWith(List.of());
    }

    /** What the tracer says if it cannot run a program with these flags; empty if it can. */
    Optional<String> problemWith(List<String> flags) {
        List<String> command = new ArrayList<>(List.of(file.toString()));
        command.addAll(flags);
        command.add("true");
        try {
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            process.getOutputStream().close();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            return process.waitFor() == 0 ? Optional.empty() : Optional.of(output);
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of("interrupted");
        }
    }
}
