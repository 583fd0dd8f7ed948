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
            "run commands detail sorting nodes filter table charts plot view explorer marks report"),
    CELL("report charts", "charts commands cell"),
    NODE("report node", "commands node"),
    HUNT("report hunt", "commands hunt"),
    COMPARISON("charts compare", "charts comparison"),
    DIRECTORY("report", ""),
    INDEX("report charts sidebyside explorer index", "commands plot view explorer history pick");

    private static final TemplateEngine TEMPLATES = TemplateEngine.createPrecompiled(ContentType.Html);
    private final String styles;
    private final String scripts;

    Assets(String styles, String scripts) {
        this.styles = "page " + styles;
        this.scripts = "page address theme csv " + scripts + " start";
    }

    public String style() {
        return Stream.of(styles.split(" ", -1))
                .map(name -> text(name + ".css") + (name.equals("charts") ? Chart.style() : ""))
                .collect(joining());
    }

    public String script() {
        return Stream.of(scripts.split(" +", -1))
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
