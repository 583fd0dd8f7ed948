package dev.glomers.bench.nodes;

import dev.glomers.node.Fields;
import dev.glomers.node.Node;
import dev.glomers.node.Protocol;
import dev.glomers.service.KeyValue;
import dev.glomers.service.KeyValueOutcome;
import dev.glomers.wire.Json;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Logs by key, each message in a register of lin-kv of its own. Whoever appends one puts it at the first offset that is
 * free, and whoever polls reads up to the first that is.
 *
 * @param flaw what is wrong with them
 */
public record SharedLogs(Flaw flaw) implements Protocol {
    private static final int PAGE = 6;
    private static final Duration TIMEOUT = Duration.ofMillis(100);
    private static final Duration PAUSE = Duration.ofMillis(50);

    /** What can be wrong with them. */
    public enum Flaw {
        /** Nothing. */
        NONE,
        /** A poll reads on behind an offset that is free, though a message may come there at that moment. */
        READS_OVER_GAPS,
        /** An append that is in doubt is tried again, and does not look whether what is in its place is itself. */
        APPENDS_AGAIN
    }

    @Override
    public void start(Node node) {
        Logs logs = new Logs(node);
        Map<String, Long> committed = new TreeMap<>();
        node.on(
                "send",
                request -> logs.append(
                        new ClientRequest(node, request),
                        Fields.text(request, "key"),
                        Json.array()
                                .add(Fields.any(request, "msg"))
                                .add(node.random().nextLong())));
        node.on("poll", request -> logs.poll(new ClientRequest(node, request), Fields.object(request, "offsets")));
        node.on("commit_offsets", request -> {
            Fields.object(request, "offsets")
                    .properties()
                    .forEach(each ->
                            committed.merge(each.getKey(), each.getValue().longValue(), Math::max));
            node.reply(request, Json.body("commit_offsets_ok"));
        });
        node.on("list_committed_offsets", request -> {
            ObjectNode reply = Json.body("list_committed_offsets_ok");
            ObjectNode offsets = reply.putObject("offsets");
            committed.forEach(offsets::put);
            node.reply(request, reply);
        });
    }

    private final class Logs {
        private final Node node;
        private final KeyValue store;
        /** Where the first free offset may be: not further. */
        private final Map<String, Long> ends = new TreeMap<>();

        Logs(Node node) {
            this.node = node;
            this.store = new KeyValue(node, "lin-kv", TIMEOUT);
        }

        private KeyValue.Register register(String key, long offset) {
            return store.register(Json.array().add(key).add(offset));
        }

        void append(ClientRequest client, String key, ArrayNode entry) {
            append(client, key, entry, ends.getOrDefault(key, 0L));
        }

        private void append(ClientRequest client, String key, ArrayNode entry, long offset) {
            if (client.isOver()) {
                return;
            }
            register(key, offset).compareAndSetOrCreate(NullNode.getInstance(), entry, outcome -> {
                if (outcome instanceof KeyValueOutcome.Done) {
                    appended(client, key, offset);
                } else if (!(outcome instanceof KeyValueOutcome.Mismatch)) {
                    // It may be there, so it must not go anywhere else before that is known.
                    node.after(PAUSE, () -> append(client, key, entry, offset));
                } else if (flaw == Flaw.APPENDS_AGAIN) {
                    appendBehind(client, key, entry, offset);
                } else {
                    look(client, key, entry, offset);
                }
            });
        }

        /** An earlier try may have put it there. */
        private void look(ClientRequest client, String key, ArrayNode entry, long offset) {
            register(key, offset).read(outcome -> {
                if (!(outcome instanceof KeyValueOutcome.Found found)) {
                    append(client, key, entry, offset);
                } else if (found.value().equals(entry)) {
                    appended(client, key, offset);
                } else {
                    appendBehind(client, key, entry, offset);
                }
            });
        }

        private void appendBehind(ClientRequest client, String key, ArrayNode entry, long offset) {
            append(client, key, entry, ends.merge(key, offset + 1, Math::max));
        }

        private void appended(ClientRequest client, String key, long offset) {
            ends.merge(key, offset + 1, Math::max);
            client.answer(Json.body("send_ok").put("offset", offset));
        }

        void poll(ClientRequest client, ObjectNode from) {
            ObjectNode reply = Json.body("poll_ok");
            ObjectNode messages = reply.putObject("msgs");
            int[] open = {from.size()};
            if (from.isEmpty()) {
                client.answer(reply);
            }
            from.properties().forEach(each -> {
                long first = each.getValue().longValue();
                read(each.getKey(), first, found -> {
                    if (!found.isEmpty()) {
                        messages.set(each.getKey(), found);
                    }
                    if (--open[0] == 0) {
                        client.answer(reply);
                    }
                });
            });
        }

        /** Reads a page at once. */
        private void read(String key, long first, Consumer<ArrayNode> done) {
            @Nullable JsonNode[] page = new JsonNode[PAGE];
            int[] open = {PAGE};
            for (int i = 0; i < PAGE; i++) {
                int index = i;
                register(key, first + i).read(outcome -> {
                    page[index] = outcome instanceof KeyValueOutcome.Found found ? found.value() : null;
                    if (--open[0] == 0) {
                        done.accept(shown(first, page));
                    }
                });
            }
        }

        private ArrayNode shown(long first, @Nullable JsonNode[] page) {
            ArrayNode shown = Json.array();
            for (int i = 0; i < page.length; i++) {
                JsonNode entry = page[i];
                if (entry != null) {
                    shown.addArray().add(first + i).add(entry.path(0));
                } else if (flaw != Flaw.READS_OVER_GAPS) {
                    break;
                }
            }
            return shown;
        }
    }
}
