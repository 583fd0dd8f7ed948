import glomers.Glomers;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import org.jgroups.JChannel;
import org.jgroups.protocols.*;
import org.jgroups.protocols.pbcast.*;
import org.jgroups.protocols.raft.*;
import org.jgroups.raft.blocks.ReplicatedStateMachine;

/** One member of the cluster, with the library's own replicated map. The arguments are its name, address and directory. */
public class Registers {
    private static final List<String> MEMBERS = List.of("raft-1", "raft-2", "raft-3");
    private static Replica map;

    private static class Replica extends ReplicatedStateMachine<Long, Long> {
        Replica(JChannel channel) {
            super(channel);
        }

        /** What get returns with allowDirtyReads. */
        Long getLocally(long key) {
            synchronized (map) {
                return map.get(key);
            }
        }
    }

    public Long read(long key) throws Exception {
        return map.get(key);
    }

    public Long local(long key) {
        return map.getLocally(key);
    }

    public void write(long key, long value) throws Exception {
        map.put(key, value);
    }

    public static void main(String[] args) throws Exception {
        System.setOut(System.err);
        String me = args[0];
        RAFT raft = new RAFT().members(MEMBERS).raftId(me).logUseFsync(true);
        raft.setValue("log_dir", args[2]);
        raft.addRoleListener(role -> System.err.println("The role is " + role + " in term " + raft.currentTerm()));
        JChannel channel = channel(InetAddress.getByName(args[1]), raft).name(me);
        map = new Replica(channel);
        map.timeout(1000);

        // Members that connect at the same moment form separate views at first.
        Thread.sleep(MEMBERS.indexOf(me) * 600L);
        channel.connect("registers");
        // The wait has a limit, because there may be no majority after a restart.
        for (int i = 0; i < 50 && raft.leader() == null; i++) {
            Thread.sleep(100);
        }
        Glomers.serve(Registers.class, Registers::new);
    }

    /** The stack follows the library's raft.xml, but uses TCP and detects failures sooner. */
    private static JChannel channel(InetAddress address, RAFT raft) throws Exception {
        TCP tcp = new TCP();
        tcp.setBindAddress(address).setBindPort(7800).setPortRange(0);
        tcp.setSockConnTimeout(200); // A blocked attempt to connect also delays the heartbeats to other members.
        TCPPING discovery = new TCPPING();
        discovery.setInitialHosts(MEMBERS.stream().map(name -> new InetSocketAddress(name, 7800)).toList());
        discovery.setPortRange(0);
        return new JChannel(tcp, discovery, new MERGE3().setMinInterval(500).setMaxInterval(1500),
                new FD_ALL3().setTimeout(1500).setInterval(300), new VERIFY_SUSPECT2().setTimeout(300),
                new NAKACK2().useMcastXmit(false), new UNICAST3(), new STABLE(), new NO_DUPES(),
                new GMS().setJoinTimeout(500), new FRAG4(), new ELECTION(), raft, new REDIRECT());
    }
}
