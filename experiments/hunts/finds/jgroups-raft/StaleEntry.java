import java.nio.file.*;
import java.util.*;

/**
 * Three members in one JVM, as in {@link ReadCommits}. Exits with 0 if their maps differ long after a partition has
 * healed. With the argument "control", nobody reads while it heals.
 */
public class StaleEntry {
    public static void main(String[] args) throws Exception {
        Thread.currentThread().setUncaughtExceptionHandler((thread, e) -> {
            e.printStackTrace();
            Runtime.getRuntime().halt(3);
        });
        List<ReadCommits.Member> members = new ArrayList<>();
        Path directory = Files.createTempDirectory("stale-entry");
        for (String id : List.of("A", "B", "C")) members.add(ReadCommits.start(id, directory));
        Thread.sleep(2000);
        var old = ReadCommits.leaderOf(members);
        old.map().put("x", "first");
        old.wire().discardAll(true);
        System.out.println("The leader " + old.id() + " is now cut off from both followers.");
        System.out.println("put(x, stale) on " + old.id() + ": " + put(old, "x", "stale"));

        var next = ReadCommits.leaderOf(members.stream().filter(member -> member != old).toList());
        System.out.println("put(x, second) on the new leader " + next.id() + ": " + put(next, "x", "second"));
        while (old.raft().isLeader()) Thread.sleep(100);
        old.wire().discardAll(false);
        System.out.println("The partition heals.");
        for (int i = 0; i < 100; i++, Thread.sleep(100)) {
            if (args.length == 0) ReadCommits.attempt(() -> next.map().get("x"));
        }
        System.out.println("put(y, later): " + put(next, "y", "later"));
        Thread.sleep(10_000);

        Set<String> values = new HashSet<>();
        for (var member : members) {
            var map = member.map().allowDirtyReads(true);
            values.add(map.get("x"));
            System.out.printf("%s: x = %s, y = %s, commit index %d, %d members in its view%n", member.id(), map.get("x"),
                    map.get("y"), member.raft().commitIndex(), map.channel().view().size());
        }
        System.out.println(values.contains("stale") ? "The replicas have diverged." : "No member has applied the stale entry.");
        try (var files = Files.walk(directory)) {
            files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
        }
        Runtime.getRuntime().halt(values.containsAll(List.of("stale", "second")) ? 0 : 1);
    }

    private static String put(ReadCommits.Member member, String key, String value) {
        return ReadCommits.attempt(() -> {
            member.map().put(key, value);
            return "acknowledged";
        });
    }
}
