package dev.glomers.runner.archive.query;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.support.TimeWithUnit;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Turns {@code latency = '100ms'} into {@code latency = 100}. A collation cannot do that, because SQLite holds every number to be
 * less than every text without asking one.
 */
final class TimeLiterals {
    /** A comment, which is the first group, or a text, a name with its table, an operator, or another character. */
    private static final Pattern TOKEN = Pattern.compile(
            "(?s)(--[^\\n]*+|/\\*.*?\\*/)|(?:'[^']*+')++|(?:\"[^\"]*+\"|`[^`]*+`|\\[[^\\]]*+]|[\\w.])++|[<>=!]++|\\S");

    private static final Set<String> COMPARISONS = Set.of("=", "==", "!=", "<>", "<", "<=", ">", ">=", "is");

    private static final String COLUMNS_WITH_TEXTS = "select name from (select * from pragma_table_info('cell') union"
            + " select * from pragma_table_info('run')) where lower(type) in ('text', 'numeric')";

    private final List<MatchResult> tokens;

    private TimeLiterals(String sql) {
        tokens = TOKEN.matcher(sql)
                .results()
                .filter(token -> token.group(1) == null)
                .toList();
    }

    /**
     * Returns the query with a number for each quoted time that it compares with an option.
     *
     * @throws SQLException if it compares one with anything else that may be a number
     */
    static String asNumbers(String sql, Statement index) throws SQLException {
        TimeLiterals query = new TimeLiterals(sql);
        StringBuilder result = new StringBuilder(sql);
        for (int i = query.tokens.size() - 1; i >= 0; i--) {
            MatchResult token = query.tokens.get(i);
            String time = token.group().replace("'", "");
            boolean isTime =
                    token.group().startsWith("'") && TimeWithUnit.parse(time).isPresent();
            Optional<String> other = isTime ? query.comparedWith(i) : Optional.empty();
            if (other.isEmpty()) {
                continue;
            }
            String column = other.get().replaceAll(".*\\.|[\"`\\[\\]]", "");
            Optional<TestOption> option = Stream.of(TestOption.values())
                    .filter(each -> IndexWriter.sqlName(each.label()).equals(column))
                    .findFirst();
            if (option.filter(TestOption::isTime).isPresent()) {
                result.replace(token.start(), token.end(), " " + option.get().withoutUnit(time) + " ");
            } else if (option.isPresent() || !columnsWithTexts(index).contains(column)) {
                throw new SQLException("compare " + token.group()
                        + " directly with the column of a parameter, or write a number without a unit");
            }
        }
        return result.toString();
    }

    private static Set<String> columnsWithTexts(Statement index) throws SQLException {
        Set<String> names = new TreeSet<>();
        try (ResultSet rows = index.executeQuery(COLUMNS_WITH_TEXTS)) {
            while (rows.next()) {
                names.add(rows.getString(1));
            }
        }
        return names;
    }

    /** The nearest token of the other side of a comparison. Empty if this token is in none. */
    private Optional<String> comparedWith(int index) {
        int operator = index - 1;
        if (at(operator).equals("and") && at(operator - 2).equals("between")) {
            operator -= 2;
        } else if (at(operator).equals("not") && at(operator - 1).equals("is")) {
            operator--;
        }
        while (at(operator).equals(",")) {
            operator -= 2;
        }
        boolean isInList = at(operator).equals("(") && at(operator - 1).equals("in");
        if (isInList || at(operator).equals("between")) {
            int before = operator - (isInList ? 2 : 1);
            return Optional.of(at(at(before).equals("not") ? before - 1 : before));
        }
        if (COMPARISONS.contains(at(index + 1))) {
            return Optional.of(at(at(index + 2).equals("not") ? index + 3 : index + 2));
        }
        if (at(index - 1).equals("when")) {
            while (operator >= 0 && !at(operator).equals("case")) {
                operator--;
            }
            return Optional.of(at(operator + 1));
        }
        boolean follows = !at(index - 1).equals(",") && COMPARISONS.contains(at(operator));
        return follows ? Optional.of(at(operator - 1)) : Optional.empty();
    }

    private String at(int index) {
        return index < 0 || index >= tokens.size()
                ? ""
                : tokens.get(index).group().toLowerCase(Locale.ROOT);
    }
}
