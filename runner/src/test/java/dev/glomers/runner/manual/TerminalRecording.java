package dev.glomers.runner.manual;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Draws a command and its output as an SVG picture of a terminal, in which the lines appear one after another. The pace
 * is fixed, so that the picture does not depend on the machine. Without animations, the picture shows the final screen.
 */
final class TerminalRecording {
    private static final int MARGIN = 16;
    private static final int LINE_HEIGHT = 19;
    private static final int CHARACTER_WIDTH = 8;
    private static final int LINE_DELAY_MS = 150;
    private static final Pattern LINE = Pattern.compile("(?m)^<text .*$");

    private static final String FRAME = """
            <svg xmlns="http://www.w3.org/2000/svg" width="%1$s" height="%2$s" viewBox="0 0 %1$s %2$s" xml:space="preserve">
            <style>
            text { font: 13px ui-monospace, Menlo, Consolas, "DejaVu Sans Mono", monospace; fill: #e6edf3; white-space: pre }
            text:first-of-type { font-weight: bold }
            @keyframes appear { from { opacity: 0 } }
            @media (prefers-reduced-motion: no-preference) { text { animation: appear 1ms backwards } }
            </style>
            <rect width="%1$s" height="%2$s" rx="6" fill="#161b22"/>
            %3$s</svg>
            """;

    private TerminalRecording() {}

    static String draw(String command, String output) {
        List<String> lines = ("$ " + command + "\n" + output).lines().toList();
        StringBuilder texts = new StringBuilder();
        for (int row = 0; row < lines.size(); row++) {
            int baseline = MARGIN / 2 + (row + 1) * LINE_HEIGHT;
            texts.append("<text x=\"%s\" y=\"%s\" style=\"animation-delay: %sms\">%s</text>\n"
                    .formatted(MARGIN, baseline, row * LINE_DELAY_MS, markup(lines.get(row))));
        }
        int columns = lines.stream().mapToInt(String::length).max().orElseThrow();
        return FRAME.formatted(2 * MARGIN + columns * CHARACTER_WIDTH, 2 * MARGIN + lines.size() * LINE_HEIGHT, texts);
    }

    /** The lines of a recording, without their tags. */
    static String textOf(String svg) {
        return LINE.matcher(svg)
                .results()
                .map(line -> line.group().replaceAll("<[^>]*>", ""))
                .collect(joining("\n"));
    }

    private static String markup(String line) {
        return line.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("✓", "<tspan fill=\"#56d364\">✓</tspan>")
                .replace("✗", "<tspan fill=\"#ff7b72\">✗</tspan>");
    }
}
