package dev.glomers.bench.picture;

import dev.glomers.bench.picture.MessageJournal.Message;
import dev.glomers.bench.picture.Moment.Kind;
import dev.glomers.bench.support.PrivatePaths;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.StoreFile;
import dev.glomers.checkers.picture.FaultInterval;
import dev.glomers.checkers.picture.Finding;
import dev.glomers.checkers.picture.MissingValue;
import dev.glomers.checkers.picture.Operation;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.UnitFormat;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The ops, messages, log lines and faults of a run, in order, for a space-time diagram. For a large run, it only
 * contains the part around the first finding.
 */
public final class Spacetime {
    private static final int MAX_MESSAGES = 20_000;
    private static final int MAX_OPS = 10_000;
    private static final int MAX_LINES = 5_000;
    private static final int MAX_STORIES = 3;
    /** The limit for messages.svg, since browsers are slow if a picture is very tall. */
    private static final int MAX_IN_PICTURE = 3_000;

    /** The still picture of a failed test with more ops shows only an excerpt. */
    private static final int MAX_OPS_IN_SHEET = 20;

    record Bar(int lane, Operation operation, Moment from, Moment to) {}

    /** @param to {@link Moment#NEVER} if the message was lost */
    record Arrow(Message message, int src, int dest, Moment from, Moment to) {}

    record Note(Moment at, LogLine line) {}

    record Shade(FaultInterval fault, Moment from, Moment to) {
        String text() {
            return EventText.fault(fault.start().last().value());
        }
    }

    record Down(int lane, String what, Moment from, Moment to) {}

    private final MessageJournal journal;
    private final Map<Finding, ValueStory> stories;
    private final long focusNanos;
    // SpacetimePage and SpacetimeSheet draw these.
    final Scene scene;
    final List<Finding> findings;
    final Participants participants;
    final List<Moment> moments = new ArrayList<>();
    final List<Bar> bars;
    final List<Arrow> arrows;
    final List<Note> notes;
    final List<Shade> shades = new ArrayList<>();
    final List<Down> downs = new ArrayList<>();
    /** Sentences that say what the diagram does not show. */
    final List<String> leftOut = new ArrayList<>();

    public Spacetime(Scene scene, MessageJournal journal, List<LogLine> lines, List<Finding> findings) {
        this(scene, journal, lines, findings, Overflow.NONE);
    }

    public Spacetime(
            Scene scene, MessageJournal journal, List<LogLine> lines, List<Finding> findings, Overflow overflow) {
        this(scene, journal, lines, findings, overflow, MAX_MESSAGES, Long.MAX_VALUE, Optional.empty(), Set.of());
    }

    /**
     * @param endNanos ops and faults that began later are left out
     * @param excerpt if present, everything else is left out
     * @param background messages that are left out
     */
    private Spacetime(
            Scene scene,
            MessageJournal journal,
            List<LogLine> lines,
            List<Finding> findings,
            Overflow overflow,
            int maxMessages,
            long endNanos,
            Optional<Excerpt> excerpt,
            Set<Message> background) {
        this.scene = scene;
        this.findings = findings;
        this.journal = journal;
        this.stories = followed(scene, journal, lines, findings);
        this.focusNanos = focusNanos(lines);
        List<Message> messages = journal.messages();
        List<Message> foreground =
                messages.stream().filter(each -> !background.contains(each)).toList();
        Set<Integer> told = new LinkedHashSet<>();
        Set<Message> carriers = new LinkedHashSet<>();
        stories.values().forEach(story -> {
            carriers.addAll(story.messages());
            story.steps().forEach(step -> told.add(step.event() instanceof Op op ? op.index() : -1));
        });
        if (maxMessages == 0 && !findings.isEmpty()) {
            carriers.addAll(ServiceCalls.near(findings.get(0), scene, journal));
        }
        List<Operation> begun = scene.clientOperations().stream()
                .filter(each -> each.invocation().timeNanos() <= endNanos)
                .filter(each -> excerpt.isEmpty() || excerpt.get().shows(each))
                .toList();
        excerpt.ifPresent(
                part -> leftOut.add(part.describe(scene.clientOperations().size())));
        Window<Operation> ops = new Window<>(
                MAX_OPS,
                focusNanos,
                each -> each.invocation().timeNanos(),
                each -> told.contains(each.last().index()));
        begun.forEach(ops::add);
        List<Operation> operations = shown(ops, "ops");
        if (maxMessages == 0) {
            leftOut.add("Other messages between nodes are not shown.");
        } else if (!background.isEmpty()) {
            leftOut.add(BackgroundTraffic.describe(background));
        }
        List<Message> shown = maxMessages > 0
                ? messagesAroundFocus(foreground, maxMessages, carriers, overflow)
                : messages.stream()
                        .filter(each -> each.packet().involvesClient()
                                ? excerpt.isEmpty() || excerpt.get().shows(each)
                                : carriers.contains(each))
                        .limit(excerpt.isEmpty() ? Long.MAX_VALUE : SpacetimeSheet.MAX_MESSAGES)
                        .toList();
        this.participants = new Participants(scene.nodes(), scene.clients(), operations, shown);
        this.bars = operations.stream().map(this::bar).toList();
        this.arrows = shown.stream().flatMap(this::arrows).toList();
        this.notes = linesAroundFocus(lines, overflow).stream()
                .map(line -> new Note(moment(line.timeNanos(), Kind.LOGGED, participants.of(line.node())), line))
                .toList();
        if (maxMessages == 0) {
            tellOfUnrecorded();
        }
        addFaults(endNanos, excerpt);
        Moment.number(moments);
    }

