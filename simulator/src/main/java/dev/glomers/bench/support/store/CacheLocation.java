package dev.glomers.bench.support.store;

import java.nio.file.Path;

/** Where Glomers keeps the caches of this user, by the rule of the XDG Base Directory Specification. */
public final class CacheLocation {
    private CacheLocation() {}

    public static Path directory() {
        String chosen = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
        String home = System.getenv().getOrDefault("HOME", System.getProperty("user.home"));
        return (chosen.startsWith("/") ? Path.of(chosen) : Path.of(home, ".cache"))
                .toAbsolutePath()
                .resolve("glomers");
    }
}
