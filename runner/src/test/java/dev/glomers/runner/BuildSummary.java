package dev.glomers.runner;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * The last lines of {@code ./mvnw verify}: what was tested, what was skipped and how to get it, and where the reports of
 * the matrix are. It runs with only the JDK and the test classes.
 *
 * @param start when the build began; older files are those of other builds
 */
public record BuildSummary(Path project, Instant start, boolean wereLintersSkipped) {
    private static final int SLOWEST_CLASSES = 5;

    public static void main(String[] arguments) throws IOException {
        new BuildSummary(Path.of(arguments[0]), Instant.parse(arguments[1]), Boolean.parseBoolean(arguments[2]))
                .lines()
                .forEach(System.out::println);
    }

    List<String> lines() throws IOException {
        List<Element> suites = suites();
        List<String> lines = new ArrayList<>(List.of(""));
        if (!suites.isEmpty()) {
            lines.add(totals(suites));
            lines.add(slowest(suites));
            lines.addAll(skips(suites));
        }
        if (wereLintersSkipped) {
            lines.add("Skipped the linters, which are not tested with JDK "
                    + Runtime.version().feature()
                    + ". To run them, set JAVA_HOME to a JDK that CONTRIBUTING.md names.");
        }
        Path ofMatrix = project.resolve("runner/target/matrix-summary.txt");
        if (isOfThisBuild(ofMatrix)) {
            lines.addAll(Files.readAllLines(ofMatrix));
        }
        return lines;
    }

    private boolean isOfThisBuild(Path file) {
        return file.toFile().lastModified() >= start.toEpochMilli();
    }

    /** The reports of Surefire and Failsafe, one for each test class. */
    private List<Element> suites() throws IOException {
        List<Element> suites = new ArrayList<>();
        for (String module : List.of("checkers", "node", "bench", "runner")) {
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
        int failed =
                elements(suites, "failure").size() + elements(suites, "error").size();
        return "Tests: %s, with %s failed and %s skipped"
                .formatted(
                        elements(suites, "testcase").size(),
                        failed,
                        elements(suites, "skipped").size());
    }

    private static String slowest(List<Element> suites) {
        return suites.stream()
                .sorted(Comparator.comparingInt(BuildSummary::seconds).reversed())
                .limit(SLOWEST_CLASSES)
                .map(suite -> suite.getAttribute("name").replaceFirst(".*\\.", "") + " " + seconds(suite) + " s")
                .collect(Collectors.joining(", ", "Slowest: ", ""));
    }

    private static int seconds(Element suite) {
        return (int) Double.parseDouble(suite.getAttribute("time").replace(",", ""));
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
        return text.lines().takeWhile(line -> !line.startsWith("\tat "));
    }
}
