package dev.glomers.bench.scenario;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultDefinition;
import dev.glomers.bench.nemesis.FaultParameters;
import dev.glomers.bench.nemesis.FaultTrait;
import dev.glomers.bench.nemesis.point.AtPoint;
import dev.glomers.bench.nemesis.targeting.FaultTarget;
import dev.glomers.bench.nemesis.targeting.Grudge;
import dev.glomers.bench.process.races.Preemption;
import dev.glomers.bench.support.Nearest;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the text of a scenario, line by line. */
final class ScenarioReader {
    static final String ARROW = "->";
    static final String PLAN = "plan";
    static final String DELAYS = "delays";
    static final String SEQUENTIAL = "sequential";
    static final String LOST = "lost";
    /** The word for an empty list of ids. */
    static final String NOBODY = "nobody";

    private static final List<String> FAULTS = Arrays.stream(Fault.values())
            .flatMap(fault -> Stream.of(fault.begins(), fault.ends()))
            .toList();

    private final String name;
    private final List<Event> events = new ArrayList<>();
    private final List<MessageRule> messages = new ArrayList<>();
    private List<String> flags = List.of();
    private Optional<String> plan = Optional.empty();
    private OptionalLong seed = OptionalLong.empty();
    private List<String> members = List.of();
    private boolean hasSequentialDelays;
    private ScenarioLine line;

    ScenarioReader(String name) {
        this.name = name;
        this.line = new ScenarioLine(name, 0, "");
    }

    Scenario read(String text) {
        List<String> lines = text.lines().toList();
        int next = 0;
        while (next < lines.size()) {
            line = new ScenarioLine(name, next + 1, lines.get(next));
            if (line.peek(1).equals(ARROW)) {
                // This comes first, because a node can have the name of a keyword, such as test.
                messages.add(message());
                line.end();
            } else if (line.take(PLAN)) {
                next = readPlan(lines, next);
            } else if (!line.isAtEnd()) {
                readLine();
                line.end();
            }
            if (plan.isPresent() && !flags.isEmpty()) {
                throw line.error(
                        "found both a plan and a line \"test\", but only one can describe the test; remove the other");
            }
            next++;
        }
        // The file may have any order. Events with the same time stay in the order of the file.
        events.sort(Comparator.comparingLong(Event::timeNanos));
        return new Scenario(name, flags, plan, seed, members, events, messages, hasSequentialDelays);
    }

    /**
     * Takes the JSON of a plan, which ends with a closing brace at the beginning of a line. Returns that line's index.
     */
    private int readPlan(List<String> lines, int first) {
        if (!line.take("{")) {
            throw line.error(
                    "expected { after plan, and the plan's keys on the following lines, found " + line.shownNext());
        }
        line.end();
        for (int last = first + 1; last < lines.size(); last++) {
            if (lines.get(last).stripTrailing().equals("}")) {
                plan = Optional.of("{\n" + String.join("\n", lines.subList(first + 1, last + 1)));
                return last;
            }
        }
        throw line.error("the plan has no end; close it with a line that contains only }, without indentation");
    }

    private void readLine() {
        if (line.take("test")) {
            flags = new ArrayList<>();
            while (!line.isAtEnd()) {
                flags.add(line.word("a flag"));
            }
        } else if (line.take("seed")) {
            seed = OptionalLong.of(seed());
        } else if (line.take(DELAYS)) {
            if (!line.take(SEQUENTIAL)) {
                throw line.error("expected " + SEQUENTIAL + " after " + DELAYS + ", found " + line.shownNext());
            }
            hasSequentialDelays = true;
        } else if (line.take("members")) {
            members = ids("the nodes that are members at the beginning");
        } else if (Character.isDigit(line.peek().charAt(0))) {
            long time = line.time("a time");
            events.add(line.take("client") ? op(time) : fault(time));
        } else {
            throw line.error("found " + line.shownNext() + ", expected a line like one of these:\n"
                    + "  test -w lin-kv --program lin-kv --node-count 3 --concurrency 6\n"
                    + "  seed 7\n"
                    + "  1500 client 0 read [0 nil]\n"
                    + "  1500 kill n0\n"
                    + "  n0 -> n1 append 3 lost");
        }
    }

