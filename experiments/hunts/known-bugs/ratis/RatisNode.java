import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.netty.NettyConfigKeys;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.*;
import org.apache.ratis.rpc.SupportedRpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;

/** Runs a server of Ratis, and submits requests to it directly. Only the leader accepts them. */
record RatisNode(RaftServer server, ClientId client, AtomicLong calls) implements NumberSet {
    private static final RaftGroupId GROUP = RaftGroupId.valueOf(new UUID(0, 1));
    private static final int PORT = 6000;

    /** Keeps one line for each number. */
    private static class Lines extends BaseStateMachine {
        private final StringBuffer lines = new StringBuffer();

        @Override
        public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
            LogEntryProto entry = transaction.getLogEntry();
            lines.append(entry.getStateMachineLogEntry().getLogData().toStringUtf8());
            updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
            return CompletableFuture.completedFuture(Message.EMPTY);
        }

        @Override
        public CompletableFuture<Message> query(Message request) {
            return CompletableFuture.completedFuture(Message.valueOf(lines.toString()));
        }
    }

    public static void main(String[] args) throws Exception {
        Cluster cluster = Cluster.of(args[0]);
        RaftProperties properties = new RaftProperties();
        RaftConfigKeys.Rpc.setType(properties, SupportedRpcType.NETTY);
        NettyConfigKeys.Server.setPort(properties, PORT);
        RaftServerConfigKeys.setStorageDir(properties, List.of(cluster.storage().toFile()));
        List<RaftPeer> peers = cluster.hosts().stream()
                .map(host -> RaftPeer.newBuilder().setId(host).setAddress(host + ":" + PORT).build())
                .toList();
        RaftServer server = RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf(cluster.host()))
                .setGroup(RaftGroup.valueOf(GROUP, peers))
                .setProperties(properties)
                .setStateMachine(new Lines())
                .build();
        server.start();
        new RatisNode(server, ClientId.randomId(), new AtomicLong()).serve();
    }

    @Override
    public void add(long number) throws Exception {
        submit(RaftClientRequest.writeRequestType(), number + "\n");
    }

    @Override
    public List<Long> read() throws Exception {
        return submit(RaftClientRequest.readRequestType(), "").lines().map(Long::valueOf).toList();
    }

    private String submit(RaftClientRequest.Type type, String text) throws Exception {
        if (!server.getDivision(GROUP).getInfo().isLeader()) {
            throw new IOException("This server does not lead.");
        }
        RaftClientRequest request = RaftClientRequest.newBuilder()
                .setClientId(client)
                .setServerId(server.getId())
                .setGroupId(GROUP)
                .setCallId(calls.incrementAndGet())
                .setType(type)
                .setMessage(Message.valueOf(text))
                .build();
        RaftClientReply reply = server.submitClientRequestAsync(request).get(1, TimeUnit.SECONDS);
        if (!reply.isSuccess()) {
            throw new IOException(reply.getException());
        }
        return reply.getMessage().getContent().toStringUtf8();
    }
}
