import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A Maelstrom node for unique-ids. The class Program of the package combinations says how it behaves. */
public final class Node extends Thread {
    private static final String MAIN = "sound";

    private static int counter;
    private static boolean isWrong;
    private static boolean isRacy;

    private final String request;

    private Node(String request) {
        this.request = request;
    }

    public static void main(String[] arguments) throws IOException {
        BufferedReader lines = new BufferedReader(new InputStreamReader(System.in));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            switch (field(line, "type")) {
                case "init" -> init(line, List.of(arguments));
                case "generate" -> new Node(line).start();
                default -> reply(line, "\"type\":\"error\",\"code\":10");
            }
        }
    }

    private static void init(String request, List<String> arguments) {
        int ids = request.indexOf("node_ids");
        int nodes = request.substring(ids, request.indexOf(']', ids)).split(",").length;
        String setting = "nodes=" + nodes + " argument=" + argument(arguments, "--setting") + " variable="
                + variable("SETTING") + " compiled=";
        String data = readData(argument(arguments, "--data") + variable("DATA"));
        String marks = "main=[" + MAIN + "] imported=[" + Imported.mark() + "] data=[" + data + "]";
        isWrong = marks.contains("[wrong if " + setting + "]");
        isRacy = marks.contains("[racy if " + setting + "]");
        System.err.println("started with " + setting + " " + marks);
        reply(request, "\"type\":\"init_ok\"");
    }

    @Override
    public void run() {
        int value = isRacy ? count() : countAlone();
        reply(request, "\"type\":\"generate_ok\",\"id\":\"" + field(request, "dest") + "-" + (isWrong ? 0 : value) + "\"");
    }

    private static synchronized int countAlone() {
        return count();
    }

    private static int count() {
        int value = counter;
        for (int i = 0; i < 10; i++) {
            new File("/").canRead();
        }
        counter = value + 1;
        return value;
    }

    private static void reply(String request, String fields) {
        System.out.println("{\"src\":\"" + field(request, "dest") + "\",\"dest\":\"" + field(request, "src")
                + "\",\"body\":{" + fields + ",\"in_reply_to\":" + field(request, "msg_id") + "}}");
    }

    private static String field(String line, String key) {
        int start = line.indexOf('"' + key + '"') + key.length() + 2;
        while ("\": ".indexOf(line.charAt(start)) >= 0) {
            start++;
        }
        int end = start;
        while ("\",}".indexOf(line.charAt(end)) < 0) {
            end++;
        }
        return line.substring(start, end);
    }

    private static String argument(List<String> arguments, String name) {
        return arguments.contains(name) ? arguments.get(arguments.indexOf(name) + 1) : "";
    }

    private static String variable(String name) {
        return System.getenv().getOrDefault(name, "");
    }

    private static String readData(String path) {
        try {
            return path.isEmpty() ? "" : Files.readString(Path.of(path));
        } catch (IOException e) {
            return "unreadable";
        }
    }
}
