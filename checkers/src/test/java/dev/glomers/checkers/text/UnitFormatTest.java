package dev.glomers.checkers.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.math.BigDecimal;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;

class UnitFormatTest {
    @Test
    void digitsAreInGroupsOfThree() {
        assertEquals("0", UnitFormat.grouped(new BigDecimal("0.000")));
        assertEquals("-27,435.5", UnitFormat.grouped(new BigDecimal("-27435.50")));
        assertEquals("-100", UnitFormat.grouped(new BigDecimal("-1e2")));
        assertEquals("1,730 ms", UnitFormat.millis(1_730_400_000));
    }

    @Test
    void numbersLookAsJavaFormatsThem() {
        DecimalFormat java = new DecimalFormat("#,##0.######", DecimalFormatSymbols.getInstance(Locale.ROOT));
        Random random = new Random(1);
        for (int i = 0; i < 10_000; i++) {
            BigDecimal value = BigDecimal.valueOf(random.nextLong() >> random.nextInt(40), random.nextInt(7));
            assertEquals(java.format(value), UnitFormat.grouped(value));
        }
    }
}
