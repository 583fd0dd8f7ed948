package dev.glomers.runner.report;

import dev.glomers.bench.support.store.LogTimes;
import dev.glomers.bench.support.store.Store;
import dev.glomers.runner.archive.CellDirectory;
import dev.glomers.runner.archive.IfReadable;
import dev.glomers.runner.archive.NodeStorage;
import dev.glomers.runner.archive.PackedCells;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files of a cell, and the pictures of anomalies among them. */
public final class CellFiles {
    private static final int MAX_DRAWINGS = 12;
    private static final int MAX_OTHERS = 40;
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9._-]*");
    /** The endings of packed files. */
    private static final Pattern PACKED = Pattern.compile("\\.gz$|(?<=\\.svg)\\.html$");

    private static final List<Link> KNOWN = List.of(
            new Link("store/spacetime.html", "space-time diagram: who sent what to whom, and what went wrong where"),
            new Link("store/" + Store.TIMELINE, "logs, ops and faults in their order, with times"),
            new Link("store/timeline.html", "timeline: what each client did"),
            new Link("store/messages.svg", "messages diagram: who sent what to whom"),
            new Link("store/history.txt", "history: every op, without times"),
            new Link("store/history.edn", "history: every op, for programs"),
            new Link("results.edn", "raw results: all that the checkers found"),
            new Link("store/jepsen.log", "the engine's log"),
            new Link("console.txt", "what the engine printed"),
            new Link("store/node-logs/", "what the nodes wrote to stderr"),
            new Link("store/" + LogTimes.FILE, "when the nodes wrote their lines, for glomers logs"),
            new Link("store/syscalls/", "the system calls of the nodes"),
            new Link("store/second-run/", "a second run with the same seed, which differed"),
            new Link("store/" + NodeStorage.PACKED, "the nodes' data files, as the test left them"),
            new Link("cell.json", "this test's record"));
    /** Jepsen draws the last two only for kafka. */
    private static final List<Link> PLOTS = List.of(
            new Link("store/latency-raw.png", "the latency of each op"),
            new Link("store/latency-quantiles.png", "quantiles of the latency over time"),
            new Link("store/rate.png", "ops per second over time"),
            new Link("store/realtime-lag.png", "how far polls lag behind the log"),
            new Link("store/unseen.png", "acknowledged messages that no poll has seen"));

    private static final Pattern NUMBER = Pattern.compile("\\d+");

    /** Sorts the numbers in names by value: n1, n2, n10. */
    public static final Comparator<String> ORDER = Comparator.comparing((String name) -> NUMBER.matcher(name)
                    .replaceAll(number ->
                            "0".repeat(Math.max(0, 20 - number.group().length())) + number.group()))
            .thenComparing(Comparator.naturalOrder());

    private CellFiles() {}

    /** The path is relative to the cell's directory, and the meaning empty for unknown files. */
    public record Link(String path, String meaning) {}

    /** @param page the page with more about it, or the picture itself */
    public record Drawing(String picture, String page, String meaning) {}

    /** The most useful files first; empty if the directory can't be read. */
    public static List<Link> links(Path directory) {
        List<Link> links = new ArrayList<>();
        List<String> known = new ArrayList<>(List.of("store/results.edn"));
        List<String> packed = PackedCells.names(directory);
        for (Link file : KNOWN) {
            known.add(file.path());
            Stream.of("", ".gz", ".html")
                    .map(ending -> file.path() + ending)
                    .filter(path ->
                            packed.contains(path) || Files.exists(directory.resolve(path), LinkOption.NOFOLLOW_LINKS))
                    .findFirst()
                    .ifPresent(path -> links.add(new Link(path, file.meaning())));
        }
        in(directory.resolve("store")).stream()
                // No harness creates files whose names need escaping, so skip them.
                .filter(name -> PLAIN.matcher(name.replace("/", "")).matches())
                .map(name -> "store/" + name)
                .filter(path -> !known.contains(path)
                        && !known.contains(PACKED.matcher(path).replaceFirst("")))
                .limit(MAX_OTHERS)
                .forEach(path -> links.add(new Link(path, "")));
        return links;
    }

    /** The log of each node, with the node as its meaning. */
    public static List<Link> logs(Path directory) {
        return in(directory.resolve("store/node-logs")).stream()
                .filter(name -> PLAIN.matcher(name).matches() && name.matches(".*\\.log(\\.gz)?"))
                .map(name -> new Link("store/node-logs/" + name, name.substring(0, name.lastIndexOf(".log"))))
                .toList();
    }

    /** The names in a directory, sorted, with a slash behind those of directories; none if it can't be read. */
    static List<String> in(Path directory) {
        return IfReadable.get(() -> CellDirectory.list(directory, "*")).orElse(List.of()).stream()
                .map(entry -> entry.getFileName() + (Files.isDirectory(entry) ? "/" : ""))
                .sorted(ORDER)
                .toList();
    }

    /** The plots that Jepsen drew. A gnuplot that fails leaves an empty file. */
    public static List<Link> plots(Path directory) {
        return PLOTS.stream()
                .filter(plot -> Files.isRegularFile(directory.resolve(plot.path()), LinkOption.NOFOLLOW_LINKS))
                .filter(plot -> directory.resolve(plot.path()).toFile().length() > 0)
                .toList();
    }

    /** The pictures of anomalies that Glomers drew, or else those of the harness. */
    public static List<Drawing> drawings(Path directory) {
        for (String store : List.of("store/found/", "store/")) {
            List<Drawing> drawings = new ArrayList<>();
            for (String key : names(directory.resolve(store + "independent"))) {
                String meaning = "why key " + key + " is not linearizable";
                add(drawings, directory, store + "independent/" + key + "/linear", meaning);
            }
            for (String anomaly : names(directory.resolve(store + "elle"))) {
                add(drawings, directory, store + "elle/" + anomaly + "/0", anomaly + ", the first of its kind");
            }
            for (String log : names(directory.resolve(store + "orders"))) {
                String key = log.replace(".svg", "");
                add(drawings, directory, store + "orders/" + key, "what is wrong with the log of key " + key);
            }
            if (!drawings.isEmpty()) {
                return drawings.subList(0, Math.min(MAX_DRAWINGS, drawings.size()));
            }
        }
        return List.of();
    }

    /** @param name without {@code .svg}; if there is a page with the same name, the picture links to it */
    private static void add(List<Drawing> drawings, Path directory, String name, String meaning) {
        if (Files.isRegularFile(directory.resolve(name + ".svg"))) {
            boolean hasPage = Files.isRegularFile(directory.resolve(name + ".html"));
            drawings.add(new Drawing(name + ".svg", name + (hasPage ? ".html" : ".svg"), meaning));
        }
    }

    private static List<String> names(Path directory) {
        return in(directory).stream()
                .map(name -> name.replace("/", ""))
                // Files whose names need escaping are skipped. They are still in the directory.
                .filter(name -> PLAIN.matcher(name).matches())
                .toList();
    }
}
