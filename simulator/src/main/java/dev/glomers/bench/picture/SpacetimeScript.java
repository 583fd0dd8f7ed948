package dev.glomers.bench.picture;

import dev.glomers.checkers.text.WordTable;

/** The script of spacetime.html. A server of reports needs it for a content security policy that allows only this one. */
public final class SpacetimeScript {
    private SpacetimeScript() {}

    public static String text() {
        return "\n" + WordTable.text(SpacetimeScript.class, "spacetime.js");
    }
}
