package dev.glomers.bench.process.tracer;

import dev.glomers.bench.process.os.TemporaryDirectory;
import dev.glomers.bench.sim.DiskEvent;
import dev.glomers.bench.sim.DiskMoment;
import dev.glomers.bench.sim.DiskOptions;
import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.sim.FileCall;
import dev.glomers.bench.sim.NodeDisk;
import dev.glomers.bench.sim.NodeLife;
import dev.glomers.bench.sim.NodeTime;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The disk of a node that runs under the tracer. The tracer of each life simulates it, and keeps the changes that are
 * not yet durable in a state file. This class carries that file and the faults from one life to the next.
 */
public final class TracedDisk implements NodeDisk {
    /**
     * Says what a test needs of the disk.
     *
     * @param isSimulated whether the disk knows what is durable
     * @param canFail whether faults hit this disk, so that data outside the directory is worth a warning
     * @param watchesChanges whether a kill can be aimed between two changes of files
     */
    public record Use(boolean isSimulated, boolean canFail, boolean watchesChanges) {}

    private record Watch(DiskMoment moment, LongConsumer listener) {}

    private final Use use;
    private final Path directory;
    private final DiskOptions options;
    private final TemporaryDirectory temporary;
    private final String id;
    private final EventLoop loop;
    private final NodeTime time;
    private final DiskEventLog events;
    private final DataElsewhere elsewhere;
    private final UpdateLengths updates = new UpdateLengths();
    private final RecentChanges changes = new RecentChanges();

    private Errors errors = Errors.NONE;
    private long slowdownNanos;
    private @Nullable Watch watch;
    private @Nullable Listener listener;
    private boolean allowsHolds;
    private DiskReport.@Nullable Held lastHold;
    private long lastHoldNanos;
    private int powerFailures;
    private boolean hadFilesAtPowerFailure;

    /** The paths under which the tracer may know the storage directory. */
    private List<Path> storagePaths = List.of();

    /** The node's current or last life. */
    private @Nullable TracedNode node;

    public TracedDisk(
            String id,
            Path directory,
            DiskOptions options,
            TemporaryDirectory temporary,
            EventLoop loop,
            NodeTime time,
            Use use) {
        this.use = use;
        this.id = id;
        this.directory = directory;
        this.options = options;
        this.temporary = temporary;
        this.loop = loop;
        this.time = time;
        this.events = new DiskEventLog(id);
        this.elsewhere = new DataElsewhere(directory, temporary, use.canFail());
    }

    /**
     * The tracer's options for this disk, with the faults that are on.
     *
     * @param storage the path by which that tracer finds the directory
     */
    List<String> tracerFlags(Path storage) throws IOException {
        List<String> flags = new ArrayList<>();
        if (use.watchesChanges()) {
            storagePaths = List.of(storage, directory.toRealPath());
            Collections.addAll(flags, "-F", DiskProtocol.WATCH_CHANGES);
        }
        if (watch != null) {
            Collections.addAll(flags, "-F", DiskProtocol.watch(watch.moment()));
        }
        if (!use.isSimulated()) {
            return flags;
        }
        Collections.addAll(flags, "-d", storage.toString());
        Collections.addAll(flags, "-D", stateFile().toString());
        Collections.addAll(flags, "-E", options.fileSystem().name().toLowerCase(Locale.ROOT));
        if (syncDelayNanos() > 0) {
            Collections.addAll(flags, "-F", DiskProtocol.syncDelay(syncDelayNanos()));
        }
        if (!errors.equals(Errors.NONE)) {
            Collections.addAll(flags, "-F", DiskProtocol.errors(errors));
        }
        return flags;
    }

    private Path stateFile() throws IOException {
        return temporary.path().resolve("disk-" + id);
    }

    private long syncDelayNanos() {
        return options.syncDelayNanos() + slowdownNanos;
    }

    /** How often the node's machine has lost its power, and so has been rebooted. */
    int powerFailures() {
        return powerFailures;
    }

    boolean isSimulated() {
        return use.isSimulated();
    }

    void noteImage(List<String> sharedTargets) {
        elsewhere.noteImage(sharedTargets);
    }

    void attach(TracedNode started) {
        node = started;
        updates.noteStart();
        if (listener != null) {
            listener.starts();
            allowHolds(allowsHolds);
        }
    }

    /** Notes that the node has sent a message or a segment. */
    void noteMessage() {
        updates.noteMessage();
        if (listener != null) {
            listener.sends();
        }
    }

    /** Handles an event of the tracer in this life. */
    void accept(DiskReport report, NodeLife life) {
        if (report instanceof DiskReport.Syncing syncing) {
            onSync(syncing);
        } else if (report instanceof DiskReport.Held held) {
            onHold(held);
        } else if (report instanceof DiskReport.Calls calls) {
            onCall(calls.call(), calls.needsAnswer());
        } else if (report instanceof DiskReport.Torn torn) {
            addCall(DiskEvent.Kind.TORN_CALL, torn.call());
        } else if (report instanceof DiskReport.Failed failed) {
            life.noteDiskError();
            events.addError(failed.kind(), failed.file(), loop.nowNanos());
        } else if (report instanceof DiskReport.Elsewhere file) {
            elsewhere.add(file, life);
        }
    }

    private void onSync(DiskReport.Syncing syncing) {
        long nanos = Math.max(0, time.loopTimeNanos(syncing.endNanos()) - loop.nowNanos());
        if (listener != null) {
            listener.syncs(syncing.file(), nanos);
        }
        if (syncing.isAwaited() && watch != null && watch.moment() instanceof DiskMoment.Sync sync) {
            watch.listener().accept(nanos);
            changeDisk(DiskProtocol.watch(sync));
        }
    }

