package dev.glomers.bench.process.image;

import java.nio.file.Path;

/** A file or directory that a node finds in place of a path of its image. */
public sealed interface Volume {
    /** The form of a volume's name. */
    String NAME = "[A-Za-z0-9][A-Za-z0-9_.-]*";

    /** The absolute path in the image. */
    String target();

    /** A directory in the node's storage, which starts with the image's files at the target. */
    record Own(String name, String target) implements Volume {
        public Own {
            checkName(name);
        }

        /** A volume without a name is named after its target. */
        public static Own anonymous(String target) {
            return new Own("at" + target.replace("-", "--").replaceAll("[^A-Za-z0-9_.-]", "-"), target);
        }
    }

    /**
     * A named volume as in Docker: all mounts of one name show one directory, in all nodes.
     *
     * @param startsEmpty whether this mount does not fill an empty volume with the image's files at the target
     * @param subpath the part of the volume that is mounted, or empty for all of it
     */
    record Shared(String name, String target, boolean isReadOnly, boolean startsEmpty, String subpath)
            implements Volume {
        public Shared {
            checkName(name);
            if (!isSubpath(subpath)) {
                throw new IllegalArgumentException("A subpath is relative and has no .., but found " + subpath + ".");
            }
        }

        public static boolean isSubpath(String text) {
            return !text.startsWith("/") && !("/" + text + "/").contains("/../") && text.indexOf(0) < 0;
        }
    }

    /**
     * A file or directory of the user. If it is writable, nodes change only a copy, which is one for all services whose
     * sources overlap.
     *
     * @param isShared whether the replicas of one service share the copy too, and a missing source is an empty directory
     */
    record OfUser(Path source, String target, boolean isReadOnly, boolean isShared) implements Volume {}

    /** A directory that is empty at each start of the node. */
    record Tmpfs(String target) implements Volume {}

    private static void checkName(String name) {
        if (!name.matches(NAME)) {
            throw new IllegalArgumentException(
                    "The name of a volume has letters, digits, _, . and -, but found " + name + ".");
        }
    }
}
