// Mistake: It resends each delta until a peer acknowledges it, and the peer adds it again if only the acknowledgement was lost.
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Timer;
import java.util.TimerTask;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

public final class ResentDeltas {
    private static final long RETRY_MILLIS = 2000;
    private final Timer timer = new Timer(true);
    private final Map<Long, TimerTask> unacknowledged = new HashMap<>();
    private final List<String> peers = new ArrayList<>();
    private volatile String self;
    private long total;
    private long nextId;

    public static void main(String[] arguments) throws IOException {
        ResentDeltas node = new ResentDeltas();
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
        for (String line; (line = input.readLine()) != null; ) {
            node.handle(line);
        }
    }

    private void handle(String line) {
        String type = field(line, "type");
        String extra = "";
        switch (type) {
            case "init" -> {
                self = field(line, "node_id");
                for (String name : find(line, "\"node_ids\"\\s*:\\s*\\[([^]]*)").split(",")) {
                    peers.add(name.replace("\"", "").trim());
                }
                peers.remove(self);
            }
            case "add" -> {
                long delta = Long.parseLong(field(line, "delta"));
                total += delta;
                for (String peer : peers) {
                    replicate(peer, delta);
                }
            }
            case "replicate" -> total += Long.parseLong(field(line, "delta"));
            case "read" -> extra = ",\"value\":" + total;
            default -> {
                TimerTask retry = unacknowledged.remove(Long.parseLong(field(line, "in_reply_to")));
                if (retry != null) {
                    retry.cancel();
                }
                return;
            }
        }
        send(field(line, "src"), "\"type\":\"" + type + "_ok\",\"in_reply_to\":" + field(line, "msg_id") + extra);
    }

    private void replicate(String peer, long delta) {
        long id = ++nextId;
        TimerTask task = new TimerTask() {
            @Override
            public void run() {
                send(peer, "\"type\":\"replicate\",\"msg_id\":" + id + ",\"delta\":" + delta);
            }
        };
        unacknowledged.put(id, task);
        timer.schedule(task, 0, RETRY_MILLIS);
    }

    private synchronized void send(String dest, String fields) {
        System.out.println("{\"src\":\"" + self + "\",\"dest\":\"" + dest + "\",\"body\":{" + fields + "}}");
    }

    private static String field(String line, String key) {
        return find(line, "\"" + key + "\"\\s*:\\s*\"?([\\w-]+)");
    }

    private static String find(String line, String pattern) {
        Matcher matcher = Pattern.compile(pattern).matcher(line);
        return matcher.find() ? matcher.group(1) : "";
    }
}
