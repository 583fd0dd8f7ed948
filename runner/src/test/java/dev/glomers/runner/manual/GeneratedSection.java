package dev.glomers.runner.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The part of a page of the manual that is generated from the code. It stands between the lines {@code <!-- generated:
 * NAME -->} and {@code <!-- /generated -->}. Tests write the part when they run with {@code -Dgolden=write}, and
 * otherwise fail if the page differs from the code.
 */
final class GeneratedSection {
    private static final Path MANUAL = Path.of("../docs");
    private static final String END = "<!-- /generated -->";

    private GeneratedSection() {}

    /**
     * Compares a section with the Markdown that it should contain, or writes the section. The method is synchronized
     * because tests that run in parallel may write sections of the same page.
     *
     * @param page the path of the page in the manual, such as {@code results.md}
     */
    static synchronized void check(String page, String name, String markdown) throws IOException {
        Path file = MANUAL.resolve(page);
        String text = Files.readString(file);
        String marker = "<!-- generated: " + name + " -->";
        int start = text.indexOf(marker) + marker.length();
        int end = text.indexOf(END, start);
        assertTrue(text.contains(marker) && end >= 0, "docs/" + page + " needs the lines " + marker + " and " + END);

        String expected = "\n\n" + markdown.strip() + "\n\n";
        if ("write".equals(System.getProperty("golden"))) {
            Files.writeString(file, text.substring(0, start) + expected + text.substring(end));
        } else {
            assertEquals(
                    expected,
                    text.substring(start, end),
                    "The section '" + name + "' of docs/" + page + " differs from the code. Run this test with"
                            + " -Dgolden=write, and review the change.");
        }
    }

    /** Returns the description of an entry, and fails unless the description ends as a sentence does. */
    static String described(String entry, String description) {
        assertTrue(
                description.strip().endsWith("."),
                entry + " needs a description in whole sentences for the manual, but has: '" + description + "'");
        return description.strip();
    }

    /** Returns a Markdown table, followed by an empty line. Pipes and line breaks in the cells are made harmless. */
    static String table(List<String> header, List<List<String>> rows) {
        StringBuilder table = new StringBuilder(row(header));
        table.append("|---".repeat(header.size())).append("|\n");
        for (List<String> cells : rows) {
            assertEquals(header.size(), cells.size(), "the number of cells in " + cells);
            table.append(row(cells));
        }
        return table.append('\n').toString();
    }

    private static String row(List<String> cells) {
        StringBuilder row = new StringBuilder("|");
        for (String cell : cells) {
            String text = cell.strip().replaceAll("\\s*\n\\s*", " ").replace("|", "\\|");
            row.append(text.isEmpty() ? " |" : " " + text + " |");
        }
        return row.append('\n').toString();
    }
}
