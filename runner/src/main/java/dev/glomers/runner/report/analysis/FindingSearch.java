package dev.glomers.runner.report.analysis;

import static java.util.Comparator.comparingDouble;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.effects.Condition;
import dev.glomers.runner.report.effects.Setting;
import dev.glomers.runner.report.effects.SettingChange;
import dev.glomers.runner.support.statistics.Estimate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Finds what clearly changes one metric of a case. It compares only settings that differ in one condition, or in their
 * program, and never averages over settings.
 */
final class FindingSearch {
    static final Comparator<Finding> LARGEST_FIRST =
            comparingDouble(finding -> -finding.example().factor());

    private final Metric metric;
    private final List<Setting> settings;
    private final List<Condition> conditions;
    private final FindingWords words;
    private final boolean hasSettingWithoutFaults;

    /** What is clear in one place of the matrix: one change, or a winner's lead over each rival, the closest first. */
    private record Observation(List<SettingChange> changes) {
        SettingChange first() {
            return changes.get(0);
        }
    }

    FindingSearch(Metric metric, List<CellGroup> groups, List<Parameter> programs, List<Condition> conditions) {
        this.metric = metric;
        this.settings = groups.stream().map(group -> new Setting(group, metric)).toList();
        this.hasSettingWithoutFaults = !settings.stream().allMatch(Setting::hasFaults);
        this.conditions = conditions;
        this.words = new FindingWords(programs, conditions);
    }

    /** At most one finding for each condition and one about the programs, the largest first. */
    List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        conditions.forEach(condition -> effectOf(condition).ifPresent(findings::add));
        winner().ifPresent(findings::add);
        findings.sort(LARGEST_FIRST);
        return findings;
    }

    private Optional<Finding> effectOf(Condition condition) {
        TestOption option = condition.option();
        Function<SettingChange, Object> step = change ->
                List.of(change.before().valueOf(option), change.after().valueOf(option), nemesis(change.after()));
        List<Finding> findings = new ArrayList<>();
        for (List<SettingChange> alike :
                CellGroup.by(changesOf(condition), step).values()) {
            List<Observation> clear = alike.stream()
                    .filter(change -> !isCausedByTheTest(option, change.after()) && isClear(change))
                    .map(change -> new Observation(List.of(change)))
                    .toList();
            for (List<Observation> agreeing :
                    CellGroup.by(clear, it -> it.first().isRise()).values()) {
                findings.add(
                        finding(agreeing, alike.size(), (example, count) -> words.effect(condition, example, count)));
            }
        }
        return findings.stream().min(LARGEST_FIRST);
    }

    /** The changes from the condition's first value to each other one, with everything else held equal. */
    private List<SettingChange> changesOf(Condition condition) {
        List<Condition> others = new ArrayList<>(conditions);
        others.remove(condition);
        List<SettingChange> changes = new ArrayList<>();
        for (List<Setting> line : CellGroup.by(settings, it -> List.of(words.program(it), values(it, others)))
                .values()) {
            List<Setting> sorted = new ArrayList<>(line);
            sorted.sort(Comparator.comparingInt(it -> condition.values().indexOf(it.valueOf(condition.option()))));
            sorted.stream().skip(1).forEach(later -> changes.add(new SettingChange(sorted.get(0), later)));
        }
        return changes;
    }

    /** Whether the option changes the metric through the requests or the faults, whatever the system does. */
    private boolean isCausedByTheTest(TestOption option, Setting setting) {
        boolean isThroughput = metric == Metric.THROUGHPUT;
        // The reads of the clients sample these times.
        boolean isSampled = metric == Metric.STABLE_P50 || metric == Metric.STABLE_MAX || metric == Metric.REALTIME_LAG;
        // Faults change messages least, so those count if the matrix has no better settings to show them.
        boolean followsFaults = setting.hasFaults() && (metric != Metric.MSGS_PER_OP || hasSettingWithoutFaults);
        return switch (option) {
            case RATE, CONCURRENCY -> isThroughput || isSampled;
            case TIME_LIMIT, NEMESIS_INTERVAL, NEMESIS_WARMUP -> followsFaults;
            // The same shape is another fault in another cluster: a ring leaves five nodes a majority, but not three.
            case NODE_COUNT ->
                followsFaults
                        || isThroughput
                                && setting.valueOf(TestOption.CONCURRENCY).endsWith("n");
            default -> false;
        };
    }

    private Optional<Finding> winner() {
        List<Finding> findings = new ArrayList<>();
        for (List<Setting> ofNemesis :
                CellGroup.by(settings, FindingSearch::nemesis).values()) {
            Collection<List<Setting>> contests =
                    CellGroup.by(ofNemesis, it -> values(it, conditions)).values();
            List<Observation> wins =
                    contests.stream().flatMap(rivals -> win(rivals).stream()).toList();
            Map<List<String>, List<Observation>> byWinner =
                    CellGroup.by(wins, win -> words.program(win.first().after()));
            byWinner.values().forEach(own -> findings.add(finding(own, contests.size(), words::winner)));
        }
        return findings.stream().min(LARGEST_FIRST);
    }

    /** Empty unless one program is clearly ahead of all others. A program that has failed is no winner and no second. */
    private Optional<Observation> win(List<Setting> rivals) {
        double sign = metric.lessIsBetter() ? 1 : -1;
        List<Setting> ranking = rivals.stream()
                .filter(it -> !it.group().figures(metric).isEmpty())
                .sorted(comparingDouble(it -> sign
                        * (it.isUsable() ? it.mean() : Estimate.mean(it.group().figures(metric)))))
                .toList();
        if (ranking.size() < 2 || !ranking.get(1).isUsable()) {
            return Optional.empty();
        }
        List<SettingChange> leads = ranking.stream()
                .skip(1)
                .filter(Setting::isUsable)
                .map(rival -> new SettingChange(rival, ranking.get(0)))
                .toList();
        return leads.stream().allMatch(this::isClear) ? Optional.of(new Observation(leads)) : Optional.empty();
    }

    private boolean isClear(SettingChange change) {
        // Each setting ends at most one change for each condition, and has one best rival.
        if (!change.isClear(settings.size() * (conditions.size() + 1))) {
            return false;
        }
        Setting higher = change.isRise() ? change.after() : change.before();
        return higher.measured().stream().anyMatch(cell -> CaseMetrics.isTelling(metric, cell));
    }

    /**
     * Speaks of all places if they all agree, and otherwise only of one. The example is the one in the middle, since chance
     * has helped the largest.
     */
    private static Finding finding(
            List<Observation> agreeing, int places, BiFunction<SettingChange, Integer, String> sentence) {
        Observation example = agreeing.stream()
                .sorted(comparingDouble(it -> it.first().factor()))
                .toList()
                .get(agreeing.size() / 2);
        List<Observation> named = agreeing.size() == places ? agreeing : List.of(example);
        List<SettingChange> claimed =
                named.stream().flatMap(it -> it.changes().stream()).toList();
        return new Finding(sentence.apply(example.first(), named.size()), example.first(), claimed);
    }

    private static String nemesis(Setting setting) {
        return setting.valueOf(TestOption.NEMESIS);
    }

    private static List<String> values(Setting setting, List<Condition> some) {
        return some.stream()
                .map(condition -> setting.valueOf(condition.option()))
                .toList();
    }
}
