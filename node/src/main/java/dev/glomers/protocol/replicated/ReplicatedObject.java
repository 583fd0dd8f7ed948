package dev.glomers.protocol.replicated;

import dev.glomers.node.Node;
import dev.glomers.node.Protocol;
import dev.glomers.program.Arguments;
import dev.glomers.program.Parameter;
import dev.glomers.program.Program;
import dev.glomers.protocol.raft.Raft;
import dev.glomers.protocol.raft.RaftSettings;
import dev.glomers.protocol.raft.StoredState;
import dev.glomers.protocol.replicated.Operation.Argument;
import dev.glomers.wire.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import tools.jackson.databind.JsonNode;

/**
 * An object that is replicated with Raft. It is linearizable: every operation seems to happen at one moment between its
 * request and its reply. It is available as long as a majority of the members can be reached. All nodes are members
 * until a request removes them. The others answer with error 40.
 *
 * <p>Nodes join and leave by requests that don't change the object: {@code add_member {node_id}} is answered with
 * {@code add_member_ok {}}, and {@code remove_member {node_id}} with {@code remove_member_ok {}}. To add a member, or
 * to remove somebody else, does nothing.
 *
 * @param arguments with values for all {@link #PARAMETERS}
 * @see <a href="https://github.com/jepsen-io/maelstrom/pull/101">pull request 101 of Maelstrom</a>
 */
public record ReplicatedObject(Arguments arguments, Membership membership, List<Operation> operations)
        implements Protocol {
    static final Parameter<Duration> ELECTION_TIMEOUT = Parameter.duration(
            "election-timeout",
            Duration.ofMillis(800),
            "raft: how long a leader must be silent before an election; random, up to 1.5 times as long");
    static final Parameter<Duration> HEARTBEAT_INTERVAL = Parameter.duration(
            "heartbeat-interval",
            Duration.ofMillis(250),
            "raft: how often a leader sends heartbeats if it has nothing else to send");
    static final Parameter<Duration> BATCH_DELAY = Parameter.duration(
            "batch-delay",
            Duration.ofMillis(10),
            "raft: how long a request waits for others, to share messages with them");
    static final Parameter<Integer> COMPACT_AFTER = Parameter.integer(
            "compact-after", 1, 1_000_000, 1000, "raft: number of log entries after which a node makes a snapshot");
    static final Parameter<Duration> LEADER_TIMEOUT = Parameter.duration(
            "leader-timeout", Duration.ofMillis(800), "raft: how long a request waits for a leader before it fails");

    /** The parameters that every program with such an object needs. */
    public static final List<Parameter<?>> PARAMETERS =
            List.of(ELECTION_TIMEOUT, HEARTBEAT_INTERVAL, BATCH_DELAY, COMPACT_AFTER, LEADER_TIMEOUT);

    private static final String ADD = "add_member";
    private static final String REMOVE = "remove_member";

    /** Creates the Raft member of a node. Tests can pass a faulty one. */
    @FunctionalInterface
    public interface Membership {
        Raft<JsonNode> member(RaftSettings settings, StoredState<JsonNode> stored, RandomGenerator random);
    }

    /** A program whose nodes keep one object with these operations. */
    static Program program(String name, String summary, List<Operation> operations) {
        return new Program(
                name, summary, PARAMETERS, arguments -> new ReplicatedObject(arguments, Raft::new, operations));
    }

    @Override
    public void start(Node node) {
        List<Operation> all = new ArrayList<>(operations);
        all.addAll(memberOperations(node.nodeIds()));
        RaftNode raftNode = new RaftNode(node, arguments, membership, all);
        ClientRequests requests =
                new ClientRequests(node, raftNode, arguments.get(BATCH_DELAY), arguments.get(LEADER_TIMEOUT));
        node.on(ClientRequests.TYPE, new LeaderForwarding(node, raftNode)::receive);
        all.forEach(each -> node.on(each.type(), request -> {
            raftNode.requireMember();
            requests.receive(request, each.command(request));
        }));
    }

    /** @param nodes the ids of all nodes */
    static List<Operation> memberOperations(List<String> nodes) {
        Argument node = Argument.field(
                "node_id", "one of " + String.join(", ", nodes), value -> nodes.contains(value.asString("")));
        return List.of(memberOperation(ADD, node), memberOperation(REMOVE, node));
    }

    private static Operation memberOperation(String type, Argument node) {
        return Operation.write(type, type, (state, arguments, index) -> Json.body(type + "_ok"), node);
    }

    static boolean isMemberChange(JsonNode command) {
        String code = command.path(0).asString("");
        return code.equals(ADD) || code.equals(REMOVE);
    }

    static List<String> changedMembers(JsonNode command, List<String> members) {
        String node = command.path(1).asString("");
        List<String> changed = new ArrayList<>(members);
        changed.remove(node);
        if (command.path(0).asString("").equals(ADD)) {
            changed.add(members.contains(node) ? members.indexOf(node) : changed.size(), node);
        }
        return changed;
    }
}
