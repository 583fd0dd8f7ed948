package dev.glomers.runner.archive;

/** The engine that users know as {@code simulator} has the name {@code embedded} in JSON, CSV and SQL. */
public final class EngineNames {
    public static final String STORED_SIMULATOR = "embedded";

    /** What users write for the real Maelstrom. A run stores the engine that it stood for, {@code docker} or {@code local}. */
    public static final String MAELSTROM = "maelstrom";

    private EngineNames() {}

    /** The name of a stored engine for messages, pages and commands. */
    public static String shown(String stored) {
        return stored.equals(STORED_SIMULATOR) ? "simulator" : stored;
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
