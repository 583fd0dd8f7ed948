package dev.glomers.bench.picture;

import dev.glomers.bench.picture.Spacetime.Arrow;
import dev.glomers.bench.sim.Packet;
import dev.glomers.wire.Message;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/** Finds rounds of messages that repeat, such as heartbeats of idle nodes. A picture only shows the first of them. */
final class RepeatedRounds {
    private static final int MIN_ROUNDS = 3;
    private static final int MAX_ROUND_LENGTH = 100;

    private final List<Repeat> repeats = new ArrayList<>();
    /** The position of each row in the picture, which skips repeated rows. */
    private final int[] shown;
    /** The last value of each number, by sender, receiver, type and field. */
    private final Map<List<String>, Long> numbers = new LinkedHashMap<>();

    /** Rows that repeat those before them this many times. {@code to} is the first row after them. */
    record Repeat(int from, int to, int times) {}

    /** @param rowOf the row of the picture for each event, by the event's index */
    RepeatedRounds(List<Arrow> arrows, int[] rowOf) {
        int[] rows = numberRows(numberEvents(arrows, rowOf), rowOf);
        BitSet crossed = crossedBoundaries(arrows, rowOf);
        int next = 0;
        while (next < rows.length) {
            Repeat longest = longest(rows, next, crossed);
            if (longest.times > 0) {
                repeats.add(longest);
            }
            next = Math.max(next + 1, longest.to);
        }
        this.shown = positions(rows.length, repeats);
    }

    /**
     * Gives each event a number, so that the events of equal messages between nodes have the same number. Operations,
     * their messages and faults never repeat, so each of them has a number of its own.
     */
    private int[] numberEvents(List<Arrow> arrows, int[] rowOf) {
        int[] events = IntStream.range(0, rowOf.length).toArray();
        Map<List<?>, Integer> known = new LinkedHashMap<>();
        for (Arrow arrow : arrows) {
            Packet packet = arrow.message().packet();
            if (packet.involvesClient()) {
                continue;
            }
            int rowsInFlight = receivingRow(arrow, rowOf) - rowOf[arrow.from().index()];
            List<?> shape = List.of(arrow.src(), arrow.dest(), rowsInFlight, describe(packet));
            int number = known.computeIfAbsent(shape, each -> rowOf.length + 2 * known.size());
            events[arrow.from().index()] = number;
            if (arrow.to() != Moment.NEVER) {
                events[arrow.to().index()] = number + 1;
            }
        }
        return events;
    }

    /** Gives each row a number, so that rows with the same events have the same number. */
    private static int[] numberRows(int[] events, int[] rowOf) {
        List<Set<Integer>> contents = new ArrayList<>();
        for (int index = 0; index < rowOf.length; index++) {
            if (rowOf[index] == contents.size()) {
                contents.add(new TreeSet<>());
            }
            contents.get(rowOf[index]).add(events[index]);
        }
        Map<Set<Integer>, Integer> known = new LinkedHashMap<>();
        return contents.stream()
                .mapToInt(row -> known.computeIfAbsent(row, each -> known.size()))
                .toArray();
    }

    /** The rows whose upper boundary an arrow crosses. The picture cannot be cut there. */
    private static BitSet crossedBoundaries(List<Arrow> arrows, int[] rowOf) {
        BitSet crossed = new BitSet();
        for (Arrow arrow : arrows) {
            crossed.set(rowOf[arrow.from().index()] + 1, receivingRow(arrow, rowOf) + 1);
        }
        return crossed;
    }

    /** The row in which an arrow ends. The arrow of a lost message ends in the row in which it starts. */
    private static int receivingRow(Arrow arrow, int[] rowOf) {
        return rowOf[
                arrow.to() == Moment.NEVER ? arrow.from().index() : arrow.to().index()];
    }

    private static int[] positions(int rowCount, List<Repeat> repeats) {
        int[] positions = IntStream.rangeClosed(0, rowCount).toArray();
        for (Repeat repeat : repeats) {
            for (int row = repeat.from; row < positions.length; row++) {
                // Keep one row for a note about the repeated rounds.
                positions[row] -= Math.min(row, repeat.to - 1) - repeat.from;
            }
        }
        return positions;
    }

    /**
     * Describes a message so that its repetitions have equal descriptions. A growing number, as in heartbeats, is
     * replaced by its difference to the previous message.
     */
    private List<?> describe(Packet packet) {
        Optional<Message> message = EventText.decoded(packet);
        if (message.isEmpty()) {
            return List.of(new String(packet.json(), StandardCharsets.UTF_8));
        }
        List<Object> described = new ArrayList<>(List.of(packet.type()));
        for (Map.Entry<String, JsonNode> field : EventText.fields(message.get())) {
            described.add(field.getKey());
            described.add(step(List.of(packet.src(), packet.dest(), packet.type(), field.getKey()), field.getValue()));
        }
        return described;
    }

    private Object step(List<String> number, JsonNode value) {
        if (!value.isIntegralNumber() || !value.canConvertToLong()) {
            return value;
        }
        long now = value.longValue();
        Long before = numbers.put(number, now);
        return before == null || before == now ? value : now - before;
    }

    /**
     * Of all rounds that begin at this row and repeat, finds the one that saves most rows. Empty if nothing repeats.
     */
    private static Repeat longest(int[] rows, int begin, BitSet crossed) {
        Repeat longest = new Repeat(begin, begin, 0);
        if (crossed.get(begin)) {
            return longest;
        }
        for (int length = 1; length <= MAX_ROUND_LENGTH && begin + MIN_ROUNDS * length <= rows.length; length++) {
            int end = begin + length;
            while (end + length <= rows.length && Arrays.equals(rows, begin, begin + length, rows, end, end + length)) {
                end += length;
            }
            int rounds = (end - begin) / length;
            Repeat found = new Repeat(begin + length, end, rounds - 1);
            boolean isApart = !crossed.get(found.from) && !crossed.get(found.to);
            if (rounds >= MIN_ROUNDS && isApart && found.to - found.from > Math.max(1, longest.to - longest.from)) {
                longest = found;
            }
        }
        return longest;
    }

    List<Repeat> repeats() {
        return repeats;
    }

    /** The position of this row, or of the note that replaces it. */
    int shown(int row) {
        return shown[row];
    }

    boolean isLeftOut(int row) {
        return repeats.stream().anyMatch(repeat -> repeat.from <= row && row < repeat.to);
    }
}
