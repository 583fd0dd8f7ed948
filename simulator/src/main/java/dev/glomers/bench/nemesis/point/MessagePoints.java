package dev.glomers.bench.nemesis.point;

import dev.glomers.bench.client.traffic.Access;
import dev.glomers.bench.client.traffic.Labels;
import dev.glomers.bench.client.traffic.PreparedStatements;
import dev.glomers.bench.sim.NetworkLog;
import dev.glomers.bench.sim.Packet;
import dev.glomers.bench.sim.Segment;
import dev.glomers.bench.sim.TcpGate;
import dev.glomers.checkers.text.Secrets;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Names the points at which the messages of nodes arrive. Saved scenarios refer to these names, and a partition can
 * bring a segment here twice. So it reads each segment by itself, and does not follow connections as the check serial does.
 */
final class MessagePoints implements NetworkLog {
    /** All larger segments are alike: they are the pieces of a transfer. */
    private static final int MAX_SIZE = 4_096;

    private static final Pattern IDLE =
            Pattern.compile("(?i)(SELECT 1|PING|-- ping|(DEALLOCATE|BEGIN|START TRANSACTION)[^;]*|);?");
    private static final Pattern READ = Pattern.compile("SELECT|SHOW|[HM]?GET(ALL)?|EXISTS|ROLLBACK");

    private record Request(String shape, boolean isMinor) {}

    private final Map<String, String> roles;
    private final Visit.Listener listener;
    private final Map<String, PreparedStatements> prepared = new TreeMap<>();

    /** The last request on each connection, until its answer. */
    private final Map<String, Request> unanswered = new LinkedHashMap<>();

    /** The shape of the last write on each connection, which tells its commit from others. */
    private final Map<String, String> lastWrites = new LinkedHashMap<>();

    MessagePoints(Map<String, String> roles, Visit.Listener listener) {
        this.roles = roles;
        this.listener = listener;
    }

    void arrives(TcpGate.Data data) {
        String payload = new String(data.segment().beginning(Statement.MAX_READ_LENGTH), StandardCharsets.ISO_8859_1);
        PreparedStatements statements = prepared.computeIfAbsent(data.connection(), first -> new PreparedStatements());
        if (!data.isRequest()) {
            statements.received(payload);
            answered(data);
            return;
        }
        Optional<List<String>> executed = statements.sent(payload);
        String text = executed.map(all -> String.join("; ", all)).orElseGet(() -> Labels.of(payload));
        if (text.isEmpty() && executed.isEmpty()) {
            unanswered.remove(data.connection());
            visitUnreadable(data);
        } else if (executed.filter(List::isEmpty).isEmpty()) {
            requested(data, statement(text));
        }
    }

    static Statement statement(String text) {
        Statement write = new Statement(text, Access.WRITE, "");
        if (IDLE.matcher(write.text()).matches()) {
            return new Statement(text, Access.NONE, "");
        }
        return READ.matcher(write.verb()).matches() ? new Statement(text, Access.READ, "") : write;
    }

    private void requested(TcpGate.Data data, Statement statement) {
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

    private void answered(TcpGate.Data data) {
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
            listener.injects(new Visit(
                    node, new Point(role, kind, shape, 1), Optional.empty(), false, 0, isMinor, Visit.AT_ONCE));
        }
    }
}