    private Moment moment(long timeNanos, Kind kind, int lane) {
        Moment moment = new Moment(timeNanos, kind, lane);
        moments.add(moment);
        return moment;
    }

    /** When the first finding happened. If no op shows it, as for a crash, a warning about the node does. */
    private long focusNanos(List<LogLine> lines) {
        if (findings.isEmpty()) {
            return 0;
        }
        Stream<Long> ofOps =
                findings.stream().flatMap(finding -> finding.ops().stream()).map(Op::timeNanos);
        Stream<Long> ofNews = lines.stream().filter(LogLine::isNews).map(LogLine::timeNanos);
        return story(findings.get(0))
                .map(ValueStory::stuckNanos)
                .or(ofOps::findFirst)
                .or(() -> ofNews.max(Long::compare))
                .or(() -> scene.history().clientOps().map(Op::timeNanos).max(Long::compare))
                .orElse(0L);
    }

    private List<Message> messagesAroundFocus(List<Message> recorded, int max, Set<Message> needed, Overflow overflow) {
        Window<Message> window = new Window<>(max, focusNanos, Message::sentNanos, needed::contains);
        recorded.forEach(window::add);
        boolean needsOverflow = !findings.isEmpty() && journal.unseen() > 0 && !window.isClosed();
        boolean hasSeenAll = needsOverflow && overflow.readMessages(new LateMessages(window, max, journal));
        List<Message> shown = shown(window, "messages");
        if (!hasSeenAll) {
            tellOfUnrecorded();
        }
        return shown;
    }

    private void tellOfUnrecorded() {
        List<Message> messages = journal.messages();
        if (journal.unseen() > 0) {
            String last = UnitFormat.seconds(messages.get(messages.size() - 1).sentNanos());
            String unseen = UnitFormat.count(journal.unseen());
            leftOut.add("Messages after " + last + " were not recorded: " + unseen + " sends and receives.");
        }
    }

    private List<LogLine> linesAroundFocus(List<LogLine> lines, Overflow overflow) {
        List<LogLine> ofStories = stories.values().stream()
                .flatMap(story -> story.steps().stream())
                .flatMap(step -> step.event() instanceof LogLine line ? Stream.of(line) : Stream.empty())
                .toList();
        Predicate<LogLine> isNeeded = line -> line.isNews() || line.isInSheet() || ofStories.contains(line);
        // Warnings are in memory even if they are late, so they would disturb the order of the window's events.
        Window<LogLine> window = new Window<>(MAX_LINES, focusNanos, LogLine::timeNanos, line -> false);
        lines.stream().filter(isNeeded.negate()).forEach(window::add);
        overflow.readLines(window::add);
        return Stream.concat(shown(window, "log lines").stream(), lines.stream().filter(isNeeded))
                .toList();
    }

