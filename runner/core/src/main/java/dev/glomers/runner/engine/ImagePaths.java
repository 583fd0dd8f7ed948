package dev.glomers.runner.engine;

import java.nio.file.Path;

/** Where our Dockerfile puts things, and where the engines mount them. */
final class ImagePaths {
    static final String MAELSTROM = "/opt/maelstrom/maelstrom";
    static final String NODE_LAUNCHER = "/opt/glomers/node/bin/node";
    static final String MAKE_ARCHIVE = "/opt/glomers/node/bin/make-archive";
    static final String NODE_JAR = "/opt/glomers/node/target/node.jar";
    static final String BENCH_JAR = "/opt/glomers/bench/target/bench.jar";

    /** The {@code java} of Maelstrom and of our programs. */
    static final String JAVA = "/usr/bin/java";

    static final int JAVA_RELEASE = 21;

    /** The home of the newer Java that {@code docker/maelstrom} gives to users' nodes. An image with the bench lacks it. */
    static final String JAVA_OF_NODES = "/opt/java-of-nodes";

    /** The sources of our patch are below this directory, in images of earlier releases too. */
    static final String ABOVE_PATCH = "/opt/glomers/docker";

    static final String PATCH_PROBLEM = "/opt/maelstrom/" + MaelstromPatch.PROBLEM_FILE;

    /** Every user can write here. */
    static final String WORK = "/work";

    /** The directory of the user's node. */
    static final Path USER_NODE = Path.of("/node");

    private ImagePaths() {}
}
