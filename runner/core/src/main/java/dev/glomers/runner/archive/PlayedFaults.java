package dev.glomers.runner.archive;

import dev.glomers.bench.plan.TestOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** What the archive records of a run that has played the faults of another one. None of it is in the stores. */
public final class PlayedFaults {
    /** The fact of the provenance that has the {@link #origin}. */
    static final String FACT = "faults-from";

    public static final String FLAG = "--" + TestOption.NEMESIS_SCRIPT.label();

    /** How a client's op begins in a script. */
    private static final Pattern REQUEST = Pattern.compile("(^|; )[0-9.]+ client ");

    private PlayedFaults() {}

    /** The run whose nemesis chose the faults of this one, as {@code EXPERIMENT/RUN-ID}. That is usually itself. */
    public static String origin(RunManifest run) {
        return run.provenance().getOrDefault(FACT, run.experiment() + "/" + run.runId());
    }

    public static RunManifest withOrigin(RunManifest run, String origin) {
        return run.withProvenance(new TreeMap<>(Map.of(FACT, origin)));
    }

    /** Whether the cell's script also has its requests, which make it too long for a command line. */
    public static boolean hasRequests(CellRecord cell) {
        return script(cell).filter(PlayedFaults::hasRequests).isPresent();
    }

    public static boolean hasRequests(String script) {
        return REQUEST.matcher(script).find();
    }

    /** The cell's {@code nemesis-script}; empty if its seed chose its faults. */
    public static Optional<String> script(CellRecord cell) {
        List<String> flags =
                cell.argv().stream().takeWhile(word -> !word.equals("--")).toList();
        return flags.stream().dropWhile(word -> !word.equals(FLAG)).skip(1).findFirst();
    }
}
