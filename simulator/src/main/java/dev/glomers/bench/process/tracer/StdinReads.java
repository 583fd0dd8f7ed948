package dev.glomers.bench.process.tracer;

import dev.glomers.bench.sim.EngineRules;
import dev.glomers.bench.sim.Packet;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Decides what each read of a node's stdin returns. Maelstrom writes a message in blocks, then its line break, and then at
 * once the next message that is due. Whether the node reads between two of these writes is up to the kernel's scheduler,
 * and here to the seed. The patch's {@code pipes.clj} does the same for Maelstrom in virtual time.
 *
 * <p>Each choice follows from the seed and the message's id, so it is the same whether or not the node runs ahead.
 */
record StdinReads(long seed) {
    boolean isLate(Packet message) {
        return new SplittableRandom(seed + message.id()).nextDouble() < EngineRules.LATE_READ_SHARE;
    }

    /** The text of a {@link TracerCommand.Input} with these messages, of which the node reads all but the last late. */
    byte[] input(List<Packet> messages) {
        ByteArrayOutputStream input = new ByteArrayOutputStream();
        for (Packet message : messages) {
            if (input.size() > 0) {
                input.write(TracerProtocol.LINE_BREAK);
            }
            SplittableRandom random = new SplittableRandom(~seed + message.id());
            byte[] line = message.stdinLine();
            for (int from = 0; from < line.length; from += EngineRules.BLOCK_BYTES) {
                input.write(line, from, Math.min(EngineRules.BLOCK_BYTES, line.length - from));
                if (random.nextDouble() < EngineRules.EARLY_READ_SHARE) {
                    input.write(TracerProtocol.END_OF_WRITE);
                }
            }
        }
        return input.toByteArray();
    }
}
