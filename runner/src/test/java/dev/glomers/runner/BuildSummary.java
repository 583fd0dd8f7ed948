package dev.glomers.runner;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * The last lines of {@code ./mvnw verify}: what was tested, what was skipped and how to get it, what the matrix has
 * found, and where its report is. It runs with only the JDK and the test classes.
 *
 * @param start when the build began; older files are those of other builds
 */
public record BuildSummary(Path project, Instant start, boolean wereLintersSkipped, int columns) {
    /** For the count of the tests, their failures and the reasons for skips. */
    private static final int MAX_LINES_ON_TESTS = 20;

    private static final int LOG_COLUMNS = 100;
    private static final int MAX_FAILURES = 5;
    private static final String ALL_SKIPS = "runner/target/skipped-tests.txt";

    /** The signs of findings, in a form that a terminal shows in any locale. */
    private static final Map<String, String> IN_ASCII = Map.of(
            "−", "-", "–", "-", "×", "x", "≈", "~", "≤", "<=", "≥", ">=", "→", "->", "±", "+/-", "μ", "u", "·", "-");

    public static void main(String[] arguments) throws IOException {
        // A path needs the bytes of its name, whatever the locale.
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        new BuildSummary(
                        Path.of(arguments[0]), Instant.parse(arguments[1]), Boolean.parseBoolean(arguments[2]), width())
                .lines()
                .forEach(out::println);
    }

    private static int width() {
        try {
            Process stty = new ProcessBuilder("stty", "size")
                    .redirectInput(ProcessBuilder.Redirect.INHERIT)
                    .start();
            String size = new String(stty.getInputStream().readAllBytes(), StandardCharsets.US_ASCII).strip();
            return System.console() != null && size.matches("\\d+ [1-9]\\d+")
                    ? Integer.parseInt(size.split(" ", 2)[1])
                    : LOG_COLUMNS;
        } catch (IOException e) {
            return LOG_COLUMNS;
        }
    }

    List<String> lines() throws IOException {
        List<Element> suites = suites();
        List<String> lines = new ArrayList<>(List.of(""));
        if (!suites.isEmpty()) {
            lines.add(totals(suites));
            failures(suites).limit(MAX_FAILURES).forEach(failure -> lines.addAll(folded(failure)));
        }
        List<String> skips = skips(suites);
        for (String skip : skips) {
            if (lines.size() + folded(skip).size() >= MAX_LINES_ON_TESTS) {
                Files.write(project.resolve(ALL_SKIPS), skips);
                lines.add("More reasons for skipped tests are in " + ALL_SKIPS);
                break;
            }
            lines.addAll(folded(skip));
        }
        lines.addAll(ending());
        return lines;
    }

    private List<String> ending() throws IOException {
        List<String> lines = new ArrayList<>();
        if (wereLintersSkipped) {
            lines.add("Skipped the linters, which are not tested with JDK "
                    + Runtime.version().feature()
                    + ". To run them, set JAVA_HOME to a JDK that CONTRIBUTING.md names.");
        }
        Path ofMatrix = project.resolve("runner/target/matrix-summary.txt");
        if (isOfThisBuild(ofMatrix)) {
            lines.addAll(Files.readAllLines(ofMatrix));
        }
        return lines.stream().flatMap(line -> folded(line).stream()).toList();
    }

    /** Prefers the end of a sentence, so that a command stays on one line. A line with only a path stays whole. */
    private List<String> folded(String text) {
        if (text.strip().startsWith("/")) {
            return List.of(text);
        }
        List<String> lines = new ArrayList<>();
        String indent = text.startsWith("  ") ? "    " : "  ";
        String rest = withAsciiSigns(text);
        while (rest.length() > columns && !rest.strip().startsWith("/")) {
            int sentenceEnd = rest.lastIndexOf(". ", columns - 1) + 1;
            int end = sentenceEnd > 0 ? sentenceEnd : rest.lastIndexOf(' ', columns);
            if (end <= indent.length()) {
                break;
            }
            lines.add(rest.substring(0, end));
            rest = indent + rest.substring(end).strip();
        }
        lines.add(rest);
        return lines;
    }

