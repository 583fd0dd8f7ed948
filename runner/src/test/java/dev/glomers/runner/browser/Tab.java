package dev.glomers.runner.browser;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/** What {@link PagesIT} needs of each browser. */
interface Tab extends AutoCloseable {
    Duration PATIENCE = Duration.ofSeconds(60);

    /** Opens an address in a page of this width, in CSS pixels. */
    Tab open(URI address, int width);

    /** The value of a JavaScript expression as text. It awaits a promise. */
    String evaluate(String expression);

    /** Presses these keys one after the other. {@link org.openqa.selenium.Keys} has those without a character. */
    void press(CharSequence keys);

    /** What was said on the console since the last call: errors, warnings, and what scripts log. */
    List<String> console();

    /** Waits until this holds. */
    default void await(String what, BooleanSupplier holds) throws InterruptedException {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (!holds.getAsBoolean()) {
            if (System.nanoTime() > deadline) {
                throw new AssertionError("waited for " + PATIENCE.toSeconds() + " s: " + what);
            }
            Thread.sleep(20);
        }
    }

    @Override
    void close();
}
