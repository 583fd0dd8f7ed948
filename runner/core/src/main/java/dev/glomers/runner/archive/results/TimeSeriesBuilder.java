package dev.glomers.runner.archive.results;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.checkers.drawing.Scale;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.picture.FaultInterval;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.CellDetail.TimeSeries;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Thins a history out. Of each stretch of time, the fastest and slowest op stay, and those at 50 and 95 %. */
record TimeSeriesBuilder(History history, double seconds, double windowSeconds) {
    private static final int MAX_WINDOWS = 60;
    /** In a shorter window, a single op looks like a burst. */
    private static final double MIN_WINDOW_SECONDS = 0.5;

    /** The number of ops to keep, for all curves together. */
    private static final int OPS_KEPT = 1600;

    /** A workload has about ten, but an imported history can have one for each op. */
    private static final int MAX_CURVES = 50;

    private static final int MIN_PER_CURVE = 80;
    private static final int PER_STRETCH = 4;
    private static final MathContext FOUR_DIGITS = new MathContext(4);

    /** The ops of one curve. */
    private record Kind(String f, OpType outcome) {}

    /** An op from its invocation to its completion. */
    private record Ended(double at, double latencyMs, double endedAt) {
        private static Ended of(Op invocation, Op completion) {
            return new Ended(
                    UnitFormat.secondsOf(invocation.timeNanos()),
                    UnitFormat.millisOf(completion.timeNanos() - invocation.timeNanos()),
                    UnitFormat.secondsOf(completion.timeNanos()));
        }
    }

    static TimeSeries of(History history) {
        long end =
                history.size() == 0 ? 0 : history.ops().get(history.size() - 1).timeNanos();
        double seconds = UnitFormat.secondsOf(end);
        double windowSeconds = Scale.roundUp(Math.max(MIN_WINDOW_SECONDS, seconds / MAX_WINDOWS));
        return new TimeSeriesBuilder(history, seconds, windowSeconds).course();
    }

    private TimeSeries course() {
        SortedMap<Kind, List<Ended>> kinds =
                new TreeMap<>(Comparator.comparing(Kind::f).thenComparing(Kind::outcome));
        history.clientOps()
                .filter(op -> op.type() != OpType.INVOKE)
                .forEach(op -> history.invocation(op).ifPresent(asked -> {
                    Kind kind = new Kind(asked.f(), op.type());
                    if (kinds.size() < MAX_CURVES || kinds.containsKey(kind)) {
                        kinds.computeIfAbsent(kind, first -> new ArrayList<>()).add(Ended.of(asked, op));
                    }
                }));
        int kept = Math.max(MIN_PER_CURVE, OPS_KEPT / Math.max(1, kinds.size()));
        List<TimeSeries.Curve> curves = new ArrayList<>();
        kinds.forEach((kind, ops) -> curves.add(curve(kind, ops, kept)));
        return new TimeSeries(round(seconds), windowSeconds, faults(), curves);
    }

    private TimeSeries.Curve curve(Kind kind, List<Ended> ops, int max) {
        int windows = Math.max(1, (int) Math.ceil(seconds / windowSeconds));
        int[] completed = new int[windows];
        ops.forEach(op -> completed[Math.min(windows - 1, (int) (op.endedAt() / windowSeconds))]++);
        List<Ended> kept = (ops.size() <= max ? ops : thinned(ops, max / PER_STRETCH))
                .stream().sorted(Comparator.comparingDouble(Ended::at)).toList();
        return new TimeSeries.Curve(
                kind.f(),
                kind.outcome().label(),
                ops.size(),
                kept.stream().map(op -> Math.rint(op.at() * 1000) / 1000).toList(),
                kept.stream().map(op -> round(op.latencyMs())).toList(),
                Arrays.stream(completed).boxed().toList());
    }

    private List<Ended> thinned(List<Ended> ops, int stretches) {
        SortedMap<Integer, List<Ended>> byStretch = new TreeMap<>();
        for (Ended op : ops) {
            int stretch = Math.min(stretches - 1, (int) (op.at() / seconds * stretches));
            byStretch.computeIfAbsent(stretch, index -> new ArrayList<>()).add(op);
        }
        List<Ended> kept = new ArrayList<>();
        for (List<Ended> stretch : byStretch.values()) {
            stretch.sort(Comparator.comparingDouble(Ended::latencyMs));
            int last = stretch.size() - 1;
            List.of(0, last / 2, last * 95 / 100, last).stream()
                    .distinct()
                    .map(stretch::get)
                    .forEach(kept::add);
        }
        return kept;
    }

    private List<TimeSeries.FaultTime> faults() {
        long end = (long) (seconds * 1e9);
        return FaultInterval.of(history, Fault.kinds()).stream()
                .map(each -> new TimeSeries.FaultTime(
                        each.fault().name(), roundedSeconds(each.startNanos()), roundedSeconds(each.stopNanos(end))))
                .sorted(Comparator.comparingDouble(TimeSeries.FaultTime::from))
                .toList();
    }

    /** Seconds, rounded to milliseconds. */
    static double roundedSeconds(long nanos) {
        return Math.rint(UnitFormat.millisOf(nanos)) / 1000;
    }

    private static double round(double measurement) {
        return Double.isFinite(measurement)
                ? new BigDecimal(measurement).round(FOUR_DIGITS).doubleValue()
                : 0;
    }
}
