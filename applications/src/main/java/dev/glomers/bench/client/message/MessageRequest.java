package dev.glomers.bench.client.message;

import dev.glomers.bench.client.RequestSpec;
import dev.glomers.bench.client.Rpc;
import dev.glomers.bench.client.Schema;
import dev.glomers.bench.client.template.Template;
import dev.glomers.bench.client.template.ValuePath;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** @param template the body of the message without its type */
record MessageRequest(Template template, Rpc rpc, Duration timeout) implements RequestSpec {
    @Override
    public Map<String, Schema> responseFields() {
        return rpc.reply();
    }

    @Override
    public boolean hasResult() {
        return !rpc.reply().isEmpty();
    }

    /** Unlike the body of an HTTP response, a message can only have the fields of its schema. */
    @Override
    public Map<String, Object> responseVariables() {
        Map<String, Object> fields = new LinkedHashMap<>();
        rpc.reply().keySet().forEach(name -> fields.put(name, ValuePath.Placeholder.UNKNOWN));
        List.of("type", "in_reply_to", "msg_id").forEach(name -> fields.put(name, ValuePath.Placeholder.UNKNOWN));
        return Map.of(Template.REPLY, fields);
    }
}
