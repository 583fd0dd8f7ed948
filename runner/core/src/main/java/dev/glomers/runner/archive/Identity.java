package dev.glomers.runner.archive;

import dev.glomers.bench.support.Digest;
import dev.glomers.bench.support.PrivateChecksums;
import dev.glomers.checkers.text.Cut;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Everything that a result depends on: {@code identity.json}. Tests share a run only if their identities fit each other,
 * and fit what would run now. The directory of a run or a hunt has one too, with what is known before any build.
 *
 * @param settings Glomers' build, the engine and the plan, under the names by which messages call them
 * @param inherited the checksums of the variables that the nodes got from the user's shell. Those of the session, such as
 *     PATH, are among the settings
 * @param files the state of each path that the nodes have used. A path in the project is relative
 * @param unseen a sentence for each kind of input that the record may lack
 */
public record Identity(
        SortedMap<String, String> settings,
        SortedMap<String, String> inherited,
        SortedMap<String, String> files,
        List<String> unseen) {
    /** The state of a path that does not exist. */
    public static final String MISSING = "missing";

    /** The state of a listed directory with few entries begins with this text. A slash follows each name. */
    public static final String ENTRIES = "entries: ";

    /** The setting that tells the builds of a run apart. Each may leave other files at the same path. */
    public static final String BUILD = "the build of the node";

    /** Stands before the name of an inherited variable. */
    public static final String INHERITED = "the inherited variable ";

    static final String FILE = "identity.json";

    private static final String NOT_SET = "not set";
    private static final int MAX_SHOWN = 6;
    private static final int MAX_SHOWN_LENGTH = 40;

    public Identity {
        settings = Collections.unmodifiableSortedMap(new TreeMap<>(settings));
        inherited = Collections.unmodifiableSortedMap(new TreeMap<>(inherited));
        files = Collections.unmodifiableSortedMap(new TreeMap<>(files));
        unseen = List.copyOf(unseen);
    }

    public static Identity ofSettings(SortedMap<String, String> settings) {
        return new Identity(settings, new TreeMap<>(), new TreeMap<>(), List.of());
    }

    /** The record in the directory of a test, a run or a hunt. Empty if it is damaged, or from a version up to 1.7. */
    public static Optional<Identity> in(Path directory) {
        return IfReadable.get(() -> ArchiveJson.read(directory.resolve(FILE), Identity.class, ""));
    }

    /** @param run the manifest of the run or hunt to which the directory belongs */
    public void writeIn(Path directory, RunManifest run) {
        ArchiveJson.writeUnmasked(CellDirectory.create(directory).resolve(FILE), this, run.privatePaths());
    }

    /** Names each option, variable and file that differs. Only the files that both records have can be compared. */
    public List<String> differences(Identity here) {
        List<String> differences = new ArrayList<>();
        compare("", settings, here.settings, differences);
        compare(INHERITED, inherited, here.inherited, differences);
        files.forEach((name, state) -> {
            String other = here.files.getOrDefault(name, state);
            if (!PrivateChecksums.mayBeEqual(state, other)) {
                differences.add(describeChange(name, state, other));
            }
        });
        return differences;
    }

    /** Differences as the indented lines of an error. A new interpreter has hundreds of files, so only some are shown. */
    public static String lines(List<String> differences) {
        String more = differences.size() > MAX_SHOWN ? "\n    and " + (differences.size() - MAX_SHOWN) + " more" : "";
        return String.join("\n    ", differences.stream().limit(MAX_SHOWN).toList()) + more;
    }

    private static void compare(
            String prefix, SortedMap<String, String> there, SortedMap<String, String> here, List<String> differences) {
        SortedSet<String> names = new TreeSet<>(there.keySet());
        names.addAll(here.keySet());
        for (String name : names) {
            String before = there.getOrDefault(name, NOT_SET);
            String now = here.getOrDefault(name, NOT_SET);
            if (PrivateChecksums.mayBeEqual(before, now)) {
                continue;
            }
            boolean areDigests = Digest.isOne(before) && Digest.isOne(now);
            differences.add(prefix
                    + name
                    + (areDigests ? " has changed" : ": there " + shown(before) + ", here " + shown(now)));
        }
    }

    private static String shown(String value) {
        return Digest.isOne(value) ? "set" : Cut.at(value, MAX_SHOWN_LENGTH);
    }

    private static String describeChange(String name, String before, String now) {
        if (before.startsWith(ENTRIES) && now.startsWith(ENTRIES)) {
            String directory = name.substring(0, name.lastIndexOf('/') + 1);
            return firstOnlyIn(now, before)
                            .map(entry -> directory + entry + " is new")
                            .or(() -> firstOnlyIn(before, now).map(entry -> directory + entry + " is gone"))
                            .orElse(name + " has changed")
                    + ", and the nodes list that directory";
        }
        return name + (before.equals(MISSING) ? " is new" : now.equals(MISSING) ? " is gone" : " has changed");
    }

    private static Optional<String> firstOnlyIn(String listing, String other) {
        return namesIn(listing).stream()
                .filter(name -> !namesIn(other).contains(name))
                .findFirst();
    }

    private static List<String> namesIn(String listing) {
        return List.of(listing.substring(ENTRIES.length()).split("/", -1));
    }
}
