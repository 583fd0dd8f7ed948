package dev.glomers.bench.process.program;

import dev.glomers.bench.support.ShellWords;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Explains why a file can't run as a program, and how to fix that. The file need not exist. */
public record ProgramFile(Path file) {
    private static final int HEAD_BYTES = 8192;

    private String name() {
        return String.valueOf(file.getFileName());
    }

    /** Explains why the file can't run. Empty if there is no certain reason. */
    public Optional<String> problem() {
        if (!Files.exists(file)) {
            return Optional.of(MissingProgram.explainAbsence(file));
        }
        if (Files.isDirectory(file)) {
            return Optional.of(MissingProgram.explainDirectory(file));
        }
        if (!Files.isRegularFile(file)) {
            return Optional.of("it is not a file");
        }
        if (!Files.isExecutable(file)) {
            return Optional.of(notExecutable());
        }
        Optional<String> source = source();
        if (source.isPresent()) {
            return source;
        }
        return Shebang.of(head()).flatMap(shebang -> shebang.problem(file, SearchPath.ours()));
    }

    private String notExecutable() {
        Optional<String> other = foreign().or(this::source);
        if (other.isPresent()) {
            return other.get();
        }
        return hasExecuteBit()
                ? "you are not allowed to execute it, or its disk is mounted with noexec"
                : "it is not executable; to fix it, run chmod +x " + ShellWords.quoted(file);
    }

    private boolean hasExecuteBit() {
        try {
            return PosixFilePermissions.toString(Files.getPosixFilePermissions(file))
                    .contains("x");
        } catch (IOException | UnsupportedOperationException e) {
            return false;
        }
    }

    /** Says how to build the file, if it is source code that no shell can run. */
    public Optional<String> source() {
        String text = new String(head(), StandardCharsets.UTF_8);
        // A source file can run itself with a first line such as //usr/bin/env go run "$0" "$@"; exit
        boolean isScript = text.startsWith("#!") || text.contains("\"$0\"");
        boolean isBinary = text.indexOf('\0') >= 0;
        String buildCommand = ForeignProgram.WORDS.get("source " + extension());
        if (isScript || isBinary || buildCommand == null) {
            return Optional.empty();
        }
        return Optional.of("it is source code: build it with " + buildCommand.replace("FILE", ShellWords.quoted(name()))
                + ", and use the program that this makes");
    }

    /** The program in the first line of a script: {@code /usr/bin/python3}. */
    public Optional<String> interpreter() {
        return Shebang.of(head()).map(Shebang::program);
    }

    /** The interpreter of a script, even if {@code env} starts it: {@code python3}. */
    public Optional<String> language() {
        return Shebang.of(head()).map(Shebang::interpreter).filter(found -> !found.isEmpty());
    }

    /** The {@code #!} line that scripts with the file's extension usually have. */
    public Optional<String> usualFirstLine() {
        return Optional.ofNullable(ForeignProgram.WORDS.get("script " + extension()));
    }

    /** Whether it begins like a script, or like a program for Linux or macOS. */
    public boolean isProgram() {
        byte[] head = head();
        return Shebang.of(head).isPresent() || List.of("Linux", "macOS").contains(ForeignProgram.kind(head));
    }

    /**
     * Explains why a file that is for another system or machine, or no program, can't run here. Empty for all others.
     */
    public Optional<String> foreign() {
        return ForeignProgram.here().problem(head(), name());
    }

    /** Explains why the program may have ended at once, although it could be started. */
    public Optional<String> suspicion() {
        byte[] head = head();
        Optional<String> foreign = foreign();
        if (foreign.isPresent()) {
            return foreign;
        }
        Optional<Shebang> shebang = Shebang.of(head);
        if (shebang.isPresent()) {
            return shebang.get().argument().endsWith("\r")
                    ? Optional.of("it has Windows line breaks; to fix it, run " + withoutCarriageReturns(file))
                    : Optional.empty();
        }
        boolean isText = head.length > 0 && new String(head, StandardCharsets.ISO_8859_1).indexOf('\0') < 0;
        return isText ? Optional.of(withoutShebang(head)) : Optional.empty();
    }

    private String withoutShebang(byte[] head) {
        Optional<String> source = source();
        if (source.isPresent()) {
            return source.get();
        }
        String text = new String(head, StandardCharsets.UTF_8);
        String ran = ", so /bin/sh ran it";
        if (text.startsWith("\uFEFF")) {
            return "it has a byte order mark before its #!" + ran + "; save it as UTF-8 without one";
        }
        if (text.stripLeading().startsWith("#!")) {
            return "its #! is not at its very beginning" + ran + "; remove what stands before it";
        }
        return "it has no #! line" + ran + "; begin it with "
                + usualFirstLine().orElse("#!/usr/bin/env and the name of its interpreter");
    }

    static String withoutCarriageReturns(Path file) {
        return "sed -i 's/\\r$//' " + ShellWords.quoted(file);
    }

    private String extension() {
        return name().substring(name().lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
    }

    /** The first bytes of the file, which show its format. */
    private byte[] head() {
        try (InputStream in = Files.newInputStream(file)) {
            return in.readNBytes(HEAD_BYTES);
        } catch (IOException e) {
            // A program can be executable, but not readable.
            return new byte[0];
        }
    }
}
