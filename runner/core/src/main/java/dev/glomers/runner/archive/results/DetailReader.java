package dev.glomers.runner.archive.results;

import dev.glomers.bench.jepsen.NodeLogs;
import dev.glomers.bench.result.TestResult;
import dev.glomers.checkers.ResultMap;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.text.Cut;
import dev.glomers.runner.archive.CellDetail;
import dev.glomers.runner.archive.CellDetail.TimeSeries;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects the details for a cell's page from the results, the history and the nodes' logs. Any part can be missing.
 */
final class DetailReader {
    private static final int MAX_NODES = 10;
    /** No workload has more than a handful. */
    private static final int MAX_FUNCTIONS = 50;

    private static final int MAX_NAME_LENGTH = 80;

    private DetailReader() {}

    /** @param nodes the nodes whose last log lines to show */
    static CellDetail read(TestResult test, NodeLogs nodeLogs, Set<String> nodes) {
        Map<?, ?> results = test.verdict().map(Verdict::results).orElse(Map.of());
        Map<?, ?> net = ResultMap.map(results, "net");
        return new CellDetail(
                ResultMap.map(ResultMap.map(results, "stats"), "by-f").entrySet().stream()
                        .limit(MAX_FUNCTIONS)
                        .map(entry -> counts(ResultMap.name(entry.getKey()), ResultMap.fields(entry.getValue())))
                        .toList(),
                Stream.of("all", "clients", "servers")
                        .filter(group -> !ResultMap.map(net, group).isEmpty())
                        .map(group -> traffic(group, ResultMap.map(net, group)))
                        .toList(),
                services(ResultMap.map(net, "services")),
                nodes.stream()
                        .map(node -> new CellDetail.LastWords(node, nodeLogs.excerpt(node)))
                        .filter(words -> !words.lines().isEmpty())
                        .limit(MAX_NODES)
                        .toList(),
                test.history().map(TimeSeriesBuilder::of).orElse(TimeSeries.NONE),
                test.scene().map(FaultImpacts::of).orElse(List.of()));
    }

    private static CellDetail.OpCounts counts(String f, Map<?, ?> of) {
        return new CellDetail.OpCounts(
                Cut.at(f, MAX_NAME_LENGTH),
                count(of, "count"),
                count(of, "ok-count"),
                count(of, "fail-count"),
                count(of, "info-count"));
    }

    private static CellDetail.Traffic traffic(String group, Map<?, ?> of) {
        OptionalDouble perOp = MetricsReader.number(ResultMap.get(of, "msgs-per-op"));
        return new CellDetail.Traffic(
                group,
                count(of, "send-count"),
                count(of, "recv-count"),
                count(of, "msg-count"),
                perOp.isPresent() ? Double.valueOf(perOp.getAsDouble()) : null);
    }

    private static List<CellDetail.ServiceRequests> services(Map<?, ?> byService) {
        List<CellDetail.ServiceRequests> all = new ArrayList<>();
        byService.forEach((service, byType) -> ResultMap.fields(byType)
                .forEach((type, byOutcome) -> ResultMap.fields(byOutcome)
                        .forEach((outcome, count) -> all.add(new CellDetail.ServiceRequests(
                                name(service),
                                name(type),
                                name(outcome),
                                Math.round(MetricsReader.number(count).orElse(0)))))));
        return all.stream().limit(MAX_FUNCTIONS).toList();
    }

    private static String name(@Nullable Object key) {
        return Cut.at(String.valueOf(key), MAX_NAME_LENGTH);
    }

    private static long count(Map<?, ?> of, String key) {
        return Math.round(MetricsReader.number(ResultMap.get(of, key)).orElse(0));
    }
}
