package dev.glomers.bench.process.nodelog;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The report of a data race by ThreadSanitizer, or by Go's race detector, which is built on it.
 *
 * @param accesses the later access, and then the earlier one
 */
public record RaceReport(List<Access> accesses) {
    private static final Pattern HEAD = Pattern.compile("WARNING: (?:DATA RACE|ThreadSanitizer: data race .*)");
    private static final Pattern END = Pattern.compile("={10,}");
    private static final Pattern ACCESS =
            Pattern.compile("(?:Previous )?(?i)(?<kind>(?:atomic )?(?:read|write)) (?:of size \\d+ )?at .*");

    /** ThreadSanitizer has the function and its place on one line. Go has the place on the next line. */
    private static final Pattern FUNCTION =
            Pattern.compile("#\\d+ (?<name>.+?) (?:\\S+:\\d+\\S*|<null>) .*|(?<go>\\S+)\\(\\)");

    private static final int MAX_LINES = 400;
    private static final int MAX_FRAMES = 6;

    /**
     * @param kind such as {@code read} or {@code write}
     * @param frames the innermost first
     */
    public record Access(String kind, List<Frame> frames) {
        /** The innermost frame in the program's own code, or else in a library. */
        public String where() {
            return frames.stream()
                    .filter(Frame::isOwn)
                    .findFirst()
                    .or(() -> frames.stream().findFirst())
                    .map(Frame::toString)
                    .orElse("an unknown function");
        }

        public String stack() {
            return String.join(
                    " < ",
                    frames.stream().limit(MAX_FRAMES).map(Frame::toString).toList());
        }
    }

    /** @param place such as {@code main.go:12}; empty without debug information */
    public record Frame(String function, String place, boolean isOwn) {
        @Override
        public String toString() {
            return place.isEmpty() ? function : function + " (" + place + ")";
        }
    }

    /** Finds the reports in a log, which it reads line by line. Not thread-safe. */
    public static final class Reader {
        private final List<String> lines = new ArrayList<>();
        private boolean isInReport;

        /** Returns the report that this line completes. */
        public Optional<RaceReport> line(String line) {
            if (!isInReport) {
                isInReport = line.startsWith("WARNING: ") && HEAD.matcher(line).matches();
                lines.clear();
                return Optional.empty();
            }
            lines.add(line.strip());
            isInReport = lines.size() < MAX_LINES && !END.matcher(line).matches();
            // A log line that only begins like a report has no accesses.
            return isInReport
                    ? Optional.empty()
                    : Optional.of(parse(lines)).filter(report -> report.accesses.size() == 2);
        }
    }

    private static RaceReport parse(List<String> lines) {
        List<Access> accesses = new ArrayList<>();
        for (int i = 0; i < lines.size() && accesses.size() < 2; i++) {
            Matcher access = ACCESS.matcher(lines.get(i));
            if (access.matches()) {
                accesses.add(new Access(access.group("kind").toLowerCase(Locale.ROOT), framesAfter(lines, i)));
            }
        }
        return new RaceReport(accesses);
    }

    private static List<Frame> framesAfter(List<String> lines, int head) {
        List<Frame> frames = new ArrayList<>();
        for (int i = head + 1; i + 1 < lines.size() && !lines.get(i).isEmpty(); i++) {
            Matcher function = FUNCTION.matcher(lines.get(i));
            if (function.matches()) {
                boolean isGo = function.group("go") != null;
                String source = lines.get(isGo ? i + 1 : i);
                String place = StackFrame.in(source).map(StackFrame::place).orElse("");
                boolean isOwn = !place.isEmpty() && !Panic.isOfLibrary(source) && !source.contains("libtsan");
                frames.add(new Frame(function.group(isGo ? "go" : "name"), place, isOwn));
            }
        }
        return frames;
    }
}
