package dev.glomers.runner.manual;

import static dev.glomers.runner.manual.GeneratedSection.code;
import static dev.glomers.runner.manual.GeneratedSection.described;

import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.CellWarning;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.Labeled;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Generates the tables of docs/results.md from the Javadoc comments of the enum constants. */
final class StatusesPageTest {
    private static final String PAGE = "results.md";

    @Test
    void thePageDescribesEveryStatus() throws IOException {
        GeneratedSection.check(PAGE, "statuses", table("status", CellStatus.class));
    }

    @Test
    void thePageDescribesEveryGrade() throws IOException {
        GeneratedSection.check(PAGE, "grades", table("grade", Grade.class));
    }

    @Test
    void thePageDescribesEveryKindOfWarning() throws IOException {
        GeneratedSection.check(PAGE, "warnings", table("kind", CellWarning.Kind.class));
    }

    private static String table(String heading, Class<? extends Labeled> type) throws IOException {
        String file = type.getNestHost().getName().replace('.', '/') + ".java";
        String source = Files.readString(Path.of("core/src/main/java", file));
        List<List<String>> rows = new ArrayList<>();
        for (Labeled constant : type.getEnumConstants()) {
            String description = described(type.getSimpleName() + "." + constant.name(), comment(source, constant));
            rows.add(List.of(code(constant.label()), description));
        }
        return GeneratedSection.table(List.of(heading, "description"), rows);
    }

    /** Returns the comment of a constant as Markdown, or the empty string if the constant has none. */
    private static String comment(String source, Labeled constant) {
        Matcher comment = Pattern.compile("/\\*\\*([^/]*)\\*/\\s*(?:@\\w+\\s*)*" + constant.name() + "\\b")
                .matcher(source);
        if (!comment.find()) {
            return "";
        }
        return comment.group(1).replaceAll("\\s*\n\\s*\\*?", "").replaceAll("\\{@code ([^}]*)}", "`$1`");
    }
}
