package dev.glomers.bench.plan;

import dev.glomers.bench.support.json.Key;
import dev.glomers.bench.support.json.Property;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What happens in a node around its command. All of it takes place in virtual time, on the node's own disk, and again
 * in each replay. The variables of the command, such as {@code $ADDRESS}, are also replaced in these texts.
 *
 * @param files the texts of files in the node's storage, by their names. In an image, a name may be an absolute path
 * @param init a shell script that runs before the first start
 * @param restart when the command starts again after it has exited
 * @param mayExit whether the node stays idle, rather than crashes, once the command has exited with 0
 */
public record Supervision(
        SortedMap<String, String> files,
        Optional<String> init,
        @Key(absent = "never") Restart restart,
        boolean mayExit,
        @Key(absent = "{}") Stop stop) {
    public static final Supervision NONE =
            new Supervision(new TreeMap<>(), Optional.empty(), Restart.NEVER, false, Stop.DEFAULT);

    /** The form of a name in {@link #files}. */
    public static final String FILE_NAME = "[A-Za-z0-9_][A-Za-z0-9_.-]*";

    public static final String PATH_IN_IMAGE = "(/[^/=\\x00]+)+";

    public enum Restart {
        NEVER,
        ON_FAILURE,
        ALWAYS;

        public String label() {
            return Property.label(this);
        }
    }

    public Supervision {
        files = Collections.unmodifiableSortedMap(new TreeMap<>(files));
        for (String name : files.keySet()) {
            if (!name.matches(FILE_NAME) && !name.matches(PATH_IN_IMAGE)) {
                throw new IllegalArgumentException(
                        "Expected a file name or an absolute path, but found \"" + name + "\".");
            }
        }
    }
}
