package dev.glomers.runner.report.compare;

import dev.glomers.runner.report.format.SafeText;
import dev.glomers.runner.support.DisplayWidth;
import dev.glomers.runner.support.Folding;
import dev.glomers.runner.support.TextTable;
import java.util.ArrayList;
import java.util.List;

/** A comparison as text of at most this width. Only a path may exceed it. */
public record ComparisonScreen(ComparisonReport report, int width) {
    /** The command may add a line with the path of its output. */
    private static final int MAX_LINES = 24;

    /** As much as fits on one screen. */
    public List<String> brief() {
        int limit = MAX_LINES / 2;
        List<String> lines = lines(limit, false);
        while (lines.size() > MAX_LINES && limit > 1) {
            lines = lines(--limit, false);
        }
        return lines;
    }

    public List<String> verbose() {
        return lines(Integer.MAX_VALUE, true);
    }

    /** @param limit the most rows, and the most remarks, of each run */
    private List<String> lines(int limit, boolean isVerbose) {
        List<String> lines = new ArrayList<>();
        for (RunComparison run : report.runs()) {
            Conclusion conclusion = report.conclusion(run);
            endParagraph(lines);
            add(lines, "", conclusion.headline());
            conclusion.findings().stream().limit(limit).forEach(finding -> add(lines, "  ", finding));
            endParagraph(lines);
            List<Difference> rows = isVerbose ? Difference.all(run) : run.differences();
            addRows(lines, run, rows.stream().limit(limit).toList(), isVerbose);
            int hidden = Math.max(0, rows.size() - limit)
                    + Math.max(0, conclusion.findings().size() - limit);
            add(lines, "  ", hidden > 0 ? "--verbose shows " + hidden + " more." : "");
            endParagraph(lines);
            add(lines, "", (run.unclear() + " " + conclusion.advice()).strip());
            if (!conclusion.command().isEmpty()) {
                lines.addAll(new Folding(width).command("    " + conclusion.shellCommand()));
            }
            add(lines, "", report.baseName() + ": " + (isVerbose ? report.base() : RunComparison.version(run.base())));
            add(lines, "", "run: " + (isVerbose ? run.describe() : RunComparison.version(run.run())));
            if (isVerbose) {
                run.notes().forEach(note -> add(lines, "", note));
            }
        }
        return lines;
    }

    private void addRows(List<String> lines, RunComparison run, List<Difference> rows, boolean hasRemarks) {
        if (!rows.isEmpty() && run.criteria().comparesEngines()) {
            add(lines, "  ", run.baseTitle() + " → " + run.runTitle() + ":");
        }
        TextTable<Difference> table = new TextTable<>(
                TextTable.text("", it -> it.judgement().marked()), TextTable.figure("", Difference::ratio));
        List<List<String>> heads = table.padded(rows);
        for (int i = 0; i < rows.size(); i++) {
            Difference row = rows.get(i);
            String remark = hasRemarks && !row.remark().isEmpty() ? " (" + row.remark() + ")" : "";
            String change = String.join("  ", heads.get(i + 1)) + "  " + row.what() + ", " + row.before() + " → "
                    + row.after() + remark;
            String whole = change + ", in " + row.where();
            boolean fits = DisplayWidth.width(whole) + 2 <= width;
            add(lines, "  ", fits ? whole : change);
            // An id has no blanks at which it could be wrapped.
            add(lines, "      ", fits ? "" : "in " + row.where().replaceAll(",(?! )", ", "));
        }
    }

    private void add(List<String> lines, String indent, String text) {
        if (!text.isEmpty()) {
            lines.addAll(new Folding(width).text(SafeText.visible(text), indent));
        }
    }

    private static void endParagraph(List<String> lines) {
        if (!lines.isEmpty() && !lines.get(lines.size() - 1).isEmpty()) {
            lines.add("");
        }
    }
}
