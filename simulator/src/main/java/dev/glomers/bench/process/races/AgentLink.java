package dev.glomers.bench.process.races;

import dev.glomers.bench.process.races.agent.AgentMemory;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.function.Consumer;

/** The bench's side of the {@link AgentMemory} of one node. Use it only while that node is idle. */
final class AgentLink {
    private final ByteBuffer memory;
    private final JavaSites sites;
    private final Consumer<ThreadReport> onReport;

    /** Creates the file, which takes no space until a JVM writes to it. */
    AgentLink(Path file, JavaSites sites, Consumer<ThreadReport> onReport) throws IOException {
        try (RandomAccessFile created = new RandomAccessFile(file.toFile(), "rw")) {
            this.memory = created.getChannel()
                    .map(FileChannel.MapMode.READ_WRITE, 0, AgentMemory.SIZE)
                    .order(ByteOrder.nativeOrder());
        }
        // The node may run as another user.
        file.toFile().setReadable(true, false);
        file.toFile().setWritable(true, false);
        this.sites = sites;
        this.onReport = onReport;
    }

    void arm(int id, Preemption preemption) {
        int slot = AgentMemory.slotOf(preemption.location());
        boolean isReachable = preemption.skip() < AgentMemory.MAX_PASSES;
        memory.putInt(AgentMemory.ID, id);
        memory.putInt(AgentMemory.MILLIS, (int) preemption.millis());
        memory.putInt(AgentMemory.TRIGGER, isReachable ? AgentMemory.trigger(slot, preemption.skip() + 1) : 0);
    }

    void disarm() {
        memory.putInt(AgentMemory.TRIGGER, 0);
    }

    /** Reads what the node's last step has logged, and lets the sites count from zero again. */
    void readLog(long nowNanos) {
        int length = memory.getInt(AgentMemory.LOG_LENGTH);
        if (length == 0) {
            return;
        }
        memory.putInt(AgentMemory.LOG_LENGTH, 0);
        try {
            ByteBuffer log = memory.slice(AgentMemory.LOG, length).order(ByteOrder.nativeOrder());
            while (log.hasRemaining()) {
                readRecord(log, nowNanos);
            }
        } catch (IndexOutOfBoundsException | BufferUnderflowException e) {
            // A thread has lost its turn in the middle of a record. That costs only some sites or frames.
        }
    }

    private void readRecord(ByteBuffer log, long nowNanos) {
        int kind = log.getInt();
        int first = log.getInt();
        int second = log.getInt();
        switch (kind) {
            case AgentMemory.NAMED -> sites.name(first, readText(log));
            case AgentMemory.PASSED -> {
                sites.pass(first, memory.getInt(AgentMemory.passes(first)), nowNanos);
                memory.putInt(AgentMemory.passes(first), 0);
            }
            case AgentMemory.HELD -> onReport.accept(new ThreadReport.Preempted(first, second));
            case AgentMemory.FRAME ->
                onReport.accept(new ThreadReport.JavaFrame(
                        first, new StackTraceElement(readText(log), readText(log), readText(log), second)));
            case AgentMemory.OVERTAKEN -> onReport.accept(new ThreadReport.Overtaken(first, second));
            default -> log.position(log.limit());
        }
    }

    private static String readText(ByteBuffer log) {
        StringBuilder text = new StringBuilder();
        for (int left = log.getInt(); left > 0; left--) {
            text.append(log.getChar());
        }
        return text.toString();
    }
}
