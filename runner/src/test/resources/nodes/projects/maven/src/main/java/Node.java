import java.io.IOException;
import java.util.Scanner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

public class Node {
    public static void main(String[] arguments) throws IOException {
        String reply = new String(Node.class.getResourceAsStream("reply.txt").readAllBytes());
        for (Scanner input = new Scanner(System.in); input.hasNextLine(); ) {
            String line = input.nextLine();
            String type = field(line, "type").replace("\"", "");
            String echo = type.equals("echo") ? ",\"echo\":" + field(line, "echo") : "";
            System.out.print(reply.formatted(field(line, "dest"), field(line, "src"), type, field(line, "msg_id"), echo));
        }
    }

    private static String field(String line, String key) {
        Matcher value = Pattern.compile('"' + key + "\":([^,}]*)").matcher(line);
        return value.find() ? value.group(1) : "";
    }
}
