package dev.glomers.runner.experiment;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.experiment.ExperimentReader.ReadResult;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files that were made to harm their reader: each is refused in words, with the position, and soon. */
final class HostileExperimentIT {
    private static final String WELL = "question: q\nworkload: echo\nnode: echo\n";

    private static void assertRefused(String found, ReadResult result) {
        String problems =
                assertInstanceOf(ReadResult.Rejected.class, result).problems().toString();
        assertTrue(problems.contains(found), () -> problems.substring(0, Math.min(2_000, problems.length())));
    }

    private static ReadResult read(String yaml) {
        return new ExperimentReader(new ExperimentFiles(Path.of("experiments"))).read(Path.of("x.yaml"), yaml);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "!!javax.script.ScriptEngineManager [!!java.net.URLClassLoader [[!!java.net.URL ['http://x/']]]]",
                "!!java.lang.Runtime {}",
                "!local x",
                "!!binary aGVsbG8="
            })
    void tagsAreRefused(String tagged) {
        assertRefused("found the tag ", read("question: " + tagged + "\nworkload: echo\nnode: echo\n"));
    }

    @Test
    void aliasesThatWouldMultiplyAreRefused() {
        StringBuilder deep = new StringBuilder(WELL).append("x-0: &a0 [x, x]\n");
        for (int i = 1; i < 40; i++) {
            deep.append("x-%d: &a%d [*a%d, *a%d]%n".formatted(i, i, i - 1, i - 1));
        }
        assertRefused("more than 100000 values", read(deep.toString()));
        StringBuilder wide = new StringBuilder(WELL).append("x-0: &a0 [x, x]\n");
        for (int i = 1; i < 5; i++) {
            String before = "*a" + (i - 1) + ", ";
            wide.append("x-%d: &a%d [%s]%n".formatted(i, i, before.repeat(4_999)));
        }
        assertRefused("more than 100000 values", read(wide.toString()));
        StringBuilder maps = new StringBuilder(WELL).append("x-0: &a0 {k: v}\n");
        for (int i = 1; i < 40; i++) {
            maps.append("x-%d: &a%d {l: *a%d, r: *a%d, <<: *a%d}%n".formatted(i, i, i - 1, i - 1, i - 1));
        }
        assertRefused("more than 100000 values", read(maps.toString()));
    }

    @Test
    void aliasesThatWouldNestAreRefusedAtTwentyLevels() {
        StringBuilder yaml = new StringBuilder(WELL).append("x-0: &a0 [x]\n");
        for (int i = 1; i < 30; i++) {
            yaml.append("x-%d: &a%d [*a%d]%n".formatted(i, i, i - 1));
        }
        assertRefused("a nesting depth of more than 20", read(yaml.toString()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "x-a: &a [*a]",
                "x-a: &a {b: *a}",
                "x-a: &a {<<: *a}",
                "x-a: &a [1]\nx-b: &a [*a]",
                "x-a: *a",
                "*a : 1"
            })
    void anAliasOfItsOwnParentOrOfNothingIsRefused(String lines) {
        assertRefused("alias", read(WELL + lines + "\n"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"[", "{a: ", "- ", "[{a: "})
    void nestingIsRefusedAtTwentyLevels(String open) {
        assertRefused("nesting depth", read("question:\n  " + open.repeat(20_000)));
    }

    @Test
    void aFileThatIsTooLongIsNotReadAtAll(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("long.yaml");
        try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
            sparse.setLength(20L << 30);
        }
        assertRefused(
                "more than 4000000 bytes",
                new ExperimentReader(new ExperimentFiles(Path.of("experiments"))).read(file));
    }

    @Test
    @Tag("long")
    void aListOfHundredThousandItemsIsRefused() {
        assertRefused("more than 5000 items", read(WELL + "seeds: [" + "1, ".repeat(100_000) + "1]\n"));
        StringBuilder cases = new StringBuilder("question: q\nworkload: echo\nnode: echo\ncases:\n");
        for (int i = 0; i < 50_000; i++) {
            cases.append("- {name: c").append(i).append("}\n");
        }
        assertRefused("more than 5000 items", read(cases.toString()));
    }

    @Test
    @Tag("long")
    void casesThatAreEachSmallEnoughAreCountedTogether() {
        StringBuilder cases = new StringBuilder("question: q\nworkload: echo\nnode: echo\ncases:\n");
        for (int i = 0; i < 50; i++) {
            cases.append("- {name: c").append(i).append(", repeats: 50000}\n");
        }
        assertRefused("more than 100000 tests in all", read(cases.toString()));
    }

    @Test
    void excludesThatTakeMinutesAreRefused() {
        StringBuilder yaml = new StringBuilder(WELL).append("matrix:\n  rate: [0");
        for (int i = 1; i < 4_900; i++) {
            yaml.append(", ").append(i);
        }
        yaml.append("]\n  node-count: [1, 2, 3, 4, 5, 6, 7, 8, 9]\nexclude:\n");
        for (int i = 0; i < 4_900; i++) {
            yaml.append("- {rate: ").append(i).append(", node-count: 10}\n");
        }
        assertRefused("comparisons of combinations with excludes", read(yaml.toString()));
    }

    private static String list(String item, int length) {
        return IntStream.range(0, length).mapToObj(item::formatted).collect(Collectors.joining());
    }

    @Test
    void expectationsThatTakeMinutesAreRefused() {
        String matrix =
                "matrix: {rate: [%s1], node-count: [%s100]}\n".formatted(list("1%04d, ", 999), list("%d, ", 99));
        assertRefused(
                "comparisons of combinations with excludes and expectations",
                read(WELL + matrix + "expectations:\n" + list("- {when: {rate: 1%04d}, ops: \"> 1\"}\n", 900)));
    }

    @Test
    @Tag("long")
    void manyCasesWithManyExpectationsOrRepeatsAreRefused() {
        String cases = "cases:\n" + list("- {name: c%d}\n", 4_000);
        assertRefused(
                "4000 cases, each with all of",
                read(WELL + "expectations:\n" + list("- {ops: \"> %d\"}\n", 4_000) + cases));
        assertRefused("more than 100000 tests in all", read(WELL + "repeats: 60000\n" + cases));
    }

    @Test
    void includesForTooManyNodesAreRefused() {
        assertRefused(
                "4000 items for each of 4000 nodes",
                read("question: q\nworkload: echo\nnodes:\n" + list("  n%d: echo\n", 4_000) + "include:\n"
                        + list("- {rate: %d}\n", 4_000)));
    }

    @Test
    void anErrorShowsTheBeginningOfALongText() {
        ReadResult result = read("question: q\nnode: echo\nworkload: " + "x".repeat(500_000) + "\n");

        String problems =
                assertInstanceOf(ReadResult.Rejected.class, result).problems().toString();
        assertTrue(problems.length() < 3_000, () -> problems.length() + " characters");
    }
}
