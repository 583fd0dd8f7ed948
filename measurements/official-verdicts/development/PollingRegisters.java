// Oddity: It never blocks on stdin, but asks every 5 ms whether input is ready.
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

public final class PollingRegisters {
    private static final Pattern OPERATION = Pattern.compile("\\[\\s*\"([rw])\"\\s*,\\s*(\\d+)\\s*,\\s*(\\w+)\\s*]");
    private static final Map<String, String> REGISTERS = new TreeMap<>();

    public static void main(String[] arguments) throws IOException, InterruptedException {
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
        while (true) {
            if (input.ready()) {
                answer(input.readLine());
            } else {
                Thread.sleep(5);
            }
        }
    }

    private static void answer(String line) {
        String type = field(line, "type");
        System.out.printf(
                "{\"src\":\"%s\",\"dest\":\"%s\",\"body\":{\"type\":\"%s_ok\",\"in_reply_to\":%s%s}}%n",
                field(line, "dest"), field(line, "src"), type, field(line, "msg_id"), type.equals("txn") ? transact(line) : "");
    }

    private static String transact(String line) {
        StringJoiner completed = new StringJoiner(",", ",\"txn\":[", "]");
        for (Matcher operation = OPERATION.matcher(line); operation.find(); ) {
            String key = operation.group(2);
            if (operation.group(1).equals("w")) {
                REGISTERS.put(key, operation.group(3));
            }
            completed.add("[\"%s\",%s,%s]".formatted(operation.group(1), key, REGISTERS.get(key)));
        }
        return completed.toString();
    }

    private static String field(String line, String key) {
        return Pattern.compile("\"" + key + "\"\\s*:\\s*\"?(\\w+)").matcher(line).results().findFirst().orElseThrow().group(1);
    }
}
