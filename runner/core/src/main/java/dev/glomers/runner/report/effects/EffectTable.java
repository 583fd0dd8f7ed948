package dev.glomers.runner.report.effects;

import dev.glomers.runner.archive.CsvText;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.support.statistics.Estimate;
import dev.glomers.runner.support.statistics.Interval;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * {@code effects.csv}: a row for each effect, found or not.
 */
public final class EffectTable {
    public static final String FILE = "effects.csv";

    /** The last digits of a calculated number can differ between machines. */
    private static final MathContext DIGITS = new MathContext(5);

    private EffectTable() {}

    /** Empty if no effect could be measured. */
    public static String csv(Run run) {
        List<Map<String, @Nullable Object>> rows = new ArrayList<>();
        for (VariantEffects ofVariant : VariantEffects.of(run.cells())) {
            for (Effect effect : ofVariant.effects()) {
                rows.add(row(run.manifest(), ofVariant.label(), effect));
            }
        }
        return CsvText.table(rows);
    }

    private static Map<String, @Nullable Object> row(RunManifest manifest, String variant, Effect effect) {
        MetricChange change = effect.change();
        Optional<Estimate> estimate = change.uncertainty().flatMap(MetricChange.Uncertainty::estimate);
        Map<String, @Nullable Object> row = new LinkedHashMap<>();
        row.put("experiment", manifest.experiment());
        row.put("run-id", manifest.runId());
        row.put("variant", variant);
        row.put("metric", change.metric().label());
        row.put("condition", effect.condition());
        row.put("from", effect.from());
        row.put("to", effect.to());
        row.put("where", effect.where());
        row.put("settings", effect.settings());
        row.put("before", rounded(change.before()));
        row.put("after", rounded(change.after()));
        row.put("ratio", rounded(change.ratio()));
        Optional<Interval> interval = change.ratioInterval();
        row.put("ratio:low", rounded(interval.map(Interval::low).orElse(Double.NaN)));
        row.put("ratio:high", rounded(interval.map(Interval::high).orElse(Double.NaN)));
        row.put("p-value", rounded(estimate.map(EffectTable::pValue).orElse(Double.NaN)));
        row.put("evidence", !change.isClear() ? "none" : estimate.isPresent() ? "clear" : "consistent");
        row.put("difference:low", rounded(change.interval().map(Interval::low).orElse(Double.NaN)));
        row.put("difference:high", rounded(change.interval().map(Interval::high).orElse(Double.NaN)));
        row.put("kind-of-mean", effect.hasGeometricMeans() ? "geometric" : "arithmetic");
        return row;
    }

    /** With at most six decimals, because a CSV number has no exponent. */
    private static double pValue(Estimate estimate) {
        return Math.rint(estimate.pValue() * 1e6) / 1e6;
    }

    private static @Nullable Double rounded(double measurement) {
        return Double.isFinite(measurement)
                ? Double.valueOf(BigDecimal.valueOf(measurement).round(DIGITS).doubleValue())
                : null;
    }
}
