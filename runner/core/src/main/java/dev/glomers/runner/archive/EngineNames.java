package dev.glomers.runner.archive;

import java.util.Optional;

/**
 * Users know two engines, {@code simulator} and {@code maelstrom}. In JSON, CSV and SQL, the first has the name {@code
 * embedded}, and the second {@code docker} or {@code local}.
 */
public final class EngineNames {
    public static final String STORED_SIMULATOR = "embedded";

    /** What users write for the real Maelstrom. A run stores the engine that it stood for, {@code docker} or {@code local}. */
    public static final String MAELSTROM = "maelstrom";

    private EngineNames() {}

    /** The value of {@code --engine} that chooses exactly this stored engine. */
    public static String option(String stored) {
        return stored.equals(STORED_SIMULATOR) ? "simulator" : stored;
    }

    /** The name of a stored engine for lists and pages. It is not {@code maelstrom} if another program stood in for that. */
    public static String shown(String stored, String harness) {
        boolean isMaelstrom = place(stored).isPresent() && HarnessKind.of(harness) == HarnessKind.MAELSTROM;
        return isMaelstrom ? MAELSTROM : option(stored);
    }

    /** Where a stored engine runs Maelstrom: {@code in Docker}. Empty for the simulator, and for imported tests. */
    public static Optional<String> place(String stored) {
        return switch (stored) {
            case "docker" -> Optional.of("in Docker");
            case "local" -> Optional.of("without Docker");
            default -> Optional.empty();
        };
    }

    /**
     * What ran the tests, such as {@code Maelstrom 0.2.4} or {@code simulator 1.3.0}. The stored engine is added only if
     * another program stood in for Maelstrom: {@code docker (simulator 1.3.0)}.
     */
    public static String withHarness(String engine, String harness) {
        String shown = HarnessKind.shown(harness);
        boolean isStandIn = !engine.equals(STORED_SIMULATOR) && HarnessKind.of(harness) != HarnessKind.MAELSTROM;
        return isStandIn ? engine + " (" + shown + ")" : shown;
    }
}
