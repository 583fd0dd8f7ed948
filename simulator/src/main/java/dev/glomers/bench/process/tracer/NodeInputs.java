package dev.glomers.bench.process.tracer;

import dev.glomers.bench.process.image.Image;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * What the nodes of tests need from the user's machine.
 *
 * @param programs the executables of the nodes that do not run in an image
 * @param files other files and directories, such as working directories and the sources of mounts
 */
public record NodeInputs(List<Path> programs, List<Path> files, List<Image> images) {
    public static final NodeInputs NONE = ofFiles(List.of());

    public static NodeInputs ofFiles(List<Path> files) {
        return new NodeInputs(List.of(), files, List.of());
    }

    public static NodeInputs ofProgram(Path program) {
        return new NodeInputs(List.of(program), List.of(), List.of());
    }

    public NodeInputs and(NodeInputs other) {
        return new NodeInputs(union(programs, other.programs), union(files, other.files), union(images, other.images));
    }

    private static <T> List<T> union(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }

    /** The names by which a {@link LinuxContainer} finds the programs. */
    List<String> programsInContainer() {
        return programs.stream().map(LinuxContainer::nameOf).toList();
    }
}
