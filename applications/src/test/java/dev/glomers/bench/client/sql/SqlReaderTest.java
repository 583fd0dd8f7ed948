package dev.glomers.bench.client.sql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.input.lookup.WrittenWorkloads;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SqlReaderTest {
    private static void load(SqlDialect dialect, String sql) {
        String yaml = """
            workload:
              databases: {db: {protocol: %s}}
              check: set
              requests:
                read: {read-only: true, sql: db, query: SELECT 1}
                add: {value: $unique, sql: db, query: '%s'}
            """.formatted(dialect.label(), sql.replace("'", "''"));
        WrittenWorkloads.installed().ofText("w", "w.yaml", yaml, Path.of("."));
    }

    private static void assertRefused(SqlDialect dialect, String sql, String found) {
        String error = String.valueOf(assertThrows(IllegalArgumentException.class, () -> load(dialect, sql))
                .getMessage());
        assertTrue(error.startsWith("w.yaml:6:") && error.contains(found), error);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        POSTGRES | $a '$b' "$c" ${d} x$e $f.g -- $h         | $a ${d} $f.g
        POSTGRES | /* /* $a */ $b */ $c                     | $c
        POSTGRES | $$ $a $$ $b $x$ $$ $c $x$ $d # $e        | $b $d $e
        POSTGRES | E'\\' $a''\\' $b' $c                     | $c
        POSTGRES | '\\' $a '\\'                             | $a
        POSTGRES | 'it\\'s $a' $b                           | $b
        MYSQL    | /* /* $a */ $b `$c` "\\" $d" --$e # $f   | $b $e
        MYSQL    | 'it\\'s $a' $b `\\` $c                   | $b $c
        MYSQL    | 'C:\\', $a, 'b'                          | $a
        """)
    void variablesStandOutsideOfQuotesAndComments(SqlDialect dialect, String sql, String variables) {
        String found = SqlTokens.of(sql, dialect).stream()
                .filter(token -> token.kind() == SqlTokens.Kind.VARIABLE)
                .map(token -> sql.substring(token.start(), token.end()))
                .collect(Collectors.joining(" "));
        assertEquals(variables, found);
    }

    /** A reader that searched for the end from each beginning would take minutes. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        POSTGRES | ~/* ~ | /* without an end, at character 15
        MYSQL    | ~/* ~ | /* without an end, at character 15
        MYSQL    | \\"   | " without an end, at character 16
        """)
    void whatNeverEndsIsRefused(SqlDialect dialect, String part, String found) {
        assertRefused(dialect, "SELECT $value " + part.repeat(200_001), found);
    }

    @Test
    void aDollarQuoteThatNeverEndsIsRefused() {
        String tags = IntStream.range(0, 2000).mapToObj(i -> " $a" + i + "$").collect(Collectors.joining());
        assertRefused(SqlDialect.POSTGRES, "SELECT $value" + tags, "$a0$ without an end");
    }

    @Test
    void bracesThatNeverEndAreNoVariables() {
        String braces = "${".repeat(200_000);
        String sql = "SELECT $value, '" + braces + "' " + braces;
        assertEquals(3, SqlTokens.of(sql, SqlDialect.POSTGRES).size());
    }

    @Test
    void aVariableWithAnEndlessPathIsRefused() {
        assertRefused(SqlDialect.POSTGRES, "SELECT $value" + ".a".repeat(200_000), "at most 10000 characters");
    }
}
