package dev.glomers.runner.support;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

final class TextTableTest {
    @Test
    void wordsStandToTheLeftAndFiguresToTheRight() {
        TextTable<List<String>> table = new TextTable<>(
                TextTable.text("cell", row -> row.get(0)), TextTable.figure("msgs/op", row -> row.get(1)));
        assertEquals(
                List.of("  cell      msgs/op", "  3c             12", "  3d-large      1.5"),
                table.lines(List.of(List.of("3c", "12"), List.of("3d-large", "1.5"))));
    }
}
