package dev.glomers.checkers.drawing;

import static java.util.stream.Collectors.joining;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;

/**
 * The numbers that a panel shows, from which a page makes its CSV. The drawing itself is rounded to pixels.
 *
 * @param axes their names; each point has a number for each axis
 */
public record PanelData(List<String> axes, List<Points> points) {
    private static final MathContext DIGITS = new MathContext(6);

    /**
     * Points with the same names.
     *
     * @param series an index in the chart's legend
     * @param label may be empty
     * @param numbers those of the first point, then those of the second, and so on
     */
    record Points(int series, String label, List<Double> numbers) {}

    Markup html(List<Chart.Entry> legend) {
        Markup html = new Markup().raw("<template>");
        axes.forEach(axis -> html.add("<b>$</b>", axis));
        for (Points alike : points) {
            String numbers = alike.numbers().stream().map(PanelData::plain).collect(joining(" "));
            String series = legend.get(alike.series()).name();
            html.add("<data value=\"$\" title=\"$\">$</data>", numbers, alike.label(), series);
        }
        return html.raw("</template>");
    }

    private static String plain(double number) {
        return BigDecimal.valueOf(number).round(DIGITS).stripTrailingZeros().toPlainString();
    }
}
