package dev.glomers.runner.init.api.har;

import dev.glomers.bench.client.http.HtmlPage;
import dev.glomers.runner.init.api.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.POJONode;
import tools.jackson.databind.node.StringNode;

/**
 * Completes the bodies of requests from the forms in earlier pages. Chromium records no body with a file, Safari none that
 * leads to a redirect, and the test clients of frameworks send no CSRF token.
 */
final class Forms {
    /** What a user may have entered, by the type of the input. */
    private static final Map<String, String> ENTRIES = Map.of(
            "number",
            "1",
            "date",
            "2040-01-02",
            "time",
            "10:00",
            "datetime-local",
            "2040-01-02T10:00",
            "email",
            "user@example.com",
            "url",
            "https://example.com",
            "checkbox",
            "on",
            "password",
            "Unknown-password");

    private Forms() {}

    static List<Exchange> completed(List<Exchange> exchanges) {
        Map<String, HtmlPage.Form> byPath = new TreeMap<>();
        List<Exchange> completed = new ArrayList<>();
        for (Exchange exchange : exchanges) {
            HtmlPage.Form form = byPath.get(exchange.path());
            completed.add(
                    form != null && exchange.isForm() && !exchange.isRead() ? completed(exchange, form) : exchange);
            // A page may also have a search form, or a button to delete, with the same action.
            exchange.response().forms().stream()
                    .sorted(Comparator.comparing(each -> each.controls().size()))
                    .forEach(each -> byPath.put(exchange.resolved(each.action()), each));
        }
        return completed;
    }

    private static Exchange completed(Exchange exchange, HtmlPage.Form form) {
        if (!(exchange.request().body().deepCopy() instanceof ObjectNode body)) {
            return exchange;
        }
        boolean hasButton = false;
        for (HtmlPage.Control control : form.controls()) {
            boolean isButton = control.tag().equals("button") || control.type().equals("submit");
            if (Names.isCsrf(control.name()) || exchange.lacksBody() && !(isButton && hasButton)) {
                body.putIfAbsent(control.name(), value(control));
                hasButton |= isButton;
            }
        }
        return exchange.withBody(body);
    }

    private static JsonNode value(HtmlPage.Control control) {
        if (control.type().equals("file")) {
            return new POJONode(new Exchange.Upload("image/png"));
        }
        return StringNode.valueOf(
                control.value().isEmpty()
                        ? ENTRIES.getOrDefault(
                                control.type(), control.isPreset() ? "" : "Some " + Words.of(control.name()))
                        : control.value());
    }
}
