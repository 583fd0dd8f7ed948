package dev.glomers.runner.archive;

import dev.glomers.bench.support.Digest;
import dev.glomers.bench.support.PrivateChecksums;
import dev.glomers.checkers.text.Cut;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/** Collects what keeps two records from being the same, as a line for each option, variable, file and gap. */
public final class RecordChanges {
    /** Stands before the name of a variable from the shell. */
    static final String VARIABLE = "the inherited variable ";

    private static final int MAX_SHOWN = 6;
    private static final int MAX_SHOWN_LENGTH = 40;

    private final Set<String> lines = new LinkedHashSet<>();
    private boolean hasGaps;
    private boolean lacksRawFiles;

    public boolean isEmpty() {
        return lines.isEmpty();
    }

    public List<String> lines() {
        return List.copyOf(lines);
    }

    /** Whether a record is incomplete, so that undoing a change does not help. */
    public boolean hasGaps() {
        return hasGaps;
    }

    /** Whether a value could not be compared, because only its published form is there. */
    public boolean lacksRawFiles() {
        return lacksRawFiles;
    }

    /** The indented lines of an error. A new interpreter has hundreds of files, so only some are shown. */
    public String text() {
        String more = lines.size() > MAX_SHOWN ? "\n    and " + (lines.size() - MAX_SHOWN) + " more" : "";
        return String.join("\n    ", lines.stream().limit(MAX_SHOWN).toList()) + more;
    }

    public void add(String line) {
        lines.add(line);
    }

    public void addAll(RecordChanges more) {
        lines.addAll(more.lines);
        hasGaps |= more.hasGaps;
        lacksRawFiles |= more.lacksRawFiles;
    }

    void addGaps(List<TestRecord.Gap> gaps) {
        gaps.forEach(gap -> lines.add("the record is incomplete, because " + gap.reason()));
        hasGaps |= !gaps.isEmpty();
    }

    void compare(String name, boolean there, boolean here) {
        compare(name, there ? "set" : "", here ? "set" : "");
    }

    /** An empty value is one that is not set. */
    void compare(String name, String there, String here) {
        if (differ(name, there, here)) {
            boolean areDigests = Digest.isOne(there) && Digest.isOne(here);
            lines.add(name + (areDigests ? " has changed" : ": there " + shown(there) + ", here " + shown(here)));
        }
    }

    /** @param prefix stands before each name */
    void compareAll(String prefix, SortedMap<String, String> there, SortedMap<String, String> here) {
        SortedSet<String> names = new TreeSet<>(there.keySet());
        names.addAll(here.keySet());
        names.forEach(name -> compare(prefix + name, there.getOrDefault(name, ""), here.getOrDefault(name, "")));
    }

    /** Skips the files that only one side has. */
    void compareFiles(SortedMap<String, String> there, SortedMap<String, String> here) {
        here.forEach((name, now) -> {
            String before = there.get(name);
            String file = name.replace(TestRecord.CHECKOUT, "the revision's ");
            if (before != null && differ(file, before, now)) {
                lines.add(describeChange(file, before, now));
            }
        });
    }

    /** Values whose private checksums are left out may differ or not, which is noted as such. */
    private boolean differ(String name, String there, String here) {
        if (!PrivateChecksums.mayBeEqual(there, here)) {
            return true;
        }
        if (PrivateChecksums.areLeftOutOf(there) || PrivateChecksums.areLeftOutOf(here)) {
            lines.add(name + " cannot be compared, because published files leave out its checksum");
            lacksRawFiles = true;
        }
        return false;
    }

    private static String shown(String value) {
        if (value.isEmpty()) {
            return "not set";
        }
        return Digest.isOne(value) ? "set" : Cut.at(value, MAX_SHOWN_LENGTH);
    }

    private static String describeChange(String name, String before, String now) {
        if (before.startsWith(TestRecord.ENTRIES) && now.startsWith(TestRecord.ENTRIES)) {
            String directory = name.substring(0, name.lastIndexOf('/') + 1);
            return firstOnlyIn(now, before)
                            .map(entry -> directory + entry + " is new")
                            .or(() -> firstOnlyIn(before, now).map(entry -> directory + entry + " is gone"))
                            .orElse(name + " has changed")
                    + ", and the nodes list that directory";
        }
        if (before.equals(TestRecord.MISSING)) {
            return name + " is new";
        }
        return name + (now.equals(TestRecord.MISSING) ? " is gone" : " has changed");
    }

    private static Optional<String> firstOnlyIn(String listing, String other) {
        Set<String> others = new HashSet<>(namesIn(other));
        return namesIn(listing).stream().filter(name -> !others.contains(name)).findFirst();
    }

    private static List<String> namesIn(String listing) {
        return List.of(listing.substring(TestRecord.ENTRIES.length()).split("/", -1));
    }
}
