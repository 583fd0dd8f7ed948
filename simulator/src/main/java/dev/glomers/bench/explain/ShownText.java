package dev.glomers.bench.explain;

import dev.glomers.checkers.text.Listing;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * What a reader has been shown about one failure. Explanations, anomalies and warnings come from different sources, and
 * often share a sentence or a fix.
 */
public final class ShownText {
    private final StringBuilder shown = new StringBuilder();

    /** Whether a sentence was shown, perhaps with another first letter or without its final period. */
    public boolean has(String sentence) {
        return shown.indexOf(sentence.strip().toLowerCase(Locale.ROOT).replaceFirst("\\.$", "")) >= 0;
    }

    /** Returns the lines of the text that are new, which then count as shown. Empty if there are none. */
    public String add(String text) {
        // A listing with gaps would tell another story.
        boolean isListingNew = !Listing.in(text).stream().allMatch(this::has);
        String news = text.lines()
                .filter(line -> Listing.isLine(line) ? isListingNew : !has(line))
                .collect(Collectors.joining("\n"));
        shown.append(text.toLowerCase(Locale.ROOT)).append('\n');
        return news;
    }
}
