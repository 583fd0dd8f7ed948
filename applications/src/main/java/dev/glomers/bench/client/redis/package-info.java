/** Commands for Redis. Start at {@link dev.glomers.bench.client.redis.RedisProtocol}. */
@NullMarked
package dev.glomers.bench.client.redis;

import org.jspecify.annotations.NullMarked;
