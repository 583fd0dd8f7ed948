import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * A node for unique-ids with a pool of four threads. The first argument names a planted race, and "fixed" as the second
 * one removes it.
 */
final class Ids {
    private static final AtomicLong ATOMIC = new AtomicLong();
    private static long counter;

    private final boolean isFixed;

    private Ids(String[] arguments) {
        isFixed = arguments.length > 1 && arguments[1].equals("fixed");
    }

    private long fromCounter() {
        if (!isFixed) {
            return counter++;
        }
        synchronized (this) {
            return counter++;
        }
    }

    private long checkThenAct() {
        if (isFixed) {
            return ATOMIC.getAndIncrement();
        }
        long id = ATOMIC.get();
        ATOMIC.set(id + 1);
        return id;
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

    private static void handle(String line, LongSupplier ids) {
        String type = field(line, "type");
        String node = field(line, "dest");
        long id = type.equals("generate") ? ids.getAsLong() : 0;
        System.out.println("{\"src\":\"" + node + "\",\"dest\":\"" + field(line, "src") + "\",\"body\":{\"type\":\"" + type
                + "_ok\",\"in_reply_to\":" + field(line, "msg_id") + ",\"id\":\"" + node + "-" + id + "\"}}");
    }

    static void serve(LongSupplier ids) throws IOException {
        ExecutorService pool = Executors.newFixedThreadPool(4);
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                .lines()
                .forEach(line -> pool.execute(() -> handle(line, ids)));
        pool.shutdown();
    }

    public static void main(String[] arguments) throws IOException {
        Ids ids = new Ids(arguments);
        serve(arguments[0].equals("counter") ? ids::fromCounter : ids::checkThenAct);
    }
}
