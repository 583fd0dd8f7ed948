package dev.glomers.bench.explain.stacks;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The threads that can explain why a node does not answer. Idle workers wait for conditions, channels and input, so
 * such waits alone make no thread a suspect.
 *
 * @param groups the threads of each group do the same at the same line
 */
public record Suspects(List<List<ThreadStack>> groups) {
    private static final int MAX_SENTENCES = 3;

    /** The threads that wait for a lock or to send on a channel, and the holders of those locks. */
    public static Suspects blocked(Stacks stacks) {
        return of(stacks, Suspects::blockedAmong);
    }

    /** The threads that still compute while the node is at rest. */
    public static Suspects running(Stacks stacks) {
        return of(stacks, all -> doing(Activity.RUNNING, all));
    }

    public static Suspects blockedOrRunning(Stacks stacks) {
        return of(stacks, all -> Stream.concat(doing(Activity.RUNNING, all), blockedAmong(all)));
    }

    /** All threads in the program's code, if no thread could receive a request. Otherwise none. */
    public static Suspects notListening(Stacks stacks) {
        boolean mayListen = stacks.threads().stream()
                .anyMatch(thread -> List.of(Activity.INPUT, Activity.UNKNOWN).contains(thread.activity()));
        return of(stacks, all -> mayListen ? Stream.empty() : all.stream());
    }

    private static Stream<ThreadStack> doing(Activity activity, List<ThreadStack> all) {
        return all.stream().filter(thread -> thread.activity() == activity);
    }

    private static Stream<ThreadStack> blockedAmong(List<ThreadStack> all) {
        // The idle workers of a pool may queue for a lock on the same line on which its holder waits for work.
        List<String> idlePlaces = Stream.of(Activity.CHANNEL_RECEIVE, Activity.INPUT)
                .flatMap(activity -> doing(activity, all))
                .map(Suspects::placeOf)
                .distinct()
                .toList();
        List<ThreadStack> waiters = all.stream()
                .filter(thread ->
                        thread.activity().isLock() && thread.userFrame().isPresent())
                .filter(thread -> !idlePlaces.contains(placeOf(thread)))
                .toList();
        List<String> holders =
                waiters.stream().map(ThreadStack::holder).distinct().toList();
        // A single sender may be a producer that is ahead of its consumers.
        Stream<ThreadStack> senders = grouped(doing(Activity.CHANNEL_SEND, all)).stream()
                .filter(group -> group.size() > 1 || !waiters.isEmpty())
                .flatMap(List::stream);
        // The holders come first, since the others may only queue behind them.
        return Stream.of(all.stream().filter(thread -> holders.contains(thread.name())), waiters.stream(), senders)
                .flatMap(Function.identity());
    }

    private static Suspects of(Stacks stacks, Function<List<ThreadStack>, Stream<ThreadStack>> amongThreadsOfProcess) {
        return new Suspects(grouped(stacks.processes().stream()
                .flatMap(process ->
                        amongThreadsOfProcess.apply(process.threads()).distinct())));
    }

    private static List<List<ThreadStack>> grouped(Stream<ThreadStack> threads) {
        Map<String, List<ThreadStack>> groups = new LinkedHashMap<>();
        threads.filter(thread -> thread.userFrame().isPresent())
                .forEach(thread -> groups.computeIfAbsent(keyOf(thread), first -> new ArrayList<>())
                        .add(thread));
        return List.copyOf(groups.values());
    }

    private static String placeOf(ThreadStack thread) {
        return thread.userFrame().map(Frame::place).orElse("");
    }

    private static String keyOf(ThreadStack thread) {
        return thread.activity() + " " + placeOf(thread);
    }

    public boolean isEmpty() {
        return groups.isEmpty();
    }

    public boolean waitForLock() {
        return threads().anyMatch(thread -> thread.activity().isLock());
    }

    /** The source line of a thread that waits for a lock, or else of the first thread. */
    public String place() {
        return threads()
                .min(Comparator.comparing(thread -> !thread.activity().isLock()))
                .map(Suspects::placeOf)
                .orElse("");
    }

    /**
     * Whether each of these threads still does the same in the later stacks of its node. A thread that sleeps proves
     * nothing, since it may have worked in between.
     */
    public boolean areStuckIn(Stacks later) {
        List<String> states = later.threads().stream().map(Suspects::stateOf).toList();
        List<ThreadStack> awake =
                threads().filter(thread -> thread.activity() != Activity.SLEEP).toList();
        return !awake.isEmpty() && awake.stream().map(Suspects::stateOf).allMatch(states::contains);
    }

    private static String stateOf(ThreadStack thread) {
        return thread.name() + " " + (thread.activity() == Activity.RUNNING ? Activity.RUNNING : keyOf(thread));
    }

    private Stream<ThreadStack> threads() {
        return groups.stream().flatMap(List::stream);
    }

    /** Whether the threads of both do the same at the same lines. */
    public boolean isLike(Suspects other) {
        return keys().equals(other.keys());
    }

    private List<String> keys() {
        return groups.stream().map(group -> keyOf(group.get(0))).sorted().toList();
    }

    /** A sentence for each of the first groups, on one line. */
    public String sentences() {
        String text =
                groups.stream().limit(MAX_SENTENCES).map(Suspects::describe).collect(Collectors.joining(" "));
        return Stacks.printable(text).replace('\n', ' ');
    }

    private static String describe(List<ThreadStack> group) {
        int others = group.size() - 1;
        String more = others == 1 ? " So does 1 other." : " So do " + others + " others.";
        return group.get(0).sentence() + (others == 0 ? "" : more);
    }
}
