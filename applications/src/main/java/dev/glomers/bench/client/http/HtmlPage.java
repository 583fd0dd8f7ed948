package dev.glomers.bench.client.http;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.nodes.TextNode;
import org.jsoup.select.NodeVisitor;

/** An HTML page, parsed as a browser parses it. */
public final class HtmlPage {
    private static final List<String> CONTROLS = List.of("input", "meta", "button", "select", "textarea");

    /** The elements that begin and end a line. The cells of a row share one, and so do a term and its description. */
    private static final List<String> LINE_BREAKS = List.of(
            "p", "div", "li", "tr", "br", "h1", "h2", "h3", "h4", "h5", "h6", "dt", "option", "title", "article",
            "section");

    private final Document document;

    /**
     * A named element of a form, or a named {@code meta} tag.
     *
     * @param type in lower case; empty without that attribute
     */
    public record Control(String tag, String type, String name, String value) {
        /** Whether the page supplies the value, so that a user cannot type it. */
        public boolean isPreset() {
            return List.of("button", "select").contains(tag)
                    || List.of("hidden", "submit", "radio", "checkbox").contains(type);
        }
    }

    /**
     * @param action as it is written; empty if the form goes to its own page
     * @param controls those that a browser may send
     */
    public record Form(String action, List<Control> controls) {}

    private HtmlPage(Document document) {
        this.document = document;
    }

    /** Whether a text begins with markup. The content type says little, since Flask and PHP call every body HTML. */
    public static boolean isPage(String text) {
        return text.stripLeading().startsWith("<");
    }

    public static HtmlPage of(String text) {
        return new HtmlPage(Jsoup.parse(text));
    }

    /** In the order of the page. */
    public List<Control> controls() {
        return controls(document.stream());
    }

    public List<Form> forms() {
        return document.forms().stream()
                .map(form -> new Form(
                        form.attr("action"),
                        controls(form.elements().stream()
                                .filter(element -> !element.is("[disabled], [type=checkbox]:not([checked])")))))
                .toList();
    }

    private static List<Control> controls(Stream<Element> elements) {
        return elements.filter(element -> CONTROLS.contains(element.normalName()) && element.hasAttr("name"))
                .map(element -> new Control(
                        element.normalName(),
                        element.attr("type").toLowerCase(Locale.ROOT),
                        element.attr("name"),
                        value(element)))
                .toList();
    }

    private static String value(Element control) {
        if (control.nameIs("select")) {
            String selected = control.select("option[selected]").val();
            return selected.isEmpty() ? control.select("option[value~=.]").val() : selected;
        }
        return control.nameIs("meta") ? control.attr("content") : control.val();
    }

    /** The values of {@code input} and {@code meta}, where frameworks put CSRF tokens. The first of a name counts. */
    public Map<String, String> fields() {
        Map<String, String> fields = new LinkedHashMap<>();
        controls().stream()
                .filter(control -> control.tag.equals("input") || control.tag.equals("meta"))
                .forEach(control -> fields.putIfAbsent(control.name, control.value));
        return fields;
    }

    /** The destinations of links and forms, as they are written. */
    public List<String> links() {
        return document.stream()
                .flatMap(element ->
                        Stream.of("href", "action").filter(element::hasAttr).map(element::attr))
                .toList();
    }

    /** The text that a reader sees, without empty lines. */
    public List<String> lines() {
        StringBuilder text = new StringBuilder();
        document.traverse(new NodeVisitor() {
            @Override
            public void head(Node node, int depth) {
                text.append(node instanceof TextNode words ? words.text() : separator(node));
            }

            @Override
            public void tail(Node node, int depth) {
                text.append(separator(node));
            }
        });
        return linesOf(text.toString());
    }

    private static String separator(Node node) {
        if (!(node instanceof Element)) {
            return "";
        }
        return LINE_BREAKS.contains(node.normalName()) ? "\n" : " ";
    }

    /** The {@link #lines} of a page, or those of any other text in the same form. */
    public static List<String> visibleLines(String text) {
        return isPage(text) ? of(text).lines() : linesOf(text);
    }

    private static List<String> linesOf(String text) {
        return text.lines()
                .map(line -> line.strip().replaceAll("\\s+", " "))
                .filter(line -> !line.isEmpty())
                .toList();
    }
}
