package dev.glomers.bench.process;

import dev.glomers.bench.process.os.ProcessFamily;
import dev.glomers.bench.process.os.Processors;
import dev.glomers.bench.process.os.Uninterrupted;
import dev.glomers.bench.process.program.NodeCommand;
import dev.glomers.bench.sim.EngineRules;
import dev.glomers.bench.sim.NodeLife;
import dev.glomers.bench.sim.NodeLine;
import dev.glomers.bench.sim.Packet;
import dev.glomers.bench.sim.RunningNode;
import dev.glomers.bench.sim.TestNode;
import dev.glomers.checkers.text.Sentences;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;

/** A node that runs as a process, in any language. Threads serve its stdin, stdout and stderr. */
public final class NodeProcess implements RunningNode {
    /** How long to wait for the output that an ended process has left in a pipe. */
    private static final int PIPE_MILLIS = 500;

    /**
     * If more than this waits for a node that does not read its stdin, it is killed. In Maelstrom, it would fill the
     * memory.
     */
    private static final long MAX_UNREAD_BYTES = 64L << 20;

    /** Ends the thread that writes to the process. */
    private static final byte[] POISON = new byte[0];

    private final RealTimeEventLoop loop;
    private final NodeLife life;
    private final ProcessReport report;
    private final BlockingQueue<byte[]> stdin = new LinkedBlockingQueue<>();
    /** For a slow node, more may be waiting: up to an eighth of the heap. */
    private final UnreadInput unreadInput = new UnreadInput(
            MAX_UNREAD_BYTES, Math.max(MAX_UNREAD_BYTES, Runtime.getRuntime().maxMemory() / 8));

    /** Slows down a node that prints faster than the event loop reads. */
    private final Semaphore unhandledBytes = new Semaphore(NodeLine.MAX_BYTES);

    private final List<Thread> threads = new ArrayList<>();
    private final ProcessFamily family;
    private final Process process;
    private final LineSplitter stdout;
    /**
     * False for a muted node, whose output is no longer read. As in Maelstrom, it hangs as soon as the pipe is full.
     */
    private volatile boolean isHeard = true;

    private volatile boolean readsStdin = true;

    private NodeProcess(List<String> prefix, NodeCommand command, Path storage, RealTimeEventLoop loop, NodeLife life)
            throws IOException {
        this.report = new ProcessReport(command);
        this.loop = loop;
        this.life = life;
        Files.createDirectories(storage);
        this.family = ProcessFamily.start(prefix, command.process(command.words(storage.toAbsolutePath()), storage));
        this.process = family.root();
        this.stdout = new LineSplitter(process.getInputStream(), NodeLine.MAX_BYTES);
    }

    /**
     * Starts a process for each life. All find the directory for their storage in the environment variable
     * {@code GLOMERS_STORAGE}.
     *
     * @param prefix a command that executes the node's command in its own process; may be empty
     */
    public static TestNode.Program program(
            List<String> prefix, NodeCommand command, Path storage, RealTimeEventLoop loop) {
        return life -> {
            NodeProcess node = new NodeProcess(prefix, command, storage, loop, life);
            node.startThread("stdin", node::writeStdin);
            Thread stdout = node.startThread("stdout", node::readStdout);
            Thread stderr = node.startThread("stderr", node::readStderr);
            node.startThread("end", () -> node.awaitExit(List.of(stdout, stderr)));
            return node;
        };
    }

    /** Queues a message for stdin. Kills a node that does not read its stdin: see {@link UnreadInput}. */
    @Override
    public void receive(Packet message) {
        if (!readsStdin) {
            return;
        }
        byte[] line = message.stdinLine();
        report.told(line);
        if (unreadInput.add(weight(line))) {
            readsStdin = false;
            stdin.clear();
            report.endedForUnreadInput(unreadInput.waiting());
            process.destroyForcibly();
            return;
        }
        stdin.add(line);
    }

    private static long weight(byte[] line) {
        // A queued message takes more memory than its bytes.
        return line.length + 64L;
    }

    @Override
    public void setSuspended(boolean isSuspended) throws IOException {
        family.signal(isSuspended ? "STOP" : "CONT");
    }

    @Override
    public boolean hasExited() {
        return !process.isAlive();
    }