    /** The events of the window. If it lacks others, {@link #leftOut} says so. */
    private <T> List<T> shown(Window<T> window, String what) {
        window.describe(what).ifPresent(leftOut::add);
        return window.events();
    }

    private Bar bar(Operation operation) {
        int lane = participants.of(operation);
        Moment from = moment(operation.invocation().timeNanos(), Kind.INVOKED, lane);
        Moment to = operation
                .completion()
                .map(op -> moment(op.timeNanos(), Kind.COMPLETED, lane))
                .orElse(Moment.NEVER);
        return new Bar(lane, operation, from, to);
    }

    /** One for each copy of the message. */
    private Stream<Arrow> arrows(Message message) {
        int src = participants.of(message.src());
        int dest = participants.of(message.dest());
        Stream<Moment> ends = message.isReceived()
                ? message.arrivals().stream().map(time -> moment(time, Kind.RECEIVED, dest))
                : Stream.of(Moment.NEVER);
        return ends.map(to -> new Arrow(message, src, dest, moment(message.sentNanos(), Kind.SENT, src), to));
    }

    private void addFaults(long endNanos, Optional<Excerpt> excerpt) {
        for (FaultInterval fault : scene.faultIntervals()) {
            if (fault.startNanos() <= endNanos
                    && (excerpt.isEmpty() || excerpt.get().shows(fault))) {
                Moment from = moment(fault.startNanos(), Kind.FAULT, Moment.EVERYWHERE);
                Moment to = endOfFault(fault.stopNanos(Long.MAX_VALUE), endNanos, Moment.EVERYWHERE);
                shades.add(new Shade(fault, from, to));
            }
        }
        for (Outage outage : Outage.of(scene)) {
            if (outage.fromNanos() <= endNanos
                    && (excerpt.isEmpty() || excerpt.get().shows(outage))) {
                int lane = participants.of(outage.node());
                Moment from = moment(outage.fromNanos(), Kind.FAULT, lane);
                downs.add(new Down(lane, outage.what(), from, endOfFault(outage.toNanos(), endNanos, lane)));
            }
        }
    }

    private Moment endOfFault(long timeNanos, long endNanos, int lane) {
        return timeNanos < Long.MAX_VALUE && timeNanos <= endNanos ? moment(timeNanos, Kind.FAULT, lane) : Moment.NEVER;
    }

    /** Creates spacetime.html, an interactive page. */
    public String html() {
        return String.join("", new SpacetimePage(this).parts());
    }

    public Path write(Path page) throws IOException {
        List<String> parts = new SpacetimePage(this).parts();
        try (Writer writer = StoreFile.create(page)) {
            for (String part : parts) {
                writer.write(part);
            }
        }
        return page;
    }

    /** Writes spacetime.html, and spacetime.svg if the run is small enough. */
    public void writeInto(Path directory) throws IOException {
        write(directory.resolve("spacetime.html"));
        Optional<String> sheet = svg();
        if (sheet.isPresent()) {
            StoreFile.write(directory.resolve("spacetime.svg"), sheet.get());
        }
    }

    /**
     * Creates spacetime.svg, a static picture. If there are many messages between nodes, it only has those that carry
     * the missing value. If there are many ops, it is an {@link Excerpt}. Empty if the run is too large even so.
     */
    public Optional<String> svg() {
        return sheet().map(PrivatePaths.here()::shorten);
    }

    private Optional<String> sheet() {
        // There is no room for all log lines.
        Stream<LogLine> ofStory = stories.values().stream()
                .limit(1)
                .flatMap(story -> story.steps().stream())
                .flatMap(step -> step.event() instanceof LogLine line
                        ? Stream.of(new LogLine(line.node(), line.timeNanos(), step.words(), false))
                        : Stream.empty());
        List<LogLine> told = Stream.concat(
                        ofStory, notes.stream().map(Note::line).filter(LogLine::isInSheet))
                .toList();
        Optional<Excerpt> excerpt = findings.stream()
                .limit(1)
                .map(finding -> new Excerpt(scene, finding))
                .filter(part -> !part.isEmpty())
                .findFirst();
        Optional<String> whole = bars.size() > (excerpt.isEmpty() ? SpacetimeSheet.MAX_MESSAGES : MAX_OPS_IN_SHEET)
                ? Optional.empty()
                : Stream.of(MAX_MESSAGES, 0)
                        .map(most -> new Spacetime(
                                scene,
                                journal,
                                told,
                                findings,
                                Overflow.NONE,
                                most,
                                Long.MAX_VALUE,
                                Optional.empty(),
                                findings.isEmpty() ? Set.of() : BackgroundTraffic.of(scene, journal)))
                        .flatMap(run -> SpacetimeSheet.svg(run).stream())
                        .findFirst();
        return whole.or(() -> excerpt.flatMap(part -> {
            List<LogLine> near = told.stream()
                    .filter(line -> !line.isInSheet() || part.shows(line))
                    .toList();
            List<Finding> first = findings.subList(0, 1);
            return SpacetimeSheet.svg(
                    new Spacetime(scene, journal, near, first, Overflow.NONE, 0, Long.MAX_VALUE, excerpt, Set.of()));
        }));
    }

