package dev.glomers.bench.explain.stacks;

import java.util.List;

/** The runtime of a language in one stopped process. */
interface LanguageRuntime {
    /** Such as {@code Python 3.11}. */
    String name();

    /** @throws dev.glomers.bench.process.binary.UnreadableException if not even the threads can be found */
    List<ThreadStack> stacks();
}
