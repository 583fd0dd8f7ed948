package dev.glomers.runner.cli.machine;

import dev.glomers.bench.process.load.MachineLoad;
import dev.glomers.runner.archive.HarnessKind;
import dev.glomers.runner.cli.common.Amounts;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.engine.Docker;
import dev.glomers.runner.engine.DockerDaemon;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.engine.GlomersImage;
import dev.glomers.runner.engine.MemoryLimits;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Mebibytes;
import dev.glomers.runner.run.CellTask;
import dev.glomers.runner.run.CpuShare;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** Checks whether a machine has what cells on the wall clock need. */
public final class MachineChecks {
    /** In MiB: Maelstrom's JVM with its smallest heap, and 25 of our nodes. */
    private static final long MIN_MEMORY = 3 * 1024;

    private static final long MIN_FREE_MEMORY = 2 * 1024;
    /** Most successful cells leave less than half of this; a failed one can leave ten times as much. */
    private static final long BYTES_PER_CELL = 4L << 20;

    private static final long MIN_DISK = 1L << 30;
    private static final double MAX_BUSY_SHARE = 0.3;
    private static final double MAX_LATENESS_MILLIS = 5;
    private static final String USE_SIMULATOR = "run an example node on --engine simulator, in virtual time";
    private static final String LARGER_DAEMON = "give the daemon's machine more, or " + USE_SIMULATOR;

    private static final int SHOWN = 3;
    /** Their checkers draw the cycles that they find. */
    private static final List<String> CYCLES = List.of("kafka", "txn-list-append", "txn-rw-register");

    private MachineChecks() {}

    /** @param text what was found, and the fix if it is not good */
    record Check(String name, boolean good, String text) {
        private Check(String name, boolean good, String found, String problem) {
            this(name, good, good ? found : found + problem);
        }

        String warning() {
            return name + ": " + text;
        }
    }

    /** Checks for half a second the machine on which so many cells will run. */
    private static List<Check> of(MemoryLimits memoryLimits, Path results, int cells, boolean isTraced) {
        List<Check> checks = new ArrayList<>();
        if (isTraced) {
            checks.add(memory(memoryLimits, OptionalLong.empty()));
        } else if (memoryLimits.isDaemons()) {
            DockerDaemon daemon = Docker.daemon();
            checks.addAll(daemon(daemon, memoryLimits));
            checks.addAll(daemon.isHere() ? pace(true) : List.of());
        } else {
            return machine(memoryLimits, results, cells, true);
        }
        LocalMachine.freeDisk(results).ifPresent(free -> checks.add(disk(free, results, cells)));
        return checks;
    }

    /** @param areCellsHere whether cells run on this machine, so that its load disturbs them */
    static List<Check> machine(MemoryLimits memoryLimits, Path results, int cells, boolean areCellsHere) {
        List<Check> checks = new ArrayList<>();
        checks.add(memory(memoryLimits, LocalMachine.freeMemory()));
        checks.add(cores(LocalMachine.cores(), USE_SIMULATOR));
        LocalMachine.freeDisk(results).ifPresent(free -> checks.add(disk(free, results, cells)));
        checks.addAll(pace(areCellsHere));
        return checks;
    }

    static List<Check> daemon(DockerDaemon daemon, MemoryLimits memoryLimits) {
        String unlimited = daemon.unlimited();
        return List.of(
                memory(memoryLimits, daemon.isHere() ? LocalMachine.freeMemory() : OptionalLong.empty()),
                cores(daemon.cores(), LARGER_DAEMON),
                new Check(
                        "limits",
                        unlimited.isEmpty(),
                        unlimited.isEmpty()
                                ? "the daemon can limit everything that a test uses"
                                : "the daemon can't limit " + unlimited
                                        + ", so a node may starve the engine and other programs; docker info says"
                                        + " what the kernel lacks"));
    }

