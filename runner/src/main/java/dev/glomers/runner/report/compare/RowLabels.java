package dev.glomers.runner.report.compare;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Short labels for the rows of a picture. The id of a cell in a matrix is wider than a panel, so the labels have only
 * its values, and the caption names the parameters once.
 *
 * @param parameters those of every id, in their order; empty if ids are shown as they are
 */
record RowLabels(List<String> parameters) {
    private static final Pattern PARAMETER = Pattern.compile("([^,=]+)=");
    private static final int MAX_ID_LENGTH = 30;

    static RowLabels of(List<String> ids) {
        List<List<String>> parameters = ids.stream()
                .map(id ->
                        PARAMETER.matcher(id).results().map(it -> it.group(1)).toList())
                .distinct()
                .toList();
        boolean areLong = ids.stream().anyMatch(id -> id.length() > MAX_ID_LENGTH);
        return new RowLabels(areLong && parameters.size() == 1 ? parameters.get(0) : List.of());
    }

    String of(String id) {
        return parameters.isEmpty() ? id : PARAMETER.matcher(id).replaceAll("").replace(",", ", ");
    }

    String caption() {
        return parameters.isEmpty() ? "" : "A row's label has the values of " + String.join(", ", parameters) + ".";
    }
}
