package dev.glomers.runner.report;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.archive.IfReadable;
import dev.glomers.runner.archive.KnownFiles;
import dev.glomers.runner.report.format.SafeText;
import dev.glomers.runner.report.index.TestedNodes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The runs and hunts of one experiment with one node, newest first. Each series has a section of the index.
 *
 * @param id the experiment's name, with a number from its second series on
 * @param title the experiment's name, with the node if there are several
 */
record NodeSeries(String id, String title, List<Path> runs, List<Path> hunts) {
    /** The archive keeps the nodes of an experiment's runs, so that a new run need not read all earlier ones. */
    record KnownNodes(List<Entry> entries) {}

    /** @param stamps of the runs and hunts with these nodes */
    record Entry(TestedNodes nodes, List<String> stamps) {}

    /** @param mayWrite false for a server, which writes nothing */
    static List<NodeSeries> of(
            Archive archive, String experiment, List<Path> runs, List<Path> hunts, boolean mayWrite) {
        List<Path> all = Stream.concat(runs.stream(), hunts.stream()).toList();
        Function<Path, TestedNodes> nodesOf = nodesOf(new KnownFiles(archive), experiment, all, hunts, mayWrite);
        List<List<Path>> groups = TestedNodes.divide(all, nodesOf);
        List<NodeSeries> series = new ArrayList<>();
        for (List<Path> group : groups) {
            String node = SafeText.at(nodesOf.apply(group.get(0)).label(), 60);
            series.add(new NodeSeries(
                    series.isEmpty() ? experiment : experiment + "~" + (series.size() + 1),
                    groups.size() == 1 ? experiment : experiment + " (" + node + ")",
                    group.stream().filter(each -> !hunts.contains(each)).toList(),
                    group.stream().filter(hunts::contains).toList()));
        }
        return series;
    }

    private static Function<Path, TestedNodes> nodesOf(
            KnownFiles files, String experiment, List<Path> all, List<Path> hunts, boolean mayWrite) {
        String key = RenderedSection.keyOf("the nodes of " + experiment);
        Optional<KnownNodes> kept = files.kept(key, KnownNodes.class);
        Map<String, TestedNodes> byStamp = new LinkedHashMap<>();
        kept.stream()
                .flatMap(known -> known.entries().stream())
                .forEach(entry -> entry.stamps().forEach(stamp -> byStamp.put(stamp, entry.nodes())));
        Map<Path, TestedNodes> found = new LinkedHashMap<>();
        Map<TestedNodes, Entry> entries = new LinkedHashMap<>();
        for (Path directory : all) {
            String stamp = Archive.stamp(directory) + " " + RenderedSection.timesOf(Stream.of(directory));
            TestedNodes nodes = byStamp.computeIfAbsent(stamp, any -> read(directory, hunts.contains(directory)));
            found.put(directory, nodes);
            entries.computeIfAbsent(nodes, any -> new Entry(nodes, new ArrayList<>()))
                    .stamps()
                    .add(stamp);
        }
        KnownNodes current = new KnownNodes(List.copyOf(entries.values()));
        if (mayWrite && !kept.equals(Optional.of(current))) {
            files.keep(key, current);
        }
        return directory -> found.getOrDefault(directory, TestedNodes.UNKNOWN);
    }

    private static TestedNodes read(Path directory, boolean isHunt) {
        return IfReadable.get(() -> isHunt ? HuntRecord.manifest(directory).run() : Archive.manifest(directory))
                .map(TestedNodes::of)
                .orElse(TestedNodes.UNKNOWN);
    }
}
