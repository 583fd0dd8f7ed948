package dev.glomers.bench.client.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the words, quoted texts and variables of an SQL statement, in linear time. */
final class SqlTokens {
    static final Pattern VARIABLE = Pattern.compile("\\$(?:\\{[^{}]*+}|\\w++(?:\\.\\w++)*+)");

    /** Each of these matches the beginning of a token, and the end of a comment or a quote is searched only once. */
    private static final String COMMON = "|(?<block>/\\*)|(?<word>\\w[\\w$]*+)|(?<variable>" + VARIABLE.pattern() + ")";

    private static final Pattern POSTGRES =
            Pattern.compile("(?<line>--[^\\r\\n]*+)|(?<quote>[eE]?'|\"|\\$(?:[A-Za-z_]\\w*+)?\\$)" + COMMON);
    private static final Pattern MYSQL = Pattern.compile("(?<line>(?:--(?=\\s)|#)[^\\n]*+)|(?<quote>['\"`])" + COMMON);

    private static final int NEVER = -1;

    private final String sql;
    private final SqlDialect dialect;
    private final boolean hasBackslashEscapes;

    enum Kind {
        WORD,
        QUOTED,
        VARIABLE,
        /** The beginning of a comment or a quote that never ends. It is the last token. */
        UNTERMINATED
    }

    record Token(Kind kind, int start, int end) {}

    private SqlTokens(String sql, SqlDialect dialect, boolean hasBackslashEscapes) {
        this.sql = sql;
        this.dialect = dialect;
        this.hasBackslashEscapes = hasBackslashEscapes;
    }

    /**
     * The server's settings decide whether a backslash escapes a quote ({@code NO_BACKSLASH_ESCAPES} and
     * {@code standard_conforming_strings}). The default is assumed, unless only the other setting ends all quotes.
     */
    static List<Token> of(String sql, SqlDialect dialect) {
        boolean escapesByDefault = dialect == SqlDialect.MYSQL;
        List<Token> usual = new SqlTokens(sql, dialect, escapesByDefault).read();
        if (isComplete(usual)) {
            return usual;
        }
        List<Token> other = new SqlTokens(sql, dialect, !escapesByDefault).read();
        return isComplete(other) ? other : usual;
    }

    private static boolean isComplete(List<Token> tokens) {
        return tokens.stream().noneMatch(token -> token.kind == Kind.UNTERMINATED);
    }

    private List<Token> read() {
        List<Token> tokens = new ArrayList<>();
        Matcher match = (dialect == SqlDialect.MYSQL ? MYSQL : POSTGRES).matcher(sql);
        int end = 0;
        while (end != NEVER && match.find(end)) {
            end = match.end();
            if (match.group("word") != null) {
                tokens.add(new Token(Kind.WORD, match.start(), end));
            } else if (match.group("variable") != null) {
                tokens.add(new Token(Kind.VARIABLE, match.start(), end));
            } else if (match.group("block") != null) {
                end = endOfComment(end);
            } else if (match.group("quote") != null) {
                end = endOfQuote(match.group(), end);
                if (end != NEVER) {
                    tokens.add(new Token(Kind.QUOTED, match.start(), end));
                }
            }
        }
        if (end == NEVER) {
            tokens.add(new Token(Kind.UNTERMINATED, match.start(), match.end()));
        }
        return tokens;
    }

    /** Comments nest in PostgreSQL, but not in MySQL. */
    private int endOfComment(int start) {
        int depth = 1;
        int at = start;
        while (depth > 0 && at < sql.length()) {
            if (sql.startsWith("*/", at)) {
                depth--;
                at += 2;
            } else if (dialect == SqlDialect.POSTGRES && sql.startsWith("/*", at)) {
                depth++;
                at += 2;
            } else {
                at++;
            }
        }
        return depth == 0 ? at : NEVER;
    }

    private int endOfQuote(String opening, int start) {
        if (opening.startsWith("$")) {
            int closing = sql.indexOf(opening, start);
            return closing < 0 ? NEVER : closing + opening.length();
        }
        char quote = opening.charAt(opening.length() - 1);
        boolean isName = quote == (dialect == SqlDialect.MYSQL ? '`' : '"');
        boolean isEscapeString = opening.length() > 1;
        boolean hasEscapes = isEscapeString || hasBackslashEscapes && !isName;
        int at = start;
        while (at < sql.length()) {
            char next = sql.charAt(at++);
            boolean isDoubled = next == quote && at < sql.length() && sql.charAt(at) == quote;
            if (isDoubled || next == '\\' && hasEscapes) {
                at++;
            } else if (next == quote) {
                return at;
            }
        }
        return NEVER;
    }
}
