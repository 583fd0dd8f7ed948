package dev.glomers.runner.report.analysis;

import static java.util.Comparator.comparing;

import dev.glomers.bench.support.Enumeration;
import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.RunSummary;
import dev.glomers.runner.report.command.RerunCommands;
import dev.glomers.runner.report.effects.ChangeRule;
import dev.glomers.runner.report.effects.MetricChange;
import dev.glomers.runner.report.effects.ReportedMetrics;
import dev.glomers.runner.report.effects.Sample;
import dev.glomers.runner.report.format.Bound;
import dev.glomers.runner.report.format.Numbers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A run of {@code glomers tune}: what it minimized, and the settings that it found, the cheapest first. */
public record TunedRun(Run run, Metric cost, List<CellGroup> settings) {

    public static Optional<TunedRun> of(Run run) {
        return Optional.ofNullable(run.manifest().provenance().get(RunSummary.MINIMIZES))
                .flatMap(Metric::of)
                .map(cost -> {
                    List<CellGroup> settings = new ArrayList<>(CellGroup.of(run.cells()));
                    settings.removeIf(group -> group.figures(cost).isEmpty());
                    settings.sort(comparing(
                            group -> Sample.meanOf(group.cells(), cost).orElseThrow()));
                    return new TunedRun(run, cost, settings);
                });
    }

    /** The cheapest setting that met all expectations with each seed. */
    public Optional<CellGroup> best() {
        return settings.stream()
                .filter(setting -> setting.outcome() == Outcome.PASSED)
                .findFirst();
    }

    /** A tuning has passed if it has found a best candidate, and failed only if each of its candidates has. */
    public Outcome outcome() {
        if (best().isPresent()) {
            return Outcome.PASSED;
        }
        boolean haveAllFailed =
                CellGroup.of(run.cells()).stream().allMatch(setting -> setting.outcome() == Outcome.FAILED);
        return haveAllFailed ? Outcome.FAILED : Outcome.UNDECIDED;
    }

    /** {@code 683ms}, or the values of several parameters. */
    public String name(CellGroup setting) {
        return Variation.of(run).groupLabel(setting);
    }

    public String figure(CellGroup setting, Metric metric) {
        return Numbers.withUnit(metric, Sample.meanOf(setting.cells(), metric).orElse(null));
    }

    /**
     * The metrics with a limit, without the minimized one; those first of which the best setting is closest to the
     * limit.
     */
    private List<Metric> limited() {
        CellGroup best = best().or(() -> settings.stream().findFirst()).orElse(null);
        return best == null
                ? List.of()
                : best.first().expectations().stream()
                        .flatMap(expectation -> Bound.of(expectation).stream())
                        .filter(limit -> limit.value() > 0 && limit.metric() != cost)
                        .sorted(comparing(limit -> distance(best, limit)))
                        .map(Bound::metric)
                        .distinct()
                        .toList();
    }

    /** How far the setting is from the limit, as a share of the limit. */
    private static double distance(CellGroup setting, Bound limit) {
        double mean = Sample.meanOf(setting.cells(), limit.metric()).orElse(Double.POSITIVE_INFINITY);
        return Math.abs(limit.value() - mean) / limit.value();
    }

    public List<Metric> metrics() {
        List<Metric> reported = ReportedMetrics.of(List.of(run)).stream()
                .filter(metric ->
                        settings.stream().anyMatch(it -> !it.figures(metric).isEmpty()))
                .toList();
        return Stream.of(List.of(cost), limited(), reported)
                .flatMap(List::stream)
                .distinct()
                .toList();
    }

    /** The command that runs one of a setting's tests again; empty if it can't be run again. */
    public String again(CellGroup setting) {
        return RerunCommands.of(setting.first(), run.manifest(), run.directory()).stream()
                .map(RerunCommands::glomers)
                .findFirst()
                .orElse("");
    }

    public String headline() {
        if (best().isEmpty()) {
            return "No candidate met all expectations with each new seed.";
        }
        CellGroup best = best().get();
        // The name of the setting has those of numbers.
        String parameter = Variation.of(run).varying().stream()
                .filter(Parameter::isRanked)
                .findFirst()
                .filter(it -> it.describe(it.of(best.cells().get(0)))
                        .equals(it.of(best.cells().get(0))))
                .map(it -> it.name() + " ")
                .orElse("");
        return "%s%s costs least: %s is %s. It met all expectations with %s.%s"
                .formatted(
                        parameter,
                        name(best),
                        cost.label(),
                        figure(best, cost),
                        Plural.of(best.passRate().total(), "new seed"),
                        closeRivals(best));
    }

    /** Sentences about the other passing settings that do not clearly cost more, each after a space. */
    private String closeRivals(CellGroup best) {
        List<CellGroup> rivals = settings.stream()
                .filter(setting -> !setting.equals(best) && setting.outcome() == Outcome.PASSED)
                .toList();
        ChangeRule rule = ChangeRule.USUAL.among(rivals.size());
        List<String> same = new ArrayList<>();
        List<String> undecided = new ArrayList<>();
        for (CellGroup rival : rivals) {
            MetricChange change = rule.judge(cost, best.cells(), rival.cells()).orElseThrow();
            if (!change.isClear()) {
                (change.isAboutTheSame() ? same : undecided).add(name(rival));
            }
        }
        return (same.isEmpty() ? "" : " The cost is about the same for " + Enumeration.and(same) + ".")
                + (undecided.isEmpty() ? "" : " Its lead over " + Enumeration.and(undecided) + " may be chance.");
    }
}
