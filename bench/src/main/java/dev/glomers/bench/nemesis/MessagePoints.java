package dev.glomers.bench.nemesis;

import dev.glomers.bench.sim.NetworkLog;
import dev.glomers.bench.sim.Packet;
import dev.glomers.bench.sim.Segment;
import dev.glomers.bench.sim.TcpGate;
import dev.glomers.checkers.text.Secrets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Names the points at which the messages of nodes arrive. */
final class MessagePoints implements NetworkLog {
    /** All larger segments are alike: they are the pieces of a transfer. */
    private static final int MAX_SIZE = 4_096;

    private record Request(String shape, boolean isMinor) {}

    private final Map<String, String> roles;
    private final Visit.Listener listener;

    /** The last request on each connection, until its answer. */
    private final Map<String, Request> unanswered = new LinkedHashMap<>();

    /** The shape of the last write on each connection, which tells its commit from others. */
    private final Map<String, String> lastWrites = new LinkedHashMap<>();

    MessagePoints(Map<String, String> roles, Visit.Listener listener) {
        this.roles = roles;
        this.listener = listener;
    }

    void requested(TcpGate.Data data, Statement statement) {
        if (statement.equals(Statement.UNREADABLE)) {
            unanswered.remove(data.connection());
            visitUnreadable(data);
            return;
        }
        Request request = new Request(statement.exactShape(), !statement.mayWrite());
        if (statement.isCommit()) {
            String write = lastWrites.remove(data.connection());
            request = new Request(request.shape + (write == null ? "" : " after " + write), write == null);
        } else if (!request.isMinor && !statement.isHttp()) {
            lastWrites.put(data.connection(), request.shape);
        }
        unanswered.put(data.connection(), request);
        if (statement.touchesData()) {
            visit(data.sender(), Point.Kind.REQUEST, request.shape, request.isMinor);
        }
    }

    void answered(TcpGate.Data data) {
        Request request = unanswered.remove(data.connection());
        if (request == null) {
            visitUnreadable(data);
        } else {
            visit(data.sender(), Point.Kind.ANSWER, request.shape, request.isMinor);
        }
    }

    private void visitUnreadable(TcpGate.Data data) {
        visitBySize(data.sender(), data.receiver(), data.segment().beginning(MAX_SIZE).length);
    }

    private void visitBySize(String sender, String receiver, int bytes) {
        String size = bytes < MAX_SIZE ? Shapes.ofSize(bytes) : "a long message";
        visit(sender, Point.Kind.MESSAGE, size + " to " + roles.getOrDefault(receiver, "a client"), false);
    }

    /** Takes the packets that do not belong to TCP. The response to {@code init} comes while the nemesis is busy. */
    @Override
    public void received(Packet packet) {
        if (packet.isSegment(Segment.Kind.DATAGRAM)) {
            visitBySize(packet.src(), packet.dest(), packet.payloadBytes());
        } else if (!packet.isSegment()
                && roles.containsKey(packet.src())
                && !packet.type().equals("init_ok")) {
            visit(
                    packet.src(),
                    Point.Kind.MESSAGE,
                    Shapes.plain(Secrets.mask(packet.kind())),
                    packet.type().equals("read_ok"));
        }
    }

    private void visit(String node, Point.Kind kind, String shape, boolean isMinor) {
        String role = roles.get(node);
        if (role != null) {
            listener.strikes(new Visit(
                    node, new Point(role, kind, shape, 1), Optional.empty(), false, 0, isMinor, Visit.AT_ONCE));
        }
    }
}
