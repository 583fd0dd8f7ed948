package dev.glomers.bench.session.output;

import dev.glomers.bench.explain.Explanation;
import dev.glomers.bench.support.store.Store;
import java.nio.file.Path;

/** The text about a test that ended early, in Jepsen's form, for jepsen.log and the console. */
public final class CrashReport {
    private CrashReport() {}

    /**
     * Also names the log of the failed node, unless that log is empty.
     *
     * @param shownStore the path by which the reader of the text finds the store
     */
    public static String of(Explanation cause, Store store, Path shownStore) {
        String text = "Test crashed! " + cause.fullText();
        Path log = store.nodeLog(cause.node());
        if (cause.node().isEmpty() || log.toFile().length() == 0) {
            return text;
        }
        return text + "\n\nFull STDERR logs are available in "
                + shownStore.resolve(store.directory().relativize(log));
    }
}
