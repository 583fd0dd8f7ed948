package dev.glomers.runner.combinations;

import dev.glomers.bench.needs.Need;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.apache.commons.io.file.PathUtils;

/**
 * One node for the workload unique-ids, in several languages. At its start, it logs a line with its setting and its marks.
 *
 * <p>The setting is what reached the node: the node count, the argument {@code --setting}, the variable {@code SETTING}, and
 * a text that its build compiled in. The marks are the texts in its main file, in a file that it imports, and in the data
 * file that {@code --data} or {@code DATA} names. Each begins as {@code sound}. With the mark {@code wrong if SETTING}, a
 * node with that setting repeats one id. With {@code racy if SETTING}, it counts without its lock.
 * The count spans ten system calls, because a search for races only takes samples, and can miss a single one.
 */
enum Program {
    /** The example that ships with Glomers, which has no files and logs no such line. */
    EXAMPLE("", "", Need.LINUX),
    PYTHON("node.py", "imported.py", Need.PYTHON),
    C("node.c", "imported.h", Need.program("cc")),
    JAVA("Node.java", "Imported.java", Need.LINUX),
    GO("node.go", "imported.go", Need.GO);

    static final String SOUND = "sound";
    static final String REPORT = "started with ";

    final String mainFile;
    final String importedFile;
    final Need need;

    Program(String mainFile, String importedFile, Need need) {
        this.mainFile = mainFile;
        this.importedFile = importedFile;
        this.need = need;
    }

    void copyTo(Path directory) throws IOException {
        if (this != EXAMPLE) {
            Path sources = Path.of("src/test/resources/nodes/combinations", name().toLowerCase(Locale.ROOT));
            PathUtils.copyDirectory(sources, directory);
        }
    }

    /** The name of an argument that the program takes. */
    String argument() {
        return this == EXAMPLE ? "strategy" : "setting";
    }

    /** Two values for that argument. A space shows whether every launch quotes its words. */
    List<String> argumentValues() {
        return this == EXAMPLE ? List.of("naive", "tagged") : List.of("one", "two words");
    }

    /** A variable that only the build reads. */
    String buildVariable() {
        return this == GO ? "GOFLAGS" : "FLAVOUR";
    }

    /** The value of that variable with which the build compiles this text in. */
    String toCompileIn(String text) {
        return this == GO ? "-ldflags=-X=main.compiled=" + text : text;
    }
}
