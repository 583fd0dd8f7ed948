package dev.glomers.bench.regression;

import dev.glomers.bench.input.ScenarioFile;
import dev.glomers.bench.input.ScenarioFormat;
import dev.glomers.bench.input.UnshrunkTest;
import dev.glomers.bench.input.WrittenBy;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.scenario.ScenarioException;
import dev.glomers.bench.support.WordWrap;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.StoreFile;
import dev.glomers.checkers.history.TextFile;
import dev.glomers.checkers.text.ControlCharacters;
import dev.glomers.checkers.text.Cut;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What makes a scenario a regression test. The file has it in comments that begin with {@code #:}, so that everything
 * that reads scenarios also reads regression tests.
 *
 * @param bug the signature of the failure, or its kind
 * @param variations how many variations of the scenario are tried if the scenario itself passes
 * @param build the shell script that builds the node; empty if there is none
 * @param succeeded the numbers of the lines whose ops succeeded while the bug was there
 * @param unshrunk the test from which the scenario came, if that is known
 */
public record RegressionFile(
        String bug, int variations, String build, SortedSet<Integer> succeeded, Optional<UnshrunkTest> unshrunk) {
    public static final String ENDING = ".txt";
    public static final int DEFAULT_VARIATIONS = 8;

    private static final int WIDTH = 110;
    private static final int MAX_EXPLANATION_LENGTH = 600;
    private static final Pattern SETTING = Pattern.compile("\\s*#:\\s*(\\S*) ?(.*)");
    private static final Pattern SUCCEEDED = Pattern.compile("\\s*[^#\\s].*#\\s*succeeded\\s*");

    /** The regression tests of a directory, sorted by name. */
    public static List<Path> in(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> String.valueOf(file.getFileName()).matches("[^.].*\\" + ENDING))
                    .filter(Files::isRegularFile)
                    .sorted()
                    .toList();
        }
    }

    public static String nameOf(Path file) {
        return String.valueOf(file.getFileName()).replaceFirst("\\" + ENDING + "$", "");
    }

    /** The error for a plain scenario among regression tests. */
    public static String notOne(Path file) {
        return file + ": found no line \"#: bug NAME\", so this is not a regression test; let glomers keep make one"
                + " from it, or move it elsewhere";
    }

    /**
     * Empty if the file is a plain scenario.
     *
     * @throws ScenarioException if a setting is wrong
     */
    public static Optional<RegressionFile> read(Path file) throws IOException {
        return parse(file.toString(), TextFile.read(file, StoreFile.MAX_TEXT_BYTES));
    }

    /** The settings in the file from which this scenario was read. Empty for any other scenario. */
    static Optional<RegressionFile> of(Scenario scenario) {
        return parse(scenario.name(), ScenarioFile.textOf(scenario));
    }

    static Optional<RegressionFile> parse(String name, String text) {
        List<String> lines = text.lines().toList();
        if (lines.stream()
                .map(SETTING::matcher)
                .noneMatch(line -> line.matches() && line.group(1).equals("bug"))) {
            return Optional.empty();
        }
        String bug = "";
        Optional<UnshrunkTest> unshrunk = Optional.empty();
        int variations = DEFAULT_VARIATIONS;
        List<String> build = new ArrayList<>();
        SortedSet<Integer> succeeded = new TreeSet<>();
        for (int number = 1; number <= lines.size(); number++) {
            Matcher setting = SETTING.matcher(lines.get(number - 1));
            if (!setting.matches()) {
                if (SUCCEEDED.matcher(lines.get(number - 1)).matches()) {
                    succeeded.add(number);
                }
                continue;
            }
            String location = name + ":" + number + ": ";
            String value = setting.group(2);
            switch (setting.group(1)) {
                case "bug" ->
                    bug = checked(location, value, "[a-zA-Z].*", "the name of a failure, such as lost-element");
                case "variations" ->
                    variations = Integer.parseInt(checked(location, value, "\\d{1,4}", "a number from 0 to 9999"));
                case "build" -> build.add(value);
                case UnshrunkTest.SETTING -> unshrunk = Optional.of(UnshrunkTest.parse(location, value));
                case WrittenBy.SETTING, ScenarioFormat.SETTING -> {
                    // These are about the scenario. A regression test runs its variations in any build.
                }
                default ->
                    throw new ScenarioException(
                            location + "expected bug, variations, unshrunk or build after #:, found "
                                    + Edn.write(setting.group(1)) + "; begin a comment with # and a space");
            }
        }
        return Optional.of(new RegressionFile(bug, variations, String.join("\n", build), succeeded, unshrunk));
    }

    private static String checked(String location, String value, String form, String expected) {
        if (!value.strip().matches(form)) {
            throw new ScenarioException(location + "expected " + expected + ", found " + Edn.write(value.strip()));
        }
        return value.strip();
    }

    /**
     * The text of the file.
     *
     * @param scenario the text to whose lines {@link #succeeded} refers
     */
    String text(String explanation, String scenario) {
        List<String> lines = new ArrayList<>(List.of("# This regression test fails while the following bug is there."));
        String sentence = ControlCharacters.escapedOnOneLine(Cut.at(explanation, MAX_EXPLANATION_LENGTH), same -> same);
        WordWrap.lines(sentence, "", WIDTH).forEach(line -> lines.add("# " + line.strip()));
        lines.add("#: bug " + bug);
        lines.add("#: variations " + variations);
        unshrunk.ifPresent(test -> lines.add(test.line()));
        build.lines().forEach(line -> lines.add("#: build " + line));
        lines.add("");
        List<String> script = scenario.lines().toList();
        for (int number = 1; number <= script.size(); number++) {
            lines.add(script.get(number - 1) + (succeeded.contains(number) ? "  # succeeded" : ""));
        }
        lines.add(ScenarioFormat.line());
        return String.join("\n", lines) + "\n";
    }
}
