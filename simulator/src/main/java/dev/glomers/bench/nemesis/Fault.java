package dev.glomers.bench.nemesis;

import static dev.glomers.bench.nemesis.FaultReach.LINKS;
import static dev.glomers.bench.nemesis.FaultReach.MEMBERS;
import static dev.glomers.bench.nemesis.FaultReach.MESSAGES;
import static dev.glomers.bench.nemesis.FaultReach.NODES;
import static dev.glomers.bench.nemesis.FaultTrait.AFFECTS_STORAGE;
import static dev.glomers.bench.nemesis.FaultTrait.CAN_SPARE_NODES;
import static dev.glomers.bench.nemesis.FaultTrait.CORRUPTS_FILES;
import static dev.glomers.bench.nemesis.FaultTrait.CUTS_POWER;
import static dev.glomers.bench.nemesis.FaultTrait.DEPENDS_ON_NODES;
import static dev.glomers.bench.nemesis.FaultTrait.ENDS_BY_NODE;
import static dev.glomers.bench.nemesis.FaultTrait.IN_MAELSTROM;
import static dev.glomers.bench.nemesis.FaultTrait.MOMENTARY;
import static dev.glomers.bench.nemesis.FaultTrait.NEEDS_MACHINE;
import static dev.glomers.bench.nemesis.FaultTrait.PARTITIONS;
import static dev.glomers.bench.nemesis.FaultTrait.RESTARTS_NODES;
import static dev.glomers.bench.nemesis.FaultTrait.TAKES_NODES_DOWN;

import dev.glomers.checkers.history.History;
import dev.glomers.checkers.picture.FaultKind;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The names and properties of the faults of {@code --nemesis}. {@code FaultDefinition.of} finds the code that injects one,
 * and the resource {@code faults.yaml} describes it for the manual.
 *
 * <p>{@code partition} is in Maelstrom 0.2.4, {@code kill} and {@code pause} are in its main branch, and
 * {@code membership} is in its pull request 101; the others follow {@code jepsen.nemesis.combined}. As in Maelstrom,
 * messages of clients and services are never affected.
 */
@SuppressWarnings("ImmutableEnumChecker") // The list of traits is unmodifiable.
public enum Fault {
    PARTITION("partition", LINKS, PARTITIONS, IN_MAELSTROM),
    PARTITION_ONE_WAY("one-way partition", LINKS, PARTITIONS, IN_MAELSTROM),
    DUPLICATE("duplicated message", MESSAGES, IN_MAELSTROM),
    LOSS("lost message", MESSAGES, IN_MAELSTROM),
    SLOW("delayed message", MESSAGES, IN_MAELSTROM),
    RESET("connection reset", LINKS, DEPENDS_ON_NODES, MOMENTARY),
    PAUSE("pause", NODES, ENDS_BY_NODE, IN_MAELSTROM),
    KILL("kill", NODES, TAKES_NODES_DOWN, RESTARTS_NODES, ENDS_BY_NODE, CAN_SPARE_NODES, IN_MAELSTROM),
    POWER_FAILURE(
            "power failure",
            NODES,
            TAKES_NODES_DOWN,
            RESTARTS_NODES,
            CUTS_POWER,
            NEEDS_MACHINE,
            AFFECTS_STORAGE,
            CAN_SPARE_NODES),
    DISK_FULL("full disk", NODES, NEEDS_MACHINE, AFFECTS_STORAGE, CAN_SPARE_NODES),
    CLOCK_JUMP("clock jump", NODES, NEEDS_MACHINE, CAN_SPARE_NODES),
    DISK_ERROR("I/O error", NODES, RESTARTS_NODES, NEEDS_MACHINE, AFFECTS_STORAGE, CAN_SPARE_NODES),
    DISK_SLOW("slow disk", NODES, NEEDS_MACHINE, AFFECTS_STORAGE),
    BIT_FLIP("flipped bit", NODES, RESTARTS_NODES, NEEDS_MACHINE, AFFECTS_STORAGE, CORRUPTS_FILES),
    TRUNCATION("truncated file", NODES, RESTARTS_NODES, NEEDS_MACHINE, AFFECTS_STORAGE, CORRUPTS_FILES),
    MEMBERSHIP("membership change", MEMBERS, DEPENDS_ON_NODES),
    ROLLING_RESTART("rolling restart", NODES, MOMENTARY);

    private final String label = name().toLowerCase(Locale.ROOT).replace('_', '-');
    private final String start = "start-" + label;
    private final String stop = "stop-" + label;
    private final String noun;
    private final FaultReach reach;
    private final List<FaultTrait> traits;

    Fault(String noun, FaultReach reach, FaultTrait... traits) {
        this.noun = noun;
        this.reach = reach;
        this.traits = List.of(traits);
    }

    public String label() {
        return label;
    }

    /** The function of the op that begins the fault. */
    public String begins() {
        return switch (this) {
            case KILL, PAUSE -> label;
            case MEMBERSHIP -> "leave";
            default -> start;
        };
    }

    /** The function of the op that ends the fault. */
    public String ends() {
        return switch (this) {
            case KILL -> "start";
            case PAUSE -> "resume";
            case MEMBERSHIP -> "join";
            default -> stop;
        };
    }

    /** What one effect of the fault is called, such as {@code power failure} or {@code lost message}. */
    public String noun() {
        return noun;
    }

    public FaultReach reach() {
        return reach;
    }

    public boolean has(FaultTrait trait) {
        return traits.contains(trait);
    }

    /** Whether the fault stops its targets as a rule, and starts them again. That is dear for a real server. */
    public boolean needsRestart() {
        return has(TAKES_NODES_DOWN) || has(CORRUPTS_FILES) || this == ROLLING_RESTART;
    }

    public static Optional<Fault> of(String label) {
        return Arrays.stream(values())
                .filter(fault -> fault.label().equals(label))
                .findFirst();
    }

    /** The fault with this name. Throws an IllegalArgumentException if there is none. */
    public static Fault named(String label) {
        return of(label)
                .orElseThrow(() -> new IllegalArgumentException(
                        "There is no fault \"" + label + "\": expected some of " + String.join(", ", labels())));
    }

    public static Optional<Fault> begunBy(String f) {
        return Arrays.stream(values()).filter(fault -> fault.begins().equals(f)).findFirst();
    }

    /** Whether its victims neither read nor answer anything while it lasts. */
    public boolean haltsNodes() {
        return this == PAUSE || has(TAKES_NODES_DOWN);
    }

    /** Whether a history has a fault after which a correct system may stop serving: an error of a disk, or a loss of members. */
    public static boolean mayNeedOperator(History history) {
        return history.nemesisOps().stream()
                .flatMap(op -> begunBy(op.f()).stream())
                .anyMatch(fault -> fault == MEMBERSHIP || fault != POWER_FAILURE && fault.has(AFFECTS_STORAGE));
    }

    FaultKind kind() {
        return new FaultKind(
                label, begins(), ends(), has(CUTS_POWER), completion -> FaultHits.isInForce(this, completion));
    }

    public static List<FaultKind> kinds() {
        return Arrays.stream(values()).map(Fault::kind).toList();
    }

    public static List<String> labels() {
        return Arrays.stream(values()).map(Fault::label).toList();
    }

    /** The names of the faults that Maelstrom has with our patch. */
    public static List<String> labelsOfMaelstrom() {
        return Arrays.stream(values())
                .filter(fault -> fault.has(IN_MAELSTROM))
                .map(Fault::label)
                .toList();
    }
}
