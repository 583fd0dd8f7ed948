package dev.glomers.runner.programs.fate;

import java.util.List;
import java.util.stream.Stream;

/**
 * The fate of one program.
 *
 * @param node the entry of the experiment's {@code nodes} that has the program; empty without that key
 * @param program its path, as the user knows it
 * @param challenges those whose tests run it, or fail for it
 * @param evidence whole sentences about what was observed
 */
public record ProgramFate(String node, String program, Fate fate, List<String> challenges, String evidence) {
    public ProgramFate {
        challenges = List.copyOf(challenges);
    }

    /** The program, with its node if that has a name. */
    public String title() {
        return node.isEmpty() ? program : program + " of " + node;
    }

    /** Joins this with what another shard, or a resumed run, has found for the same program. */
    public ProgramFate and(ProgramFate other) {
        ProgramFate decisive = other.fate.compareTo(fate) < 0 ? other : this;
        List<String> all = Stream.concat(challenges.stream(), other.challenges.stream())
                .distinct()
                .toList();
        return new ProgramFate(node, program, decisive.fate, all, decisive.evidence);
    }
}
