package dev.glomers.bench.picture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.checkers.drawing.TextWidth;
import java.util.List;
import org.junit.jupiter.api.Test;

class LabelsTest {
    private final Labels labels = new Labels(new TextWidth(1));

    private List<String> placed() {
        return labels.placed().stream().map(Labels.Label::text).toList();
    }

    @Test
    void labelsThatMeetAreCutTheLongerOneFirst() {
        labels.add(0, 5, false, "0123456789", 50);
        labels.add(20, 5, true, "9876543210", 50);
        labels.add(0, 9, false, "0123456789", 50);
        labels.add(20, 9, true, "98", 50);
        labels.add(0, 13, true, "0123456789", 50);
        labels.add(20, 13, false, "9876543210", 50);
        assertEquals(List.of("01234…", "98765…", "0123456789", "98", "0123456789", "9876543210"), placed());
    }

    @Test
    void labelsDoNotCoverTheTextOfOps() {
        labels.keepClearOf(20, 3, "read");
        labels.add(4, 5, false, "0123456789012345678901234567890", 50);
        labels.add(40, 5, true, "0123456789012345678901234567890", 50);
        labels.add(4, 50, false, "far away from these words", 50);
        assertEquals(List.of("01234567890…", "01234567890…", "far away from these words"), placed());
    }

    @Test
    void labelsOfAFewLettersAreLeftOut() {
        labels.add(0, 5, false, "append", 3);
        assertEquals(List.of(), placed());
    }
}
