import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RaftVoterEndpoint;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.config.ConfigResource;

/** What an operator does to the cluster. */
final class Operator {
    private static final long MAX_METADATA_LAG = 5;

    private final Admin admin = Admin.create(Operations.settings(Map.of()));

    void setUp() throws Exception {
        while (admin.describeCluster().nodes().get().size() < Server.COUNT) {
            Thread.sleep(500);
        }
        var topic = new NewTopic(Operations.TOPIC, Operations.PARTITIONS.size(), (short) Server.COUNT);
        admin.createTopics(List.of(topic.configs(Map.of("cleanup.policy", "compact")))).all().get();
        var settings = List.of(set("share.auto.offset.reset", "earliest"), set("share.isolation.level", "read_committed"));
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, ShareGroup.NAME), settings)).all().get();
    }

    private static AlterConfigOp set(String name, String value) {
        return new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
    }

    void reassign(TopicPartition partition, List<Integer> brokers) throws Exception {
        admin.alterPartitionReassignments(Map.of(partition, Optional.of(new NewPartitionReassignment(brokers)))).all().get();
    }

    void electPreferredLeaders() throws Exception {
        admin.electLeaders(ElectionType.PREFERRED, null).partitions().get();
    }

    void move(TopicPartition partition, int broker, int directory) throws Exception {
        var directories = admin.describeLogDirs(List.of(broker)).allDescriptions().get().get(broker).keySet();
        var replica = new TopicPartitionReplica(partition.topic(), partition.partition(), broker);
        admin.alterReplicaLogDirs(Map.of(replica, directories.stream().sorted().toList().get(directory))).all().get();
    }

    /** Adds the controller that is no voter. If all are voters, it removes the given one. */
    void changeVoters(int leaving) throws Exception {
        var voters = admin.describeMetadataQuorum().quorumInfo().get().voters().stream().map(voter -> voter.replicaId()).toList();
        for (int id = 1; id <= Server.COUNT; id++) {
            if (!voters.contains(id)) {
                var endpoint = new RaftVoterEndpoint("CONTROLLER", "kafka-" + id, 9093);
                admin.addRaftVoter(id, Server.directoryId(id), Set.of(endpoint)).all().get();
                return;
            }
        }
        admin.removeRaftVoter(leaving, Server.directoryId(leaving)).all().get();
    }

    /** Returns the replicas that lag, and the reassignments and moves that have not ended. */
    List<String> unfinishedWork() throws Exception {
        List<String> work = new ArrayList<>();
        var topics = List.of(Operations.TOPIC, "__consumer_offsets", "__transaction_state", "__share_group_state");
        admin.describeTopics(topics).allTopicNames().get().forEach((name, topic) -> topic.partitions().stream()
                .filter(partition -> partition.isr().size() < partition.replicas().size())
                .forEach(partition -> work.add("under-replicated: " + name + " " + partition)));
        admin.listPartitionReassignments().reassignments().get().keySet().forEach(partition -> work.add("reassigning: " + partition));
        var quorum = admin.describeMetadataQuorum().quorumInfo().get();
        quorum.voters().stream()
                .filter(voter -> voter.logEndOffset() < quorum.highWatermark() - MAX_METADATA_LAG)
                .forEach(voter -> work.add("lagging voter: " + voter));
        for (var broker : admin.describeLogDirs(List.of(1, 2, 3)).allDescriptions().get().entrySet()) {
            broker.getValue().values().stream()
                    .flatMap(directory -> directory.replicaInfos().entrySet().stream())
                    .filter(replica -> replica.getValue().isFuture())
                    .forEach(replica -> work.add("moving on broker " + broker.getKey() + ": " + replica));
        }
        return work;
    }
}
