package dev.glomers.checkers.evidence;

import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.AnomalyKind;
import dev.glomers.checkers.Checks;
import dev.glomers.checkers.Explained;
import dev.glomers.checkers.ResultMap;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.elle.ElleAnomalies;
import dev.glomers.checkers.elle.ElleEntry;
import dev.glomers.checkers.elle.TransactionAnomaly;
import dev.glomers.checkers.kafka.KafkaAnomalies;
import dev.glomers.checkers.kafka.LogError;
import dev.glomers.checkers.kafka.LogView;
import dev.glomers.checkers.linearizable.LinearizabilityError;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.stored.StoredResults;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Creates files that show what the checkers found in a test:
 *
 * <ul>
 *   <li>lin-kv, {@code independent/KEY/}: the history and results of each register, and pictures that show why it is
 *       not linearizable;
 *   <li>transactions, {@code elle/}: a picture of each anomaly, and a text about each cycle;
 *   <li>kafka, {@code orders/KEY.svg}: a picture of each log with errors.
 * </ul>
 */
public final class Evidence {
    static final int MAX_PICTURES = 32;
    /** The limit for file names is 255 bytes, and some names get an extension. */
    private static final int MAX_NAME_LENGTH = 120;

    private final Scene scene;
    private final List<EvidenceFile> files = new ArrayList<>();

    private Evidence(Scene scene) {
        this.scene = scene;
    }

    /**
     * A file such as {@code elle/G1c/0.svg}. Its words say what is wrong if a user should open it first; otherwise they
     * are empty.
     */
    public record EvidenceFile(String name, String words, Supplier<String> text) {}

    /**
     * The files, in the order in which to open them. The verdict on the scene's history has the results in
     * {@code :workload}.
     */
    public static List<EvidenceFile> of(Scene scene, Verdict verdict) {
        Evidence evidence = new Evidence(scene);
        verdict.explanations()
                .forEach((anomaly, words) -> evidence.add("elle/" + fileName(anomaly) + ".txt", () -> words));
        verdict.details().entrySet().stream().limit(MAX_PICTURES).forEach(each -> {
            if (each.getValue().get() instanceof LinearizabilityError error) {
                evidence.object(each.getKey(), error);
            }
        });
        List<Anomaly> anomalies = StoredResults.anomalies(verdict, scene.history());
        evidence.transactions(ElleAnomalies.withEntries(anomalies));
        Map<?, ?> workload = ResultMap.map(verdict.results(), Checks.WORKLOAD);
        Map<?, ?> results = ResultMap.map(workload, "results");
        // Other objects than registers have results without :linearizable.
        if (workload.containsKey(Keyword.of("failures"))
                && results.values().stream().allMatch(each -> Edn.at(each, "linearizable") != null)) {
            evidence.files.addAll(new RegisterFiles(scene).of(results));
        }
        evidence.logs(KafkaAnomalies.byLog(anomalies));
        return evidence.files;
    }

    private void add(String name, Supplier<String> text) {
        files.add(new EvidenceFile(name, "", text));
    }

    private void object(String name, LinearizabilityError error) {
        String title =
                (name.equals(Explained.ALONE.toString()) ? "The object" : "Key " + name) + " is not linearizable";
        String file = "elle/" + fileName(name) + ".svg";
        files.add(new EvidenceFile(
                file, Explained.of(name) + error.words(), () -> OrderPicture.svg(title, error, scene)));
    }

    private void transactions(List<Anomaly> anomalies) {
        Map<AnomalyKind, Integer> counts = new LinkedHashMap<>();
        for (Anomaly anomaly : anomalies) {
            ElleEntry entry = anomaly.subject(ElleEntry.class).orElseThrow();
            int number = counts.getOrDefault(entry.kind(), 0);
            Optional<TransactionAnomaly> shown = number < MAX_PICTURES ? entry.transactions() : Optional.empty();
            if (shown.isPresent()) {
                counts.put(entry.kind(), number + 1);
                String words = number == 0 ? entry.kind() + ": " + anomaly.explanation() : "";
                String file = "elle/" + fileName(entry.kind().name()) + "/" + number + ".svg";
                files.add(new EvidenceFile(file, words, () -> new AnomalyPicture(shown.get()).svg()));
            }
        }
    }

    private void logs(Map<Object, List<LogError>> errors) {
        List<Object> keys = errors.keySet().stream().limit(MAX_PICTURES).toList();
        LogView.of(scene.history(), keys).forEach((key, log) -> {
            List<LogError> own = errors.getOrDefault(key, List.of());
            String title = "The log of key " + Edn.display(key);
            String name = key instanceof Long number ? String.format(Locale.ROOT, "%03d", number) : fileName(key);
            String words = title + ": " + own.get(0).words(log);
            files.add(new EvidenceFile("orders/" + name + ".svg", words, () -> new LogPicture(title, log, own).svg()));
        });
    }

    /**
     * Jepsen's name for the file or directory of a key, but characters that some file systems don't allow are escaped
     * as in URLs.
     */
    static String fileName(@Nullable Object key) {
        String name = URLEncoder.encode(Edn.display(key), StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("*", "%2A")
                .replaceFirst("^\\.", "%2E");
        if (name.length() > MAX_NAME_LENGTH) {
            return name.substring(0, MAX_NAME_LENGTH) + "-" + Integer.toHexString(name.hashCode());
        }
        return name.isEmpty() ? "%" : name;
    }
}
