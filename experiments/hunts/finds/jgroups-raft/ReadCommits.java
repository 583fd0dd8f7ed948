import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import org.jgroups.JChannel;
import org.jgroups.protocols.*;
import org.jgroups.protocols.pbcast.*;
import org.jgroups.protocols.raft.*;
import org.jgroups.raft.blocks.ReplicatedStateMachine;

/** Three members in one JVM, on the real clock and without sockets. Exits with 0 if an acknowledged write is lost. */
public class ReadCommits {
    record Member(String id, RAFT raft, DISCARD wire, ReplicatedStateMachine<String, String> map) {}

    static Member start(String id, Path directory) throws Exception {
        RAFT raft = new RAFT().members(List.of("A", "B", "C")).raftId(id).logUseFsync(true)
                .logClass(FileBasedLog.class.getName());
        raft.setValue("log_dir", directory.toString());
        DISCARD wire = new DISCARD();
        SHARED_LOOPBACK transport = new SHARED_LOOPBACK();
        JChannel channel = new JChannel(transport, wire, new SHARED_LOOPBACK_PING(),
                new MERGE3().setMinInterval(500).setMaxInterval(1500),
                new FD_ALL3().setTimeout(8000).setInterval(1000), new VERIFY_SUSPECT2(), new NAKACK2(), new UNICAST3(),
                new STABLE(), new NO_DUPES(), new GMS().printLocalAddress(false), new ELECTION(), raft, new REDIRECT()).name(id);
        if (transport.getDiagnosticsHandler() != null) transport.getDiagnosticsHandler().setEnabled(false);
        var map = new ReplicatedStateMachine<String, String>(channel).timeout(4000).allowDirtyReads(false);
        channel.connect("test");
        return new Member(id, raft, wire, map);
    }

    static Member leaderOf(List<Member> members) throws Exception {
        for (int i = 0; i < 600; i++, Thread.sleep(100)) {
            for (Member member : members) if (member.raft.isLeader()) return member;
        }
        throw new IllegalStateException("no leader");
    }

    static String attempt(Callable<String> call) {
        try {
            return call.call();
        } catch (Exception e) {
            return "failed with " + e;
        }
    }

    public static void main(String[] args) throws Exception {
        Thread.currentThread().setUncaughtExceptionHandler((thread, e) -> {
            e.printStackTrace();
            Runtime.getRuntime().halt(3);
        });
        List<Member> members = new ArrayList<>();
        Path directory = Files.createTempDirectory("read-commits");
        for (String id : List.of("A", "B", "C")) members.add(start(id, directory));
        Thread.sleep(2000);
        Member old = leaderOf(members);
        old.map.put("x", "first");
        old.wire.discardAll(true);
        members.remove(old);
        System.out.println("The leader " + old.id + " is now cut off from both followers.");

        var put = CompletableFuture.supplyAsync(() -> attempt(() -> {
            old.map.put("x", "second");
            return "acknowledged";
        }));
        Thread.sleep(1000);
        System.out.println("After 1 s, put(x, second) is " + (put.isDone() ? "done" : "waiting"));
        System.out.println("get(x) on " + old.id + ": " + attempt(() -> old.map.get("x")));
        System.out.println("put(x, second) on " + old.id + ": " + put.get());

        Member next = leaderOf(members);
        next.map.put("y", "anything");
        String value = next.map.get("x");
        System.out.println("get(x) on the new leader " + next.id + ": " + value);
        boolean isLost = put.get().equals("acknowledged") && !"second".equals(value);
        System.out.println(isLost ? "An acknowledged write is lost." : "Nothing that was acknowledged is lost.");
        try (var files = Files.walk(directory)) {
            files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
        }
        Runtime.getRuntime().halt(isLost ? 0 : 1);
    }
}
