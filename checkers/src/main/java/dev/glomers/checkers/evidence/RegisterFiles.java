package dev.glomers.checkers.evidence;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.evidence.Evidence.EvidenceFile;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.HistoryFile;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.linearizable.LinearizabilityError;
import dev.glomers.checkers.linearizable.RegisterAnomalies;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.picture.Timeline;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Creates the same files for each register as Jepsen's {@code independent} checker, and pictures of the anomalies. */
record RegisterFiles(Scene scene) {
    /** The number of linearizable registers that get a timeline. */
    private static final int MAX_VALID_TIMELINES = 8;

    /** @param results the results of each register, by its key */
    List<EvidenceFile> of(Map<?, ?> results) {
        List<EvidenceFile> files = new ArrayList<>();
        Map<@Nullable Object, List<Op>> ops = new LinkedHashMap<>();
        results.keySet().forEach(key -> ops.put(key, new ArrayList<>()));
        for (Op op : scene.history()) {
            if (!op.isClient()) {
                ops.values().forEach(each -> each.add(op));
            } else if (op.value() instanceof List<?> pair && !pair.isEmpty()) {
                Optional.ofNullable(ops.get(pair.get(0))).ifPresent(each -> each.add(op));
            }
        }
        Optional<LinearizabilityError.Finder> finder = results.values().stream().allMatch(RegisterFiles::isValid)
                ? Optional.empty()
                : Optional.of(new LinearizabilityError.Finder(scene.historyWithNodes()));
        int validCount = 0;
        int invalidCount = 0;
        for (Map.Entry<?, ?> entry : results.entrySet()) {
            Object key = entry.getKey();
            List<Op> own = ops.getOrDefault(key, List.of());
            String directory = "independent/" + Evidence.fileName(key) + "/";
            files.add(new EvidenceFile(directory + "results.edn", "", () -> Edn.pretty(entry.getValue()) + "\n"));
            files.add(new EvidenceFile(directory + "history.edn", "", () -> text(withoutKey(own))));
            boolean isValid = isValid(entry.getValue());
            if (isValid ? validCount++ < MAX_VALID_TIMELINES : invalidCount < Evidence.MAX_PICTURES) {
                files.add(new EvidenceFile(directory + "timeline.html", "", () -> timeline(key, withoutKey(own))));
            }
            if (!isValid && invalidCount++ < Evidence.MAX_PICTURES) {
                String title = RegisterAnomalies.title(key);
                finder.flatMap(all -> all.find(key, Edn.at(entry.getValue(), "linearizable")))
                        .ifPresent(error -> {
                            files.add(new EvidenceFile(
                                    directory + "linear.svg", "", () -> OrderPicture.svg(title, error, scene)));
                            Supplier<String> page = () -> new OrderPage(title, error, scene).html();
                            files.add(new EvidenceFile(directory + "linear.html", title + ". " + error.words(), page));
                        });
            }
        }
        return files;
    }

    private static boolean isValid(@Nullable Object result) {
        return Boolean.TRUE.equals(Edn.at(result, "valid?"));
    }

    private static History withoutKey(List<Op> ops) {
        return History.part(ops.stream()
                .map(op -> op.isClient() && op.value() instanceof List<?> pair
                        ? op.withValue(pair.get(pair.size() - 1))
                        : op)
                .toList());
    }

    private static String text(History history) {
        return history.ops().stream().map(op -> HistoryFile.ednLine(op) + "\n").collect(Collectors.joining());
    }

    private String timeline(@Nullable Object key, History history) {
        String name = scene.name() + ", key " + Edn.display(key);
        return Timeline.html(new Scene(name, scene.details(), scene.nodes(), scene.clients(), scene.faults(), history));
    }
}
