package dev.glomers.runner.report.answer;

import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.DoubleStream;

/** The words for a metric that shows no change in any setting. */
final class Flatness {
    private Flatness() {}

    /** @param gaps each is of one setting, and all are negligible */
    static String same(List<Gap> gaps) {
        return "stays about the same" + inAll(gaps);
    }

    /** Names the largest difference, so that a reader sees whether more repeats are worth it. */
    static String unclear(List<Gap> gaps) {
        Gap widest = Collections.max(gaps, Gap.BY_SIZE);
        return "shows no clear change. The widest gap is " + widest.against() + widest.scope();
    }

    /** {@code " in all 4 settings"}, or the figures of the only one. */
    static String inAll(List<Gap> gaps) {
        long settings = gaps.stream()
                .map(gap -> gap.settings().get(0).label())
                .distinct()
                .count();
        if (settings > 1) {
            return " " + Contest.inAll(settings);
        }
        DoubleSummaryStatistics means = gaps.stream()
                .flatMapToDouble(gap ->
                        DoubleStream.of(gap.change().before(), gap.change().after()))
                .summaryStatistics();
        return gaps.get(0).scope() + " (" + Amounts.range(gaps.get(0).change().metric(), means.getMin(), means.getMax())
                + ")";
    }
}
