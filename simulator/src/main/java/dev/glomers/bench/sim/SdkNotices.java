package dev.glomers.bench.sim;

import java.nio.charset.StandardCharsets;

/** Recognizes what Antithesis' SDKs print to the stdout of a node when they are loaded. The node cannot prevent it. */
final class SdkNotices {
    /** Python's SDK prints this because we name a file for assertions. A blank line follows. */
    private static final String OF_PYTHON = "Assertion output will be sent to: \"";

    /** JavaScript's SDK prints this wherever it runs outside of Antithesis. */
    private static final String OF_JAVASCRIPT = "Failed to load libvoidstar at ";

    /** Another process or thread of the node can print a message between a notice and its blank line. */
    private int expectedBlankLines;

    /** Returns whether this line, which is no message, is such a notice. */
    boolean accept(byte[] line) {
        String text = new String(line, StandardCharsets.UTF_8);
        if (text.isEmpty() && expectedBlankLines > 0) {
            expectedBlankLines--;
            return true;
        }
        if (text.startsWith(OF_PYTHON)) {
            expectedBlankLines++;
            return true;
        }
        return text.startsWith(OF_JAVASCRIPT);
    }
}
