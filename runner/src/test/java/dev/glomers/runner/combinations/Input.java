package dev.glomers.runner.combinations;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** How the node learns where its data file is. */
enum Input {
    NO_DATA("", ""),
    RELATIVE_ARGUMENT("args", "data"),
    ABSOLUTE_ARGUMENT("args", "data"),
    RELATIVE_VARIABLE("env", "DATA"),
    ABSOLUTE_VARIABLE("env", "DATA");

    static final String FILE = "data.txt";

    private final String map;
    private final String key;

    Input(String map, String key) {
        this.map = map;
        this.key = key;
    }

    boolean isRelative() {
        return this == RELATIVE_ARGUMENT || this == RELATIVE_VARIABLE;
    }

    boolean isAbsolute() {
        return this == ABSOLUTE_ARGUMENT || this == ABSOLUTE_VARIABLE;
    }

    /** @param isInMatrix whether to write an axis with one value, which stays when {@code --node} replaces the node */
    void addTo(ExperimentFile file, Path home, boolean isInMatrix) {
        if (this == NO_DATA) {
            return;
        }
        String path = isAbsolute() ? home.resolve(FILE).toString() : FILE;
        if (isInMatrix) {
            file.addAxis(map + "." + key, List.of(path));
        } else {
            file.putInNode(map, Map.of(key, path));
        }
        if (isRelative()) {
            // The manual asks for this of a node that opens files by relative paths.
            file.putInNode("cwd", ".");
        }
    }
}
