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

    /** A stored engine with its harness: {@code docker (Maelstrom 0.2.4)}, or only {@code simulator 1.3.0}. */
    public static String withHarness(String engine, String harness) {
        String shown = HarnessKind.shown(harness);
        return engine.equals(STORED_SIMULATOR) ? shown : engine + " (" + shown + ")";
    }
}
