package dev.glomers.runner.report.hunt;

import dev.glomers.runner.archive.HuntManifest.KnownFailure;
import dev.glomers.runner.archive.HuntRecord;
import java.util.ArrayList;
import java.util.List;

/**
 * Something that limits what a hunt has shown. The terminal and all reports have the same list.
 *
 * @param yaml a line to add to the experiment, or empty
 */
public record HuntCaveat(String text, boolean isGap, String yaml) {
    private HuntCaveat(String text) {
        this(text, false, "");
    }

    public static List<HuntCaveat> of(HuntRecord hunt, int maxNamed) {
        ChecklistText checklist = new ChecklistText(hunt);
        List<HuntCaveat> caveats = new ArrayList<>();
        checklist.writes(maxNamed).forEach(line -> caveats.add(new HuntCaveat(line)));
        checklist.edit().ifPresent(edit -> caveats.add(new HuntCaveat(edit.why(), true, edit.line())));
        checklist.gaps().forEach(gap -> caveats.add(new HuntCaveat(gap, true, "")));
        hunt.manifest().known().forEach(known -> caveats.add(new HuntCaveat(standing(known))));
        AvoidanceText.lines(hunt).forEach(line -> caveats.add(new HuntCaveat(line)));
        checklist.withoutEvidence().forEach(line -> caveats.add(new HuntCaveat(line)));
        return caveats;
    }

    private static String standing(KnownFailure known) {
        return switch (known.standing()) {
            case FAILS -> "Known: " + known.failure() + ", since " + known.since() + ".";
            case NOT_MET -> "Known, but not seen this time: " + known.failure() + ".";
            case PASSES -> "Passes now: " + known.failure() + ". Remove it from known-failures.yaml.";
        };
    }
}
