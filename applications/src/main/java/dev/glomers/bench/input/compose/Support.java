package dev.glomers.bench.input.compose;

import dev.glomers.bench.support.Nearest;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.checkers.text.WordTable;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Names each key of a Compose file that a test does not follow. The table is in {@code support.txt}. */
final class Support {
    static final String SERVICE = "service";

    private static final String NOT_SUPPORTED = ", which is not supported";
    private static final Map<String, String> TABLE = WordTable.read(Support.class, "support.txt");

    private final Notices notices;
    private final List<Yaml.Scalar> ignored;
    private final Set<Unsupported> unsupported = new LinkedHashSet<>();
    private final Set<String> used = new TreeSet<>();

    /** @param ignored the keys that the experiment does without, each with or without a service before it */
    Support(Notices notices, List<Yaml.Scalar> ignored) {
        this.notices = notices;
        this.ignored = ignored;
    }

    static boolean isExtension(String key) {
        return key.startsWith("x-");
    }

    private static List<String> keys(String part, String treatment) {
        String line = TABLE.get(part + " " + treatment);
        return line == null ? List.of() : List.of(line.split(" ", -1));
    }

    /** Removes the keys that the experiment ignores from a service. */
    Yaml.Mapping withoutIgnored(String service, Yaml.Mapping keys) {
        return keys.only(key -> !isIgnored(service, key));
    }

    private boolean isIgnored(String service, String key) {
        List<String> entries = ignored.stream()
                .map(Yaml.Scalar::text)
                .filter(entry -> entry.equals(key) || entry.equals(service + "." + key))
                .toList();
        used.addAll(entries);
        return !entries.isEmpty();
    }

    /** Checks a map that belongs to no service. */
    void check(String part, Yaml.Mapping map) {
        check(part, map, "");
    }

    /**
     * Reports the keys of a map that are unknown or not supported, and notes those without an effect.
     *
     * @param part the name of the map in the table
     */
    void check(String part, Yaml.Mapping map, String service) {
        String prefix = part.equals(SERVICE) || part.equals("file") ? "" : part.replaceFirst("^file\\.", "") + ".";
        List<String> known = Stream.of("read", "no-effect", "refused", "essential")
                .flatMap(treatment -> keys(part, treatment).stream())
                .toList();
        map.entries().forEach((key, entry) -> {
            if (isExtension(key) || keys(part, "read").contains(key) || isIgnored(service, prefix + key)) {
                return;
            }
            if (!known.contains(key)) {
                entry.key()
                        .refuse(
                                "the unknown key " + key,
                                "a key of the Compose specification",
                                Nearest.hint(key, known));
            } else if (keys(part, "no-effect").contains(key)) {
                notices.add(Notices.Reason.NO_EFFECT, prefix + key);
            } else if (!isOff(entry.value())) {
                checkValue(service, prefix + key, entry, keys(part, "essential").contains(key));
            }
        });
    }

    private static boolean isOff(Yaml value) {
        return Trees.is(value, "false")
                || Trees.is(value, "")
                || Trees.items(value).isEmpty();
    }

    /** Reports a key that is not supported, with the entry of {@code ignore} that removes it, unless its value is harmless. */
    private void checkValue(String service, String key, Yaml.Entry entry, boolean isEssential) {
        List<String> harmless = keys(key, "harmless");
        Optional<Yaml> harmful = Trees.items(entry.value()).stream()
                .filter(item ->
                        !(item instanceof Yaml.Scalar value && harmless.stream().anyMatch(value.text()::matches)))
                .findFirst();
        if (harmful.isEmpty()) {
            notices.add(Notices.Reason.NO_EFFECT, key);
            return;
        }
        String found = "the key " + key
                + (harmless.isEmpty() ? "" : " with " + harmful.get().describe());
        if (service.isEmpty()) {
            entry.key()
                    .refuseWhole(
                            found + NOT_SUPPORTED,
                            "",
                            "to test without it, add " + key + " to compose.ignore in the experiment");
        } else {
            refuse(
                    entry.key(),
                    new Unsupported(service, found, isEssential ? Optional.empty() : Optional.of(key)),
                    "add " + service + "." + key + " to compose.ignore in the experiment");
        }
    }

    /** @param remedy how the service can stay in the test */
    void refuse(Yaml.Position position, Unsupported what, String remedy) {
        unsupported.add(what);
        position.refuseWhole(
                what.found() + NOT_SUPPORTED,
                "",
                remedy + ", or leave the service out with " + what.service() + ": none below services");
    }

    List<Unsupported> unsupported() {
        return List.copyOf(unsupported);
    }

    /** Warns of the entries of {@code ignore} that have matched nothing. */
    void warnOfUnused() {
        ignored.stream()
                .filter(entry -> !used.contains(entry.text()))
                .forEach(entry -> entry.position()
                        .warn(
                                entry.describe() + ", which matches no key that can be ignored",
                                "remove it, or correct it"));
    }
}
