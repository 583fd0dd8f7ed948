package dev.glomers.bench.input;

import dev.glomers.bench.sim.Packet;
import dev.glomers.bench.sim.service.Services;
import dev.glomers.checkers.history.TextFile;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads and validates the ids of a test's nodes. */
final class NodeIds {
    private static final String OF_CLIENTS = "ids that begin with c belong to clients";
    static final List<String> JEPSEN_NODES = List.of("n1", "n2", "n3", "n4", "n5");
    private static final Pattern VALID = Pattern.compile("[\\p{L}\\p{N}.:_-]+");
    private static final int MAX_FILE_BYTES = 1 << 20;

    private NodeIds() {}

    /** Reads a file with one id on each line. A relative path starts in the directory. */
    static List<String> read(Path file, Path directory) {
        try {
            return TextFile.withPlainBlanks(TextFile.read(directory.resolve(file), MAX_FILE_BYTES))
                    .lines()
                    .map(String::strip)
                    .filter(line -> !line.isEmpty())
                    .toList();
        } catch (IOException e) {
            throw new InvalidTestException("Failed to read \"--nodes-file " + file + "\": "
                    + (e instanceof NoSuchFileException ? "there is no such file" : e.getMessage()));
        }
    }

    /** The ids n0, n1, and so on, followed by the named ones. If there are none, returns Jepsen's default ids. */
    static List<String> of(int count, List<String> named) {
        List<String> ids = Stream.concat(IntStream.range(0, count).mapToObj(i -> "n" + i), named.stream())
                .toList();
        for (String id : ids) {
            // Maelstrom takes every such id for a client, and flags must work there too.
            Optional<String> problem = id.startsWith("c") ? Optional.of(OF_CLIENTS) : problem(id);
            if (problem.isPresent()) {
                throw InvalidTestException.ofFlag("--nodes", id, problem.get());
            }
        }
        if (new LinkedHashSet<>(ids).size() < ids.size()) {
            throw InvalidTestException.ofFlag("--nodes", String.join(",", ids), "two nodes can't have the same id");
        }
        return ids.isEmpty() ? JEPSEN_NODES : ids;
    }

    /** Explains why a node can't have this id. Empty if it can. */
    static Optional<String> problem(String id) {
        if (id.isEmpty() || Packet.isClient(id)) {
            return Optional.of(OF_CLIENTS);
        }
        if (Services.IDS.contains(id)) {
            return Optional.of("this is the id of an auxiliary node");
        }
        if (!VALID.matcher(id).matches()) {
            return Optional.of("an id names a log file, so it can have letters, digits and any of . : _ - only; commas"
                    + " separate ids");
        }
        return Optional.empty();
    }
}
