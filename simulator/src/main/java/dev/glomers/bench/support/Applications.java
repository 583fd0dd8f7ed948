package dev.glomers.bench.support;

import java.util.ServiceLoader;

/** Finds what the module {@code applications} adds to the simulator, which is compiled without it. */
public final class Applications {
    private Applications() {}

    /** The implementation of an interface. Every command and the library have one, and only tests of the lower modules lack it. */
    public static <T> T implementationOf(Class<T> type) {
        return ServiceLoader.load(type, type.getClassLoader())
                .findFirst()
                .orElseThrow(
                        () -> new IllegalStateException(
                                "This needs dev.glomers:applications, which is not on the class path. Depend on dev.glomers:bench."));
    }
}
