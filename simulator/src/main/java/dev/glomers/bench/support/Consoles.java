package dev.glomers.bench.support;

import java.io.Console;

/** Finds out whether a person may be reading and typing. */
public final class Consoles {
    private Consoles() {}

    /** In JDK 22 to 24, a console exists even without a terminal. Its method isTerminal does not exist in JDK 17. */
    public static boolean isTerminal() {
        Console console = System.console();
        try {
            return console != null
                    && Boolean.TRUE.equals(Console.class.getMethod("isTerminal").invoke(console));
        } catch (NoSuchMethodException e) {
            return true;
        } catch (ReflectiveOperationException e) {
            return false;
        }
    }
}
