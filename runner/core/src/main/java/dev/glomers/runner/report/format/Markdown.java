package dev.glomers.runner.report.format;

import static java.util.stream.Collectors.joining;

import dev.glomers.bench.support.PrivatePaths;
import gg.jte.ContentType;
import gg.jte.TemplateEngine;
import gg.jte.output.StringOutput;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Writes Markdown for GitHub and GitLab, and escapes texts from outside, such as the output of nodes. */
public final class Markdown {
    private static final int MAX_TEXT_LENGTH = 500;
    private static final Pattern SPECIAL = Pattern.compile("[\\\\`*_{}\\[\\]<>|#~&!$]");
    private static final Pattern CONTROLS = Pattern.compile("[\\p{Cntrl}\\u2028\\u2029\\s]+");
    /** Web views turn plain addresses into links, unless they contain a word joiner. */
    private static final Pattern ADDRESS = Pattern.compile("(?i)(https?|ftp|mailto):|www\\.");

    private static final TemplateEngine TEMPLATES =
            TemplateEngine.createPrecompiled(null, ContentType.Plain, null, "gg.jte.generated.markdown");

    private Markdown() {}

    /**
     * Renders a template, and escapes its values. Loops there have two empty lines behind them, since jte drops one.
     */
    public static String render(String template, Object page) {
        StringOutput text = new StringOutput() {
            @Override
            public void writeUserContent(String value) {
                writeContent(escape(value));
            }
        };
        TEMPLATES.render(template, page, text);
        return PrivatePaths.here().shorten(text.toString()).stripTrailing() + "\n";
    }

    public static String block(String language, String code) {
        String fence = "```";
        while (code.contains(fence)) {
            fence += "`";
        }
        return fence + language + "\n" + SafeText.visible(code).stripTrailing() + "\n" + fence;
    }

    /** Escapes a text and puts it on one line. Long texts are cut. */
    public static String escape(String words) {
        String unlinked = ADDRESS.matcher(line(words)).replaceAll(match -> {
            String address = match.group();
            return address.substring(0, address.length() - 1) + "\u2060" + address.substring(address.length() - 1);
        });
        return SPECIAL.matcher(unlinked).replaceAll("\\\\$0");
    }

    /** Escapes a text of our own, of which only overlong words are cut. */
    public static String prose(String text) {
        return Stream.of(text.split(" ", -1)).map(Markdown::escape).collect(joining(" "));
    }

    private static String line(String words) {
        return CONTROLS.matcher(SafeText.at(words, MAX_TEXT_LENGTH))
                .replaceAll(" ")
                .strip();
    }

    /** A link with Markdown as its words to an https address. */
    public static String link(String words, String address) {
        return "[" + words + "](<"
                + address.replace("|", "%7C").replace("<", "%3C").replace(">", "%3E") + ">)";
    }

    /** The same to an address that is relative to the page. */
    public static String linkToFile(String words, String path) {
        return "[" + words + "]("
                + path.replace("(", "%28")
                        .replace(")", "%29")
                        .replace(" ", "%20")
                        .replace("|", "%7C") + ")";
    }

    public static String code(String words) {
        String line = line(words);
        return line.isEmpty() ? "" : "`" + line.replace('`', '\'').replace("|", "\\|") + "`";
    }
}
