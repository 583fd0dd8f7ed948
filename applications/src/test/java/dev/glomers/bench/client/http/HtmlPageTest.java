package dev.glomers.bench.client.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HtmlPageTest {
    @Test
    void theLinesAreWhatAReaderSees() {
        String page =
                "<title>Cart</title><script>if (a<b) x()</script><!-- <p>old --><table><tr title='a>b'><td>Tea &amp;\n milk<td>2<tr><td>Sum<td>7</table>";
        assertEquals(List.of("Cart", "Tea & milk 2", "Sum 7"), HtmlPage.visibleLines(page));
    }

    @Test
    void markupInAScriptIsNoField() {
        String page = "<script>'<input name=t value=no>'</script><template><input name=t value=yes></template>";
        assertEquals(Map.of("t", "yes"), HtmlPage.of(page).fields());
    }
}
