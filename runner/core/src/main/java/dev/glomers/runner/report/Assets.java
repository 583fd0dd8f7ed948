package dev.glomers.runner.report;

import static java.util.stream.Collectors.joining;

import dev.glomers.bench.support.PrivatePaths;
import dev.glomers.checkers.drawing.Chart;
import dev.glomers.checkers.text.WordTable;
import gg.jte.ContentType;
import gg.jte.TemplateEngine;
import gg.jte.output.StringOutput;
import java.util.Map;
import java.util.stream.Stream;

/** The style sheets and scripts of a page, by name. The page contains them, so it needs no network. */
public enum Assets {
    REPORT(
            "report charts sidebyside explorer overview",
            "page run theme commands detail nodes table charts plot explorer marks start"),
    CELL("report charts", "page theme charts commands cell"),
    NODE("report node", ""),
    HUNT("report hunt", "page theme hunt"),
    COMPARISON("charts compare", "page charts comparison"),
    DIRECTORY("report", ""),
    INDEX("report charts sidebyside explorer index", "page theme commands plot explorer history pick index");

    private static final TemplateEngine TEMPLATES = TemplateEngine.createPrecompiled(ContentType.Html);
    private final String styles;
    private final String scripts;

    Assets(String styles, String scripts) {
        this.styles = styles;
        this.scripts = scripts;
    }

    public String style() {
        return Stream.of(styles.split(" ", -1))
                .map(name -> text(name + ".css") + (name.equals("charts") ? Chart.style() : ""))
                .collect(joining());
    }

    public boolean hasScript() {
        return !scripts.isEmpty();
    }

    public String script() {
        return Stream.of(scripts.split(" ", -1))
                .map(name -> text("js/" + name + ".js"))
                .collect(joining("\n", "\"use strict\";\n(() => {\n", "\n})();"));
    }

    private static String text(String file) {
        return WordTable.text(Assets.class, file);
    }

    /** The style sheet and the script that all cells' pages share, by the names of their files. */
    static Map<String, String> shared() {
        return Map.of("cell.css", CELL.style(), "cell.js", CELL.script() + "\n");
    }

    /** Renders a template of {@code src/main/jte}, whose only parameter is the page. */
    public static String render(String template, Object page) {
        return PrivatePaths.here().shorten(renderPart(template, page));
    }

    /** The same for a part of a page. It still has its absolute paths. */
    static String renderPart(String template, Object part) {
        StringOutput html = new StringOutput();
        TEMPLATES.render(template, part, html);
        return html.toString();
    }
}
