package dev.glomers.runner.programs.project;

import java.util.List;

/** A command of a build has failed. The message also quotes a few lines of its output. */
public final class BuildFailedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String explanation;
    private final List<String> output;

    public BuildFailedException(String explanation, String lastWords, List<String> output) {
        super(explanation + lastWords);
        this.explanation = explanation;
        this.output = List.copyOf(output);
    }

    /** Names the command, and says how it ended. */
    public String explanation() {
        return explanation;
    }

    /** As much of the command's output as fits on a screen. */
    public List<String> output() {
        return output;
    }
}
