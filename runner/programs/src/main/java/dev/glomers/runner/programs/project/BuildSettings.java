package dev.glomers.runner.programs.project;

import dev.glomers.bench.process.program.InheritedVariables;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.commons.codec.digest.DigestUtils;
import tools.jackson.databind.json.JsonMapper;

/**
 * Everything beside the sources by which two builds of a project can differ within a run.
 *
 * @param script the user's own command, which has already compiled the project; empty if its tool has to do that
 * @param environment the further variables of the build
 * @param isForContainer whether the tools run on macOS, but the node will run in a Linux container
 */
public record BuildSettings(String script, Map<String, String> environment, boolean isForContainer) {
    public static final BuildSettings PLAIN = new BuildSettings("", Map.of(), false);

    private static final String PREFIX = "build-";
    private static final int DIGEST_LENGTH = 12;

    /** The directory for what such a build makes. A plain build has the short path, which users type. */
    public Path directoryIn(Path root) {
        Path plain = root.resolve(Project.PROGRAMS);
        if (equals(PLAIN)) {
            return plain;
        }
        byte[] key = JsonMapper.shared().writeValueAsBytes(List.of(script, new TreeMap<>(environment), isForContainer));
        return plain.resolve(PREFIX + DigestUtils.sha256Hex(key).substring(0, DIGEST_LENGTH));
    }

    /** A digest of all variables that can change the build: the further ones, and those that the user has exported. */
    public String digestOfVariables() {
        SortedMap<String, String> all = new TreeMap<>(InheritedVariables.of(System.getenv()));
        all.putAll(environment);
        return DigestUtils.sha256Hex(JsonMapper.shared().writeValueAsBytes(all));
    }

    static boolean isOwnDirectory(Path directory) {
        return SourceTree.name(directory).matches(PREFIX + "[0-9a-f]{" + DIGEST_LENGTH + "}");
    }
}
