package dev.glomers.bench.input;

import dev.glomers.bench.process.program.SearchPath;
import dev.glomers.bench.support.ShellWords;
import dev.glomers.bench.support.json.JsonTexts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;

/** Lets a scenario find its installed programs on another machine, where a virtual environment or a JDK has another path. */
final class InstalledPrograms {
    /** Stands for the first directory of the PATH that has the program. */
    private static final String IN_PATH = "${PATH}/";

    /** People name these directories on purpose, for example to get the Python that has Debian's modules. */
    private static final List<String> OF_SYSTEM = List.of("/usr/bin/", "/bin/", "/usr/sbin/", "/sbin/");

    private InstalledPrograms() {}

    /** Replaces the absolute paths of those programs of a plan that the PATH leads to. */
    static void makePortable(JsonNode plan, SearchPath path) {
        replaceExecutables(plan, file -> {
            Path whole = Path.of(ShellWords.withHome(file));
            boolean isFromPath = whole.isAbsolute() && path.find(nameOf(file)).equals(Optional.of(whole));
            return isFromPath && !isOfSystem(file) ? IN_PATH + nameOf(file) : file;
        });
    }

    /**
     * Reverses {@link #makePortable}, and also looks in the PATH for programs that the system's directories lack here.
     *
     * @param name the name of the plan's file in messages
     * @return a note for each program that was found in another directory than the plan names
     */
    static List<String> locate(JsonNode plan, SearchPath path, String name) {
        List<String> notes = new ArrayList<>();
        replaceExecutables(plan, file -> {
            Optional<String> found =
                    path.find(nameOf(file)).map(each -> each.toAbsolutePath().toString());
            if (file.equals(IN_PATH + nameOf(file))) {
                return found.orElseThrow(() -> new InvalidTestException(name + ": found no program " + nameOf(file)
                        + " in the PATH. Install it, or add its directory to the PATH."));
            }
            if (isOfSystem(file) && found.isPresent() && !Files.exists(Path.of(file))) {
                notes.add(
                        name + " refers to " + file + ", which does not exist, so the test uses " + found.get() + ".");
                return found.get();
            }
            return file;
        });
        return notes.stream().distinct().toList();
    }

    private static void replaceExecutables(JsonNode plan, UnaryOperator<String> conversion) {
        for (JsonNode role : plan.path("roles")) {
            JsonTexts.replace(role.path("launch"), "executable", (key, file) -> conversion.apply(file));
        }
    }

    private static boolean isOfSystem(String file) {
        return OF_SYSTEM.stream().anyMatch(file::startsWith);
    }

    private static String nameOf(String file) {
        return file.substring(file.lastIndexOf('/') + 1);
    }
}
