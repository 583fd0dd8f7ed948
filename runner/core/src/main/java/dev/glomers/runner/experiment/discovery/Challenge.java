package dev.glomers.runner.experiment.discovery;

import dev.glomers.runner.experiment.Cell;
import java.util.List;

/**
 * The cells of an experiment that get the same program.
 *
 * @param id such as {@code 3d}; empty if the cells have no names
 */
public record Challenge(String id, String workload, List<Cell> cells) {
    /** Groups cells by challenge and workload, in their order. */
    public static List<Challenge> of(List<Cell> cells) {
        return cells.stream()
                .map(cell -> List.of(Cell.challengeOf(cell.name()), cell.workload()))
                .distinct()
                .map(key -> new Challenge(
                        key.get(0),
                        key.get(1),
                        cells.stream()
                                .filter(cell -> Cell.challengeOf(cell.name()).equals(key.get(0)))
                                .filter(cell -> cell.workload().equals(key.get(1)))
                                .toList()))
                .toList();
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
            case "g-counter" -> List.of("counter", "counters", "gcounter");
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
        return cells.stream()
                .flatMap(cell -> ProgramName.words(cell.name().substring(id.length())).stream())
                .filter(word -> !word.equals("node"))
                .filter(word -> !ProgramName.words(workload).contains(word))
                .distinct()
                .toList();
    }
}
