package dev.glomers.runner.programs.choice;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A file of a directory that may be a node, with what is known about it before it starts.
 *
 * @param file the directory of a project or a module, if that was not built
 * @param script present if it starts only through its interpreter
 * @param remark a sentence that says why it is not started; otherwise empty
 */
public record Candidate(Path file, Kind kind, Optional<ScriptCommand> script, String remark) {
    public enum Kind {
        /** Its own source handles the requests of a challenge. */
        SOLUTION,
        /** It has the protocol's code, which a tool can have too. */
        PROGRAM,
        /** Another candidate imports it, or its project declares another program as the main one. */
        AUXILIARY,
        /** It looks like a node, but this system cannot start it. */
        UNSTARTABLE,
        /** Its build has failed. */
        UNBUILT,
        /** Too little suggests a node to risk starting it. */
        PASSED_OVER
    }

    static Candidate of(Path file, Kind kind, String remark) {
        return new Candidate(file, kind, Optional.empty(), remark);
    }

    public boolean canStart() {
        return kind == Kind.SOLUTION || kind == Kind.PROGRAM || kind == Kind.AUXILIARY;
    }

    public Path executable() {
        return script.map(ScriptCommand::interpreter).orElse(file);
    }

    /** @param path how the command names the file */
    public List<String> arguments(Path path) {
        return script.map(command -> command.arguments(path)).orElse(List.of());
    }

    /** Present if it has to start in the root of its package. */
    public Optional<PythonModule> module() {
        return script.flatMap(ScriptCommand::module);
    }
}
