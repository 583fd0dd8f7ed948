package dev.glomers.bench.plan;

import dev.glomers.bench.nemesis.FaultScopes;
import dev.glomers.bench.nemesis.avoid.FaultPattern;
import dev.glomers.bench.nemesis.coverage.InjectionCounts;
import dev.glomers.bench.process.os.UserAccount;
import dev.glomers.bench.sim.FaultModel;
import dev.glomers.bench.support.Nearest;
import dev.glomers.checkers.Availability;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The values that an option takes.
 *
 * @param expected describes them for messages: {@code a whole number of seconds above 0}
 * @param placeholder stands for a value in the help: {@code SECONDS}
 * @param domain the same values as data, for the JSON Schema of experiments
 * @param fix explains how to correct a wrong value; empty if there is no obvious correction
 * @param normal the value in its shortest form, so that equal values have equal texts
 */
record OptionType(
        String expected,
        String placeholder,
        OptionDomain domain,
        Predicate<String> takes,
        UnaryOperator<String> fix,
        UnaryOperator<String> normal) {
    /** On or off: a flag without a value on the command line. */
    static final OptionType SWITCH = new OptionType(
            "true or false",
            "NAME",
            new OptionDomain.Switch(),
            value -> value.equals("true") || value.equals("false"),
            value -> switch (value.toLowerCase(Locale.ROOT)) {
                case "yes", "on", "1", "true" -> "write true";
                case "no", "off", "0", "false" -> "write false";
                default -> "";
            },
            String::strip);

    private static final Predicate<String> IS_CLIENTS =
            Pattern.compile("0*[1-9][0-9]{0,5}n?").asMatchPredicate();
    static final OptionType CLIENTS = new OptionType(
            "a number of clients, or a number per node such as 4n",
            "NUM",
            new OptionDomain.Clients(),
            IS_CLIENTS,
            value -> {
                String joined = value.replace(" ", "");
                return IS_CLIENTS.test(joined) ? "write it without a space: " + joined : "";
            },
            String::strip);

    private static final Pattern PERCENT = Pattern.compile("([0-9]{1,2}) *%");
    static final OptionType FRACTION = new OptionType(
            "total, or a fraction from 0 to 1",
            "FRACTION",
            new OptionDomain.Fraction(),
            value -> Availability.parse(value).isPresent(),
            value -> {
                Matcher form = PERCENT.matcher(value);
                return form.matches()
                        ? "write it as a fraction: " + BigDecimal.valueOf(Long.parseLong(form.group(1)), 2)
                        : "";
            },
            String::strip);

    static final OptionType ACCOUNT = new OptionType(
            "a user's name or number, optionally followed by a colon and a group",
            "USER",
            new OptionDomain.Text(UserAccount.SYNTAX),
            Pattern.compile(UserAccount.SYNTAX).asMatchPredicate(),
            value -> "",
            String::strip);

    static final OptionType DATE = new OptionType(
            StartDate.EXPECTED,
            "DATE",
            new OptionDomain.Text(StartDate.SYNTAX),
            value -> StartDate.parse(value).isPresent(),
            value -> "",
            String::strip);

    static final OptionType FAULT_MODEL = new OptionType(
            "a version from 1 to " + FaultModel.LATEST.label(),
            "VERSION",
            new OptionDomain.Numbers(true, BigDecimal.ONE, FaultModel.LATEST.version()),
            value -> FaultModel.of(value).isPresent(),
            value -> value.matches("[1-9][0-9]*")
                    ? "upgrade Glomers, since only a newer release has this fault model"
                    : "",
            String::strip);

    private static final String ONE_LINE = "[^\\r\\n]*[^\\s][^\\r\\n]*";
    static final OptionType LINE = new OptionType(
            "a text on one line",
            "TEXT",
            new OptionDomain.Text(ONE_LINE),
            value -> !value.isBlank() && value.indexOf('\n') < 0 && value.indexOf('\r') < 0,
            value -> "",
            String::strip);

    static final OptionType SCOPES = new OptionType(
            "faults with their services or links, such as \"kill: app, worker; reset: app -> db\"",
            "TARGETS",
            new OptionDomain.Text(FaultScopes.SYNTAX),
            value -> !value.isEmpty() && FaultScopes.parse(value).isPresent(),
            value -> value.matches(FaultScopes.SYNTAX)
                    ? "name only faults of nodes, partitions and reset, and give links only to the last two"
                    : "",
            value -> FaultScopes.parse(value).orElseThrow().toString());

    /** {@link OptionRules} also parses the line. */
    static final OptionType SCRIPT = new OptionType(
            "faults with their times in ms, such as \"2500 kill n0; 4000 start n0\"",
            "FAULTS",
            new OptionDomain.Text(ONE_LINE),
            LINE.takes(),
            LINE.fix(),
            LINE.normal());

    static final OptionType PATTERNS = new OptionType(
            "what a hunt has avoided, such as crash:db:right-after:truncates FORMAT",
            "CAUSES",
            new OptionDomain.Text(".+(:| of ).+"),
            value -> !value.isEmpty() && FaultPattern.parseAll(value).isPresent(),
            value -> "",
            value -> FaultPattern.textOf(FaultPattern.parseAll(value).orElseThrow()));

    static final OptionType LEDGER = new OptionType(
            "the word that a hunt has written, such as bxkq2mmza1",
            "COUNTS",
            new OptionDomain.Text("([a-z]+[0-9]+)+"),
            value -> !value.isEmpty() && InjectionCounts.parse(value).isPresent(),
            value -> "",
            value -> InjectionCounts.parse(value).orElseThrow().text());

    private static final String NAMES = "NAMES";
    /** The least decimal above 0. With much less, a test would make endless events at the same time. */
    private static final BigDecimal LEAST = new BigDecimal("0.001");

    /** No upper limit of a number. */
    static final int ANY = Integer.MAX_VALUE;

    private static final Pattern WHOLE = Pattern.compile("\\+?[0-9]{1,18}");
    private static final Pattern DECIMAL =
            Pattern.compile("\\+?([0-9]{1,18}(\\.[0-9]*)?|\\.[0-9]+)([eE][+-]?[0-9]{1,2})?");
    private static final Pattern WITH_UNIT = Pattern.compile("([0-9]{1,9}(?:\\.[0-9]{1,9})?) *([A-Za-z/]+)");

    /** The unit of a number, and other units that people may write, with their factors. */
    enum Unit {
        NONE("", Map.of()),
        SECONDS(
                "seconds",
                Map.of("s", 1, "sec", 1, "secs", 1, "second", 1, "seconds", 1, "m", 60, "min", 60, "minutes", 60)),
        MS("milliseconds", Map.of("ms", 1, "msec", 1, "milliseconds", 1, "s", 1000, "sec", 1000)),
        HZ("ops per second", Map.of("hz", 1, "/s", 1, "ops/s", 1, "rps", 1, "qps", 1)),
        PPM("millionths (ppm)", Map.of("ppm", 1));

        private final String words;
        private final Map<String, Integer> factors;

        Unit(String words, Map<String, Integer> factors) {
            this.words = words;
            this.factors = factors;
        }
    }

    static OptionType whole(Unit unit, boolean takesZero, int max) {
        String above = takesZero ? (max == ANY ? ", 0 or more" : " from 0") : " above 0";
        String to = max == ANY ? "" : (takesZero ? " to " : ", up to ") + max;
        return number(WHOLE, unit, "a whole number", above + to, takesZero ? BigDecimal.ZERO : BigDecimal.ONE, max);
    }

    static OptionType decimal(Unit unit, boolean takesZero, int max) {
        BigDecimal min = takesZero ? BigDecimal.ZERO : LEAST;
        String range = max == ANY ? ", " + min + " or more" : " from " + min + " to " + max;
        return number(DECIMAL, unit, "a number", range, min, max);
    }

    private static OptionType number(Pattern form, Unit unit, String number, String range, BigDecimal min, int max) {
        Predicate<String> takes = value -> form.matcher(value).matches()
                && new BigDecimal(value).compareTo(min) >= 0
                && new BigDecimal(value).compareTo(BigDecimal.valueOf(max)) <= 0;
        return new OptionType(
                number + (unit == Unit.NONE ? "" : " of " + unit.words) + range,
                unit == Unit.NONE ? "NUM" : unit.name(),
                new OptionDomain.Numbers(form.equals(WHOLE), min, max),
                takes,
                value -> {
                    Matcher written = WITH_UNIT.matcher(value.strip());
                    int factor = written.matches()
                            ? unit.factors.getOrDefault(written.group(2).toLowerCase(Locale.ROOT), 0)
                            : 0;
                    String amount = factor == 0
                            ? ""
                            : shortest(new BigDecimal(written.group(1)).multiply(BigDecimal.valueOf(factor)));
                    return takes.test(amount) ? "write it without a unit: " + amount : "";
                },
                value -> shortest(new BigDecimal(value)));
    }

    private static String shortest(BigDecimal number) {
        return number.stripTrailingZeros().toPlainString();
    }

    static OptionType choice(Enum<?>... constants) {
        List<String> names = Arrays.stream(constants)
                .map(each -> each.name().toLowerCase(Locale.ROOT))
                .toList();
        return new OptionType(
                "one of " + String.join(", ", names),
                "NAME",
                new OptionDomain.OneOf(names),
                names::contains,
                value -> Nearest.hint(value, names),
                String::strip);
    }

    /**
     * Several names, separated by commas, or this word for none. If the word is empty, the option needs at least one
     * name.
     */
    static OptionType someOf(Collection<String> names, String none, UnaryOperator<String> fix) {
        return new OptionType(
                (none.isEmpty() ? "" : none + ", or ") + "one of " + String.join(", ", names)
                        + ", or some of them, separated by commas",
                NAMES,
                new OptionDomain.SomeOf(List.copyOf(names), none),
                value -> value.equals(none) || names.containsAll(split(value)),
                value -> fix.apply(value).isEmpty() ? Nearest.hint(value, names) : fix.apply(value),
                value -> value.equals(none) ? "" : String.join(",", split(value)));
    }

    boolean isList() {
        return domain instanceof OptionDomain.SomeOf;
    }

    /** The wrong one of several names, or the whole value. */
    String wrongPart(String value) {
        return isList()
                ? split(value).stream().filter(takes.negate()).findFirst().orElse(value)
                : value;
    }

    static List<String> split(String value) {
        return List.of(value.strip().split("\\s*,\\s*", -1));
    }
}