    private long seed() {
        String word = line.word("a seed");
        try {
            return Long.parseLong(word);
        } catch (NumberFormatException e) {
            throw line.errorBefore("expected a seed, which is an integer, found \"" + ScenarioLine.shown(word) + "\"");
        }
    }

    private Event op(long time) {
        int client = count("the number of a client, from 0", 0);
        String f = line.word("what the client does, such as read");
        List<@Nullable Object> values = line.values();
        Map<Keyword, @Nullable Object> extra = new LinkedHashMap<>();
        if (values.size() > 1 && values.get(1) instanceof Map<?, ?> entries) {
            entries.forEach((key, value) -> extra.put((Keyword) key, value));
        }
        if (values.size() > (extra.isEmpty() ? 1 : 2)) {
            throw line.errorBefore("expected one value, found " + values.size() + "; put several values in [ ]");
        }
        return new Event(line.number(), time, client, f, values.isEmpty() ? null : values.get(0), extra, null);
    }

    private int count(String expected, int min) {
        if (!line.peek().matches("\\d{1,6}") || Integer.parseInt(line.peek()) < min) {
            throw line.error("expected " + expected + ", found " + line.shownNext());
        }
        return Integer.parseInt(line.word(expected));
    }

    private Event fault(long time) {
        if (line.take(Preemption.F)) {
            return preemption(time);
        }
        String f = line.peek();
        if (!FAULTS.contains(f)) {
            String hint = Nearest.hint(f, FAULTS);
            throw line.error("expected \"client\" and an op, or a fault, found " + line.shownNext() + "; "
                    + (hint.isEmpty() ? "faults are " + String.join(", ", FAULTS) : hint));
        }
        line.word("a fault");
        Fault begun = Fault.begunBy(f).orElse(null);
        FaultTarget aim = null;
        if (!line.isAtEnd() && !isValue(line.peek())) {
            boolean cuts = begun != null && begun.has(FaultTrait.PARTITIONS);
            aim = cuts ? grudge() : new FaultTarget.Nodes(ids("nodes"));
        }
        List<@Nullable Object> values = new ArrayList<>(line.values());
        Map<Keyword, @Nullable Object> point = takePoint(f, values);
        if (values.size() > 1) {
            throw line.errorBefore("expected one value, found " + values.size());
        }
        Object value = values.isEmpty() ? null : values.get(0);
        if (value instanceof Map<?, ?> parameters
                && begun != null
                && !FaultDefinition.of(begun).parameters().isEmpty()) {
            // Parameters need no target before them.
            value = new FaultParameters(parameters).valueFor(null);
        }
        Optional<String> problem =
                begun == null ? Optional.empty() : FaultDefinition.of(begun).problem(begun, value, aim != null);
        if (problem.isPresent()) {
            throw line.error(problem.get());
        }
        return new Event(line.number(), time, Op.NEMESIS, f, value, point, aim);
    }

    /** Removes the entries of a point from the last value, which may also have the fault's own parameters. */
    private Map<Keyword, @Nullable Object> takePoint(String f, List<@Nullable Object> values) {
        if (values.isEmpty() || !(values.get(values.size() - 1) instanceof Map<?, ?> last) || last.isEmpty()) {
            return Map.of();
        }
        Map<Keyword, @Nullable Object> point = AtPoint.entriesIn(last);
        AtPoint.problem(f, point).ifPresent(problem -> {
            throw line.error(problem);
        });
        Map<?, ?> others = new LinkedHashMap<>(last);
        others.keySet().removeAll(point.keySet());
        values.remove(values.size() - 1);
        if (!others.isEmpty()) {
            values.add(others);
        }
        return point;
    }

