package dev.glomers.bench.client.traffic;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One statement of SQL.
 *
 * @param text without its comments
 * @param words the same without its strings, and without the quotes around names
 * @param verb the first word, in upper case
 */
record SqlText(String text, String words, String verb) {
    static final SqlText EMPTY = new SqlText("", "", "");

    private static final Pattern WORD = Pattern.compile("[A-Za-z]+");
    private static final Pattern TARGET = Pattern.compile("(?i)\\b(?:INTO|FROM|UPDATE)\\s+(?:ONLY\\s+)?([\\w.]+)");
    private static final Pattern UPSERT = Pattern.compile("(?i)\\b(DO|DUPLICATE\\s+KEY)\\s+UPDATE\\b");
    private static final Pattern NESTED_WRITE = Pattern.compile("(?i)[()]\\s*(INSERT|UPDATE|DELETE|MERGE)\\s");
    private static final Pattern TO_SAVEPOINT = Pattern.compile("(?i)\\sTO\\s");

    /** With these, drivers test a connection, and learn the server's version and types. */
    private static final Pattern ABOUT_SERVER = Pattern.compile(
            "(?is)SELECT\\s+(1|(@@|(pg_catalog\\.)?(version|current_schema|set_config)\\().*|.*\\bpg_type\\b.*)");

    /**
     * Splits a query at its semicolons. The result has at least one statement.
     *
     * @param hasEscapes whether a backslash escapes a quote, as in MySQL
     */
    static List<SqlText> allIn(String query, boolean hasEscapes) {
        List<SqlText> all = new ArrayList<>();
        StringBuilder text = new StringBuilder();
        StringBuilder words = new StringBuilder();
        for (int at = 0, end; at <= query.length(); at = end) {
            char next = at < query.length() ? query.charAt(at) : ';';
            end = at + 1;
            if (next == ';') {
                Matcher verb = WORD.matcher(words);
                if (verb.find()) {
                    all.add(new SqlText(
                            text.toString().strip(),
                            words.toString().strip(),
                            verb.group().toUpperCase(Locale.ROOT)));
                }
                text.setLength(0);
                words.setLength(0);
            } else if (next == '\'') {
                end = endOfString(query, at, hasEscapes);
                text.append(query, at, end);
            } else if (query.startsWith("--", at) || query.startsWith("/*", at)) {
                String closing = next == '-' ? "\n" : "*/";
                int found = query.indexOf(closing, at + 2);
                end = found < 0 ? query.length() : found + closing.length();
                text.append(' ');
                words.append(' ');
            } else if (next != '"' && next != '`') {
                text.append(next);
                words.append(next);
            }
        }
        return all.isEmpty() ? List.of(EMPTY) : all;
    }

    private static int endOfString(String query, int start, boolean hasEscapes) {
        int at = start + 1;
        while (at < query.length() && query.charAt(at) != '\'') {
            at += hasEscapes && query.charAt(at) == '\\' ? 2 : 1;
        }
        return Math.min(at + 1, query.length());
    }

    /** What it does, whether or not a transaction is open. */
    Access access() {
        return switch (verb) {
            case "", "SET", "RESET", "SHOW", "USE", "DISCARD", "DEALLOCATE", "CLOSE", "LISTEN", "UNLISTEN" ->
                Access.NONE;
            case "BEGIN", "START", "SAVEPOINT", "RELEASE" -> Access.BEGIN;
            case "COMMIT", "END" -> Access.COMMIT;
            case "ROLLBACK", "ABORT" -> isRollbackToSavepoint() ? Access.BEGIN : Access.ROLLBACK;
            case "SELECT" -> ABOUT_SERVER.matcher(words).matches() ? Access.NONE : Access.READ;
            case "DECLARE", "FETCH", "DESCRIBE", "EXPLAIN" -> Access.READ;
            case "WITH" -> NESTED_WRITE.matcher(words).find() ? Access.WRITE : Access.READ;
            default -> Access.WRITE;
        };
    }

    boolean isRollbackToSavepoint() {
        return verb.equals("ROLLBACK") && TO_SAVEPOINT.matcher(words).find();
    }

    String lastWord() {
        return words.substring(words.lastIndexOf(' ') + 1).toLowerCase(Locale.ROOT);
    }

    /** Empty unless the number of rows in its reply counts changes of one table. */
    Optional<Effect> effect(long rows) {
        Effect.Kind kind = switch (verb) {
            case "INSERT" -> UPSERT.matcher(words).find() ? Effect.Kind.UPDATE : Effect.Kind.INSERT;
            case "UPDATE", "REPLACE", "MERGE" -> Effect.Kind.UPDATE;
            case "DELETE" -> Effect.Kind.DELETE;
            default -> null;
        };
        Matcher target = TARGET.matcher(words);
        return kind != null && target.find() ? Optional.of(new Effect(kind, target.group(1), rows)) : Optional.empty();
    }
}
