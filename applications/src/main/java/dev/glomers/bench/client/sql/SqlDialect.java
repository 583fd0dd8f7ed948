package dev.glomers.bench.client.sql;

import java.util.Locale;

/** The protocol of an SQL server, which also decides how statements are quoted. */
public enum SqlDialect {
    POSTGRES(5432),
    /** MySQL and MariaDB. */
    MYSQL(3306);

    /** No statement can contain this character. */
    static final String MYSQL_PLACEHOLDER = "\0";

    private final int usualPort;

    SqlDialect(int usualPort) {
        this.usualPort = usualPort;
    }

    public int usualPort() {
        return usualPort;
    }

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** What stands for a parameter in a {@link SqlTransaction.Statement}. They are counted from 1. */
    public String placeholder(int number) {
        return this == POSTGRES ? "$" + number : MYSQL_PLACEHOLDER;
    }
}
