package dev.glomers.bench.jepsen;

import dev.glomers.bench.process.program.ProgramFile;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The nodes' program: where it ran, maybe in a container, and its file on this machine, if it is known. If these
 * differ, this machine may have other interpreters.
 */
record NodeProgram(String path, Optional<Path> file, boolean isElsewhere) {
    /** {@code error=2, No such file or directory}, or, in newer JVMs, {@code error: 2 (No such file or directory)}. */
    private static final Pattern ERROR = Pattern.compile("error[=:] ?(\\d{1,9})[, (]+([^)]*)\\)?");

    private static final String LOADER =
            "the file exists, but its loader does not: it was built for another system, or for another C library";

    /** @param executable the program on this machine, if it is known */
    static NodeProgram of(String path, Optional<Path> executable) {
        String name = path.substring(path.lastIndexOf('/') + 1);
        Optional<Path> named =
                executable.filter(here -> String.valueOf(here.getFileName()).equals(name));
        return new NodeProgram(
                path,
                named.or(() -> path(path)),
                named.filter(here -> !here.toString().equals(path)).isPresent());
    }

    /** Why it did not start. The system's error is the same without an interpreter, so this reads the program. */
    static String launchFailure(String path, String why, Optional<Path> executable) {
        NodeProgram node = of(path, executable);
        Matcher error = ERROR.matcher(why);
        if (!error.find()) {
            return path + ": " + why;
        }
        return path + ": "
                + switch (error.group(1)) {
                    case "2" -> node.notFound();
                    case "13" -> node.notAllowed();
                    case "8" -> node.suspicion().orElse("this machine can't execute it");
                    default -> error.group(2);
                };
    }

    private static Optional<Path> path(String path) {
        try {
            return Optional.of(Path.of(path));
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }

    private String notFound() {
        Optional<ProgramFile> program = file.map(ProgramFile::new);
        boolean isThere = file.filter(Files::isRegularFile).isPresent();
        if (!isElsewhere || !isThere) {
            return program.flatMap(ProgramFile::problem).orElse(isThere ? LOADER : "there is no such file");
        }
        String interpreter = program.flatMap(ProgramFile::interpreter).orElse("");
        if (interpreter.isEmpty()) {
            return LOADER;
        }
        return interpreter.endsWith("\r")
                ? suspicion().orElse("it has Windows line breaks")
                : "its first line asks for the interpreter " + interpreter
                        + ", which does not exist where it ran; install it there, or name another"
                        + " (./glomers image build --languages installs Python, Ruby, Node.js and Elixir)";
    }

    private String notAllowed() {
        return isElsewhere
                ? "it may not be executed where it ran; let all users read and execute it, and enter its directories"
                : file.map(ProgramFile::new)
                        .flatMap(ProgramFile::problem)
                        .orElse("it may not be executed; chmod +x fixes that");
    }

    /** Why the program may have ended early: a missing interpreter, or another architecture. */
    Optional<String> suspicion() {
        return file.filter(Files::isRegularFile).map(ProgramFile::new).flatMap(ProgramFile::suspicion);
    }
}
