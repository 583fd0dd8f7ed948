package dev.glomers.bench.jepsen;

import dev.glomers.bench.check.MemoryErrors;
import dev.glomers.bench.check.StoredJournal;
import dev.glomers.bench.check.StoredSpacetime;
import dev.glomers.bench.explain.Propagation;
import dev.glomers.bench.explain.causes.ValueFollower;
import dev.glomers.bench.result.MessageWarnings;
import dev.glomers.bench.support.store.NetJournal;
import dev.glomers.bench.support.store.TestMap;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.wire.Message;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What the messages of a test on Maelstrom show. Its journal takes seconds to read, so all readers share one pass over it. */
record StoredMessages(
        MessageWarnings warnings, ServiceRequests services, StoredJournal journal, Optional<ValueFollower> follower) {
    /** A journal that does not fit into memory must not cost the test its verdict, so it counts as missing. */
    static StoredMessages of(Optional<Path> store) {
        StoredMessages none = read(Optional.empty());
        try {
            return MemoryErrors.orElse(() -> read(store), none);
        } catch (IOException e) {
            return none;
        }
    }

    private static StoredMessages read(Optional<Path> store) {
        MessageWarnings warnings = new MessageWarnings();
        ServiceRequests services = new ServiceRequests();
        StoredJournal journal = new StoredJournal();
        Optional<ValueFollower> follower =
                store.flatMap(StoredMessages::workloadOf).flatMap(ValueFollower::of);
        store.ifPresent(directory -> NetJournal.read(directory, event -> {
            services.add(event);
            if (event.isSend()) {
                Message message = StoredSpacetime.message(event.what());
                warnings.sent(message, event.timeNanos());
                journal.sent(event, message);
                follower.ifPresent(values -> values.sent(message, event.message(), event.timeNanos()));
            } else {
                journal.received(event);
                follower.ifPresent(values -> values.received(event.message(), event.timeNanos()));
            }
        }));
        return new StoredMessages(warnings, services, journal, follower);
    }

    private static Optional<String> workloadOf(Path store) {
        try {
            return TestMap.read(store).map(test -> String.valueOf(Edn.at(test.entries(), "name")));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    Optional<Propagation> propagation(Scene scene) {
        return follower.flatMap(values -> values.propagation(scene));
    }

    /** Maelstrom's results with the measurements that the simulator writes below {@code :net}. */
    Map<?, ?> addTo(Map<?, ?> results, Optional<Propagation> propagation) {
        Map<?, ?> counted = services.addTo(results);
        return propagation.isPresent()
                ? belowNet(counted, Propagation.KEY, propagation.get().quantiles())
                : counted;
    }

    static Map<?, ?> belowNet(Map<?, ?> results, String key, Object value) {
        return Edn.at(results, "net") instanceof Map<?, ?> net ? with(results, "net", with(net, key, value)) : results;
    }

    private static Map<?, ?> with(Map<?, ?> map, String key, Object value) {
        Map<@Nullable Object, @Nullable Object> all = new LinkedHashMap<>(map);
        all.put(Keyword.of(key), value);
        return all;
    }
}
