package dev.glomers.bench.nemesis.avoid;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultTrait;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A fault in some circumstance, such as {@code crash of store right after it truncates FORMAT}. Plans, archives and screens
 * all have this text.
 *
 * @param fault the name of a fault, or {@link #CRASH}
 * @param role empty only for {@link Circumstance#ANYWHERE}
 * @param detail the file, change or fault that the circumstance names; empty if it needs none
 */
public record FaultPattern(String fault, String role, Circumstance circumstance, String detail) {
    /** A kill or a power failure. Both interrupt a node's work in the same way. */
    static final String CRASH = "crash";

    private static final String SEPARATOR = "; ";
    private static final Pattern TEXT = Pattern.compile("(\\S+) of (\\S+)(.*)");

    /** The narrowest comes first. */
    public enum Circumstance {
        /** A file may keep a part of a write. */
        TEARING(" that may tear "),
        /** A file loses any unsynced change. */
        UNDOING(" that undoes changes of "),
        /** The direction of a clock jump, or the calls that get I/O errors. */
        VARIANT(" with "),
        /** This is the node's last change of any file. */
        RIGHT_AFTER(" right after it "),
        /** This is the last change of its file, and the node has served no request since. */
        WINDOW(" in the work after it "),
        /** Another fault affects the node. */
        DURING(" during "),
        FIRST_START(" before it has ever served a request"),
        START(" before it serves requests after a start"),
        ANY_TIME(" at any time"),
        /** The whole kind of fault. */
        ANYWHERE("");

        private final String words;

        Circumstance(String words) {
            this.words = words;
        }

        private boolean fits(String text) {
            boolean hasDetail = words.endsWith(" ");
            return this != ANYWHERE && text.matches(words + (hasDetail ? "[\\w ./*:-]{1,100}" : ""));
        }
    }

    public static FaultPattern anywhere(Fault fault) {
        return new FaultPattern(fault.label(), "", Circumstance.ANYWHERE, "");
    }

    /** Empty if the text is malformed. */
    public static Optional<FaultPattern> parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            return Fault.of(text).map(FaultPattern::anywhere);
        }
        String rest = parts.group(3);
        return Stream.of(Circumstance.values())
                .filter(each -> each.fits(rest))
                .map(each ->
                        new FaultPattern(parts.group(1), parts.group(2), each, rest.substring(each.words.length())))
                .filter(pattern -> Stream.of(Fault.values())
                        .filter(kind -> kind.has(FaultTrait.CAN_SPARE_NODES))
                        .anyMatch(pattern::isOf))
                .findFirst();
    }

    /** Reads the value of {@code nemesis-avoid}. Empty if it is malformed, or has a whole kind, which {@code nemesis} can leave out. */
    public static Optional<List<FaultPattern>> parseAll(String text) {
        List<String> parts = text.isEmpty() ? List.of() : List.of(text.split(";", -1));
        List<FaultPattern> patterns = parts.stream()
                .flatMap(part -> parse(part.strip()).stream())
                .filter(pattern -> !pattern.isWholeKind())
                .toList();
        return patterns.size() == parts.size() ? Optional.of(patterns) : Optional.empty();
    }

    public static String textOf(List<FaultPattern> patterns) {
        return patterns.stream().map(FaultPattern::toString).collect(Collectors.joining(SEPARATOR));
    }

    public boolean isOf(Fault kind) {
        return fault.equals(kind.label()) || fault.equals(CRASH) && kind.has(FaultTrait.TAKES_NODES_DOWN);
    }

    public boolean isWholeKind() {
        return circumstance == Circumstance.ANYWHERE;
    }

    /** Whether this is any stop of a node or any fault of the network. Most bugs need one of those. */
    public boolean isEssential() {
        return (isWholeKind() || circumstance == Circumstance.ANY_TIME)
                && Stream.of(Fault.values())
                        .filter(this::isOf)
                        .anyMatch(kind -> kind.needsRestart() || !kind.has(FaultTrait.NEEDS_MACHINE));
    }

    @Override
    public String toString() {
        return isWholeKind() ? fault : fault + " of " + role + circumstance.words + detail;
    }
}
