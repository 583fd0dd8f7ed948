package dev.glomers.protocol;

import dev.glomers.node.Node;
import dev.glomers.node.Protocol;
import dev.glomers.program.Parameter;
import dev.glomers.program.Program;
import dev.glomers.wire.Json;
import java.util.List;

/**
 * Generates unique ids without asking other nodes: {@code generate {}} is answered with {@code generate_ok {id: text}}.
 *
 * <p>An id consists of the node's id, a random tag, and a counter. The node draws the tag when it starts, so a
 * restarted node doesn't repeat its old ids. Ids contain no time, so a clock that is set back does no harm. The
 * strategy {@code naive} leaves the tag out, and is wrong on purpose. So is {@link LeasedIds}.
 *
 * @see <a href="https://github.com/jepsen-io/maelstrom/blob/main/doc/workloads.md#workload-unique-ids">workload
 *     unique-ids</a>
 */
public final class UniqueIds implements Protocol {
    private static final Parameter<Strategy> STRATEGY = Parameter.choice(
            "strategy",
            Strategy.TAGGED,
            "how ids are made; naive repeats them after a kill, and lease if a node is late");

    public static final Program PROGRAM = new Program(
            "unique-ids",
            "Generates unique ids.",
            List.of(STRATEGY),
            arguments -> arguments.get(STRATEGY) == Strategy.LEASE
                    ? LeasedIds::new
                    : new UniqueIds(arguments.get(STRATEGY) == Strategy.TAGGED));

    private enum Strategy {
        TAGGED,
        NAIVE,
        LEASE
    }

    private final boolean isTagged;
    private long next;

    private UniqueIds(boolean isTagged) {
        this.isTagged = isTagged;
    }

    @Override
    public void start(Node node) {
        String tag = isTagged ? Long.toUnsignedString(node.random().nextLong(), Character.MAX_RADIX) + "-" : "";
        String prefix = node.id() + "-" + tag;
        node.on(
                "generate",
                request -> node.reply(request, Json.body("generate_ok").put("id", prefix + next++)));
    }
}
