package dev.glomers.bench.support;

import java.util.Objects;

/** The version of Glomers, as its commands print it. */
public final class Version {
    private Version() {}

    /** Returns the version number, or {@code development} if the classes are not in a jar. */
    public static String number() {
        return Objects.requireNonNullElse(Version.class.getPackage().getImplementationVersion(), "development");
    }

    /** Returns the version for {@code --version}, with the commit if the launcher or the image has set it. */
    public static String withCommit() {
        String commit = Objects.requireNonNullElse(System.getenv("GLOMERS_COMMIT"), "");
        return commit.isEmpty() ? number() : number() + " (" + commit + ")";
    }
}
