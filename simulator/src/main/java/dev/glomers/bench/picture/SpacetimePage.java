package dev.glomers.bench.picture;

import dev.glomers.bench.picture.Spacetime.Arrow;
import dev.glomers.bench.picture.Spacetime.Bar;
import dev.glomers.bench.picture.Spacetime.Note;
import dev.glomers.bench.picture.Spacetime.Shade;
import dev.glomers.bench.sim.Packet;
import dev.glomers.bench.support.PrivatePaths;
import dev.glomers.checkers.drawing.Markup;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.picture.FaultInterval;
import dev.glomers.checkers.picture.Finding;
import dev.glomers.checkers.picture.Operation;
import dev.glomers.checkers.text.Cut;
import dev.glomers.checkers.text.Secrets;
import dev.glomers.checkers.text.WordTable;
import dev.glomers.wire.Json;
import dev.glomers.wire.Message;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Records are arrays, in the order of spacetime/data.js. Long lists store differences of positions, which halves the
 * compressed size.
 */
final class SpacetimePage {
    private static final int VALUE = 200;
    private static final int MAX_TEXT_LENGTH = 1 << 16;
    private static final String BODY = ",\"body\":";
    private static final long NANOS_PER_MICRO = 1_000;
    /** The limit for all messages together, since browsers can't open very large pages. */
    private static final int MAX_LETTERS = 8 << 20;
    /** The key for the text of a shortened body. Such a body has no other keys except its type. */
    private static final String CUT = "…";

    private final Spacetime run;
    private final Map<String, Integer> parties = new LinkedHashMap<>();

    SpacetimePage(Spacetime run) {
        this.run = run;
    }

    /** The page in parts. Joined, a sign that is not ASCII in one of them would double the memory of all. */
    List<String> parts() {
        String name = run.scene.name();
        String head = WordTable.text(SpacetimePage.class, "spacetime.html");
        Markup html = new Markup()
                .page(name + ": space and time", WordTable.text(SpacetimePage.class, "spacetime.css"))
                .add(head, name, run.scene.details());
        // The messages are text already. They come first, since they name the parties.
        String messages = messages();
        String data = Json.text(data());
        return List.of(
                html.toString(),
                escaped(data.substring(0, data.length() - 1)),
                ",\"messages\":[",
                escaped(messages),
                "]}" + SpacetimeScript.endOfPage());
    }

    /** No text in the data may close the element, or show a secret. */
    private static String escaped(String json) {
        return PrivatePaths.here().shorten(Secrets.mask(json)).replace("<", "\\u003c");
    }

    private ObjectNode data() {
        ObjectNode data = Json.object();
        ArrayNode times = data.putArray("times");
        long before = 0;
        for (Moment moment : run.moments) {
            long micros = Math.floorDiv(moment.timeNanos(), NANOS_PER_MICRO);
            times.add(micros - before);
            before = micros;
        }
        ArrayNode lanes = data.putArray("lanes");
        for (Participants.Lane lane : run.participants.lanes()) {
            add(lanes, lane.name(), lane.kind().name().toLowerCase(Locale.ROOT), lane.node());
        }
        ArrayNode ops = data.putArray("ops");
        int index = 0;
        for (Bar bar : run.bars) {
            add(bar, index, ops);
            index = bar.from().index();
        }
        ArrayNode ids = data.putArray("parties");
        parties.keySet().forEach(id -> add(ids, id, run.participants.of(id)));
        ArrayNode logs = data.putArray("logs");
        for (Note note : run.notes) {
            LogLine line = note.line();
            add(logs, note.at().lane(), note.at(), line.text(), line.isNews() ? 1 : 0);
        }
        ArrayNode faults = data.putArray("faults");
        for (Shade shade : run.shades) {
            FaultInterval fault = shade.fault();
            add(faults, fault.fault().name(), shade.from(), shade.to(), shade.text(), fault.index());
        }
        ArrayNode outages = data.putArray("outages");
        run.downs.forEach(down -> add(outages, down.lane(), down.what(), down.from(), down.to()));
        ArrayNode found = data.putArray("found");
        run.findings.forEach(finding -> add(finding, found));
        ArrayNode notes = data.putArray("notes");
        run.leftOut.forEach(notes::add);
        return data;
    }

    /** Adds a record as an array of texts and whole numbers. A moment is the number of its event. */
    private static ArrayNode add(ArrayNode all, Object... fields) {
        ArrayNode array = all.addArray();
        for (Object field : fields) {
            Object value = field instanceof Moment moment ? moment.index() : field;
            if (value instanceof Integer number) {
                array.add(number);
            } else {
                array.add(value.toString());
            }
        }
        return array;
    }

