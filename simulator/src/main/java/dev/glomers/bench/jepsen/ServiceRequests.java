package dev.glomers.bench.jepsen;

import dev.glomers.bench.sim.ServiceCounts;
import dev.glomers.bench.sim.service.Services;
import dev.glomers.bench.support.store.NetJournal;
import java.util.Map;
import java.util.TreeMap;

/** Counts the requests to the services in Maelstrom's journal, since its results do not tell them from other messages. */
final class ServiceRequests {
    private final ServiceCounts counts = new ServiceCounts();

    /** By service. A service handles one request at a time, and a request need not have a msg_id. */
    private final Map<String, String> lastTypes = new TreeMap<>();

    void add(NetJournal.Event event) {
        NetJournal.Sent message = event.what();
        if (!event.isSend() && Services.IDS.contains(message.dest())) {
            lastTypes.put(message.dest(), String.valueOf(message.get("type")));
        } else if (event.isSend() && lastTypes.containsKey(message.src())) {
            counts.add(
                    message.src(),
                    lastTypes.remove(message.src()),
                    message.get("code") instanceof Long code ? code : null);
        }
    }

    /** The results with {@code :services} below {@code :net}, as the simulator writes them. */
    Map<?, ?> addTo(Map<?, ?> results) {
        Map<?, ?> byService = counts.toEdn();
        return byService.isEmpty() ? results : StoredMessages.belowNet(results, "services", byService);
    }
}
