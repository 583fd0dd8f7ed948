package dev.glomers.bench.input.compose;

import dev.glomers.bench.support.yaml.Yaml;

/**
 * Limits what a Compose project may expand to. Includes, {@code extends} and variables can each multiply a few lines, so
 * everything counts each time that it is used.
 */
final class Expansion {
    private static final int MAX_FILES = 1_000;
    private static final int MAX_READ_CHARACTERS = 2_000_000;
    private static final int MAX_VALUES = 300_000;
    private static final int MAX_CHARACTERS = 10_000_000;

    private long files;
    private long readCharacters;
    private long values;
    private long characters;

    /** Ends the reading of a project. The limit has been reported. */
    static final class LimitExceeded extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    /** Counts a file that the experiment or an {@code include} names. */
    void addFile(Yaml.Position position) {
        require(++files, MAX_FILES, "uses of Compose files", position);
    }

    /** Counts a file that is read for the first time. */
    void addRead(String text, Yaml.Position position) {
        readCharacters += text.length();
        require(readCharacters, MAX_READ_CHARACTERS, "characters in the files of the project", position);
    }

    void addValue(String text, Yaml.Position position) {
        require(++values, MAX_VALUES, "values after variables, include, extends and env_file are expanded", position);
        characters += text.length();
        require(
                characters,
                MAX_CHARACTERS,
                "characters after variables, include, extends and env_file are expanded",
                position);
    }

    void addTree(Yaml tree) {
        addValue(tree instanceof Yaml.Scalar scalar ? scalar.text() : "", tree.position());
        if (tree instanceof Yaml.Sequence list) {
            list.items().forEach(this::addTree);
        } else if (tree instanceof Yaml.Mapping map) {
            map.entries().forEach((key, entry) -> {
                characters += key.length();
                addTree(entry.value());
            });
        }
    }

    private static void require(long count, int limit, String what, Yaml.Position position) {
        if (count > limit) {
            position.refuseWhole("more than " + limit + " " + what, "at most " + limit, "");
            throw new LimitExceeded();
        }
    }
}