    private void onHold(DiskReport.Held held) {
        if (watch == null) {
            lastHold = held;
            lastHoldNanos = loop.nowNanos();
        } else {
            changes.hold();
            addCalls(held);
            watch.listener().accept(0);
        }
    }

    private void onCall(DiskReport.Call call, boolean needsAnswer) {
        if (call.kind() != FileCall.SYNC) {
            updates.noteChange();
        }
        String file = fileOf(call);
        boolean holds = listener != null && listener.holds(call.kind(), file, needsAnswer);
        if (!holds && call.kind() != FileCall.SYNC) {
            changes.announce(new FileChange(call.kind(), file, loop.nowNanos()));
        }
        if (needsAnswer && node != null) {
            node.sendWithoutResponse(holds ? new TracerCommand.Hold() : new TracerCommand.Resume());
        }
    }

    private void addCalls(DiskReport.Held held) {
        held.last().ifPresent(last -> addCall(DiskEvent.Kind.LAST_CALL, last));
        addCall(DiskEvent.Kind.NEXT_CALL, held.next());
    }

    private void addCall(DiskEvent.Kind kind, DiskReport.Call call) {
        events.addCall(kind, call.kind(), fileOf(call), Math.min(time.loopTimeNanos(call.atNanos()), loop.nowNanos()));
    }

    /** The path stays a string, because the locale may not allow its characters in a Path. */
    private String fileOf(DiskReport.Call call) {
        return storagePaths.stream()
                .map(storage -> storage + "/")
                .filter(call.path()::startsWith)
                .map(prefix -> call.path().substring(prefix.length()))
                .findFirst()
                .orElseGet(() -> temporary.withoutName(call.path()));
    }

    private void changeDisk(String fault) {
        if (node != null) {
            node.changeDisk(fault);
        }
    }

    @Override
    public Path directory() {
        return directory;
    }

    @Override
    public boolean hasHeldFiles() {
        return hadFilesAtPowerFailure || !elsewhere.isStorageEmpty();
    }

    @Override
    public Optional<String> fileElsewhere() {
        return elsewhere.firstFile();
    }

    @Override
    public void watch(DiskMoment moment, LongConsumer listener) {
        watch = new Watch(moment, listener);
        changeDisk(DiskProtocol.watch(moment));
    }

    @Override
    public void stopWatching() {
        watch = null;
        changes.release();
    }

    @Override
    public void setListener(Listener listener) {
        this.listener = listener;
    }

    @Override
    public void allowHolds(boolean areAllowed) {
        allowsHolds = areAllowed;
        if (node != null) {
            node.sendWithoutResponse(new TracerCommand.Ask(areAllowed));
        }
    }

    @Override
    public void noteKill() {
        if (lastHold != null && loop.nowNanos() == lastHoldNanos + 1) {
            addCalls(lastHold);
        }
    }

    @Override
    public boolean changesFiles() {
        return updates.hasChanges();
    }

    @Override
    public List<Integer> updateLengths() {
        return updates.latest();
    }

    @Override
    public List<FileChange> recentChanges() {
        return changes.list();
    }

    @Override
    public void cutPower(Loss loss) {
        powerFailures++;
        hadFilesAtPowerFailure = hasHeldFiles();
        String fault = DiskProtocol.powerFailure(loss);
        elsewhere.warnIfStorageIsEmpty();
        TracerProcess running = node == null ? null : node.endWith(fault);
        if (running != null) {
            readLosses(running);
            return;
        }
        try {
            List<String> command =
                    new ArrayList<>(List.of(TracerProgram.ours().file().toString()));
            command.addAll(tracerFlags(directory));
            Collections.addAll(command, "-t", Long.toString(time.clockNanos(loop.nowNanos())), "-F", fault);
            TracerProcess withoutNode = new TracerProcess(new ProcessBuilder(command));
            try {
                readLosses(withoutNode);
            } finally {
                withoutNode.killAndWait();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reads events until the tracer exits. A power failure that the tracer has not completed would falsify the test. */
    private void readLosses(TracerProcess tracer) {
        boolean isComplete = false;
        for (TracerEvent event = tracer.nextEvent(); event != null; event = tracer.nextEvent()) {
            DiskReport report = event instanceof TracerEvent.OfDisk ofDisk ? ofDisk.report() : null;
            if (report instanceof DiskReport.Lost lost) {
                long first = Math.min(time.loopTimeNanos(lost.atNanos()), loop.nowNanos());
                events.addLoss(lost.kind(), lost.file(), first, lost.isTimeExact() ? first : loop.nowNanos());
            }
            isComplete |= report instanceof DiskReport.PoweredOff;
        }
        if (!isComplete && !Thread.currentThread().isInterrupted()) {
            throw new TracerFailure("The power failure of node " + id + " could not be simulated: "
                    + tracer.awaitExit().message());
        }
    }

    @Override
    public void flush() {
        try {
            Files.deleteIfExists(stateFile());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void ignoreSyncs() {
        changeDisk(DiskProtocol.IGNORE_SYNCS);
    }

    @Override
    public void setErrors(Errors others) {
        if (!others.equals(errors)) {
            errors = others;
            changeDisk(DiskProtocol.errors(errors));
        }
    }

    @Override
    public void setSlowdownNanos(long nanos) {
        if (nanos != slowdownNanos) {
            slowdownNanos = nanos;
            changeDisk(DiskProtocol.syncDelay(syncDelayNanos()));
        }
    }

    @Override
    public List<DiskEvent> takeEvents() {
        return events.take();
    }
}
