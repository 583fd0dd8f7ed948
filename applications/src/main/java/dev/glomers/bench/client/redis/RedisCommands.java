package dev.glomers.bench.client.redis;

import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * One command, or several between MULTI and EXEC. The request's values are a list of words for each command.
 *
 * @param refusals the replies that guarantee that the request had no effect
 */
public record RedisCommands(boolean isTransaction, List<JsonNode> refusals) {}
