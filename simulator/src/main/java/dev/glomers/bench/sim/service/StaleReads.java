package dev.glomers.bench.sim.service;

import java.util.LinkedHashMap;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * Decides for the option {@code stale-reads} which of its possible answers a store gives. While a client waits for a
 * response, it is the oldest. Maelstrom draws that one often enough to fail a node that relies on a newer one.
 *
 * <p>But on Maelstrom, a node that keeps asking catches up almost certainly, and correct nodes rely on that. So they
 * also catch up here if they ask while no client waits, or if they repeat a request. {@code services.clj} has the same
 * rule for Maelstrom.
 */
public final class StaleReads {
    /** A node that is one change behind gets so many old answers in a row in one of eight tests on Maelstrom. */
    static final int MAX_OLD_ANSWERS = 3;

    /** Which of the states that a store may use it should use. */
    enum Age {
        RANDOM,
        OLDEST,
        NEWEST
    }

    private record Request(String service, String node, String type, JsonNode key) {}

    private final boolean isOn;
    /** How often each request was sent since the last moment at which no client waited. */
    private final Map<Request, Integer> counts = new LinkedHashMap<>();

    private int waitingClients;

    public StaleReads(boolean isOn) {
        this.isOn = isOn;
    }

    /**
     * Notes that a client has invoked an op with this function.
     *
     * @return what must run when the op completes
     */
    public Runnable begin(String f) {
        // The clients of kafka repeat their final polls until they have caught up, which they then never would.
        if (f.equals("poll")) {
            return () -> {};
        }
        waitingClients++;
        return () -> {
            if (--waitingClients == 0) {
                counts.clear();
            }
        };
    }

    Age ageFor(String service, String node, JsonNode body) {
        if (!isOn) {
            return Age.RANDOM;
        }
        Request request = new Request(service, node, body.path("type").asString(""), body.path("key"));
        boolean isOld = waitingClients > 0 && counts.merge(request, 1, Integer::sum) <= MAX_OLD_ANSWERS;
        return isOld ? Age.OLDEST : Age.NEWEST;
    }
}
