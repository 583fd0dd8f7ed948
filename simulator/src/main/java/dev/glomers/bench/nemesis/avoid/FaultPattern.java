package dev.glomers.bench.nemesis.avoid;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultTrait;
import dev.glomers.bench.nemesis.compat.FormerPatterns;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A fault in some circumstance, which files and options write as {@code crash:db:right-after:truncates FORMAT}. People read
 * its {@link #describe description}, on which nothing depends.
 *
 * @param fault the name of a fault, or {@link #CRASH}
 * @param role empty only for {@link Circumstance#ANYWHERE}
 * @param detail the file, change or fault that the circumstance names; empty if it needs none
 */
public record FaultPattern(String fault, String role, Circumstance circumstance, String detail) {
    /** A kill or a power failure. Both interrupt a node's work in the same way. */
    static final String CRASH = "crash";

    private static final String SEPARATOR = "; ";
    private static final Pattern KEY = Pattern.compile("([^\\s:]+):([^\\s:]+):([a-z-]+)(?::([\\w ./*:-]{1,100}))?");

    /** The narrowest comes first. Files have their labels. */
    public enum Circumstance {
        /** A file may keep a part of a write. */
        TEARING,
        /** A file loses any unsynced change. */
        UNDOING,
        /** The direction of a clock jump, or the calls that get I/O errors. */
        VARIANT,
        /** This is the node's last change of any file. */
        RIGHT_AFTER,
        /** This is the last change of its file, and the node has served no request since. */
        WINDOW,
        /** Another fault affects the node. */
        DURING,
        FIRST_START,
        START,
        ANY_TIME,
        /** The whole kind of fault. */
        ANYWHERE;

        String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        private boolean hasDetail() {
            return compareTo(DURING) <= 0;
        }
    }

    public static FaultPattern anywhere(Fault fault) {
        return new FaultPattern(fault.label(), "", Circumstance.ANYWHERE, "");
    }

    /** Empty if the text is malformed. */
    public static Optional<FaultPattern> parse(String text) {
        Matcher parts = KEY.matcher(FormerPatterns.toKey(text));
        if (!parts.matches()) {
            return Fault.of(text).map(FaultPattern::anywhere);
        }
        String detail = Objects.requireNonNullElse(parts.group(4), "");
        return Stream.of(Circumstance.values())
                .filter(each -> each != Circumstance.ANYWHERE && each.label().equals(parts.group(3)))
                .filter(each -> each.hasDetail() == !detail.isEmpty())
                .map(each -> new FaultPattern(parts.group(1), parts.group(2), each, detail))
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

    /** Such as {@code crash of db right after it truncates FORMAT}. */
    public String describe() {
        String subject = fault + " of " + role;
        return switch (circumstance) {
            case TEARING -> subject + " that may tear " + detail;
            case UNDOING -> subject + " that undoes changes of " + detail;
            case VARIANT -> subject + (isOf(Fault.CLOCK_JUMP) ? " with a " : " with ") + detail.replace('-', ' ');
            case RIGHT_AFTER -> subject + " right after it " + detail;
            case WINDOW -> subject + " in the work after it " + detail;
            case DURING -> subject + " during " + detail;
            case FIRST_START -> subject + " before it has ever served a request";
            case START -> subject + " before it serves requests after a start";
            case ANY_TIME -> subject + " at any time";
            case ANYWHERE -> fault;
        };
    }

    /** The key that {@link #parse} reads. */
    @Override
    public String toString() {
        String ending = detail.isEmpty() ? "" : ":" + detail;
        return isWholeKind() ? fault : fault + ":" + role + ":" + circumstance.label() + ending;
    }
}
