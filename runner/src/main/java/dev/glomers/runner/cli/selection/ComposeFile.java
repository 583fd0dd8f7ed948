package dev.glomers.runner.cli.selection;

import dev.glomers.bench.support.yaml.YamlReader;
import dev.glomers.checkers.history.TextFile;
import java.io.IOException;
import java.nio.file.Path;

/** Tells a Compose file on a command line from an experiment, since both are YAML files with {@code services}. */
public final class ComposeFile {
    private ComposeFile() {}

    public static boolean hasUsualName(Path path) {
        return String.valueOf(path.getFileName()).matches("(docker-)?compose(\\..+)?\\.ya?ml");
    }

    /** Also true if the file cannot be read. */
    public static boolean lacksKeysOfExperiment(Path file) {
        try {
            return TextFile.read(file, YamlReader.MAX_CHARACTERS)
                    .lines()
                    .noneMatch(line -> line.matches("(question|challenge|workload|compose) *:.*"));
        } catch (IOException e) {
            return true;
        }
    }
}
