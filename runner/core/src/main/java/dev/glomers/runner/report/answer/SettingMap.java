package dev.glomers.runner.report.answer;

import dev.glomers.runner.report.analysis.Dimension;
import dev.glomers.runner.report.format.Numbers;
import dev.glomers.runner.report.format.StatusMark;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Arranges one text for each setting as a table over the axes that a finding does not compare. */
final class SettingMap {
    /** Follows an entry that more repeats may change. */
    static final String DOUBT = "?";

    private SettingMap() {}

    /**
     * @param texts one for each setting
     * @param doubt what {@link #DOUBT} means here
     */
    static AnswerTable of(String heading, List<Contest> settings, List<String> texts, String doubt) {
        List<Dimension> axes = List.copyOf(settings.get(0).setting().keySet());
        Optional<Dimension> across = axes.stream()
                .skip(1)
                .filter(axis -> axis.size() <= AnswerTable.MAX_COLUMNS)
                .reduce((earlier, later) -> later);
        List<Dimension> down =
                axes.stream().filter(axis -> !across.equals(Optional.of(axis))).toList();
        List<String> columns = across.map(Dimension::labels).orElse(List.of(""));

        Map<String, List<AnswerTable.Entry>> rows = new LinkedHashMap<>();
        AnswerTable.Entry untested = AnswerTable.Entry.of(Numbers.NOTHING, StatusMark.GOOD);
        for (int index = 0; index < settings.size(); index++) {
            Contest setting = settings.get(index);
            rows.computeIfAbsent(
                            setting.label(down), any -> new ArrayList<>(Collections.nCopies(columns.size(), untested)))
                    .set(
                            across.map(setting::indexOn).orElse(0),
                            AnswerTable.Entry.of(texts.get(index), StatusMark.GOOD));
        }
        return new AnswerTable(
                List.of(heading),
                columns,
                rows.entrySet().stream()
                        .map(row -> new AnswerTable.Row(row.getKey(), StatusMark.GOOD, row.getValue()))
                        .toList(),
                texts.stream().anyMatch(text -> text.endsWith(DOUBT)) ? DOUBT + " = " + doubt + "." : "");
    }
}