    private Event preemption(long time) {
        List<String> nodes = line.isAtEnd() || isValue(line.peek()) ? List.of() : ids("a node");
        List<@Nullable Object> values = line.values();
        Object value = nodes.size() == 1 && values.size() == 1 ? values.get(0) : null;
        Preemption.problem(value).ifPresent(problem -> {
            throw line.error(problem);
        });
        return new Event(line.number(), time, Op.NEMESIS, Preemption.F, value, Map.of(), new FaultTarget.Nodes(nodes));
    }

    /** Whether the word is an EDN value, not a node id. Ids never begin with these characters. */
    private static boolean isValue(String word) {
        return word.startsWith(":") || word.startsWith("[") || word.startsWith("{") || word.equals("nil");
    }

    /**
     * {@code n0 | n1,n2} cuts both directions; {@code n0,n1 -> n2 and n2 -> n1} cuts only messages in these directions.
     */
    private Grudge grudge() {
        List<String> first = ids("nodes");
        if (line.peek().equals("|")) {
            List<List<String>> parts = new ArrayList<>(List.of(first));
            while (line.take("|")) {
                parts.add(ids("nodes"));
            }
            return Grudge.between(parts);
        }
        Map<String, Set<String>> drops = new LinkedHashMap<>();
        drop(first, drops);
        while (line.take("and")) {
            drop(ids("nodes"), drops);
        }
        return new Grudge(drops);
    }

    private void drop(List<String> senders, Map<String, Set<String>> drops) {
        if (!line.take(ARROW)) {
            throw line.error("expected | or ->, found " + line.shownNext()
                    + "; \"n0 | n1,n2\" cuts n0 off, \"n0 -> n1,n2\" drops messages from n0 to n1 and n2");
        }
        for (String receiver : ids("nodes")) {
            drops.computeIfAbsent(receiver, key -> new LinkedHashSet<>()).addAll(senders);
        }
    }

    private List<String> ids(String what) {
        String expected = what + ", separated by commas";
        String word = line.word(expected);
        if (word.equals(NOBODY)) {
            return List.of();
        }
        List<String> ids = List.of(word.split(",", -1));
        if (ids.contains("") || word.equals("|") || word.equals(ARROW)) {
            throw line.errorBefore(
                    "expected " + expected + " without spaces, found \"" + ScenarioLine.shown(word) + "\"");
        }
        return ids;
    }

    /** {@code n0 -> n1 append 3 0.5ms}, {@code n0 -> * lost from 100 until 200}, {@code n0 -> n1 10% lost}. */
    private MessageRule message() {
        List<String> src = ids("senders");
        line.take(ARROW);
        List<String> dest = ids("receivers");
        Optional<String> type =
                isFate() ? Optional.empty() : Optional.of(line.word("a type of message, lost, or a delay"));
        OptionalInt number = type.isEmpty() || isFate()
                ? OptionalInt.empty()
                : OptionalInt.of(count("the message's number, from 1, or lost, or a delay such as 0.5ms", 1));
        double share = ScenarioLine.isShare(line.peek()) ? line.share() : 1;
        List<Long> delays = new ArrayList<>();
        if (!line.take(LOST)) {
            do {
                if (!ScenarioLine.isDelay(line.peek())) {
                    throw line.error("expected lost, or a delay such as 0.5ms, found " + line.shownNext());
                }
                delays.add(line.delay());
            } while (ScenarioLine.isDelay(line.peek()));
        }
        long from = line.take("from") ? line.time("a time") : 0;
        long until = line.take("until") ? line.time("a time") : MessageRule.FOREVER;
        Optional<String> only = type.filter(any -> !any.equals("*"));
        return new MessageRule(line.number(), src, dest, only, number, delays, from, until, share);
    }

    /**
     * Whether the next word says what happens to the message. It can also be the type {@code lost}, which a number
     * follows.
     */
    private boolean isFate() {
        return ScenarioLine.isDelay(line.peek())
                || ScenarioLine.isShare(line.peek())
                || line.peek().equals(LOST) && !line.peek(1).matches("\\d+");
    }
}