    private static List<Check> pace(boolean areCellsHere) {
        try {
            return List.of(
                    load(LocalMachine.coresBusyElsewhere(), LocalMachine.cores(), areCellsHere),
                    clock(LocalMachine.timerLateness(), areCellsHere));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }

    static Check memory(MemoryLimits memoryLimits, OptionalLong free) {
        String found = Mebibytes.show(memoryLimits.machine())
                + (free.isPresent() ? ", " + Mebibytes.show(free.getAsLong()) + " free" : "");
        boolean isEnough = memoryLimits.machine() >= MIN_MEMORY && free.orElse(Long.MAX_VALUE) >= MIN_FREE_MEMORY;
        String fix =
                memoryLimits.isDaemons() && free.isEmpty() ? LARGER_DAEMON : "end other programs, or " + USE_SIMULATOR;
        return new Check(
                "memory",
                isEnough,
                found + "; "
                        + (isEnough
                                ? share(memoryLimits)
                                : "Maelstrom with 25 nodes needs about " + Mebibytes.show(MIN_MEMORY) + ": " + fix));
    }

    /** {@code a cell may use 5.8 GiB, including 3 GiB for the harness's heap and 2 GiB for its nodes} */
    public static String share(MemoryLimits limits) {
        return "a test may use " + Mebibytes.show(limits.whole()) + ", including " + Mebibytes.show(limits.harness())
                + " for the engine's heap and " + Mebibytes.show(limits.nodes()) + " for its nodes";
    }

    static Check cores(int cores, String fix) {
        String problem = ", which the engine and the nodes share, so latencies include the engine's work: " + fix;
        return new Check("cores", cores > 1, Integer.toString(cores), problem);
    }

    static Check load(double busy, int cores, boolean areCellsHere) {
        if (busy < 0) {
            return new Check("load", true, "unknown on this system");
        }
        return pace(
                "load",
                busy <= MAX_BUSY_SHARE * cores,
                MachineLoad.ofCores(busy, cores) + " busy with other things",
                ", which disturbs tests on the real clock: wait until they are done, or " + USE_SIMULATOR,
                areCellsHere);
    }

    static Check clock(double lateMillis, boolean areCellsHere) {
        return pace(
                "clock",
                lateMillis <= MAX_LATENESS_MILLIS,
                String.format(Locale.ROOT, "timers are up to %.1f ms late", lateMillis),
                "; the machine is busy or its host pauses it, which increases latencies: wait, or " + USE_SIMULATOR,
                areCellsHere);
    }

    private static Check pace(String name, boolean good, String found, String problem, boolean areCellsHere) {
        return areCellsHere
                ? new Check(name, good, found, problem)
                : new Check(name, true, found + "; tests in Docker run on another machine");
    }

    static Check disk(long free, Path results, int cells) {
        long needed = Math.max(MIN_DISK, cells * BYTES_PER_CELL);
        String problem = ", and this may take " + Amounts.bytes(needed)
                + ": free some space with glomers clean --keep N, or choose other --results";
        return new Check("disk", free >= needed, Amounts.bytes(free) + " free for " + results, problem);
    }

    /** Warns before a run of problems that will spoil its results, each with its fix. */
    public static void warn(Engine engine, List<Cell> cells, Path results, Terminal terminal) {
        if (cells.stream().allMatch(cell -> CellTask.isVirtual(cell, engine))) {
            return;
        }
        MemoryLimits memoryLimits = engine.memory().orElse(MemoryLimits.shareOf(LocalMachine.memory()));
        List<String> warnings = new ArrayList<>();
        of(memoryLimits, results, cells.size(), engine.isTraced()).stream()
                .filter(check -> !check.good())
                .forEach(check -> warnings.add(check.warning()));
        if (isMaelstrom(engine.harness())) {
            heap(memoryLimits, cells).ifPresent(warnings::add);
        }
        warnings.addAll(tools(engine.name(), engine.harness(), cells, LocalMachine.hasProgram("dot")));
        warnings.forEach(warning -> terminal.println(terminal.warning(warning)));
    }

    /** Programs that Jepsen's analysis may miss. Without git and gnuplot, a local Maelstrom is not started at all. */
    static List<String> tools(String engine, String harness, List<Cell> cells, boolean hasDot) {
        boolean mayFindCycles = cells.stream().anyMatch(cell -> CYCLES.contains(cell.workload()));
        if (engine.equals("local") && isMaelstrom(harness) && !hasDot && mayFindCycles) {
            return List.of(
                    "no dot on the PATH: Maelstrom can't draw anomalies of transactions or logs, and then says unknown"
                            + " instead of invalid; install graphviz");
        }
        return engine.equals("docker") && harness.equals(GlomersImage.UNKNOWN_HARNESS)
                ? List.of("the image does not say what is in it: if it is Maelstrom, it needs git to start a test,"
                        + " gnuplot for any verdict, and graphviz for anomalies; ./glomers image build makes an"
                        + " image with all three")
                : List.of();
    }

    private static boolean isMaelstrom(String harness) {
        return HarnessKind.of(harness) == HarnessKind.MAELSTROM;
    }

    private static Optional<String> heap(MemoryLimits memoryLimits, List<Cell> cells) {
        List<Cell> hungry = cells.stream()
                .filter(cell -> CpuShare.heap(cell) > memoryLimits.harness())
                .sorted(Comparator.comparing(CpuShare::heap).reversed())
                .toList();
        if (hungry.isEmpty()) {
            return Optional.empty();
        }
        String some = hungry.stream().limit(SHOWN).map(Cell::id).collect(Collectors.joining(", "));
        return Optional.of("memory: Maelstrom's heap is " + Mebibytes.show(memoryLimits.harness())
                + ", and its analysis of "
                + (hungry.size() <= SHOWN ? some : hungry.size() + " tests (" + some + ", ...)") + " may need up to "
                + Mebibytes.show(CpuShare.heap(hungry.get(0)))
                + ": use a larger --harness-memory, or a lower rate or time-limit");
    }
}
