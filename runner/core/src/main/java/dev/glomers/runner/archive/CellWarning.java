package dev.glomers.runner.archive;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.glomers.checkers.text.Warning;
import java.util.List;

/** A {@link Warning} as the archive keeps it. Programs decide by its kind, and people read its text. */
public record CellWarning(Warning.Kind kind, @JsonValue String text) {
    @JsonCreator
    static CellWarning read(@JsonProperty("kind") String kind, @JsonProperty("text") String text) {
        return new CellWarning(Warning.Kind.labeled(kind), text);
    }

    /** A remark on the input or the files of a test. */
    public static CellWarning note(String text) {
        return new CellWarning(Warning.Kind.NOTE, text);
    }

    public static List<String> texts(List<CellWarning> warnings) {
        return warnings.stream().map(CellWarning::text).toList();
    }
}
