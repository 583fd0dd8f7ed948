package dev.glomers.runner.report;

import dev.glomers.checkers.text.Rounding;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.CellDetail.ServiceRequests;
import dev.glomers.runner.report.format.Numbers;
import java.util.Comparator;
import java.util.List;

/** The requests to Maelstrom's services, with a row for each service and type, and a column for each outcome. */
public record ServiceTable(List<ServiceRequests> counts) {
    public record Row(String service, String type) {}

    public List<Row> rows() {
        return counts.stream().map(ServiceTable::rowOf).distinct().toList();
    }

    /** Success comes first. */
    public List<String> outcomes() {
        return counts.stream()
                .map(ServiceRequests::outcome)
                .distinct()
                .sorted(Comparator.comparing((String outcome) -> !outcome.equals("ok"))
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    public long total(Row row) {
        return counts.stream()
                .filter(each -> rowOf(each).equals(row))
                .mapToLong(ServiceRequests::count)
                .sum();
    }

    /** {@code 1,203 (12 %)}. */
    public String text(Row row, String outcome) {
        return counts.stream()
                .filter(each -> rowOf(each).equals(row) && each.outcome().equals(outcome) && each.count() > 0)
                .findFirst()
                .map(each -> "%s (%s %%)"
                        .formatted(
                                UnitFormat.count(each.count()), Rounding.percent((double) each.count() / total(row))))
                .orElse(Numbers.NOTHING);
    }

    private static Row rowOf(ServiceRequests requests) {
        return new Row(requests.service(), requests.type());
    }
}
