package dev.glomers.bench.nemesis.episode;

import dev.glomers.bench.sim.Packet;
import dev.glomers.bench.sim.Segment;
import java.util.stream.IntStream;

/**
 * Reduces messages and log lines to their kinds, by leaving out the numbers, ids and paths in which similar events
 * differ. A kind is a hash, which is the same on every machine.
 */
public final class EventKinds {
    /** Later words of a log line are mostly data. */
    private static final int WORDS = 6;

    private static final int MAX_LINE_LENGTH = 400;

    /** Shorter words are often made of random letters, such as hexadecimal digits. */
    private static final int MIN_WORD_LENGTH = 3;

    /** The constants of the hash function FNV-1a. */
    private static final long OFFSET = 0xcbf29ce484222325L;

    private static final long PRIME = 0x100000001b3L;

    /** The traits of a character, as bits. */
    private static final int SEPARATOR = 1;

    private static final int OUTSIDE_WORDS = 2;
    private static final int NOT_HEXADECIMAL = 4;

    /** Most nodes log each message, so the traits of common characters are looked up. */
    private static final int[] ASCII_TRAITS =
            IntStream.range(0, 128).map(EventKinds::traitsOf).toArray();

    private EventKinds() {}

    /** The first word of a message's type. For TCP and UDP without a known protocol, it is the rough size. */
    public static long of(Packet packet) {
        String type = packet.type();
        if (!packet.isSegment()) {
            return type.hashCode();
        }
        if (packet.isUnreadable()) {
            int sizeBits = Integer.SIZE - Integer.numberOfLeadingZeros(packet.payloadBytes());
            return combine(packet.isSegment(Segment.Kind.DATAGRAM) ? 'u' : 't', sizeBits);
        }
        // A segment without bytes has a label of two words, such as "tcp reset".
        return ofWords(type, packet.isOpaque() ? 1 : 2);
    }

    /** The first words of a log line that consist only of letters. */
    public static long ofLogLine(String line) {
        return ofWords(line, WORDS);
    }

    public static long combine(long first, long second) {
        long hash = (first * PRIME ^ second) * PRIME;
        return hash ^ hash >>> Integer.SIZE;
    }

    private static long ofWords(String text, int maxWords) {
        char[] letters = new char[Math.min(text.length(), MAX_LINE_LENGTH) + 1];
        // The last element stays 0, which ends the last word.
        text.getChars(0, letters.length - 1, letters, 0);
        long kind = OFFSET;
        int words = 0;
        int begin = 0;
        int traits = 0;
        for (int i = 0; i < letters.length && words < maxWords; i++) {
            int ofLetter = letters[i] < ASCII_TRAITS.length ? ASCII_TRAITS[letters[i]] : traitsOf(letters[i]);
            if (ofLetter != SEPARATOR) {
                traits |= ofLetter;
                continue;
            }
            if (traits == NOT_HEXADECIMAL && i - begin >= MIN_WORD_LENGTH) {
                kind = combine(kind, text.substring(begin, i).hashCode());
                words++;
            }
            begin = i + 1;
            traits = 0;
        }
        return kind;
    }

    /** A slash and a dash separate nothing, so that a path or an id is left out as a whole. */
    private static int traitsOf(int letter) {
        if (letter <= ' ' || "\"',:;=()[]{}<>".indexOf(letter) >= 0) {
            return SEPARATOR;
        }
        if (!Character.isLetter(letter) && "_.+!?".indexOf(letter) < 0) {
            return OUTSIDE_WORDS;
        }
        return Character.digit(letter, 16) < 0 ? NOT_HEXADECIMAL : 0;
    }
}