    private static void add(Bar bar, int indexBefore, ArrayNode ops) {
        Operation operation = bar.operation();
        Op asked = operation.invocation();
        String type =
                operation.type() == OpType.INVOKE ? "none" : operation.type().label();
        int from = bar.from().index() - indexBefore;
        int length = length(bar.from(), bar.to());
        String extra = operation.last().extra().entrySet().stream()
                .map(entry -> entry.getKey().name() + " " + Edn.excerpt(entry.getValue(), VALUE))
                .collect(Collectors.joining("\n"));
        add(ops, bar.lane(), asked.process(), asked.f(), type, from, length)
                .add(EventText.asked(operation, VALUE))
                .add(EventText.got(operation, VALUE))
                .add(extra);
    }

    /** The number of events between the two; 0 if there was no end. */
    private static int length(Moment from, Moment to) {
        return to.index() < 0 ? 0 : to.index() - from.index();
    }

    /** Copies bodies as JSON text: parsing them would take longer than everything else here. */
    private String messages() {
        int[] lengths = run.arrows.stream()
                .mapToInt(arrow -> arrow.message().packet().json().length)
                .toArray();
        int max = MAX_TEXT_LENGTH;
        while (letters(lengths, max) > MAX_LETTERS) {
            max /= 2;
        }
        StringBuilder messages = new StringBuilder((int) Math.min(MAX_LETTERS, letters(lengths, max)));
        int index = 0;
        for (Arrow arrow : run.arrows) {
            Packet packet = arrow.message().packet();
            int from = arrow.from().index();
            messages.append(messages.isEmpty() ? "[" : ",[").append(party(packet.src()));
            messages.append(',').append(party(packet.dest())).append(',').append(from - index);
            messages.append(',').append(length(arrow.from(), arrow.to())).append(',');
            index = from;
            String body = bodyOf(packet);
            messages.append(body.length() <= max ? body : bodyOf(cut(packet, max)))
                    .append(']');
        }
        return messages.toString();
    }

    private static String bodyOf(Packet packet) {
        String json = new String(packet.json(), StandardCharsets.UTF_8);
        // This can't match in the ids before the body, since quotes are escaped there.
        return json.substring(json.indexOf(BODY) + BODY.length(), json.length() - 1);
    }

    /** A packet whose body has only the beginnings of the type and of the real body. */
    static Packet cut(Packet packet, int letters) {
        ObjectNode body = Json.body(Cut.at(packet.type(), VALUE)).put(CUT, Cut.at(bodyOf(packet), letters));
        return Packet.of(new Message(packet.src(), packet.dest(), body));
    }

    private static long letters(int[] lengths, int max) {
        return IntStream.of(lengths).mapToLong(length -> Math.min(max, length)).sum();
    }

    private int party(String id) {
        Integer number = parties.putIfAbsent(id, parties.size());
        return number == null ? parties.size() - 1 : number;
    }

    private void add(Finding finding, ArrayNode found) {
        ArrayNode array = add(found, finding.words(), finding.detail());
        ArrayNode ops = array.addArray();
        finding.ops().stream()
                .mapToInt(run::barOf)
                .filter(bar -> bar >= 0)
                .distinct()
                .forEach(ops::add);
        run.story(finding).ifPresent(story -> add(story, array.addObject()));
    }

    /** Adds the steps with the indices of their ops and messages, and the indices of all messages with the value. */
    private void add(ValueStory story, ObjectNode object) {
        Map<Packet, Integer> indexes = new LinkedHashMap<>();
        for (int index = 0; index < run.arrows.size(); index++) {
            indexes.putIfAbsent(run.arrows.get(index).message().packet(), index);
        }
        object.put("value", story.value());
        ArrayNode steps = object.putArray("steps");
        for (ValueStory.Step step : story.steps()) {
            int op = step.event() instanceof Op event ? run.barOf(event) : -1;
            int message = step.event() instanceof MessageJournal.Message event
                    ? indexes.getOrDefault(event.packet(), -1)
                    : -1;
            int log = run.notes.stream().map(Note::line).toList().indexOf(step.event());
            add(steps, step.words(), op, message, step.isStuck() ? 1 : 0, log);
        }
        ArrayNode carriers = object.putArray("messages");
        story.messages().forEach(each -> carriers.add(indexes.get(each.packet())));
    }
}