    @Override
    public void kill() {
        family.end();
        readsStdin = false;
        stdin.add(POISON);
        Uninterrupted.run(() -> {
            for (Thread thread : threads) {
                thread.join(PIPE_MILLIS);
                // The thread may wait for room in the queue of the event loop, which handles no tasks meanwhile.
                thread.interrupt();
            }
        });
        // Closes the pipes, whose other ends another process may hold. Doing this earlier could lose the last output.
        process.destroyForcibly();
    }

    @Override
    public Optional<String> stderrTail() {
        return Optional.of(report.stderr());
    }

    @Override
    public Crash crash(String whyMuted) {
        return report.ofCrash(process.exitValue(), whyMuted);
    }

    @Override
    public Silence explainSilence(long nanos) {
        return report.ofSilence(
                stdout.unended(), nanos, Processors.treeNanos(process.pid()), Processors.waitedNanos(process.pid()));
    }

    private interface PipeWork {
        void run() throws IOException, InterruptedException;
    }

    private Thread startThread(String pipe, PipeWork work) {
        Thread thread = new Thread(
                () -> {
                    try {
                        work.run();
                    } catch (IOException e) {
                        // The process has ended, and its crash report will say how.
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                },
                life.id() + " " + pipe);
        thread.setDaemon(true);
        threads.add(thread);
        thread.start();
        return thread;
    }

    /** Makes the same writes as Maelstrom, so that the node can read a part of a line. */
    private void writeStdin() throws IOException, InterruptedException {
        try (OutputStream out = process.getOutputStream()) {
            for (byte[] line = stdin.take(); line != POISON; line = stdin.take()) {
                for (int from = 0; from < line.length; from += EngineRules.BLOCK_BYTES) {
                    out.write(line, from, Math.min(EngineRules.BLOCK_BYTES, line.length - from));
                    out.flush();
                }
                out.write('\n');
                out.flush();
                unreadInput.read(weight(line));
            }
        } finally {
            readsStdin = false;
            stdin.clear();
        }
    }

    private void readStdout() throws IOException, InterruptedException {
        for (byte[] line = stdout.next(); line != null && isHeard; line = stdout.next()) {
            byte[] each = line;
            boolean isComplete = stdout.unended().bytes() == 0;
            report.printed(each);
            int weight = Math.max(1, each.length);
            unhandledBytes.acquire(weight);
            loop.post(() -> {
                unhandledBytes.release(weight);
                isHeard = life.printed(each, isComplete);
            });
            if (each.length == NodeLine.MAX_BYTES) {
                break;
            }
        }
    }

    private void readStderr() throws IOException {
        // Longer lines are split.
        LineSplitter reader = new LineSplitter(process.getErrorStream(), 1 << 20);
        for (byte[] line = reader.next(); line != null; line = reader.next()) {
            String text = new String(line, StandardCharsets.UTF_8);
            report.logged(text);
            life.log(text);
        }
    }

    private void awaitExit(List<Thread> readers) throws InterruptedException {
        process.waitFor();
        for (Thread reader : readers) {
            // A child of the process may hold the other end of the pipe.
            reader.join(PIPE_MILLIS);
        }
        Sentences how = report.ofEnd(process.exitValue());
        loop.post(() -> life.exited(how));
    }

    /**
     * Recognizes a node that has stopped reading. A slow one still reads something in the time in which half of the
     * limit arrives.
     */
    static final class UnreadInput {
        private final long limit;
        private final long maxBytes;
        private final AtomicLong waiting = new AtomicLong();
        private final AtomicLong reads = new AtomicLong();
        /** The number of waiting bytes at which to check again, and the number of reads at the last check. */
        private long lookAt;

        private long readsSeen = -1;

        /** The maximal numbers of waiting bytes: for a node that reads nothing, and for any node. */
        UnreadInput(long limit, long maxBytes) {
            this.limit = limit;
            this.maxBytes = maxBytes;
            this.lookAt = limit / 2;
        }

        /** Adds a message. Returns whether the node must be killed. Must always be called from the same thread. */
        boolean add(long bytes) {
            long now = waiting.addAndGet(bytes);
            if (now > maxBytes) {
                return true;
            }
            if (now < limit / 2) {
                lookAt = limit / 2;
                readsSeen = -1;
            } else if (now > lookAt) {
                long reading = reads.get();
                if (reading == readsSeen) {
                    return true;
                }
                readsSeen = reading;
                lookAt = now + limit / 2;
            }
            return false;
        }

        /** Removes a message that was read. Can be called from any thread. */
        void read(long bytes) {
            reads.incrementAndGet();
            waiting.addAndGet(-bytes);
        }

        long waiting() {
            return waiting.get();
        }
    }
}