    private static String withAsciiSigns(String text) {
        // This replaces special spaces and the ellipsis.
        String plain = Normalizer.normalize(text, Normalizer.Form.NFKC);
        for (Map.Entry<String, String> sign : IN_ASCII.entrySet()) {
            plain = plain.replace(sign.getKey(), sign.getValue());
        }
        return plain;
    }

    private boolean isOfThisBuild(Path file) {
        return file.toFile().lastModified() >= start.toEpochMilli();
    }

    /** The reports of Surefire and Failsafe, one for each test class. */
    private List<Element> suites() throws IOException {
        List<Element> suites = new ArrayList<>();
        for (String module : MainSources.MODULES) {
            for (String reports : List.of("surefire-reports", "failsafe-reports")) {
                Path directory = project.resolve(module).resolve("target").resolve(reports);
                try (Stream<Path> files = Files.exists(directory) ? Files.list(directory) : Stream.empty()) {
                    files.filter(file -> file.getFileName().toString().startsWith("TEST-"))
                            .filter(this::isOfThisBuild)
                            .forEach(file -> suites.add(parse(file)));
                }
            }
        }
        return suites;
    }

    private static Element parse(Path report) {
        try {
            return DocumentBuilderFactory.newInstance()
                    .newDocumentBuilder()
                    .parse(report.toFile())
                    .getDocumentElement();
        } catch (IOException | SAXException | ParserConfigurationException e) {
            throw new IllegalStateException(report + " cannot be read", e);
        }
    }

    private static List<Element> elements(List<Element> suites, String name) {
        List<Element> elements = new ArrayList<>();
        for (Element suite : suites) {
            NodeList found = suite.getElementsByTagName(name);
            IntStream.range(0, found.getLength()).forEach(index -> elements.add((Element) found.item(index)));
        }
        return elements;
    }

    private static String totals(List<Element> suites) {
        return "Tests: %s, with %s failed and %s skipped"
                .formatted(
                        elements(suites, "testcase").size(),
                        failures(suites).count(),
                        elements(suites, "skipped").size());
    }

    private static Stream<String> failures(List<Element> suites) {
        return Stream.concat(elements(suites, "failure").stream(), elements(suites, "error").stream())
                .map(failure -> {
                    Element test = (Element) failure.getParentNode();
                    String cause =
                            failure.getAttribute("message").lines().findFirst().orElse(failure.getAttribute("type"));
                    return "Failed in %s: %s: %.200s"
                            .formatted(
                                    test.getAttribute("classname").replaceFirst(".*\\.", ""),
                                    test.getAttribute("name"),
                                    cause);
                });
    }

    /** A line for each reason. A test that lacks several things counts for each. */
    private static List<String> skips(List<Element> suites) {
        Map<String, Integer> counts = new TreeMap<>();
        elements(suites, "skipped").stream()
                .flatMap(BuildSummary::reasons)
                .forEach(reason -> counts.merge(reason, 1, Integer::sum));
        return counts.entrySet().stream()
                .sorted(Map.Entry.<String, Integer>comparingByValue().reversed())
                .map(each ->
                        "Skipped " + each.getValue() + (each.getValue() == 1 ? " test: " : " tests: ") + each.getKey())
                .toList();
    }

    /**
     * A disabled test has a message, in which JUnit puts its condition before our reason. An aborted test has a stack trace,
     * which begins with its exception's class.
     */
    private static Stream<String> reasons(Element skipped) {
        String trace = skipped.getTextContent().strip();
        String text = trace.isEmpty()
                ? skipped.getAttribute("message").replaceFirst(".* ==> ", "")
                : trace.replaceFirst("^\\S+:\\s+", "");
        Stream<String> lines = text.lines().takeWhile(line -> !line.startsWith("\tat "));
        // Only a Need gives a reason on each line. Any other text is one reason, and may be a command's whole output.
        return trace.contains(".Need.needs(") ? lines : lines.limit(1);
    }
}
