package dev.glomers.bench.input;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.bench.input.secret.Checksum;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.image.Container;
import dev.glomers.bench.process.image.Image;
import dev.glomers.bench.process.program.InheritedVariables;
import dev.glomers.bench.support.PrivateChecksums;
import dev.glomers.bench.support.RunScope;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/**
 * What the nodes of a role got from the machine on which their test ran.
 *
 * @param inherited the inherited variables that are a locale, a switch or a small number; only a locale is published
 * @param variables the private checksums of the other inherited variables
 * @param files the checksums of the program, and of the code and the configuration near its scripts
 * @param build missing unless the experiment has built the image of the nodes
 */
record Fingerprint(
        SortedMap<String, String> inherited,
        SortedMap<String, String> variables,
        SortedMap<String, String> files,
        Optional<BuiltImage> build) {
    static final String KEY = "fingerprints";

    /** POSIX defines what these variables contain. */
    private static final Pattern OF_LOCALE =
            Pattern.compile("TZ|LANG|LANGUAGE|LC_(ALL|COLLATE|CTYPE|MESSAGES|MONETARY|NUMERIC|TIME)");

    private static final Pattern SWITCH = Pattern.compile("(?i)|true|false|yes|no|on|off|\\d{1,3}");
    private static final int MAX_NAMED = 8;

    /** The sources of each image when this run first used it. They may be edited while the image stays in use. */
    private static final RunScope.Key<Map<String, BuiltImage>> BY_DIGEST = RunScope.map();

    /**
     * An image and what it was built from.
     *
     * @param sources the checksums of the Dockerfile, and of the code and the configuration in its context
     */
    record BuiltImage(String digest, SortedMap<String, String> sources) {}

    static Map<String, Fingerprint> ofRoles(TestPlan plan) {
        Map<String, Fingerprint> byRole = new TreeMap<>();
        for (Role role : plan.nodeRoles()) {
            if (role.launch() instanceof Launch.AsProcess process) {
                ProgramFiles sources = ProgramFiles.builtInto(role.name(), process, plan);
                Optional<BuiltImage> build = builtDigestOf(process)
                        .map(digest -> BY_DIGEST
                                .current()
                                .computeIfAbsent(digest, first -> new BuiltImage(digest, sources.checksums())));
                Fingerprint print = new Fingerprint(
                        new TreeMap<>(),
                        new TreeMap<>(),
                        ProgramFiles.loadedBy(process, plan).checksums(),
                        build);
                inheritedBy(process).forEach(print::add);
                byRole.put(role.name(), print);
            }
        }
        return byRole;
    }

    private static Optional<String> builtDigestOf(Launch.AsProcess process) {
        return process.container().map(Container::image).filter(Image::isBuilt).map(Image::digest);
    }

    private void add(String name, String value) {
        if (OF_LOCALE.matcher(name).matches()) {
            inherited.put(name, value);
        } else if (SWITCH.matcher(value).matches()) {
            inherited.put(name, asPrivate(value));
        } else {
            variables.put(name, Checksum.ofSecret(value));
        }
    }

    /** Writes a value like a private checksum, so that only the raw file has it. The newline gives an empty value digits. */
    private static String asPrivate(String value) {
        return PrivateChecksums.mark(HexFormat.of().formatHex((value + "\n").getBytes(UTF_8)));
    }

    /** The value of one of the {@link #inherited} variables. Empty if its raw file is missing or damaged. */
    private static Optional<String> valueOf(String stored) {
        if (!PrivateChecksums.areLeftOutOf(PrivateChecksums.published(stored))) {
            return Optional.of(stored);
        }
        return PrivateChecksums.in(stored)
                .filter(digits -> digits.length() % 2 == 0)
                .map(digits -> new String(HexFormat.of().parseHex(digits), UTF_8).strip());
    }

    private static SortedMap<String, String> inheritedBy(Launch.AsProcess process) {
        SortedMap<String, String> all =
                process.container().isEmpty() ? process.command().inheritedVariables() : new TreeMap<>();
        all.keySet().removeAll(process.environment().keySet());
        return all;
    }

    /**
     * Gives the nodes the variables that they had, as far as these are known, and adds notes about what differs.
     *
     * @param shell the variables of this process
     */
    static PreparedTest apply(Map<String, Fingerprint> byRole, PreparedTest test, Map<String, String> shell) {
        TestPlan plan = test.plan();
        Map<Difference, SortedSet<String>> differences = new EnumMap<>(Difference.class);
        BiConsumer<Difference, String> report = (kind, name) ->
                differences.computeIfAbsent(kind, first -> new TreeSet<>()).add(name);
        List<Role> roles = new ArrayList<>();
        for (Role role : plan.roles()) {
            Fingerprint stored = byRole.get(role.name());
            if (stored != null && role.launch() instanceof Launch.AsProcess process) {
                stored.compareFiles(role.name(), process, plan, report);
                roles.add(role.withLaunch(stored.withVariables(process, shell, report)));
            } else {
                roles.add(role);
            }
        }
        List<String> notes = new ArrayList<>();
        differences.forEach((kind, names) -> notes.add(kind.describe(names)));
        return test.withPlan(plan.toBuilder().roles(roles).nodeIds(plan.nodes()).build())
                .withNotes(notes);
    }

    private void compareFiles(
            String role, Launch.AsProcess process, TestPlan plan, BiConsumer<Difference, String> report) {
        ProgramFiles.loadedBy(process, plan).changedSince(files).forEach(name -> report.accept(Difference.FILE, name));
        build.ifPresent(image -> {
            BY_DIGEST.current().putIfAbsent(image.digest(), image);
            boolean isKept = builtDigestOf(process).equals(Optional.of(image.digest()));
            ProgramFiles.builtInto(role, process, plan)
                    .changedSince(image.sources())
                    .forEach(name -> report.accept(isKept ? Difference.NOT_IN_IMAGE : Difference.FILE, name));
        });
    }

    private Launch withVariables(
            Launch.AsProcess process, Map<String, String> shell, BiConsumer<Difference, String> report) {
        // Earlier releases have recorded no variables on the real clock.
        if (process.container().isPresent() || (inherited.isEmpty() && variables.isEmpty())) {
            return process;
        }
        SortedMap<String, String> given = new TreeMap<>();
        SortedMap<String, String> checksums = new TreeMap<>(variables);
        inherited.forEach((name, stored) ->
                valueOf(stored).ifPresentOrElse(value -> given.put(name, value), () -> checksums.put(name, stored)));
        given.keySet().removeIf(name -> !name.matches("[^=\\x00]+"));
        SortedMap<String, String> usual = inheritedBy(process);
        checksums.forEach((name, checksum) -> {
            String value = usual.containsKey(name) ? usual.get(name) : shell.get(name);
            if (value == null) {
                report.accept(Difference.UNSET, name);
                return;
            }
            given.put(name, value);
            if (!Checksum.mayBeOf(checksum, value)) {
                report.accept(Difference.VALUE, name);
            }
        });
        usual.forEach((name, value) -> {
            if (!value.equals(given.get(name))) {
                boolean isWanted = InheritedVariables.isListed(name, shell);
                report.accept(isWanted ? Difference.VALUE : Difference.IGNORED, name);
                if (isWanted) {
                    given.put(name, value);
                }
            }
        });
        return given.equals(usual) ? process : process.inheriting(given);
    }

    private enum Difference {
        FILE("These programs and files differ from those of the stored test: ", ""),
        NOT_IN_IMAGE(
                "The test keeps its stored image, which was built before these files changed: ",
                " Run the experiment to try the change."),
        VALUE("These inherited variables have other values than in the stored test: ", ""),
        UNSET("The nodes of the stored test inherited variables that your shell does not have: ", ""),
        IGNORED(
                "To repeat the stored test, the nodes do not get your values of these variables: ",
                " To pass one on, list it in GLOMERS_INHERIT.");

        private final String before;
        private final String after;

        Difference(String before, String after) {
            this.before = before;
            this.after = after;
        }

        String describe(SortedSet<String> names) {
            String others = names.size() > MAX_NAMED ? " and " + (names.size() - MAX_NAMED) + " more" : "";
            return before + String.join(", ", names.stream().limit(MAX_NAMED).toList()) + others + "." + after;
        }
    }
}
