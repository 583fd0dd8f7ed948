package dev.glomers.runner.programs.choice;

import java.util.List;
import java.util.stream.Stream;

/**
 * The tests of an experiment that get the same program.
 *
 * @param id such as {@code 3d}; empty if the tests have no names
 * @param title what follows the id in the names of its cases, such as {@code efficient-I}
 */
public record Challenge(String id, String workload, String title) {
    /** Solvers name their programs after these, even if an experiment tests only one of them. */
    public static final List<Challenge> OF_GOSSIP_GLOMERS = List.of(
            new Challenge("1", "echo", "echo"),
            new Challenge("2", "unique-ids", "unique-ids"),
            new Challenge("3a", "broadcast", "single-node"),
            new Challenge("3b", "broadcast", "multi-node"),
            new Challenge("3c", "broadcast", "fault-tolerant"),
            new Challenge("3d", "broadcast", "efficient-I"),
            new Challenge("3e", "broadcast", "efficient-II"),
            new Challenge("3de", "broadcast", "partitioned"),
            new Challenge("4", "g-counter", "g-counter"),
            new Challenge("5a", "kafka", "single-node"),
            new Challenge("5b", "kafka", "multi-node"),
            new Challenge("5c", "kafka", "efficient"),
            new Challenge("6a", "txn-rw-register", "single-node"),
            new Challenge("6b", "txn-rw-register", "uncommitted"),
            new Challenge("6c", "txn-rw-register", "committed"));

    /** The challenge of a case such as {@code 3d-efficient-I}. */
    public static Challenge ofCase(String name, String workload) {
        String[] parts = name.split("-", 2);
        return OF_GOSSIP_GLOMERS.stream()
                .filter(known -> known.id.equals(parts[0]) && known.workload.equals(workload))
                .findFirst()
                .orElse(new Challenge(parts[0], workload, parts.length > 1 ? parts[1] : ""));
    }

    /** Adds those of Gossip Glomers, except for the workloads for which the experiment has cases of its own. */
    static List<Challenge> withKnown(List<Challenge> challenges) {
        List<String> ownWorkloads = challenges.stream()
                .filter(challenge -> !OF_GOSSIP_GLOMERS.contains(challenge))
                .map(Challenge::workload)
                .toList();
        Stream<Challenge> known = OF_GOSSIP_GLOMERS.stream().filter(each -> !ownWorkloads.contains(each.workload));
        return Stream.concat(known, challenges.stream()).distinct().toList();
    }

    /** The challenges with the same workload, including this one. */
    List<Challenge> siblingsIn(List<Challenge> all) {
        return all.stream().filter(other -> other.workload.equals(workload)).toList();
    }

    /** Whether it repeats the other one, as 3de repeats 3d and 3e. */
    boolean repeats(Challenge part) {
        return letters().length() > 1
                && part.letters().length() == 1
                && part.number().equals(number())
                && letters().contains(part.letters());
    }

    public String label() {
        return id.isEmpty() ? workload : id;
    }

    /** The {@code 3} of {@code 3d}; empty if the id does not begin with a number. */
    public String number() {
        return id.replaceFirst("[^0-9].*", "");
    }

    /** The {@code d} of {@code 3d}; empty if the id has no number or no letter. */
    String letters() {
        return number().isEmpty() ? "" : id.substring(number().length());
    }

    /** The words by which people name a program for the workload. */
    List<String> workloadWords() {
        return switch (workload) {
            case "unique-ids" -> List.of("unique", "uniqueid", "uniqueids", "id", "ids", "uid", "generate");
            case "g-counter" -> List.of("count", "counter", "counters", "gcounter");
            case "kafka" -> List.of("kafka", "log");
            case "txn-rw-register", "txn-list-append" -> List.of("txn", "txns", "txs", "transaction", "transactions");
            default ->
                ProgramName.words(workload.replaceFirst(".*/", "").replaceFirst("\\.ya?ml$", "")).stream()
                        .filter(word -> word.length() > 1)
                        .toList();
        };
    }

    /**
     * The words of its cases that set it apart from other challenges with the workload: {@code single},
     * {@code efficient}.
     */
    List<String> ownWords() {
        return ProgramName.words(title).stream()
                .filter(word -> !word.equals("node"))
                .filter(word -> !ProgramName.words(workload).contains(word))
                .distinct()
                .toList();
    }
}
