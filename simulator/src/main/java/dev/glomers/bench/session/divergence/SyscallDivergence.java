package dev.glomers.bench.session.divergence;

import dev.glomers.bench.support.store.SyscallRecords;
import dev.glomers.bench.support.store.SyscallRecords.Life;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * How the syscalls of two runs differ. Programs read much that they ignore, so the first result that differs is not
 * always the cause. The cause is among the results that differ before the behavior does, or it is no syscall.
 *
 * @param results calls that returned something else before any node behaved differently, the earliest first. A call
 *     that a node repeats with the same arguments is listed once
 * @param behavior where a node first made another call, made it at another time or in another thread, or wrote other
 *     data. Empty if the nodes ignored all results that differ
 */
public record SyscallDivergence(List<CallDifference> results, Optional<CallDifference> behavior) {
    /** This bounds the memory for a node that reads something else in every call. */
    private static final int MAX_RESULTS_PER_LIFE = 1_000;

    /** The earliest difference of any kind. */
    public CallDifference first() {
        return results.isEmpty() ? behavior.orElseThrow() : results.get(0);
    }

    /** Compares the records of two runs. Returns empty if they are equal, or if there are none. */
    static Optional<SyscallDivergence> between(SyscallRecords first, SyscallRecords second) throws IOException {
        SortedSet<Life> lives = new TreeSet<>(Life.ORDER);
        lives.addAll(first.lives());
        lives.addAll(second.lives());
        List<CallDifference> all = new ArrayList<>();
        for (Life life : lives) {
            try (BufferedReader ofFirst = open(first.file(life));
                    BufferedReader ofSecond = open(second.file(life))) {
                all.addAll(differences(life, ofFirst, ofSecond));
            }
        }
        // Sorting is stable, so the differences of a node keep their order.
        all.sort(CallDifference.BY_TIME);
        Optional<CallDifference> behavior =
                all.stream().filter(each -> !each.isOnlyInResult()).findFirst();
        List<CallDifference> results =
                all.stream().takeWhile(CallDifference::isOnlyInResult).toList();
        return all.isEmpty() ? Optional.empty() : Optional.of(new SyscallDivergence(results, behavior));
    }

    /** Opens a record behind its header. A life that only the other run had has an empty record. */
    private static BufferedReader open(Path file) throws IOException {
        BufferedReader lines = Files.exists(file)
                ? Files.newBufferedReader(file, StandardCharsets.ISO_8859_1)
                : new BufferedReader(Reader.nullReader());
        lines.readLine();
        return lines;
    }

    /** Reads two records until their behavior differs, because later lines no longer correspond to each other. */
    private static List<CallDifference> differences(Life life, BufferedReader first, BufferedReader second)
            throws IOException {
        List<CallDifference> found = new ArrayList<>();
        Set<String> listedCalls = new TreeSet<>();
        for (long number = 2; ; number++) {
            String ofFirst = first.readLine();
            String ofSecond = second.readLine();
            if (ofFirst != null && ofFirst.equals(ofSecond)) {
                continue;
            }
            CallDifference difference = new CallDifference(life, number, parse(ofFirst), parse(ofSecond));
            if (difference.first().isEmpty() && difference.second().isEmpty()) {
                return found;
            }
            if (!difference.isOnlyInResult()) {
                found.add(difference);
                return found;
            }
            if (found.size() < MAX_RESULTS_PER_LIFE
                    && listedCalls.add(difference.earlier().call())) {
                found.add(difference);
            }
        }
    }

    private static Optional<RecordedCall> parse(@Nullable String line) {
        return line == null ? Optional.empty() : RecordedCall.parse(line);
    }
}
