package dev.glomers.bench.jepsen;

import dev.glomers.bench.process.LogTail;
import dev.glomers.bench.process.nodelog.Panic;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The lines that nodes wrote to stderr, from {@code node-logs/} of a store. */
public final class NodeLogs {
    /** A log can have any size, so only its end is read. A panic can be far from the end if the node kept running. */
    private static final int MAX_BYTES = 8 << 20;

    private static final int MAX_NODES = 100;
    private static final Pattern FILE = Pattern.compile("([A-Za-z0-9_-]{1,40})\\.log");

    private final SortedMap<String, LogTail> logs = new TreeMap<>();
    private final SortedMap<String, Panic> panics = new TreeMap<>();

    public NodeLogs(Optional<Path> store) {
        Optional<Path> folder =
                store.map(directory -> directory.resolve("node-logs")).filter(Files::isDirectory);
        if (folder.isPresent()) {
            try (Stream<Path> files = Files.list(folder.get())) {
                files.filter(Files::isRegularFile).sorted().limit(MAX_NODES).forEach(this::read);
            } catch (IOException e) {
                // The verdict does not need the nodes' logs.
            }
        }
        logs.forEach((node, log) -> log.panic().ifPresent(panic -> panics.put(node, panic)));
    }

    private void read(Path file) {
        Matcher name = FILE.matcher(String.valueOf(file.getFileName()));
        if (!name.matches()) {
            return;
        }
        LogTail tail = new LogTail();
        try (RandomAccessFile log = new RandomAccessFile(file.toFile(), "r")) {
            byte[] bytes = new byte[(int) Math.min(log.length(), MAX_BYTES)];
            log.seek(log.length() - bytes.length);
            log.readFully(bytes);
            new String(bytes, StandardCharsets.UTF_8).lines().forEach(tail::add);
        } catch (IOException e) {
            // Use the part that was read.
        }
        logs.put(name.group(1), tail);
    }

    /** The crashes that runtimes wrote to the logs, by node. */
    public SortedMap<String, Panic> panics() {
        return panics;
    }

    Optional<Panic> panic(String node) {
        return Optional.ofNullable(panics.get(node));
    }

    /** The lines to show: a panic with its stack, and the last lines. */
    public List<String> excerpt(String node) {
        return log(node).text().lines().toList();
    }

    String lastLine(String node) {
        return log(node).inShort();
    }

    private LogTail log(String node) {
        return logs.getOrDefault(node, new LogTail());
    }

    /** A sentence with the path of a node's log, below the cell's directory. Empty if there is none. */
    public String location(String node) {
        return logs.containsKey(node) ? "Its log is store/node-logs/" + node + ".log." : "";
    }
}
