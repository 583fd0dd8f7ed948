package dev.glomers.bench.sim;

import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.text.Warning;
import dev.glomers.checkers.text.Warning.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Something that one node did wrong. All nodes of a test usually run the same program, so problems of one type that
 * have the same fix become one warning, which names all of their nodes.
 *
 * @param advice its cause is in the past tense, and has the subject "it" or none: {@code it printed a blank line},
 *     {@code died with ...}
 */
public record NodeProblem(Type type, String node, Sentences advice) {
    public enum Type {
        MUTED(Kind.MUTED, "was muted: ", "were muted"),
        LATE_REPLY(Kind.SLOW_NODE, "was late: ", "were late"),
        UNMATCHED_REPLY(Kind.MISTAKE, "", "sent replies that match no request"),
        UNANSWERED(Kind.UNANSWERED, "", "left requests unanswered"),
        TIMEOUTS(Kind.TIMEOUTS, "", "left requests unanswered"),
        TRAILING_TEXT(Kind.MISTAKE, "", ""),
        DIED(Kind.NODE_EXIT, "", "died"),
        CRASHED(Kind.CRASH, "", "crashed"),

        SLOW_INIT(Kind.SLOW_NODE, "", "started slowly"),
        SLOW_START(Kind.SLOW_START, "", "started too slowly"),
        SECOND_INIT_OK(Kind.BREAKS_MAELSTROM, "", "answered init twice"),
        SECOND_REPLY(Kind.SECOND_REPLY, "", "answered a request twice"),
        ENDLESS_RETRY(Kind.ENDLESS_RETRY, "", "retried without end"),
        RESTART_FAILED(Kind.NODE_EXIT, "was started again: ", "failed after a restart"),
        SLOW_RESTART(Kind.SLOW_NODE, "", ""),
        ODD_EXIT(Kind.NODE_EXIT, "", ""),
        BLOCKS_MAELSTROM(Kind.BREAKS_MAELSTROM, "", ""),
        MISPLACED_DATA(Kind.MISPLACED_DATA, "", ""),
        NONDETERMINISM(Kind.NONDETERMINISM, "", ""),
        ENVIRONMENT(Kind.ENVIRONMENT, "", "");

        private final Kind kind;
        /** The words between the name of a single node and the cause. */
        private final String introduction;
        /**
         * What several nodes have in common although their causes differ. If it is empty, only equal causes are
         * combined.
         */
        private final String summary;

        Type(Kind kind, String introduction, String summary) {
            this.kind = kind;
            this.introduction = introduction;
            this.summary = summary;
        }
    }

    @FunctionalInterface
    public interface Listener {
        void report(NodeProblem problem);
    }

    /** The warning about this node alone. */
    public Warning warning() {
        return new Warning(type.kind, node, advice.after("Node " + node + " " + type.introduction));
    }

    public String text() {
        return warning().text();
    }

    /** Whether one warning can describe both problems. */
    public boolean isLike(NodeProblem other) {
        return type == other.type
                && advice.fix().equals(other.advice.fix())
                && (!type.summary.isEmpty() || advice.cause().equals(other.advice.cause()));
    }

    /**
     * Groups the problems that are alike, in the order in which they occurred. A group has only the first problem of
     * each node.
     */
    public static List<List<NodeProblem>> groups(List<NodeProblem> problems) {
        List<List<NodeProblem>> groups = new ArrayList<>();
        for (NodeProblem problem : problems) {
            Optional<List<NodeProblem>> alike = groups.stream()
                    .filter(group -> group.get(0).isLike(problem))
                    .findFirst();
            if (alike.isEmpty()) {
                groups.add(new ArrayList<>(List.of(problem)));
            } else if (alike.get().stream().noneMatch(known -> known.node.equals(problem.node))) {
                alike.get().add(problem);
            }
        }
        return groups;
    }

    /** The text of one warning for each group. */
    public static List<String> texts(List<NodeProblem> problems) {
        return groups(problems).stream().map(group -> warning(group).text()).toList();
    }

    /** One warning for a group. Its node and its evidence are those of the first problem. */
    public static Warning warning(List<NodeProblem> group) {
        NodeProblem first = group.get(0);
        if (group.size() == 1) {
            return first.warning();
        }
        Type type = first.type;
        Sentences advice = first.advice;
        String subject = NodeNames.subject(group.stream().map(NodeProblem::node).toList());
        boolean areEqual = group.stream().allMatch(each -> each.advice.cause().equals(advice.cause()));
        String cause;
        // A further sentence in a cause speaks of one node.
        boolean isOneSentence = Sentences.firstSentence(advice.cause()).equals(advice.cause());
        if (type.summary.isEmpty() || areEqual && isOneSentence && type.introduction.isEmpty()) {
            cause = subject + " " + advice.cause();
        } else if (type.introduction.isEmpty()) {
            cause = subject + " " + type.summary + ". For example, " + first.node + " " + advice.cause();
        } else {
            String lead = areEqual ? ": " : ". For example, ";
            String actor = areEqual ? "each " : first.node + " ";
            cause = subject + " " + type.summary + lead + advice.cause().replaceFirst("^it ", actor);
        }
        return new Warning(type.kind, first.node, advice.withCause(cause));
    }
}