    /** Creates messages.svg, a still picture of the first messages. */
    public static String messages(Scene scene, MessageJournal journal) {
        List<Message> all = journal.messages();
        long endNanos = all.size() <= MAX_IN_PICTURE
                ? Long.MAX_VALUE
                : all.get(MAX_IN_PICTURE).sentNanos();
        Spacetime run = new Spacetime(
                scene,
                journal,
                List.of(),
                List.of(),
                Overflow.NONE,
                MAX_IN_PICTURE,
                endNanos,
                Optional.empty(),
                Set.of());
        if (all.isEmpty()) {
            run.leftOut.add("No message was sent.");
        }
        return SpacetimeSheet.detailed(run);
    }

    Optional<ValueStory> story(Finding finding) {
        return Optional.ofNullable(stories.get(finding));
    }

    private static Map<Finding, ValueStory> followed(
            Scene scene, MessageJournal journal, List<LogLine> lines, List<Finding> findings) {
        Map<Finding, ValueStory> stories = new LinkedHashMap<>();
        Legibility legibility = new Legibility(scene, journal);
        findings.stream()
                .filter(finding -> finding.missing().isPresent())
                .limit(MAX_STORIES)
                .forEach(finding -> stories.put(
                        finding,
                        new ValueStory(
                                scene,
                                journal,
                                legibility,
                                lines,
                                finding.missing().get())));
        return stories;
    }

    /** A sentence for each value that findings name, with what happened to it. */
    public static List<String> stories(Scene scene, MessageJournal journal, List<Finding> findings) {
        return withFaults(words(followed(scene, journal, List.of(), findings)), scene, findings);
    }

    public List<String> stories() {
        return withFaults(words(stories), scene, findings);
    }

    /** Adds how rolling restarts ended, and where faults have struck. */
    private static List<String> withFaults(List<String> stories, Scene scene, List<Finding> findings) {
        List<String> all = new ArrayList<>(stories);
        if (!findings.isEmpty()) {
            if (stories.isEmpty()) {
                DiskEvidence.aimedKills(scene.history()).ifPresent(all::add);
            }
            // A screen shows only the first story.
            Stream.of(RestartStory.of(scene.history(), findings.get(0)), PointStory.of(scene.history()))
                    .flatMap(Optional::stream)
                    .forEach(more -> all.add(0, all.isEmpty() ? more : all.remove(0) + " " + more));
        }
        return all;
    }

    /** The finding about a register already names the write and the read, so a story of only these two is left out. */
    private static List<String> words(Map<Finding, ValueStory> stories) {
        return stories.entrySet().stream()
                .filter(each -> each.getValue().steps().size() > 2
                        || each.getKey()
                                .missing()
                                .filter(Spacetime::isOfRegister)
                                .isEmpty())
                .map(each -> each.getValue().words())
                .toList();
    }

    private static boolean isOfRegister(MissingValue missing) {
        return missing.key() != null && missing.missed().isPresent();
    }

    /** The index of the op's bar, or -1 if the diagram does not show the op. */
    int barOf(Op op) {
        int began = scene.history().began(op);
        return IntStream.range(0, bars.size())
                .filter(bar -> bars.get(bar).operation().invocation().index() == began)
                .findFirst()
                .orElse(-1);
    }

    /** All messages of the run, also those that the diagram leaves out. */
    public MessageJournal journal() {
        return journal;
    }
}
