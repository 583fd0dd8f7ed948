// Mistake: It decodes a number from seq-kv as a double, and so asks to compare 0.0 with a stored 0.
//
// JSON libraries decode untyped numbers so. To the service, an integer never equals a floating-point number.
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Scanner;
import java.util.regex.Pattern;

public final class DoubleCounter {
    private static final int ATTEMPTS = 3;
    private static final Scanner INPUT = new Scanner(System.in);
    private static final Queue<String> WAITING = new ArrayDeque<>();
    private static String self;
    private static int calls;

    public static void main(String[] arguments) {
        while (!WAITING.isEmpty() || INPUT.hasNextLine()) {
            String request = WAITING.isEmpty() ? INPUT.nextLine() : WAITING.remove();
            self = field(request, "dest");
            send(field(request, "src"), answer(request) + ",\"in_reply_to\":" + field(request, "msg_id"));
        }
    }

    private static String answer(String request) {
        return switch (field(request, "type")) {
            case "add" -> add(Long.parseLong(field(request, "delta")));
            case "read" -> "\"type\":\"read_ok\",\"value\":" + (long) read();
            default -> {
                callStore("\"type\":\"write\",\"value\":0");
                yield "\"type\":\"init_ok\"";
            }
        };
    }

    private static String add(long delta) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            double value = read();
            String answer = callStore("\"type\":\"cas\",\"from\":" + value + ",\"to\":" + ((long) value + delta));
            if (field(answer, "type").equals("cas_ok")) {
                return "\"type\":\"add_ok\"";
            }
        }
        return "\"type\":\"error\",\"code\":11,\"text\":\"too much contention\"";
    }

    private static double read() {
        return Double.parseDouble(field(callStore("\"type\":\"read\""), "value"));
    }

    private static String callStore(String fields) {
        send("seq-kv", fields + ",\"key\":\"counter\",\"msg_id\":" + ++calls);
        while (true) {
            String line = INPUT.nextLine();
            if (field(line, "src").equals("seq-kv")) {
                return line;
            }
            WAITING.add(line);
        }
    }

    private static void send(String dest, String fields) {
        System.out.println("{\"src\":\"" + self + "\",\"dest\":\"" + dest + "\",\"body\":{" + fields + "}}");
    }

    private static String field(String line, String key) {
        return Pattern.compile("\"" + key + "\"\\s*:\\s*\"?([\\w.-]+)").matcher(line).results().findFirst().orElseThrow().group(1);
    }
}
