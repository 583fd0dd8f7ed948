package dev.glomers.bench.explain;

import dev.glomers.bench.explain.compat.FormerSignatures;
import dev.glomers.bench.process.nodelog.ConstantText;
import dev.glomers.bench.process.nodelog.CrashOrigin;
import dev.glomers.bench.sim.NodeNames;
import dev.glomers.checkers.AnomalyKind;
import dev.glomers.checkers.elle.ElleKinds;
import dev.glomers.checkers.serial.SerialChecker;
import dev.glomers.checkers.text.Cut;
import dev.glomers.checkers.text.Secrets;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What tells one failure from another. A bug has the same signature in every test that shows it. Files and the command
 * line name a signature by its {@linkplain #toString text}.
 *
 * @param kind the name of an anomaly, {@code crashed}, {@code hung}, a gap in the evidence or a missed limit
 * @param subject the role, the request, or the check of a workload that has several; empty if there is no choice
 * @param place where and how it failed, such as {@code OSError at node.py:12, saying: disk full}; may be empty
 */
public record Signature(String kind, String subject, String place) {
    private static final int MAX_PLACE_LENGTH = 160;
    private static final Pattern TEXT = Pattern.compile("(?s)(.*?)(?: in (.*?))?(?:: (.*))?$");
    private static final Pattern LINE_NUMBER = Pattern.compile("(?<=\\w):\\d+|\\+0x\\p{XDigit}+");

    private static final List<String> OF_PAIRS = AnomalyKind.declaredBy(SerialChecker.class).stream()
            .map(AnomalyKind::name)
            .toList();

    /** The place comes from a node's output, and must fit on one line of a file or a terminal. */
    public Signature {
        kind = oneLine(kind);
        subject = oneLine(subject);
        place = onBothSides(
                place, CrashOrigin.FOLLOWING, error -> onBothSides(error, ConstantText.SAYING, Signature::shortened));
    }

    /** Changes the text before the separator and the text after it, or the whole text if it has none. */
    private static String onBothSides(String text, String separator, UnaryOperator<String> change) {
        return Stream.of(text.split(separator, 2)).map(change).collect(Collectors.joining(separator));
    }

    private static String shortened(String text) {
        return oneLine(Cut.at(withoutSecrets(text), MAX_PLACE_LENGTH));
    }

    private static String withoutSecrets(String text) {
        return Secrets.maskWith("#", text);
    }

    private static String oneLine(String text) {
        return text.replaceAll("[\\p{Cc}\\p{Cf}\\p{Z}]+", " ").strip();
    }

    public static Signature of(String kind) {
        return new Signature(kind, "", "");
    }

    public static Signature ofCrash(String role, String place) {
        return new Signature("crashed", role.equals(NodeNames.DEFAULT_ROLE) ? "" : role, place);
    }

    public static Signature ofHang(String role, String place) {
        return new Signature("hung", role.equals(NodeNames.DEFAULT_ROLE) ? "" : role, place);
    }

    /** The signature that has this {@linkplain #toString text}. */
    public static Signature parse(String text) {
        MatchResult parts = TEXT.matcher(text).results().findFirst().orElseThrow();
        return new Signature(
                parts.group(1), Objects.toString(parts.group(2), ""), Objects.toString(parts.group(3), ""));
    }

    /**
     * The signature of all errors in this place, whatever their messages say, or of all races of this pair, whatever differs.
     */
    public Signature withoutMessage() {
        if (OF_PAIRS.contains(kind)) {
            return new Signature(kind, subject, "");
        }
        return new Signature(
                kind,
                subject,
                onBothSides(place, CrashOrigin.FOLLOWING, error -> error.split(ConstantText.SAYING, 2)[0]));
    }

    /** The texts that name this signature: its own, and the less exact ones. */
    private Stream<String> names() {
        return Stream.of(toString(), withoutMessage().toString())
                .flatMap(name -> Stream.of(name, FormerSignatures.withoutOrigin(name)));
    }

    /** Whether a user's pattern matches one of the {@link #names}. In a pattern, * stands for anything. */
    public boolean matches(String pattern) {
        String regex = Stream.of(withoutSecrets(pattern).strip().split("\\*", -1))
                .map(Pattern::quote)
                .collect(Collectors.joining(".*"));
        return names().anyMatch(name -> name.matches(regex));
    }

    /** Whether this is the signature with that text, apart from line numbers, which change when a program is edited. */
    public boolean isSameAfterEdits(String text) {
        String wanted = LINE_NUMBER.matcher(withoutSecrets(text)).replaceAll("");
        return names().anyMatch(name -> LINE_NUMBER.matcher(name).replaceAll("").equals(wanted));
    }

    /** Whether both are anomalies of transactions in one check. A single bug of isolation causes many kinds of them. */
    public boolean isIsolationAnomalyLike(Signature other) {
        List<String> kinds = ElleKinds.all().stream().map(AnomalyKind::name).toList();
        return subject.equals(other.subject) && kinds.contains(kind) && kinds.contains(other.kind);
    }

    /** Such as {@code lost-element} or {@code crashed in db: KeyError at node.py:12}. */
    @Override
    public String toString() {
        return kind + (subject.isEmpty() ? "" : " in " + subject) + (place.isEmpty() ? "" : ": " + place);
    }
}
