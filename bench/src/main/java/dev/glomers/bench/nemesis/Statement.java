package dev.glomers.bench.nemesis;

import dev.glomers.checkers.text.Secrets;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a node asks of another one: SQL, a command for Redis, an HTTP request, or bytes in an unknown protocol. */
public record Statement(String text) {
    static final Statement UNREADABLE = new Statement("data");

    private static final int MAX_LENGTH = 130;
    private static final Pattern VERB = Pattern.compile("[A-Za-z]+");
    private static final Pattern TABLE = Pattern.compile("(?i)\\b(?:FROM|INTO|UPDATE) ([A-Za-z_.]+)");
    private static final Pattern COLUMNS = Pattern.compile("(?i)^SELECT (?:(?! FROM ).){30}.*? FROM ");
    private static final Pattern PING = Pattern.compile("(?i)(SELECT 1|PING|-- ping|DEALLOCATE[^;]*|);?");
    private static final Pattern BEGIN = Pattern.compile("(?i)(BEGIN|START TRANSACTION)[^;]*;?");
    private static final Pattern READ = Pattern.compile("SELECT|SHOW|[HM]?GET(ALL)?|EXISTS|ROLLBACK");

    public Statement {
        text = text.replaceAll("[\"`]", "").replaceAll("[^!-~]+", " ").strip();
    }

    /** Its first word and its first table. */
    String shape() {
        Matcher table = TABLE.matcher(text);
        return verb() + (table.find() ? " " + table.group(1) : "");
    }

    private String verb() {
        Matcher verb = VERB.matcher(text);
        return verb.find() ? verb.group().toUpperCase(Locale.ROOT) : "";
    }

    /** False for a ping or the beginning of a transaction. A hold there does what one at the next statement does. */
    public boolean touchesData() {
        return !isPing() && !BEGIN.matcher(text).matches();
    }

    public boolean isPing() {
        return PING.matcher(text).matches();
    }

    public boolean isRollback() {
        return verb().equals("ROLLBACK");
    }

    public boolean isHttp() {
        return text.startsWith(verb() + " /");
    }

    public boolean mayWrite() {
        return touchesData() && !READ.matcher(verb()).matches();
    }

    /** A short form that keeps the end, where a query has its condition and its lock. */
    public String summary() {
        String plain = COLUMNS.matcher(Secrets.mask(text)).replaceFirst("SELECT … FROM ");
        return plain.length() <= MAX_LENGTH
                ? plain
                : plain.substring(0, MAX_LENGTH / 2) + " … " + plain.substring(plain.length() - MAX_LENGTH / 2);
    }
}
