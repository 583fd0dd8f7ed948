// Oddity: A pool of threads hands out random UUIDs that a producer makes in advance, and one more thread writes the replies.
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

public final class PooledUuids {
    private static final BlockingQueue<UUID> STOCK = new ArrayBlockingQueue<>(64);

    public static void main(String[] arguments) throws InterruptedException {
        Thread producer = new Thread(PooledUuids::produce);
        producer.setDaemon(true);
        producer.start();
        ExecutorService workers = Executors.newFixedThreadPool(4);
        ExecutorService writer = Executors.newSingleThreadExecutor();
        new BufferedReader(new InputStreamReader(System.in)).lines().forEach(line ->
            CompletableFuture.supplyAsync(() -> answer(line), workers).thenAcceptAsync(System.out::println, writer));
        workers.shutdown();
        workers.awaitTermination(5, TimeUnit.SECONDS);
        writer.shutdown();
    }

    private static void produce() {
        try {
            while (true) {
                STOCK.put(UUID.randomUUID());
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private static String answer(String line) {
        String fields = switch (field(line, "type")) {
            case "init" -> "\"type\":\"init_ok\"";
            case "generate" -> {
                UUID ready = STOCK.poll();
                yield "\"type\":\"generate_ok\",\"id\":\"" + (ready == null ? UUID.randomUUID() : ready) + "\"";
            }
            default -> "\"type\":\"error\",\"code\":10";
        };
        return "{\"src\":\"%s\",\"dest\":\"%s\",\"body\":{%s,\"in_reply_to\":%s}}"
            .formatted(field(line, "dest"), field(line, "src"), fields, field(line, "msg_id"));
    }

    private static String field(String line, String key) {
        return Pattern.compile("\"" + key + "\"\\s*:\\s*\"?([\\w-]+)").matcher(line).results().findFirst().orElseThrow().group(1);
    }
}
