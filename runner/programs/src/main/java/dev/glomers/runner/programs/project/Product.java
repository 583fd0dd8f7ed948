package dev.glomers.runner.programs.project;

/**
 * A program that a build has made.
 *
 * @param name the name of its executable, which keeps the words that tell its challenge
 * @param isSecondary whether its project declares another program as the main one
 * @param hasSourceOfNode whether its main source is known to name a response of Maelstrom's protocol
 */
public record Product(String name, boolean isSecondary, boolean hasSourceOfNode) {
    Product(String name, boolean isSecondary) {
        this(name, isSecondary, false);
    }
}
