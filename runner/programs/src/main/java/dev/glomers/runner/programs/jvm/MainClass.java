package dev.glomers.runner.programs.jvm;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A class that {@code java} can start.
 *
 * @param release the oldest version of Java that loads the class, such as 21
 * @param usesPreview whether it needs {@code --enable-preview}
 */
public record MainClass(String name, int release, boolean usesPreview) {
    /** All main classes of a jar or a directory of classes, by name. */
    public static List<MainClass> allIn(Path classes) throws IOException {
        return ClassFile.allIn(classes).stream()
                .filter(ClassFile::hasMain)
                .map(ClassFile::asMain)
                .toList();
    }

    /** The main class with this name, if the jar or the directory has it. */
    public static Optional<MainClass> named(String name, Path classes) throws IOException {
        return ClassFile.named(name, classes).filter(ClassFile::hasMain).map(ClassFile::asMain);
    }

    /** The options without which {@code java} refuses the class. */
    List<String> javaOptions() {
        return usesPreview ? List.of("--enable-preview") : List.of();
    }
}
