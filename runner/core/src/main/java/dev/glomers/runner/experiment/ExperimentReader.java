package dev.glomers.runner.experiment;

import dev.glomers.bench.support.yaml.Location;
import dev.glomers.bench.support.yaml.Problem;
import dev.glomers.bench.support.yaml.Problems;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.support.yaml.YamlReader;
import dev.glomers.checkers.history.TextFile;
import dev.glomers.runner.experiment.ExperimentReader.ReadResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads an experiment file, which can take the {@code cases} of another. */
public record ExperimentReader(ExperimentFiles files, boolean followsCases, boolean needsNodes) {
    static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,79}");
    static final String NAME_EXPECTED = "letters, digits, dots, dashes and underscores, at most 80";

    public ExperimentReader(ExperimentFiles files) {
        this(files, true, true);
    }

    /** A reader that also accepts experiments without nodes, because the user names one elsewhere. */
    public ExperimentReader withoutNodes() {
        return new ExperimentReader(files, followsCases, false);
    }

    public sealed interface ReadResult {
        record Accepted(Experiment experiment) implements ReadResult {}

        /** It can't: all mistakes, in the order of the file. */
        record Rejected(List<Problem> problems) implements ReadResult {}
    }

    /** Reads a file, or a directory of regression tests. Paths in a file are relative to its directory. */
    public ReadResult read(Path file) {
        if (RegressionExperiment.isAt(file)) {
            return new ReadResult.Accepted(RegressionExperiment.read(file));
        }
        try {
            // In UTF-8, a character takes up to four bytes.
            return read(file, TextFile.read(file, 4 * YamlReader.MAX_CHARACTERS));
        } catch (IOException e) {
            return new ReadResult.Rejected(List.of(ExperimentFiles.unreadable(file, e)));
        }
    }

    public ReadResult read(Path file, String text) {
        Problems problems = new Problems(file.toString());
        String name = ExperimentFiles.nameOf(file);
        if (!NAME.matcher(name).matches()) {
            String fitting = name.replaceAll("[^A-Za-z0-9._-]+", "-").replaceFirst("^[^A-Za-z0-9]+", "");
            String fix = "rename it, for example to " + (fitting.isEmpty() ? "my-experiment" : fitting)
                    + ".yaml: results are kept in a directory of that name";
            String found = "the file name \"" + file.getFileName() + "\"";
            new Yaml.Position(problems, Location.WHOLE_FILE, "").refuse(found, NAME_EXPECTED, fix);
        }
        Optional<Experiment> experiment = new YamlReader(problems).read(text).flatMap(yaml -> {
            if (yaml instanceof Yaml.Mapping root) {
                return Optional.of(new ExperimentDocument(this, file, root).read(name, text, problems));
            }
            return yaml.refuse(
                    "a map of question, workload, node, options, matrix and so on",
                    "write a line key: value for each, the first as question: What do you want to know?");
        });
        return problems.isEmpty() && experiment.isPresent()
                ? new ReadResult.Accepted(experiment.get())
                : new ReadResult.Rejected(problems.inOrder());
    }
}
