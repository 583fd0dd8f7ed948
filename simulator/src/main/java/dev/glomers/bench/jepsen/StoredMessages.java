package dev.glomers.bench.jepsen;

import dev.glomers.bench.check.MemoryErrors;
import dev.glomers.bench.check.StoredJournal;
import dev.glomers.bench.check.StoredSpacetime;
import dev.glomers.bench.result.MessageWarnings;
import dev.glomers.bench.support.store.NetJournal;
import dev.glomers.wire.Message;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** What the messages of a test on Maelstrom show. Its journal takes seconds to read, so all readers share one pass over it. */
record StoredMessages(MessageWarnings warnings, ServiceRequests services, StoredJournal journal) {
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
        store.ifPresent(directory -> NetJournal.read(directory, event -> {
            services.add(event);
            if (event.isSend()) {
                Message message = StoredSpacetime.message(event.what());
                warnings.sent(message, event.timeNanos());
                journal.sent(event, message);
            } else {
                journal.received(event);
            }
        }));
        return new StoredMessages(warnings, services, journal);
    }
}
