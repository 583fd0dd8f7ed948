package dev.glomers.bench.nemesis.point;

import dev.glomers.bench.client.traffic.Access;
import dev.glomers.bench.client.traffic.Command;
import dev.glomers.checkers.text.Secrets;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What a node asks of another one: SQL, a command for Redis or MongoDB, an HTTP request, or bytes that cannot be read.
 *
 * @param collection as in {@link Command}
 */
public record Statement(String text, Access access, String collection) {
    /** The rest of a longer statement is mostly values. */
    static final int MAX_READ_LENGTH = 16_000;

    private static final int MAX_LENGTH = 130;
    private static final Pattern VERB = Pattern.compile("[A-Za-z]+");
    private static final Pattern TABLE = Pattern.compile("(?i)\\b(?:FROM|INTO|UPDATE) ([A-Za-z_.]+)");
    private static final Pattern COLUMNS = Pattern.compile("(?i)^SELECT (?:(?! FROM ).){30}.*? FROM ");
    private static final Pattern QUOTES = Pattern.compile("[\"`]");
    private static final Pattern BLANKS = Pattern.compile("[^!-~]+");
    private static final Pattern LITERAL = Pattern.compile("'[^']*+'?");
    private static final Pattern WORD = Pattern.compile("\\b[A-Za-z_]++\\b");

    public Statement {
        text = BLANKS.matcher(QUOTES.matcher(text).replaceAll(""))
                .replaceAll(" ")
                .strip();
    }

    static Statement of(Command command) {
        String text = command.text();
        return new Statement(
                text.substring(0, Math.min(text.length(), MAX_READ_LENGTH)), command.access(), command.collection());
    }

    /** Its first word and its first table. */
    String shape() {
        if (!collection.isEmpty()) {
            return verb() + " " + Shapes.plain(collection);
        }
        Matcher table = TABLE.matcher(text);
        return verb() + (table.find() ? " " + table.group(1) : "");
    }

    /**
     * A shape that also tells apart the statements on one table, the scripts and the kinds of keys of Redis, and the
     * paths of HTTP. Only a path is shown, and a hash stands for the others.
     */
    String exactShape() {
        String[] words = text.split("[ ?]", 3);
        if (words.length == 1) {
            return Shapes.plain(verb());
        }
        if (isHttp()) {
            return verb() + " " + Shapes.withoutIds(words[1]);
        }
        Statement general = new Statement(LITERAL.matcher(Secrets.mask(text)).replaceAll(""), access, collection);
        String detail = switch (verb()) {
            case "SELECT", "INSERT", "UPDATE", "DELETE", "WITH" ->
                WORD.matcher(general.text)
                        .results()
                        .map(MatchResult::group)
                        .distinct()
                        .collect(Collectors.joining(" "));
            case "EVALSHA" -> words[1];
            case "AUTH" -> "";
            default -> Shapes.withoutIds(words[1]);
        };
        return Shapes.plain(general.shape()) + " (" + ShortHash.of(detail) + ")";
    }

    boolean isCommit() {
        return verb().equals("COMMIT") || verb().equals("EXEC");
    }

    String verb() {
        Matcher verb = VERB.matcher(text);
        return verb.find() ? verb.group().toUpperCase(Locale.ROOT) : "";
    }

    /** False for a ping or the beginning of a transaction. A hold there does what one at the next statement does. */
    public boolean touchesData() {
        return !isPing() && access != Access.BEGIN;
    }

    public boolean isUnreadable() {
        return access == Access.UNREADABLE;
    }

    /** Also true for a handshake, and for a setting of the connection. */
    public boolean isPing() {
        return access == Access.NONE;
    }

    public boolean isRollback() {
        return access == Access.ROLLBACK;
    }

    public boolean isHttp() {
        return text.startsWith(verb() + " /");
    }

    public boolean mayWrite() {
        return touchesData() && access != Access.READ && !isRollback();
    }

    /** A short form that keeps the end, where a query has its condition and its lock. */
    public String summary() {
        String plain = COLUMNS.matcher(Secrets.mask(text)).replaceFirst("SELECT … FROM ");
        return plain.length() <= MAX_LENGTH
                ? plain
                : plain.substring(0, MAX_LENGTH / 2) + " … " + plain.substring(plain.length() - MAX_LENGTH / 2);
    }
}
