package dev.glomers.bench.client.sql;

import dev.glomers.bench.client.template.Template;
import dev.glomers.bench.client.template.TemplateReader;
import dev.glomers.bench.support.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;

/** Reads the statements of a request, and turns their variables into parameters. */
final class SqlReader {
    private static final String EXPECTED = "an SQL statement, or a list of statements";
    private static final String ROW = "row";
    private static final List<String> TRANSACTION_CONTROL =
            List.of("BEGIN", "START", "COMMIT", "END", "ROLLBACK", "ABORT", "PREPARE", "XA");

    private final TemplateReader reader;
    private final SqlDialect dialect;
    private final List<Template> values = new ArrayList<>();

    SqlReader(TemplateReader reader, SqlDialect dialect) {
        this.dialect = dialect;
        this.reader = reader;
    }

    /** The values of the parameters of all statements that were read. */
    List<Template> values() {
        return List.copyOf(values);
    }

    List<SqlTransaction.Statement> read(Yaml.Mapping request) {
        List<SqlTransaction.Statement> statements = new ArrayList<>();
        request.required("query", EXPECTED, "").ifPresent(query -> {
            for (Yaml each : query instanceof Yaml.Sequence ? query.asList(EXPECTED) : List.of(query)) {
                each.asText(EXPECTED).ifPresent(sql -> statements.add(statement(sql, each, statements.isEmpty())));
            }
        });
        return statements;
    }

    private SqlTransaction.Statement statement(String sql, Yaml source, boolean isFirst) {
        List<SqlTransaction.Parameter> parameters = new ArrayList<>();
        StringBuilder bound = new StringBuilder();
        String verb = "";
        int copied = 0;
        for (SqlTokens.Token token : SqlTokens.of(sql, dialect)) {
            String text = sql.substring(token.start(), token.end());
            switch (token.kind()) {
                case WORD, QUOTED -> {
                    refuseVariablesIn(text, source);
                    verb = verb.isEmpty() ? text.toUpperCase(Locale.ROOT) : verb;
                }
                case VARIABLE -> {
                    parameters.add(parameter(name(text), source, isFirst));
                    bound.append(sql, copied, token.start()).append(dialect.placeholder(parameters.size()));
                    copied = token.end();
                }
                case UNTERMINATED ->
                    source.refuse(
                            text + " without an end, at character " + (token.start() + 1) + " of the statement",
                            "a statement whose quotes and comments end",
                            "close it, and put the statement in YAML's quotes if it has a comma or a #");
            }
        }
        if (TRANSACTION_CONTROL.contains(verb)) {
            source.refuse(
                    "a statement other than " + verb,
                    "a list of statements is one transaction, and the key isolation sets its level");
        } else if (verb.equals("COPY")) {
            source.refuse("a statement other than COPY", "use INSERT or SELECT");
        } else if (sql.contains("\0")) {
            source.refuse("a statement without a null character", "");
        }
        return new SqlTransaction.Statement(
                bound.append(sql, copied, sql.length()).toString(), verb, parameters);
    }

    /** The variable without its dollar sign and its braces. */
    private static String name(String variable) {
        return variable.startsWith("${") ? variable.substring(2, variable.length() - 1) : variable.substring(1);
    }

    private void refuseVariablesIn(String text, Yaml source) {
        Matcher variable = SqlTokens.VARIABLE.matcher(text);
        while (variable.find()) {
            String name = name(variable.group()).split("\\.", 2)[0];
            if ((name.equals(ROW) || reader.names().contains(name)) && !text.startsWith("$", variable.end())) {
                source.refuse(
                        variable.group() + " inside quotes or a name",
                        "a variable in the place of a value, since it is sent as a parameter",
                        "leave out the quotes, or write "
                                + (dialect == SqlDialect.MYSQL ? "CONCAT('text', %s)" : "'text' || %s")
                                        .formatted(variable.group()));
            }
        }
    }

    private SqlTransaction.Parameter parameter(String name, Yaml source, boolean isFirst) {
        if (name.startsWith(ROW + ".")) {
            if (isFirst) {
                source.refuse("$" + name + " in the first statement", "a statement before it that returns a row", "");
            }
            return new SqlTransaction.OfRow(name.substring(ROW.length() + 1));
        }
        if (name.matches("[A-Za-z].*")) {
            values.add(reader.read(new Yaml.Scalar(source.position(), "${" + name + "}", Yaml.Kind.TEXT)));
        } else {
            source.refuse("$" + name, "a variable such as $value or $key", "draw random numbers below value");
        }
        return new SqlTransaction.OfRequest(values.size() - 1);
    }
}
