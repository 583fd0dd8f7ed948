package dev.glomers.checkers.serial;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the reads of a round showed at one time, in a form that depends neither on the round's ids nor on the order of lists. */
public final class Outcome {
    static final Outcome NONE = new Outcome();

    private static final Pattern WORD_WITH_DIGIT = Pattern.compile("(?<![\\w-])(?=[A-Za-z_-]*+\\d)[\\w-]++");

    /** The keys of a map from ids to items. */
    private static final Pattern ID = Pattern.compile("\\d+|(?=.*\\d)[\\w-]{20,}");

    private final Map<Field, List<String>> values = new LinkedHashMap<>();

    private Outcome() {}

    static Outcome of(List<Op> reads, Renaming renaming) {
        Outcome outcome = new Outcome();
        Map<String, Set<@Nullable Object>> created = new LinkedHashMap<>();
        // A read that found its session expired has been sent again.
        Map<List<String>, Op> latest = new LinkedHashMap<>();
        reads.forEach(read -> latest.put(List.of(read.f(), RoundOps.text(read, RoundOps.OF)), read));
        for (Op read : latest.values().stream().filter(RoundOps::isInformative).toList()) {
            Field whole = new Field(read.f(), RoundOps.text(read, RoundOps.OF), "", Field.Aspect.VALUES);
            outcome.put(whole.root(), RoundOps.status(read));
            if (read.type() == OpType.OK && read.value() != null) {
                outcome.add(whole, "", read.value(), renaming);
                if (Stream.of(Side.values()).anyMatch(side -> side.name().equals(whole.of()))) {
                    created.computeIfAbsent(read.f(), first -> new LinkedHashSet<>())
                            .add(read.value());
                }
            }
        }
        created.forEach((read, results) -> outcome.addCreated(read, results, renaming));
        outcome.values.values().forEach(Collections::sort);
        outcome.countDuplicates();
        return outcome;
    }

    /** Two creations that both succeed leave two resources, even if no list shows them. */
    private void addCreated(String read, Set<@Nullable Object> results, Renaming renaming) {
        // Two reads of one resource may differ in their times.
        Set<String> distinct = new TreeSet<>();
        List<?> resources = results.stream()
                .filter(result -> distinct.add(renaming.text(Edn.write(result))))
                .toList();
        add(new Field(read, Field.CREATED, "", Field.Aspect.VALUES), "", resources, renaming);
    }

    private void add(Field field, String name, @Nullable Object value, Renaming renaming) {
        if (value instanceof Map<?, ?> map) {
            map.forEach((key, entry) -> addEntry(field, key, entry, renaming));
        } else if (value instanceof Collection<?> items) {
            put(field.with(Field.Aspect.SIZE), items.size());
            items.forEach(item -> add(field.below("[]"), name, item, renaming));
        } else {
            put(field, renaming.value(name, value));
        }
    }

    private void addEntry(Field map, @Nullable Object key, @Nullable Object value, Renaming renaming) {
        if (RoundOps.LINES.equals(key)) {
            RoundOps.texts(value).forEach(line -> addLine(map, renaming.text(line)));
            return;
        }
        String name = renaming.text(key instanceof Keyword keyword ? keyword.name() : String.valueOf(key));
        add(map.below("." + (ID.matcher(name).matches() ? "*" : name)), name, value, renaming);
    }

    /** The words of a line name its field, so that a varying number in one line does not hide the whole page. */
    private void addLine(Field page, String line) {
        Field field = page.below(" \"" + WORD_WITH_DIGIT.matcher(line).replaceAll("#") + "\"");
        put(field.with(Field.Aspect.SIZE), 1);
        List<MatchResult> numbers = WORD_WITH_DIGIT.matcher(line).results().toList();
        for (int i = 0; i < numbers.size(); i++) {
            put(field.below(" #" + (i + 1)), numbers.get(i).group());
        }
    }

    private void put(Field field, Object value) {
        values.computeIfAbsent(field, first -> new ArrayList<>()).add(value.toString());
    }

    private void countDuplicates() {
        for (Field field : List.copyOf(values.keySet())) {
            List<String> all = get(field);
            if (field.aspect() == Field.Aspect.VALUES && all.size() > 1) {
                put(field.with(Field.Aspect.DUPLICATES), all.size() - new TreeSet<>(all).size());
            }
        }
    }

    /** The sorted values of a field. There are several if it lies in a list. */
    List<String> get(Field field) {
        return values.getOrDefault(field, List.of());
    }

    /** Whether the read of this field was answered. */
    boolean covers(Field field) {
        return values.containsKey(field.root());
    }

    boolean isEmpty() {
        return values.isEmpty();
    }

    /** The fields with other values there, of the reads that both outcomes have. */
    public List<Field> differences(Outcome other) {
        return Stream.concat(values.keySet().stream(), other.values.keySet().stream())
                .filter(field -> !get(field).equals(other.get(field)) && covers(field) && other.covers(field))
                .distinct()
                .toList();
    }

    /** The reads that have found something which the pair has created. */
    public List<String> readsOfCreated() {
        return values.keySet().stream()
                .filter(field -> field.of().equals(Field.CREATED) && isContent(field))
                .map(Field::read)
                .distinct()
                .toList();
    }

    private static boolean isContent(Field field) {
        return field.aspect() == Field.Aspect.VALUES;
    }
}
