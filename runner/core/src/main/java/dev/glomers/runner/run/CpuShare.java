package dev.glomers.runner.run;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.engine.MemoryLimits;
import dev.glomers.runner.experiment.Cell;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Estimates how many cores a cell on the wall clock needs, so that parallel cells don't disturb each other. Measured on
 * Maelstrom 0.2.4 with two cores: the harness keeps both busy for 4 s at the start, and for 1 to 3 s in the analysis.
 * In between, a cell needs half a core for 100 ops a second on 25 nodes, or 1,000 on 3. The start counts, because it
 * would disturb the measurements of other cells.
 */
public final class CpuShare {
    private static final int CORES_OF_HARNESS = 2;
    /** How many nodes can start on one core during the harness's start: a JVM needs 0.4 s. */
    private static final int NODES_PER_CORE = 10;

    /** How many ops a second keep a core busy before the JVMs are warm. */
    private static final int OPS_PER_CORE = 1000;
    /** The memory of an idle JVM, in MiB. */
    private static final int MEMORY_OF_NODE = 64;

    /** For Maelstrom and the messages in its network. */
    private static final double HEAP_OF_MAELSTROM = 400;

    private static final double HEAP_PER_OP = 0.01;
    private static final double HEAP_PER_OP_OF_KAFKA = 0.03;
    /** Repeated polls grow with the logs: 60,000 ops did not fit into 4 GiB. */
    private static final double HEAP_PER_SQUARE_OP_OF_KAFKA = 2.3 / (1 << 20);
    /**
     * Half of the ops are reads, the average set holds a quarter of the ops as values, and each takes 35 bytes or so.
     */
    private static final double HEAP_PER_SQUARE_OP_OF_SETS = 4.2 / (1 << 20);

    private CpuShare() {}

    /**
     * How many cores a cell needs, at most all of the machine's. Half of the memory, if it is known, counts as half of
     * the cores.
     */
    public static int of(Cell cell, int cores, Optional<MemoryLimits> memory) {
        long nodes = (long) (cell.number(TestOption.NODE_COUNT) / NODES_PER_CORE);
        long busy = CORES_OF_HARNESS + nodes + (long) (cell.number(TestOption.RATE) / OPS_PER_CORE);
        return (int) Math.min(Math.max(busy, ofMemory(cell, cores, memory)), cores);
    }

    private static int ofMemory(Cell cell, int cores, Optional<MemoryLimits> memory) {
        double needed = heap(cell) + cell.number(TestOption.NODE_COUNT) * MEMORY_OF_NODE;
        double share = memory.map(room -> needed / room.machine()).orElse(0.0);
        return Math.min(Math.max((int) Math.ceil(share * cores), 1), cores);
    }

    /**
     * The share of a test on an engine, the same for all if the user sets the jobs. A traced harness takes one core, or
     * more for memory.
     */
    static int of(Cell cell, Engine engine, OptionalInt jobs) {
        if (jobs.isPresent() || CellTask.isVirtual(cell, engine)) {
            return 1;
        }
        return engine.isTraced()
                ? ofMemory(cell, engine.cores(), engine.memory())
                : of(cell, engine.cores(), engine.memory());
    }

    /** A sentence that says how many of these cells run at a time. */
    public static String describe(List<Cell> cells, int cores, Optional<MemoryLimits> memory) {
        IntSummaryStatistics shares =
                cells.stream().mapToInt(cell -> of(cell, cores, memory)).summaryStatistics();
        int max = cores / shares.getMin();
        if (max == 1) {
            return "On the real clock, one test runs at a time, because two would disturb each other on " + cores
                    + " cores.";
        }
        int min = cores / shares.getMax();
        return "On the real clock, %s tests run at a time, because each needs %s of the %s cores."
                .formatted(range(min, max), range(shares.getMin(), shares.getMax()), cores);
    }

    private static String range(int min, int max) {
        return min == max ? Integer.toString(max) : min + " to " + max;
    }

    /**
     * Estimates how much heap Maelstrom needs for a cell, in MiB. This is a safe guess, based on 0.2.4 at rate 1,000
     * for 20 s, and kafka for 60 s. In 20 s, kafka and g-set needed about 2 GiB, broadcast on 25 nodes 1 GiB,
     * txn-list-append 0.6 GiB, and txn-rw-register, lin-kv and unique-ids 0.3 GiB. The checkers keep the history in
     * memory, and kafka's keep several copies. A read of a set is as long as the set, so such a history grows with the
     * square of the ops.
     */
    public static long heap(Cell cell) {
        double ops = cell.number(TestOption.TIME_LIMIT) * cell.number(TestOption.RATE);
        double history = switch (cell.workload()) {
            case "kafka" -> ops * HEAP_PER_OP_OF_KAFKA + ops * ops * HEAP_PER_SQUARE_OP_OF_KAFKA;
            case "broadcast", "g-set" -> ops * HEAP_PER_OP + ops * ops * HEAP_PER_SQUARE_OP_OF_SETS;
            default -> ops * HEAP_PER_OP;
        };
        return Math.round(HEAP_OF_MAELSTROM + history);
    }
}
