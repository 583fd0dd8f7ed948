package dev.glomers.checkers.evidence;

import dev.glomers.checkers.drawing.Markup;
import dev.glomers.checkers.evidence.CallLayout.Moment;
import dev.glomers.checkers.linearizable.LinearizabilityError;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.checkers.text.WordTable;
import java.util.List;

/**
 * Creates a page about an object that is not linearizable, with more calls than {@link OrderPicture}. Readers select
 * one of the possible orders, which the page draws and lists. This works without scripts. The only script scrolls to
 * the error.
 *
 * @param title the heading, such as {@code Key 3 is not linearizable}
 */
record OrderPage(String title, LinearizabilityError object, Scene scene) {
    String html() {
        int orders = object.orders().size();
        Markup css = new Markup().raw(WordTable.text(OrderPage.class, "order.css"));
        for (int i = 0; i < orders; i++) {
            // The first order is visible until the reader selects another one.
            css.add("#o$:checked~.board .w0{display:none}", i);
            css.add("#o$:checked~.board .w${display:inline}#o$:checked~.s${display:block}", i, i, i, i);
        }
        Markup html = new Markup().page(title, css.toString());
        html.add("<h1>$</h1>\n<p>$</p>\n", title, object.words());
        html.raw("<p><a href='#error'>To the error</a> · <a href='timeline.html'>timeline of this key</a> · ")
                .raw("<a href='history.edn'>its history</a> · <a href='results.edn'>results</a></p>\n");
        for (int i = 0; i < orders; i++) {
            // A single order needs no selection, so its button is hidden, but checked to make the order visible.
            String hidden = orders == 1 ? " hidden" : "";
            html.add("<input type='radio' name='o' id='o$'$$>", i, i == 0 ? " checked" : "", hidden);
            html.add("<label for='o$'$>order $</label>\n", i, hidden, i + 1);
        }
        html.raw("<div class='board'>" + OrderPicture.svgForPage(title, object, scene) + "</div>\n");
        OrderPicture.LEGEND.forEach(line -> html.add("<p class='q'>$</p>\n", line));
        CallLayout board = new CallLayout(object, 0, OrderPicture.DEPTH_OF_PAGE);
        for (int i = 0; i < orders; i++) {
            steps(html, i, board.orders.get(i));
        }
        html.raw(
                "<script>document.getElementById('error').scrollIntoView({inline:'nearest',block:'nearest'})</script>\n");
        return html.raw("</body></html>\n").toString();
    }

    private void steps(Markup html, int order, List<Moment> moments) {
        html.add("<div class='steps s$'><table><tr><th></th><th>Process</th><th>Call</th>", order);
        html.raw("<th>Then it holds</th><th>Invoked</th><th>Completed</th></tr>\n");
        for (int i = 0; i < moments.size(); i++) {
            Moment moment = moments.get(i);
            if (!moment.isNext()) {
                html.raw("<tr><td colspan=6>⋯</td></tr>\n");
            }
            row(html, String.valueOf(i + 1), moment.call(), moment.state());
        }
        row(html, "✗", object.refused(), "not possible");
        html.raw("</table></div>\n");
    }

    private void row(Markup html, String number, int call, String state) {
        LinearizabilityError.Done done = object.calls().get(call);
        String invoked = UnitFormat.seconds(done.invocation().timeNanos());
        String answered =
                done.completion().map(op -> UnitFormat.seconds(op.timeNanos())).orElse("never");
        html.add("<tr$><td>$</td>", number.equals("✗") ? " class=x" : "", number);
        html.add("<td>$</td><td class='v'>$</td>", done.invocation().shownProcess(), done.label());
        html.add("<td class='v'>$</td><td>$</td><td>$</td></tr>\n", state, invoked, answered);
    }
}
