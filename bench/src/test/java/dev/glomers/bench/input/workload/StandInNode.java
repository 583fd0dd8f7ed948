package dev.glomers.bench.input.workload;

import dev.glomers.bench.check.standin.Call;
import dev.glomers.bench.check.standin.Response;
import dev.glomers.bench.check.standin.StandIn;
import dev.glomers.bench.client.JsonEdn;
import dev.glomers.bench.support.EdnJson;
import dev.glomers.node.Node;
import dev.glomers.node.Protocol;
import dev.glomers.wire.ErrorCode;
import dev.glomers.wire.Json;
import tools.jackson.databind.node.ObjectNode;

/**
 * A node that passes each message of the type {@code call} on to a stand-in. Every reply has a value and a new version
 * number.
 */
final class StandInNode implements Protocol {
    private final StandIn standIn;
    private long version = 1000;

    StandInNode(StandIn standIn) {
        this.standIn = standIn;
    }

    @Override
    public void start(Node node) {
        node.on("call", message -> node.reply(message, reply(message.body())));
    }

    private ObjectNode reply(ObjectNode request) {
        Response response = standIn.handle(new Call(
                request.path("role").asString(),
                JsonEdn.value(request.path("key")),
                JsonEdn.value(request.path("value")),
                request.path("process").asInt()));
        if (!response.isOk()) {
            return Json.body("error").put("code", ErrorCode.PRECONDITION_FAILED.code());
        }
        ObjectNode reply = Json.body("call_ok");
        reply.set(request.path("field").asString(), EdnJson.of(response.result()));
        return request.path("field").asString().equals("version") ? reply.put("version", ++version) : reply;
    }
}
