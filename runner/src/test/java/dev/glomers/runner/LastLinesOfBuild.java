package dev.glomers.runner;

import java.io.IOException;

/**
 * Runs a command when Maven's JVM exits, so that its output follows Maven's own closing lines, whether the build has
 * passed or failed. The runner's POM starts this class inside that JVM.
 */
public final class LastLinesOfBuild {
    private LastLinesOfBuild() {}

    public static void main(String[] command) {
        // The plugin may destroy the thread group in which it calls this method.
        ThreadGroup ofMaven = Thread.currentThread().getThreadGroup().getParent();
        Runtime.getRuntime().addShutdownHook(new Thread(ofMaven, () -> run(command)));
    }

    private static void run(String[] command) {
        try {
            new ProcessBuilder(command).inheritIO().start().waitFor();
        } catch (IOException | InterruptedException e) {
            System.err.println(command[0] + ": " + e.getMessage());
        }
    }
}
