package dev.glomers.bench.process.program;

import dev.glomers.bench.process.program.SearchPath.NearNames;
import dev.glomers.bench.support.ShellWords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Explains a path that was given as a program, but leads to no file or to a directory, and suggests what was meant. */
final class MissingProgram {
    private static final int MAX_SUGGESTIONS = 3;

    private MissingProgram() {}

    /** Explains a path that does not exist. */
    static String explainAbsence(Path file) {
        if (Files.isSymbolicLink(file)) {
            return "it is a link to a file that does not exist";
        }
        // The path may be a program followed by its arguments.
        String path = file.toString();
        for (int space = path.indexOf(' '); space >= 0; space = path.indexOf(' ', space + 1)) {
            Path program = Path.of(path.substring(0, space));
            if (Files.isRegularFile(program)) {
                return "there is no such file, but there is " + program.getFileName() + ": write --bin "
                        + ShellWords.quoted(program) + ", and its arguments at the end of the command: --"
                        + path.substring(space);
            }
        }
        Path directory = Objects.requireNonNullElse(file.getParent(), file);
        if (!Files.isDirectory(directory)) {
            return "there is no such file, nor the directory " + directory
                    + ShellWords.fixForTilde(path).map(fix -> "; " + fix).orElse("");
        }
        List<String> near = NearNames.of(String.valueOf(file.getFileName()), fileNamesIn(directory));
        return "there is no such file"
                + (near.isEmpty() ? "" : "; did you mean " + near.get(0) + ", which is in that directory?");
    }

    /** Explains a path that is a directory, and names the first programs in it. */
    static String explainDirectory(Path directory) {
        String programs = fileNamesIn(directory).stream()
                .filter(name -> Files.isExecutable(directory.resolve(name)))
                .limit(MAX_SUGGESTIONS)
                .map(name -> directory.getFileName() + "/" + name)
                .collect(Collectors.joining(", "));
        return "it is a directory; use the program in it" + (programs.isEmpty() ? "" : ": " + programs);
    }

    private static List<String> fileNamesIn(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(Files::isRegularFile)
                    .map(each -> String.valueOf(each.getFileName()))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            return List.of();
        }
    }
}
