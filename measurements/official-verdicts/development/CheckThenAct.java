// Mistake: Pool threads read the next offset, log it, and append afterwards. Each step is thread-safe, but not the pair.
import java.io.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.regex.*;

public class CheckThenAct {
    static final Map<String, ConcurrentSkipListMap<Integer, String>> logs = new ConcurrentHashMap<>();
    static final Map<String, Integer> committed = new ConcurrentHashMap<>();

    static String field(String line, String name) {
        Matcher m = Pattern.compile("\"" + name + "\":\"?(\\{[^}]*|\\[[^]]*|[^\",}]*)").matcher(line);
        return m.find() ? m.group(1) : "";
    }

    static ConcurrentSkipListMap<Integer, String> log(String key) {
        return logs.computeIfAbsent(key, k -> new ConcurrentSkipListMap<>());
    }

    static void handle(String line) {
        String type = field(line, "type"), more = "";
        Matcher offsets = Pattern.compile("\"(\\w+)\":(\\d+)").matcher(field(line, "offsets"));
        StringJoiner map = new StringJoiner(",", "{", "}");
        switch (type) {
            case "send" -> {
                var log = log(field(line, "key"));
                int offset = log.size();
                System.err.println("appending at " + offset);
                log.put(offset, field(line, "msg"));
                more = ",\"offset\":" + offset;
            }
            case "poll" -> {
                while (offsets.find()) {
                    StringJoiner pairs = new StringJoiner(",", "[", "]");
                    log(offsets.group(1)).tailMap(Integer.valueOf(offsets.group(2))).forEach((o, v) -> pairs.add("[" + o + "," + v + "]"));
                    map.add("\"" + offsets.group(1) + "\":" + pairs);
                }
                more = ",\"msgs\":" + map;
            }
            case "commit_offsets" -> {
                while (offsets.find()) committed.merge(offsets.group(1), Integer.valueOf(offsets.group(2)), Math::max);
            }
            case "list_committed_offsets" -> {
                Matcher keys = Pattern.compile("\"(\\w+)\"").matcher(field(line, "keys"));
                while (keys.find()) if (committed.containsKey(keys.group(1))) map.add(keys.group() + ":" + committed.get(keys.group(1)));
                more = ",\"offsets\":" + map;
            }
            default -> { }
        }
        System.out.println("{\"src\":\"" + field(line, "dest") + "\",\"dest\":\"" + field(line, "src") + "\",\"body\":{\"type\":\""
                + type + "_ok\",\"in_reply_to\":" + field(line, "msg_id") + more + "}}");
    }

    public static void main(String[] args) {
        ExecutorService pool = Executors.newFixedThreadPool(4);
        new BufferedReader(new InputStreamReader(System.in)).lines().forEach(line -> pool.execute(() -> handle(line)));
    }
}
